<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="apiserver-kill" tests="20" failures="0" errors="0" time="80.134">
  <testsuite name="apiserver-kill" tests="20" failures="0" errors="0" skipped="0" time="80.134" timestamp="2027-01-09T09:36:02" hostname="vm">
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
    <testcase classname="apiserver-kill.objective" name="RTO ≤ 7 s (reads-through-the-front)" time="2.277"/>
    <testcase classname="apiserver-kill.objective" name="RTO ≤ 7 s (writes-through-the-front)" time="3.633"/>
    <testcase classname="apiserver-kill.objective" name="RTO ≤ 2 min (redundancy-back)" time="39.800"/>
    <testcase classname="apiserver-kill.objective" name="RTO ≤ 30 s (new-connections-back)" time="2.295"/>
    <testcase classname="apiserver-kill.objective" name="RTO ≤ 30 s (others-back)" time="3.558"/>
    <testcase classname="apiserver-kill.check" name="etcd is healthy (etcd-healthy, before)" time="0.090"/>
    <testcase classname="apiserver-kill.check" name="API servers are ready (api-ready, before)" time="0.008"/>
    <testcase classname="apiserver-kill.check" name="Leases are held (lease-held, before)" time="1.959"/>
    <testcase classname="apiserver-kill.check" name="Nodes are ready (nodes-ready, before)" time="0.017"/>
    <testcase classname="apiserver-kill.check" name="Workloads are available (workloads-available, before)" time="0.052"/>
    <testcase classname="apiserver-kill.check" name="API servers are ready (api-ready, during s2)" time="0.024"/>
    <testcase classname="apiserver-kill.check" name="The API answers in time (api-latency, during s2)" time="2.063"/>
    <testcase classname="apiserver-kill.check" name="etcd is healthy (etcd-healthy, after)" time="0.117"/>
    <testcase classname="apiserver-kill.check" name="API servers are ready (api-ready, after)" time="0.009"/>
    <testcase classname="apiserver-kill.check" name="Leases are held (lease-held, after)" time="1.935"/>
    <testcase classname="apiserver-kill.check" name="Nodes are ready (nodes-ready, after)" time="0.011"/>
    <testcase classname="apiserver-kill.check" name="Workloads are available (workloads-available, after)" time="0.051"/>
    <testcase classname="apiserver-kill.check" name="Few API calls fail (api-error-rate, after)" time="1.996"/>
    <testcase classname="apiserver-kill.check" name="Watch caches are fresh (watch-fresh, after)" time="0.220"/>
    <testcase classname="apiserver-kill.run" name="the run itself" time="80.134"/>
  </testsuite>
</testsuites>
