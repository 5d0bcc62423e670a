<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="first" tests="73" failures="0" errors="0" time="422.729">
  <testsuite name="1-checkout-drain" tests="14" failures="0" errors="0" skipped="0" time="96.660" timestamp="2027-01-09T09:24:20" hostname="vm">
    <properties>
      <property name="firedrill.run" value="20270109T092420Z-checkout-drain-2034e0"/>
      <property name="firedrill.outcome" value="passed"/>
      <property name="firedrill.exit_code" value="0"/>
      <property name="firedrill.left_broken" value="false"/>
      <property name="firedrill.target" value="staging"/>
      <property name="firedrill.target.fingerprint" value="78df0d5cf768a799665910947b1649ced8cf0e652da54131dac6c8e54681e3ea"/>
      <property name="firedrill.playbook.sha256" value="fe01bbb770001f1e2a975173984912c87b47b9f5da0c904610a1f6dce8a9d78f"/>
      <property name="firedrill.plan.sha256" value="0285f0e8aaa0b391fa02f0dea3d1ee53f685b739e4a4cbb888378dfdb04007de"/>
      <property name="firedrill.journal.head" value="c9330541ee641cb20a971e62db8ac327b7c84b1357fa22350d219cbd965ca436"/>
      <property name="firedrill.finding.1.kind" value="limit"/>
      <property name="firedrill.finding.1.subject" value="Outage: checkout"/>
      <property name="firedrill.finding.1.what" value="Service kept working after remote-worker was drained; a pause of up to 2.19 s may have gone unseen (limit 10 s)."/>
      <property name="firedrill.finding.1.figure" value="none seen (≤ 2.19 s)"/>
      <property name="firedrill.finding.1.limit" value="10 s"/>
      <property name="firedrill.finding.1.verdict" value="met"/>
      <property name="firedrill.finding.1.objective" value="checkout-back"/>
      <property name="firedrill.finding.2.kind" value="limit"/>
      <property name="firedrill.finding.2.subject" value="Outage: API"/>
      <property name="firedrill.finding.2.what" value="The API kept working after remote-worker was drained; a pause of up to 2.69 s may have gone unseen (limit 60 s)."/>
      <property name="firedrill.finding.2.figure" value="none seen (≤ 2.69 s)"/>
      <property name="firedrill.finding.2.limit" value="60 s"/>
      <property name="firedrill.finding.2.verdict" value="met"/>
      <property name="firedrill.finding.2.objective" value="others-back"/>
      <property name="firedrill.finding.3.kind" value="limit"/>
      <property name="firedrill.finding.3.subject" value="Longest dip in redundancy"/>
      <property name="firedrill.finding.3.what" value="Full redundancy was back 17.8 s after remote-worker was drained (limit 5 min); a shorter interruption followed."/>
      <property name="firedrill.finding.3.figure" value="17.8 s"/>
      <property name="firedrill.finding.3.limit" value="5 min"/>
      <property name="firedrill.finding.3.verdict" value="met"/>
      <property name="firedrill.finding.3.objective" value="redundancy-back"/>
      <property name="firedrill.finding.4.kind" value="fault"/>
      <property name="firedrill.finding.4.subject" value="Fault"/>
      <property name="firedrill.finding.4.what" value="Fault: remote-worker was drained. Replicas missing: 17.8 s, until the system recovered by itself. No test write was lost."/>
      <property name="firedrill.recovered_by.redundancy-back" value="undo"/>
    </properties>
    <testcase classname="1-checkout-drain.objective" name="RTO ≤ 10 s (checkout-back)" time="2.191"/>
    <testcase classname="1-checkout-drain.objective" name="RTO ≤ 5 min (redundancy-back)" time="17.770"/>
    <testcase classname="1-checkout-drain.objective" name="RTO ≤ 60 s (others-back)" time="2.689"/>
    <testcase classname="1-checkout-drain.check" name="etcd is healthy (etcd-healthy, before)" time="0.100"/>
    <testcase classname="1-checkout-drain.check" name="API servers are ready (api-ready, before)" time="0.007"/>
    <testcase classname="1-checkout-drain.check" name="Leases are held (lease-held, before)" time="0.432"/>
    <testcase classname="1-checkout-drain.check" name="Nodes are ready (nodes-ready, before)" time="0.013"/>
    <testcase classname="1-checkout-drain.check" name="Workloads are available (workloads-available, before)" time="0.018"/>
    <testcase classname="1-checkout-drain.check" name="etcd is healthy (etcd-healthy, after)" time="0.846"/>
    <testcase classname="1-checkout-drain.check" name="API servers are ready (api-ready, after)" time="0.009"/>
    <testcase classname="1-checkout-drain.check" name="Leases are held (lease-held, after)" time="2.973"/>
    <testcase classname="1-checkout-drain.check" name="Nodes are ready (nodes-ready, after)" time="0.013"/>
    <testcase classname="1-checkout-drain.check" name="Workloads are available (workloads-available, after)" time="0.057"/>
    <testcase classname="1-checkout-drain.run" name="the run itself" time="96.660"/>
  </testsuite>
  <testsuite name="2-etcd-member-stop" tests="13" failures="0" errors="0" skipped="0" time="87.379" timestamp="2027-01-09T09:25:59" hostname="vm">
    <properties>
      <property name="firedrill.run" value="20270109T092559Z-etcd-member-stop-d93182"/>
      <property name="firedrill.outcome" value="passed"/>
      <property name="firedrill.exit_code" value="0"/>
      <property name="firedrill.left_broken" value="false"/>
      <property name="firedrill.target" value="staging"/>
      <property name="firedrill.target.fingerprint" value="78df0d5cf768a799665910947b1649ced8cf0e652da54131dac6c8e54681e3ea"/>
      <property name="firedrill.playbook.sha256" value="b7715b626556135bdb36a098f04a3ba56dae45e99b47b42e9b240cc1b6fa2f5f"/>
      <property name="firedrill.plan.sha256" value="90d37f4fcfae12d4fd6a495b74f96cdbb28867ad28b6d14477e0731f8e279dee"/>
      <property name="firedrill.journal.head" value="a0429b2c2d527d2f16995712d7d188681e2a7417a0eafdedacb5aba44b0d5f0d"/>
      <property name="firedrill.finding.1.kind" value="caveat"/>
      <property name="firedrill.finding.1.subject" value="Note"/>
      <property name="firedrill.finding.1.what" value="No request was sent to your application: the probe is turned off (service: none)."/>
      <property name="firedrill.finding.2.kind" value="limit"/>
      <property name="firedrill.finding.2.subject" value="Outage: new API connections"/>
      <property name="firedrill.finding.2.what" value="Service recovered 7.8 s after etcd leader remote-control-plane was stopped (limit 30 s)."/>
      <property name="firedrill.finding.2.figure" value="7.8 s"/>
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
      <property name="firedrill.finding.4.what" value="Full redundancy was back 48.9 s after etcd leader remote-control-plane was stopped (limit 2 min)."/>
      <property name="firedrill.finding.4.figure" value="48.9 s"/>
      <property name="firedrill.finding.4.limit" value="2 min"/>
      <property name="firedrill.finding.4.verdict" value="met"/>
      <property name="firedrill.finding.4.objective" value="redundancy-back"/>
      <property name="firedrill.finding.5.kind" value="limit"/>
      <property name="firedrill.finding.5.subject" value="Test writes lost"/>
      <property name="firedrill.finding.5.what" value="None of 60 acknowledged writes was lost (limit 0 writes)."/>
      <property name="firedrill.finding.5.figure" value="0 writes"/>
      <property name="firedrill.finding.5.limit" value="0"/>
      <property name="firedrill.finding.5.verdict" value="met"/>
      <property name="firedrill.finding.5.objective" value="nothing-lost"/>
      <property name="firedrill.finding.6.kind" value="fault"/>
      <property name="firedrill.finding.6.subject" value="Fault"/>
      <property name="firedrill.finding.6.what" value="Fault: etcd leader remote-control-plane was stopped. Outage of new API connections: 7.8 s, until the system recovered by itself. Some requests succeeded in that time. No test write was lost."/>
      <property name="firedrill.recovered_by.redundancy-back" value="undo"/>
      <property name="firedrill.recovered_by.others-back" value="system"/>
    </properties>
    <testcase classname="2-etcd-member-stop.objective" name="RTO ≤ 3 s (writes-back)" time="2.325"/>
    <testcase classname="2-etcd-member-stop.objective" name="RPO ≤ 0 writes (nothing-lost)" time="0.000"/>
    <testcase classname="2-etcd-member-stop.objective" name="RTO ≤ 2 min (redundancy-back)" time="48.856"/>
    <testcase classname="2-etcd-member-stop.objective" name="RTO ≤ 30 s (others-back)" time="7.803"/>
    <testcase classname="2-etcd-member-stop.check" name="etcd is healthy (etcd-healthy, before)" time="0.089"/>
    <testcase classname="2-etcd-member-stop.check" name="etcd has its members (etcd-members, before)" time="0.079"/>
    <testcase classname="2-etcd-member-stop.check" name="etcd&#39;s members agree (etcd-consistent, before)" time="0.213"/>
    <testcase classname="2-etcd-member-stop.check" name="API servers are ready (api-ready, before)" time="0.008"/>
    <testcase classname="2-etcd-member-stop.check" name="etcd is healthy (etcd-healthy, after)" time="0.158"/>
    <testcase classname="2-etcd-member-stop.check" name="etcd has its members (etcd-members, after)" time="1.047"/>
    <testcase classname="2-etcd-member-stop.check" name="etcd&#39;s members agree (etcd-consistent, after)" time="1.972"/>
    <testcase classname="2-etcd-member-stop.check" name="API servers are ready (api-ready, after)" time="0.062"/>
    <testcase classname="2-etcd-member-stop.run" name="the run itself" time="87.379"/>
  </testsuite>
  <testsuite name="3-apiserver-kill" tests="20" failures="0" errors="0" skipped="0" time="81.755" timestamp="2027-01-09T09:27:28" hostname="vm">
    <properties>
      <property name="firedrill.run" value="20270109T092728Z-apiserver-kill-b09292"/>
      <property name="firedrill.outcome" value="passed"/>
      <property name="firedrill.exit_code" value="0"/>
      <property name="firedrill.left_broken" value="false"/>
      <property name="firedrill.target" value="staging"/>
      <property name="firedrill.target.fingerprint" value="78df0d5cf768a799665910947b1649ced8cf0e652da54131dac6c8e54681e3ea"/>
      <property name="firedrill.playbook.sha256" value="45935f82546087782ab34136769fc7af59b2bb2c7dbfcb3763deb662746a048e"/>
      <property name="firedrill.plan.sha256" value="bc342731b13e29e6dac99e8d80e7a89629d999fa03f8036466ec7a12628a9e11"/>
      <property name="firedrill.journal.head" value="b59256b7deed8aa07ab0a2ac9ea5a61b8fb7fe87239e68d655bbca2789b13b09"/>
      <property name="firedrill.finding.1.kind" value="caveat"/>
      <property name="firedrill.finding.1.subject" value="Note"/>
      <property name="firedrill.finding.1.what" value="No request was sent to your application: the probe is turned off (service: none)."/>
      <property name="firedrill.finding.2.kind" value="limit"/>
      <property name="firedrill.finding.2.subject" value="Outage: new API connections"/>
      <property name="firedrill.finding.2.what" value="New API connections recovered 3.03 s after apiserver-remote-control-plane3 was killed (limit 30 s)."/>
      <property name="firedrill.finding.2.figure" value="3.03 s"/>
      <property name="firedrill.finding.2.limit" value="30 s"/>
      <property name="firedrill.finding.2.verdict" value="met"/>
      <property name="firedrill.finding.2.objective" value="new-connections-back"/>
      <property name="firedrill.finding.3.kind" value="limit"/>
      <property name="firedrill.finding.3.subject" value="Outage: API writes"/>
      <property name="firedrill.finding.3.what" value="The API&#39;s writes kept working after apiserver-remote-control-plane3 was killed; a pause of up to 3.83 s may have gone unseen (limit 7 s)."/>
      <property name="firedrill.finding.3.figure" value="none seen (≤ 3.83 s)"/>
      <property name="firedrill.finding.3.limit" value="7 s"/>
      <property name="firedrill.finding.3.verdict" value="met"/>
      <property name="firedrill.finding.3.objective" value="writes-through-the-front"/>
      <property name="firedrill.finding.4.kind" value="limit"/>
      <property name="firedrill.finding.4.subject" value="Outage: API reads"/>
      <property name="firedrill.finding.4.what" value="The API&#39;s reads kept working after apiserver-remote-control-plane3 was killed; a pause of up to 2.14 s may have gone unseen (limit 7 s)."/>
      <property name="firedrill.finding.4.figure" value="none seen (≤ 2.14 s)"/>
      <property name="firedrill.finding.4.limit" value="7 s"/>
      <property name="firedrill.finding.4.verdict" value="met"/>
      <property name="firedrill.finding.4.objective" value="reads-through-the-front"/>
      <property name="firedrill.finding.5.kind" value="limit"/>
      <property name="firedrill.finding.5.subject" value="Outage: 3 other probes"/>
      <property name="firedrill.finding.5.what" value="&quot;each-server&quot;, &quot;watch&quot;, &quot;workloads&quot; kept working after apiserver-remote-control-plane3 was killed; a pause of up to 4.12 s may have gone unseen (limit 30 s)."/>
      <property name="firedrill.finding.5.figure" value="none seen (≤ 4.12 s)"/>
      <property name="firedrill.finding.5.limit" value="30 s"/>
      <property name="firedrill.finding.5.verdict" value="met"/>
      <property name="firedrill.finding.5.objective" value="others-back"/>
      <property name="firedrill.finding.6.kind" value="limit"/>
      <property name="firedrill.finding.6.subject" value="Time to full redundancy"/>
      <property name="firedrill.finding.6.what" value="Full redundancy was back 39 s after apiserver-remote-control-plane3 was killed (limit 2 min)."/>
      <property name="firedrill.finding.6.figure" value="39 s"/>
      <property name="firedrill.finding.6.limit" value="2 min"/>
      <property name="firedrill.finding.6.verdict" value="met"/>
      <property name="firedrill.finding.6.objective" value="redundancy-back"/>
      <property name="firedrill.finding.7.kind" value="fault"/>
      <property name="firedrill.finding.7.subject" value="Fault"/>
      <property name="firedrill.finding.7.what" value="Fault: apiserver-remote-control-plane3 was killed. Outage of new API connections: 3.03 s, until the system recovered by itself. Some requests succeeded in that time. No test write was lost."/>
      <property name="firedrill.recovered_by.redundancy-back" value="undo"/>
      <property name="firedrill.recovered_by.new-connections-back" value="system"/>
    </properties>
    <testcase classname="3-apiserver-kill.objective" name="RTO ≤ 7 s (reads-through-the-front)" time="2.143"/>
    <testcase classname="3-apiserver-kill.objective" name="RTO ≤ 7 s (writes-through-the-front)" time="3.830"/>
    <testcase classname="3-apiserver-kill.objective" name="RTO ≤ 2 min (redundancy-back)" time="39.011"/>
    <testcase classname="3-apiserver-kill.objective" name="RTO ≤ 30 s (new-connections-back)" time="3.032"/>
    <testcase classname="3-apiserver-kill.objective" name="RTO ≤ 30 s (others-back)" time="4.116"/>
    <testcase classname="3-apiserver-kill.check" name="etcd is healthy (etcd-healthy, before)" time="0.230"/>
    <testcase classname="3-apiserver-kill.check" name="API servers are ready (api-ready, before)" time="0.025"/>
    <testcase classname="3-apiserver-kill.check" name="Leases are held (lease-held, before)" time="1.846"/>
    <testcase classname="3-apiserver-kill.check" name="Nodes are ready (nodes-ready, before)" time="0.029"/>
    <testcase classname="3-apiserver-kill.check" name="Workloads are available (workloads-available, before)" time="0.040"/>
    <testcase classname="3-apiserver-kill.check" name="API servers are ready (api-ready, during s2)" time="0.025"/>
    <testcase classname="3-apiserver-kill.check" name="The API answers in time (api-latency, during s2)" time="2.056"/>
    <testcase classname="3-apiserver-kill.check" name="etcd is healthy (etcd-healthy, after)" time="0.159"/>
    <testcase classname="3-apiserver-kill.check" name="API servers are ready (api-ready, after)" time="0.016"/>
    <testcase classname="3-apiserver-kill.check" name="Leases are held (lease-held, after)" time="1.976"/>
    <testcase classname="3-apiserver-kill.check" name="Nodes are ready (nodes-ready, after)" time="0.043"/>
    <testcase classname="3-apiserver-kill.check" name="Workloads are available (workloads-available, after)" time="0.054"/>
    <testcase classname="3-apiserver-kill.check" name="Few API calls fail (api-error-rate, after)" time="1.995"/>
    <testcase classname="3-apiserver-kill.check" name="Watch caches are fresh (watch-fresh, after)" time="0.305"/>
    <testcase classname="3-apiserver-kill.run" name="the run itself" time="81.755"/>
  </testsuite>
  <testsuite name="4-control-plane-restore" tests="25" failures="0" errors="0" skipped="0" time="156.935" timestamp="2027-01-09T09:28:52" hostname="vm">
    <properties>
      <property name="firedrill.run" value="20270109T092851Z-control-plane-restore-34236d"/>
      <property name="firedrill.outcome" value="passed"/>
      <property name="firedrill.exit_code" value="0"/>
      <property name="firedrill.left_broken" value="false"/>
      <property name="firedrill.target" value="staging"/>
      <property name="firedrill.target.fingerprint" value="78df0d5cf768a799665910947b1649ced8cf0e652da54131dac6c8e54681e3ea"/>
      <property name="firedrill.playbook.sha256" value="548bcacc324808d4d9153ae3de17272232e7c78b2ef64a0ca726e8bcefff8381"/>
      <property name="firedrill.plan.sha256" value="6cc308a22c95c3424bef3bbd6c4732c5db7591c623bc1a80a3512346e6adfab7"/>
      <property name="firedrill.journal.head" value="a5ef5e3642beba3da5085ba365c360d4186cc21ee3c1a76ecc694c0cdb870ca5"/>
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
      <property name="firedrill.finding.3.what" value="Service recovered 92.4 s after all etcd data was destroyed (limit 5 min)."/>
      <property name="firedrill.finding.3.figure" value="92.4 s"/>
      <property name="firedrill.finding.3.limit" value="5 min"/>
      <property name="firedrill.finding.3.verdict" value="met"/>
      <property name="firedrill.finding.3.objective" value="others-back"/>
      <property name="firedrill.finding.4.kind" value="limit"/>
      <property name="firedrill.finding.4.subject" value="Outage: API reads"/>
      <property name="firedrill.finding.4.what" value="Service recovered 63.8 s after all etcd data was destroyed (limit 5 min)."/>
      <property name="firedrill.finding.4.figure" value="63.8 s"/>
      <property name="firedrill.finding.4.limit" value="5 min"/>
      <property name="firedrill.finding.4.verdict" value="met"/>
      <property name="firedrill.finding.4.objective" value="api-back"/>
      <property name="firedrill.finding.5.kind" value="limit"/>
      <property name="firedrill.finding.5.subject" value="Time to verified data"/>
      <property name="firedrill.finding.5.what" value="Data was checked 75.2 s after all etcd data was destroyed (limit 5 min)."/>
      <property name="firedrill.finding.5.figure" value="75.2 s"/>
      <property name="firedrill.finding.5.limit" value="5 min"/>
      <property name="firedrill.finding.5.verdict" value="met"/>
      <property name="firedrill.finding.5.objective" value="caches-agree"/>
      <property name="firedrill.finding.6.kind" value="limit"/>
      <property name="firedrill.finding.6.subject" value="Time to full redundancy"/>
      <property name="firedrill.finding.6.what" value="Full redundancy was back 91.4 s after all etcd data was destroyed (limit 10 min)."/>
      <property name="firedrill.finding.6.figure" value="91.4 s"/>
      <property name="firedrill.finding.6.limit" value="10 min"/>
      <property name="firedrill.finding.6.verdict" value="met"/>
      <property name="firedrill.finding.6.objective" value="redundancy-back"/>
      <property name="firedrill.finding.7.kind" value="loss"/>
      <property name="firedrill.finding.7.subject" value="Test writes lost"/>
      <property name="firedrill.finding.7.what" value="11.8 s of writes were lost, within the 60 s limit."/>
      <property name="firedrill.finding.7.figure" value="11.8 s of writes"/>
      <property name="firedrill.finding.7.limit" value="60 s"/>
      <property name="firedrill.finding.7.verdict" value="met"/>
      <property name="firedrill.finding.7.objective" value="lost-since-the-snapshot"/>
      <property name="firedrill.finding.8.kind" value="fault"/>
      <property name="firedrill.finding.8.subject" value="Fault"/>
      <property name="firedrill.finding.8.what" value="Fault: all etcd data was destroyed. Outage of scheduling: 92.4 s, ended by Firedrill&#39;s restore from a snapshot. 3 of 25 test writes were lost (11.8 s of writes)."/>
      <property name="firedrill.recovered_by.api-back" value="procedure"/>
      <property name="firedrill.recovered_by.caches-agree" value="procedure"/>
      <property name="firedrill.recovered_by.redundancy-back" value="procedure"/>
      <property name="firedrill.recovered_by.others-back" value="procedure"/>
    </properties>
    <testcase classname="4-control-plane-restore.objective" name="RTO ≤ 5 min (api-back)" time="63.822"/>
    <testcase classname="4-control-plane-restore.objective" name="RTO ≤ 5 min (caches-agree)" time="75.200"/>
    <testcase classname="4-control-plane-restore.objective" name="RTO ≤ 10 min (redundancy-back)" time="91.416"/>
    <testcase classname="4-control-plane-restore.objective" name="RPO ≤ 60 s (lost-since-the-snapshot)" time="11.821"/>
    <testcase classname="4-control-plane-restore.objective" name="RTO ≤ 5 min (others-back)" time="92.419"/>
    <testcase classname="4-control-plane-restore.check" name="etcd is healthy (etcd-healthy, before)" time="0.185"/>
    <testcase classname="4-control-plane-restore.check" name="etcd has its members (etcd-members, before)" time="0.103"/>
    <testcase classname="4-control-plane-restore.check" name="etcd&#39;s members agree (etcd-consistent, before)" time="0.262"/>
    <testcase classname="4-control-plane-restore.check" name="API servers are ready (api-ready, before)" time="0.009"/>
    <testcase classname="4-control-plane-restore.check" name="Nodes are ready (nodes-ready, before)" time="0.031"/>
    <testcase classname="4-control-plane-restore.check" name="Workloads are available (workloads-available, before)" time="0.068"/>
    <testcase classname="4-control-plane-restore.check" name="etcd is healthy (etcd-healthy, during s3)" time="1.837"/>
    <testcase classname="4-control-plane-restore.check" name="API servers are ready (api-ready, during s3)" time="0.033"/>
    <testcase classname="4-control-plane-restore.check" name="Watch caches are fresh (watch-fresh, during s3)" time="2.020"/>
    <testcase classname="4-control-plane-restore.check" name="Leases are held (lease-held, during s3)" time="9.315"/>
    <testcase classname="4-control-plane-restore.check" name="A pod gets a node (pod-schedulable, during s3)" time="0.532"/>
    <testcase classname="4-control-plane-restore.check" name="No key is lost or changed (keys-kept, after)" time="0.603"/>
    <testcase classname="4-control-plane-restore.check" name="Watch caches are fresh (watch-fresh, after)" time="0.203"/>
    <testcase classname="4-control-plane-restore.check" name="Nodes are ready (nodes-ready, after)" time="0.014"/>
    <testcase classname="4-control-plane-restore.check" name="Workloads are available (workloads-available, after)" time="0.062"/>
    <testcase classname="4-control-plane-restore.check" name="etcd is healthy (etcd-healthy, after)" time="0.570"/>
    <testcase classname="4-control-plane-restore.check" name="etcd has its members (etcd-members, after)" time="0.981"/>
    <testcase classname="4-control-plane-restore.check" name="etcd&#39;s members agree (etcd-consistent, after)" time="2.004"/>
    <testcase classname="4-control-plane-restore.check" name="API servers are ready (api-ready, after)" time="0.015"/>
    <testcase classname="4-control-plane-restore.run" name="the run itself" time="156.935"/>
  </testsuite>
  <testsuite name="first" tests="1" failures="0" errors="0" skipped="0" time="0.000" timestamp="2027-01-09T09:24:19" hostname="staging">
    <properties>
      <property name="firedrill.exercise" value="20270109T092401Z-first-74127f"/>
      <property name="firedrill.outcome" value="passed"/>
      <property name="firedrill.plan.sha256" value="c6c0592b47522a619d2cf72dcc69168a773f24b5b7723b3a32ac4f4512226bb7"/>
    </properties>
    <testcase classname="first.run" name="the exercise itself" time="0.000"/>
  </testsuite>
</testsuites>
