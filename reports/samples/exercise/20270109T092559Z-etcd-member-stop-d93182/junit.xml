<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="etcd-member-stop" tests="13" failures="0" errors="0" time="87.379">
  <testsuite name="etcd-member-stop" tests="13" failures="0" errors="0" skipped="0" time="87.379" timestamp="2027-01-09T09:25:59" hostname="vm">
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
    <testcase classname="etcd-member-stop.objective" name="RTO ≤ 3 s (writes-back)" time="2.325"/>
    <testcase classname="etcd-member-stop.objective" name="RPO ≤ 0 writes (nothing-lost)" time="0.000"/>
    <testcase classname="etcd-member-stop.objective" name="RTO ≤ 2 min (redundancy-back)" time="48.856"/>
    <testcase classname="etcd-member-stop.objective" name="RTO ≤ 30 s (others-back)" time="7.803"/>
    <testcase classname="etcd-member-stop.check" name="etcd is healthy (etcd-healthy, before)" time="0.089"/>
    <testcase classname="etcd-member-stop.check" name="etcd has its members (etcd-members, before)" time="0.079"/>
    <testcase classname="etcd-member-stop.check" name="etcd&#39;s members agree (etcd-consistent, before)" time="0.213"/>
    <testcase classname="etcd-member-stop.check" name="API servers are ready (api-ready, before)" time="0.008"/>
    <testcase classname="etcd-member-stop.check" name="etcd is healthy (etcd-healthy, after)" time="0.158"/>
    <testcase classname="etcd-member-stop.check" name="etcd has its members (etcd-members, after)" time="1.047"/>
    <testcase classname="etcd-member-stop.check" name="etcd&#39;s members agree (etcd-consistent, after)" time="1.972"/>
    <testcase classname="etcd-member-stop.check" name="API servers are ready (api-ready, after)" time="0.062"/>
    <testcase classname="etcd-member-stop.run" name="the run itself" time="87.379"/>
  </testsuite>
</testsuites>
