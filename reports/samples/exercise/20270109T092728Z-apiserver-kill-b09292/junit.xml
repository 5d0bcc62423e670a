<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="apiserver-kill" tests="20" failures="0" errors="0" time="81.755">
  <testsuite name="apiserver-kill" tests="20" failures="0" errors="0" skipped="0" time="81.755" timestamp="2027-01-09T09:27:28" hostname="vm">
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
    <testcase classname="apiserver-kill.objective" name="RTO ≤ 7 s (reads-through-the-front)" time="2.143"/>
    <testcase classname="apiserver-kill.objective" name="RTO ≤ 7 s (writes-through-the-front)" time="3.830"/>
    <testcase classname="apiserver-kill.objective" name="RTO ≤ 2 min (redundancy-back)" time="39.011"/>
    <testcase classname="apiserver-kill.objective" name="RTO ≤ 30 s (new-connections-back)" time="3.032"/>
    <testcase classname="apiserver-kill.objective" name="RTO ≤ 30 s (others-back)" time="4.116"/>
    <testcase classname="apiserver-kill.check" name="etcd is healthy (etcd-healthy, before)" time="0.230"/>
    <testcase classname="apiserver-kill.check" name="API servers are ready (api-ready, before)" time="0.025"/>
    <testcase classname="apiserver-kill.check" name="Leases are held (lease-held, before)" time="1.846"/>
    <testcase classname="apiserver-kill.check" name="Nodes are ready (nodes-ready, before)" time="0.029"/>
    <testcase classname="apiserver-kill.check" name="Workloads are available (workloads-available, before)" time="0.040"/>
    <testcase classname="apiserver-kill.check" name="API servers are ready (api-ready, during s2)" time="0.025"/>
    <testcase classname="apiserver-kill.check" name="The API answers in time (api-latency, during s2)" time="2.056"/>
    <testcase classname="apiserver-kill.check" name="etcd is healthy (etcd-healthy, after)" time="0.159"/>
    <testcase classname="apiserver-kill.check" name="API servers are ready (api-ready, after)" time="0.016"/>
    <testcase classname="apiserver-kill.check" name="Leases are held (lease-held, after)" time="1.976"/>
    <testcase classname="apiserver-kill.check" name="Nodes are ready (nodes-ready, after)" time="0.043"/>
    <testcase classname="apiserver-kill.check" name="Workloads are available (workloads-available, after)" time="0.054"/>
    <testcase classname="apiserver-kill.check" name="Few API calls fail (api-error-rate, after)" time="1.995"/>
    <testcase classname="apiserver-kill.check" name="Watch caches are fresh (watch-fresh, after)" time="0.305"/>
    <testcase classname="apiserver-kill.run" name="the run itself" time="81.755"/>
  </testsuite>
</testsuites>
