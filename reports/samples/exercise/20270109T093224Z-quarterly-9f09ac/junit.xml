<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="quarterly" tests="73" failures="1" errors="0" time="405.874">
  <testsuite name="1-checkout-drain" tests="14" failures="1" errors="0" skipped="0" time="105.359" timestamp="2027-01-09T09:32:51" hostname="vm">
    <properties>
      <property name="firedrill.run" value="20270109T093250Z-checkout-drain-94918d"/>
      <property name="firedrill.outcome" value="failed"/>
      <property name="firedrill.exit_code" value="1"/>
      <property name="firedrill.left_broken" value="false"/>
      <property name="firedrill.target" value="staging"/>
      <property name="firedrill.target.fingerprint" value="78df0d5cf768a799665910947b1649ced8cf0e652da54131dac6c8e54681e3ea"/>
      <property name="firedrill.playbook.sha256" value="fe01bbb770001f1e2a975173984912c87b47b9f5da0c904610a1f6dce8a9d78f"/>
      <property name="firedrill.plan.sha256" value="34aa3e103ceec778577a1535761029a110a811829a4795b4784961a29fba73ca"/>
      <property name="firedrill.journal.head" value="2c7089706771c026540b7c424816b5998abc53315ae66b2aa447689ec542b81e"/>
      <property name="firedrill.finding.1.kind" value="limit"/>
      <property name="firedrill.finding.1.subject" value="Outage: checkout"/>
      <property name="firedrill.finding.1.what" value="Service was down for 15 s (limit 10 s), starting 3.54 s after remote-worker was drained."/>
      <property name="firedrill.finding.1.figure" value="15 s"/>
      <property name="firedrill.finding.1.limit" value="10 s"/>
      <property name="firedrill.finding.1.verdict" value="missed"/>
      <property name="firedrill.finding.1.objective" value="checkout-back"/>
      <property name="firedrill.finding.1.cause" value="Likely cause: the fault took all ready pods of shop/checkout (1 pod)."/>
      <property name="firedrill.finding.1.next" value="If a workload is stateless or replicates its data, run replicas on other nodes and in other zones.&#10;firedrill plan --target cluster:staging --set node=remote-worker --set checkoutUrl=http://172.18.0.6:30080/ --out plan.json checkout-drain.yaml&#10;firedrill approve plan.json&#10;firedrill run --target cluster:staging --set node=remote-worker --set checkoutUrl=http://172.18.0.6:30080/ --plan plan.json checkout-drain.yaml"/>
      <property name="firedrill.finding.2.kind" value="limit"/>
      <property name="firedrill.finding.2.subject" value="Outage: API"/>
      <property name="firedrill.finding.2.what" value="The API kept working after remote-worker was drained; a pause of up to 2.54 s may have gone unseen (limit 60 s)."/>
      <property name="firedrill.finding.2.figure" value="none seen (≤ 2.54 s)"/>
      <property name="firedrill.finding.2.limit" value="60 s"/>
      <property name="firedrill.finding.2.verdict" value="met"/>
      <property name="firedrill.finding.2.objective" value="others-back"/>
      <property name="firedrill.finding.3.kind" value="limit"/>
      <property name="firedrill.finding.3.subject" value="Longest dip in redundancy"/>
      <property name="firedrill.finding.3.what" value="Full redundancy was back 18.7 s after remote-worker was drained (limit 5 min); a shorter interruption followed."/>
      <property name="firedrill.finding.3.figure" value="18.7 s"/>
      <property name="firedrill.finding.3.limit" value="5 min"/>
      <property name="firedrill.finding.3.verdict" value="met"/>
      <property name="firedrill.finding.3.objective" value="redundancy-back"/>
      <property name="firedrill.finding.4.kind" value="fault"/>
      <property name="firedrill.finding.4.subject" value="Fault"/>
      <property name="firedrill.finding.4.what" value="Fault: remote-worker was drained. Outage of checkout: from 3.54 s after the fault, for 15 s, until the system recovered by itself. No test write was lost. Undone and verified."/>
      <property name="firedrill.recovered_by.checkout-back" value="system"/>
      <property name="firedrill.recovered_by.redundancy-back" value="system"/>
    </properties>
    <testcase classname="1-checkout-drain.objective" name="RTO ≤ 10 s (checkout-back)" time="14.978">
      <failure type="objective.rto" message="measured 15 s, promised RTO ≤ 10 s: Service was down for 15 s (limit 10 s), starting 3.54 s after remote-worker was drained. The system recovered by itself.">measured 15 s, promised RTO ≤ 10 s: Service was down for 15 s (limit 10 s), starting 3.54 s after remote-worker was drained. The system recovered by itself.&#10;source of the objective: Checkout&#39;s service level agreement, section 4</failure>
    </testcase>
    <testcase classname="1-checkout-drain.objective" name="RTO ≤ 5 min (redundancy-back)" time="18.668"/>
    <testcase classname="1-checkout-drain.objective" name="RTO ≤ 60 s (others-back)" time="2.544"/>
    <testcase classname="1-checkout-drain.check" name="etcd is healthy (etcd-healthy, before)" time="0.185"/>
    <testcase classname="1-checkout-drain.check" name="API servers are ready (api-ready, before)" time="0.012"/>
    <testcase classname="1-checkout-drain.check" name="Leases are held (lease-held, before)" time="1.309"/>
    <testcase classname="1-checkout-drain.check" name="Nodes are ready (nodes-ready, before)" time="0.028"/>
    <testcase classname="1-checkout-drain.check" name="Workloads are available (workloads-available, before)" time="0.044"/>
    <testcase classname="1-checkout-drain.check" name="etcd is healthy (etcd-healthy, after)" time="0.167"/>
    <testcase classname="1-checkout-drain.check" name="API servers are ready (api-ready, after)" time="0.027"/>
    <testcase classname="1-checkout-drain.check" name="Leases are held (lease-held, after)" time="2.987"/>
    <testcase classname="1-checkout-drain.check" name="Nodes are ready (nodes-ready, after)" time="0.017"/>
    <testcase classname="1-checkout-drain.check" name="Workloads are available (workloads-available, after)" time="0.098"/>
    <testcase classname="1-checkout-drain.run" name="the run itself" time="105.359"/>
  </testsuite>
  <testsuite name="2-etcd-member-stop" tests="13" failures="0" errors="0" skipped="0" time="81.910" timestamp="2027-01-09T09:34:38" hostname="vm">
    <properties>
      <property name="firedrill.run" value="20270109T093438Z-etcd-member-stop-7bdfd2"/>
      <property name="firedrill.outcome" value="passed"/>
      <property name="firedrill.exit_code" value="0"/>
      <property name="firedrill.left_broken" value="false"/>
      <property name="firedrill.target" value="staging"/>
      <property name="firedrill.target.fingerprint" value="78df0d5cf768a799665910947b1649ced8cf0e652da54131dac6c8e54681e3ea"/>
      <property name="firedrill.playbook.sha256" value="b7715b626556135bdb36a098f04a3ba56dae45e99b47b42e9b240cc1b6fa2f5f"/>
      <property name="firedrill.plan.sha256" value="ea15832d90534a92b524785c5c1c2d0fa5ba7300732dbaf754d1dda0dd3d8a26"/>
      <property name="firedrill.journal.head" value="649ab3d2164ff1b17c17c87420fb74ed28023746ccf510a27c7c1af2634e0408"/>
      <property name="firedrill.finding.1.kind" value="caveat"/>
      <property name="firedrill.finding.1.subject" value="Note"/>
      <property name="firedrill.finding.1.what" value="No request was sent to your application: the probe is turned off (service: none)."/>
      <property name="firedrill.finding.2.kind" value="limit"/>
      <property name="firedrill.finding.2.subject" value="Outage: new API connections"/>
      <property name="firedrill.finding.2.what" value="Service recovered 5.38 s after etcd leader remote-control-plane was stopped (limit 30 s)."/>
      <property name="firedrill.finding.2.figure" value="5.38 s"/>
      <property name="firedrill.finding.2.limit" value="30 s"/>
      <property name="firedrill.finding.2.verdict" value="met"/>
      <property name="firedrill.finding.2.objective" value="others-back"/>
      <property name="firedrill.finding.3.kind" value="limit"/>
      <property name="firedrill.finding.3.subject" value="Outage: etcd writes"/>
      <property name="firedrill.finding.3.what" value="Writes kept working after etcd leader remote-control-plane was stopped; a pause of up to 2.33 s may have gone unseen (limit 3 s)."/>
      <property name="firedrill.finding.3.figure" value="none seen (≤ 2.33 s)"/>
      <property name="firedrill.finding.3.limit" value="3 s"/>
      <property name="firedrill.finding.3.verdict" value="met"/>
      <property name="firedrill.finding.3.objective" value="writes-back"/>
      <property name="firedrill.finding.4.kind" value="limit"/>
      <property name="firedrill.finding.4.subject" value="Time to full redundancy"/>
      <property name="firedrill.finding.4.what" value="Full redundancy was back 45.5 s after etcd leader remote-control-plane was stopped (limit 2 min)."/>
      <property name="firedrill.finding.4.figure" value="45.5 s"/>
      <property name="firedrill.finding.4.limit" value="2 min"/>
      <property name="firedrill.finding.4.verdict" value="met"/>
      <property name="firedrill.finding.4.objective" value="redundancy-back"/>
      <property name="firedrill.finding.5.kind" value="limit"/>
      <property name="firedrill.finding.5.subject" value="Test writes lost"/>
      <property name="firedrill.finding.5.what" value="None of 57 acknowledged writes was lost (limit 0 writes)."/>
      <property name="firedrill.finding.5.figure" value="0 writes"/>
      <property name="firedrill.finding.5.limit" value="0"/>
      <property name="firedrill.finding.5.verdict" value="met"/>
      <property name="firedrill.finding.5.objective" value="nothing-lost"/>
      <property name="firedrill.finding.6.kind" value="fault"/>
      <property name="firedrill.finding.6.subject" value="Fault"/>
      <property name="firedrill.finding.6.what" value="Fault: etcd leader remote-control-plane was stopped. Outage of new API connections: 5.38 s, until the system recovered by itself. Some requests succeeded in that time. No test write was lost."/>
      <property name="firedrill.recovered_by.redundancy-back" value="undo"/>
      <property name="firedrill.recovered_by.others-back" value="system"/>
    </properties>
    <testcase classname="2-etcd-member-stop.objective" name="RTO ≤ 3 s (writes-back)" time="2.326"/>
    <testcase classname="2-etcd-member-stop.objective" name="RPO ≤ 0 writes (nothing-lost)" time="0.000"/>
    <testcase classname="2-etcd-member-stop.objective" name="RTO ≤ 2 min (redundancy-back)" time="45.450"/>
    <testcase classname="2-etcd-member-stop.objective" name="RTO ≤ 30 s (others-back)" time="5.384"/>
    <testcase classname="2-etcd-member-stop.check" name="etcd is healthy (etcd-healthy, before)" time="0.155"/>
    <testcase classname="2-etcd-member-stop.check" name="etcd has its members (etcd-members, before)" time="0.101"/>
    <testcase classname="2-etcd-member-stop.check" name="etcd&#39;s members agree (etcd-consistent, before)" time="0.276"/>
    <testcase classname="2-etcd-member-stop.check" name="API servers are ready (api-ready, before)" time="0.012"/>
    <testcase classname="2-etcd-member-stop.check" name="etcd is healthy (etcd-healthy, after)" time="0.142"/>
    <testcase classname="2-etcd-member-stop.check" name="etcd has its members (etcd-members, after)" time="0.945"/>
    <testcase classname="2-etcd-member-stop.check" name="etcd&#39;s members agree (etcd-consistent, after)" time="2.097"/>
    <testcase classname="2-etcd-member-stop.check" name="API servers are ready (api-ready, after)" time="0.024"/>
    <testcase classname="2-etcd-member-stop.run" name="the run itself" time="81.910"/>
  </testsuite>
  <testsuite name="3-apiserver-kill" tests="20" failures="0" errors="0" skipped="0" time="80.134" timestamp="2027-01-09T09:36:02" hostname="vm">
    <properties>
      <property name="firedrill.run" value="20270109T093601Z-apiserver-kill-7b4d83"/>
      <property name="firedrill.outcome" value="passed"/>
      <property name="firedrill.exit_code" value="0"/>
      <property name="firedrill.left_broken" value="false"/>
      <property name="firedrill.target" value="staging"/>
      <property name="firedrill.target.fingerprint" value="78df0d5cf768a799665910947b1649ced8cf0e652da54131dac6c8e54681e3ea"/>
      <property name="firedrill.playbook.sha256" value="45935f82546087782ab34136769fc7af59b2bb2c7dbfcb3763deb662746a048e"/>
      <property name="firedrill.plan.sha256" value="c659b91e82536da35758d136b1f2370fb2404fd2a1eef8a5c2c0633c007b50a5"/>
      <property name="firedrill.journal.head" value="0dd1352ea7c741440aab644a4874bb7d02e29102239c7a27276f0bda4d1c2caf"/>
      <property name="firedrill.finding.1.kind" value="caveat"/>
      <property name="firedrill.finding.1.subject" value="Note"/>
      <property name="firedrill.finding.1.what" value="No request was sent to your application: the probe is turned off (service: none)."/>
      <property name="firedrill.finding.2.kind" value="limit"/>
      <property name="firedrill.finding.2.subject" value="Outage: API writes"/>
      <property name="firedrill.finding.2.what" value="The API&#39;s writes kept working after apiserver-remote-control-plane2 was killed; a pause of up to 3.63 s may have gone unseen (limit 7 s)."/>
      <property name="firedrill.finding.2.figure" value="none seen (≤ 3.63 s)"/>
      <property name="firedrill.finding.2.limit" value="7 s"/>
      <property name="firedrill.finding.2.verdict" value="met"/>
      <property name="firedrill.finding.2.objective" value="writes-through-the-front"/>
      <property name="firedrill.finding.3.kind" value="limit"/>
      <property name="firedrill.finding.3.subject" value="Outage: API reads"/>
      <property name="firedrill.finding.3.what" value="The API&#39;s reads kept working after apiserver-remote-control-plane2 was killed; a pause of up to 2.28 s may have gone unseen (limit 7 s)."/>
      <property name="firedrill.finding.3.figure" value="none seen (≤ 2.28 s)"/>
      <property name="firedrill.finding.3.limit" value="7 s"/>
      <property name="firedrill.finding.3.verdict" value="met"/>
      <property name="firedrill.finding.3.objective" value="reads-through-the-front"/>
      <property name="firedrill.finding.4.kind" value="limit"/>
      <property name="firedrill.finding.4.subject" value="Outage: 3 other probes"/>
      <property name="firedrill.finding.4.what" value="&quot;each-server&quot;, &quot;watch&quot;, &quot;workloads&quot; kept working after apiserver-remote-control-plane2 was killed; a pause of up to 3.56 s may have gone unseen (limit 30 s)."/>
      <property name="firedrill.finding.4.figure" value="none seen (≤ 3.56 s)"/>
      <property name="firedrill.finding.4.limit" value="30 s"/>
      <property name="firedrill.finding.4.verdict" value="met"/>
      <property name="firedrill.finding.4.objective" value="others-back"/>
      <property name="firedrill.finding.5.kind" value="limit"/>
      <property name="firedrill.finding.5.subject" value="Outage: new API connections"/>
      <property name="firedrill.finding.5.what" value="New API connections kept working after apiserver-remote-control-plane2 was killed; a pause of up to 2.29 s may have gone unseen (limit 30 s)."/>
      <property name="firedrill.finding.5.figure" value="none seen (≤ 2.29 s)"/>
      <property name="firedrill.finding.5.limit" value="30 s"/>
      <property name="firedrill.finding.5.verdict" value="met"/>
      <property name="firedrill.finding.5.objective" value="new-connections-back"/>
      <property name="firedrill.finding.6.kind" value="limit"/>
      <property name="firedrill.finding.6.subject" value="Time to full redundancy"/>
      <property name="firedrill.finding.6.what" value="Full redundancy was back 39.8 s after apiserver-remote-control-plane2 was killed (limit 2 min)."/>
      <property name="firedrill.finding.6.figure" value="39.8 s"/>
      <property name="firedrill.finding.6.limit" value="2 min"/>
      <property name="firedrill.finding.6.verdict" value="met"/>
      <property name="firedrill.finding.6.objective" value="redundancy-back"/>
      <property name="firedrill.finding.7.kind" value="fault"/>
      <property name="firedrill.finding.7.subject" value="Fault"/>
      <property name="firedrill.finding.7.what" value="Fault: apiserver-remote-control-plane2 was killed. No probe saw an outage. No test write was lost. Undone and verified."/>
      <property name="firedrill.recovered_by.redundancy-back" value="undo"/>
    </properties>
    <testcase classname="3-apiserver-kill.objective" name="RTO ≤ 7 s (reads-through-the-front)" time="2.277"/>
    <testcase classname="3-apiserver-kill.objective" name="RTO ≤ 7 s (writes-through-the-front)" time="3.633"/>
    <testcase classname="3-apiserver-kill.objective" name="RTO ≤ 2 min (redundancy-back)" time="39.800"/>
    <testcase classname="3-apiserver-kill.objective" name="RTO ≤ 30 s (new-connections-back)" time="2.295"/>
    <testcase classname="3-apiserver-kill.objective" name="RTO ≤ 30 s (others-back)" time="3.558"/>
    <testcase classname="3-apiserver-kill.check" name="etcd is healthy (etcd-healthy, before)" time="0.090"/>
    <testcase classname="3-apiserver-kill.check" name="API servers are ready (api-ready, before)" time="0.008"/>
    <testcase classname="3-apiserver-kill.check" name="Leases are held (lease-held, before)" time="1.959"/>
    <testcase classname="3-apiserver-kill.check" name="Nodes are ready (nodes-ready, before)" time="0.017"/>
    <testcase classname="3-apiserver-kill.check" name="Workloads are available (workloads-available, before)" time="0.052"/>
    <testcase classname="3-apiserver-kill.check" name="API servers are ready (api-ready, during s2)" time="0.024"/>
    <testcase classname="3-apiserver-kill.check" name="The API answers in time (api-latency, during s2)" time="2.063"/>
    <testcase classname="3-apiserver-kill.check" name="etcd is healthy (etcd-healthy, after)" time="0.117"/>
    <testcase classname="3-apiserver-kill.check" name="API servers are ready (api-ready, after)" time="0.009"/>
    <testcase classname="3-apiserver-kill.check" name="Leases are held (lease-held, after)" time="1.935"/>
    <testcase classname="3-apiserver-kill.check" name="Nodes are ready (nodes-ready, after)" time="0.011"/>
    <testcase classname="3-apiserver-kill.check" name="Workloads are available (workloads-available, after)" time="0.051"/>
    <testcase classname="3-apiserver-kill.check" name="Few API calls fail (api-error-rate, after)" time="1.996"/>
    <testcase classname="3-apiserver-kill.check" name="Watch caches are fresh (watch-fresh, after)" time="0.220"/>
    <testcase classname="3-apiserver-kill.run" name="the run itself" time="80.134"/>
  </testsuite>
  <testsuite name="4-control-plane-restore" tests="25" failures="0" errors="0" skipped="0" time="138.470" timestamp="2027-01-09T09:37:23" hostname="vm">
    <properties>
      <property name="firedrill.run" value="20270109T093723Z-control-plane-restore-81ed4a"/>
      <property name="firedrill.outcome" value="passed"/>
      <property name="firedrill.exit_code" value="0"/>
      <property name="firedrill.left_broken" value="false"/>
      <property name="firedrill.target" value="staging"/>
      <property name="firedrill.target.fingerprint" value="78df0d5cf768a799665910947b1649ced8cf0e652da54131dac6c8e54681e3ea"/>
      <property name="firedrill.playbook.sha256" value="548bcacc324808d4d9153ae3de17272232e7c78b2ef64a0ca726e8bcefff8381"/>
      <property name="firedrill.plan.sha256" value="75a2db4bc2852a5eecd34b3ec67b5e0756a29005dc89ab582a14b00abd799cef"/>
      <property name="firedrill.journal.head" value="1350e435a536a1114d97e41a47d253c33c730c3e5ee8d22a18bb3cf3e00f22f1"/>
      <property name="firedrill.finding.1.kind" value="caveat"/>
      <property name="firedrill.finding.1.subject" value="Note"/>
      <property name="firedrill.finding.1.what" value="Not measured: whether your own controllers and applications resumed their watches. A program with a dead watch keeps answering, but from old data."/>
      <property name="firedrill.finding.1.isAlwaysShown" value="true"/>
      <property name="firedrill.finding.1.next" value="Change an object that each of them watches, and check that it reacts. Restart those that don&#39;t."/>
      <property name="firedrill.finding.2.kind" value="caveat"/>
      <property name="firedrill.finding.2.subject" value="Note"/>
      <property name="firedrill.finding.2.what" value="No request was sent to your application: the probe is turned off (service: none)."/>
      <property name="firedrill.finding.3.kind" value="limit"/>
      <property name="firedrill.finding.3.subject" value="Outage: scheduling"/>
      <property name="firedrill.finding.3.what" value="Service recovered 84.8 s after all etcd data was destroyed (limit 5 min)."/>
      <property name="firedrill.finding.3.figure" value="84.8 s"/>
      <property name="firedrill.finding.3.limit" value="5 min"/>
      <property name="firedrill.finding.3.verdict" value="met"/>
      <property name="firedrill.finding.3.objective" value="others-back"/>
      <property name="firedrill.finding.4.kind" value="limit"/>
      <property name="firedrill.finding.4.subject" value="Outage: API writes"/>
      <property name="firedrill.finding.4.what" value="Service recovered 57.4 s after all etcd data was destroyed (limit 5 min)."/>
      <property name="firedrill.finding.4.figure" value="57.4 s"/>
      <property name="firedrill.finding.4.limit" value="5 min"/>
      <property name="firedrill.finding.4.verdict" value="met"/>
      <property name="firedrill.finding.4.objective" value="api-back"/>
      <property name="firedrill.finding.5.kind" value="limit"/>
      <property name="firedrill.finding.5.subject" value="Time to verified data"/>
      <property name="firedrill.finding.5.what" value="Data was checked 67 s after all etcd data was destroyed (limit 5 min)."/>
      <property name="firedrill.finding.5.figure" value="67 s"/>
      <property name="firedrill.finding.5.limit" value="5 min"/>
      <property name="firedrill.finding.5.verdict" value="met"/>
      <property name="firedrill.finding.5.objective" value="caches-agree"/>
      <property name="firedrill.finding.6.kind" value="limit"/>
      <property name="firedrill.finding.6.subject" value="Time to full redundancy"/>
      <property name="firedrill.finding.6.what" value="Full redundancy was back 84.9 s after all etcd data was destroyed (limit 10 min)."/>
      <property name="firedrill.finding.6.figure" value="84.9 s"/>
      <property name="firedrill.finding.6.limit" value="10 min"/>
      <property name="firedrill.finding.6.verdict" value="met"/>
      <property name="firedrill.finding.6.objective" value="redundancy-back"/>
      <property name="firedrill.finding.7.kind" value="loss"/>
      <property name="firedrill.finding.7.subject" value="Test writes lost"/>
      <property name="firedrill.finding.7.what" value="12.1 s of writes were lost, within the 60 s limit."/>
      <property name="firedrill.finding.7.figure" value="12.1 s of writes"/>
      <property name="firedrill.finding.7.limit" value="60 s"/>
      <property name="firedrill.finding.7.verdict" value="met"/>
      <property name="firedrill.finding.7.objective" value="lost-since-the-snapshot"/>
      <property name="firedrill.finding.8.kind" value="fault"/>
      <property name="firedrill.finding.8.subject" value="Fault"/>
      <property name="firedrill.finding.8.what" value="Fault: all etcd data was destroyed. Outage of scheduling: 84.8 s, ended by Firedrill&#39;s restore from a snapshot. 3 of 22 test writes were lost (12.1 s of writes)."/>
      <property name="firedrill.recovered_by.api-back" value="procedure"/>
      <property name="firedrill.recovered_by.caches-agree" value="procedure"/>
      <property name="firedrill.recovered_by.redundancy-back" value="procedure"/>
      <property name="firedrill.recovered_by.others-back" value="procedure"/>
    </properties>
    <testcase classname="4-control-plane-restore.objective" name="RTO ≤ 5 min (api-back)" time="57.387"/>
    <testcase classname="4-control-plane-restore.objective" name="RTO ≤ 5 min (caches-agree)" time="66.956"/>
    <testcase classname="4-control-plane-restore.objective" name="RTO ≤ 10 min (redundancy-back)" time="84.937"/>
    <testcase classname="4-control-plane-restore.objective" name="RPO ≤ 60 s (lost-since-the-snapshot)" time="12.083"/>
    <testcase classname="4-control-plane-restore.objective" name="RTO ≤ 5 min (others-back)" time="84.792"/>
    <testcase classname="4-control-plane-restore.check" name="etcd is healthy (etcd-healthy, before)" time="0.092"/>
    <testcase classname="4-control-plane-restore.check" name="etcd has its members (etcd-members, before)" time="0.066"/>
    <testcase classname="4-control-plane-restore.check" name="etcd&#39;s members agree (etcd-consistent, before)" time="0.145"/>
    <testcase classname="4-control-plane-restore.check" name="API servers are ready (api-ready, before)" time="0.005"/>
    <testcase classname="4-control-plane-restore.check" name="Nodes are ready (nodes-ready, before)" time="0.008"/>
    <testcase classname="4-control-plane-restore.check" name="Workloads are available (workloads-available, before)" time="0.016"/>
    <testcase classname="4-control-plane-restore.check" name="etcd is healthy (etcd-healthy, during s3)" time="0.574"/>
    <testcase classname="4-control-plane-restore.check" name="API servers are ready (api-ready, during s3)" time="0.082"/>
    <testcase classname="4-control-plane-restore.check" name="Watch caches are fresh (watch-fresh, during s3)" time="0.995"/>
    <testcase classname="4-control-plane-restore.check" name="Leases are held (lease-held, during s3)" time="12.067"/>
    <testcase classname="4-control-plane-restore.check" name="A pod gets a node (pod-schedulable, during s3)" time="0.420"/>
    <testcase classname="4-control-plane-restore.check" name="No key is lost or changed (keys-kept, after)" time="0.305"/>
    <testcase classname="4-control-plane-restore.check" name="Watch caches are fresh (watch-fresh, after)" time="0.557"/>
    <testcase classname="4-control-plane-restore.check" name="Nodes are ready (nodes-ready, after)" time="0.041"/>
    <testcase classname="4-control-plane-restore.check" name="Workloads are available (workloads-available, after)" time="0.449"/>
    <testcase classname="4-control-plane-restore.check" name="etcd is healthy (etcd-healthy, after)" time="0.787"/>
    <testcase classname="4-control-plane-restore.check" name="etcd has its members (etcd-members, after)" time="1.032"/>
    <testcase classname="4-control-plane-restore.check" name="etcd&#39;s members agree (etcd-consistent, after)" time="2.207"/>
    <testcase classname="4-control-plane-restore.check" name="API servers are ready (api-ready, after)" time="0.036"/>
    <testcase classname="4-control-plane-restore.run" name="the run itself" time="138.470"/>
  </testsuite>
  <testsuite name="quarterly" tests="1" failures="0" errors="0" skipped="0" time="0.000" timestamp="2027-01-09T09:32:46" hostname="staging">
    <properties>
      <property name="firedrill.exercise" value="20270109T093224Z-quarterly-9f09ac"/>
      <property name="firedrill.outcome" value="failed"/>
      <property name="firedrill.plan.sha256" value="4cda68f705791b294b3faf8a82b76436bac4f55c9ebef767be25c6f6dd4ccd2b"/>
    </properties>
    <testcase classname="quarterly.run" name="the exercise itself" time="0.000"/>
  </testsuite>
</testsuites>
