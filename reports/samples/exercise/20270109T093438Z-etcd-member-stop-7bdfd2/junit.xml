<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="etcd-member-stop" tests="13" failures="0" errors="0" time="81.910">
  <testsuite name="etcd-member-stop" tests="13" failures="0" errors="0" skipped="0" time="81.910" timestamp="2027-01-09T09:34:38" hostname="vm">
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
    <testcase classname="etcd-member-stop.objective" name="RTO ≤ 3 s (writes-back)" time="2.326"/>
    <testcase classname="etcd-member-stop.objective" name="RPO ≤ 0 writes (nothing-lost)" time="0.000"/>
    <testcase classname="etcd-member-stop.objective" name="RTO ≤ 2 min (redundancy-back)" time="45.450"/>
    <testcase classname="etcd-member-stop.objective" name="RTO ≤ 30 s (others-back)" time="5.384"/>
    <testcase classname="etcd-member-stop.check" name="etcd is healthy (etcd-healthy, before)" time="0.155"/>
    <testcase classname="etcd-member-stop.check" name="etcd has its members (etcd-members, before)" time="0.101"/>
    <testcase classname="etcd-member-stop.check" name="etcd&#39;s members agree (etcd-consistent, before)" time="0.276"/>
    <testcase classname="etcd-member-stop.check" name="API servers are ready (api-ready, before)" time="0.012"/>
    <testcase classname="etcd-member-stop.check" name="etcd is healthy (etcd-healthy, after)" time="0.142"/>
    <testcase classname="etcd-member-stop.check" name="etcd has its members (etcd-members, after)" time="0.945"/>
    <testcase classname="etcd-member-stop.check" name="etcd&#39;s members agree (etcd-consistent, after)" time="2.097"/>
    <testcase classname="etcd-member-stop.check" name="API servers are ready (api-ready, after)" time="0.024"/>
    <testcase classname="etcd-member-stop.run" name="the run itself" time="81.910"/>
  </testsuite>
</testsuites>
