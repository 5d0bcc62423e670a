<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="leader-crash" tests="11" failures="0" errors="0" time="15.210">
  <testsuite name="leader-crash" tests="11" failures="0" errors="0" skipped="0" time="15.210" timestamp="2027-01-04T09:06:19" hostname="vm">
    <properties>
      <property name="firedrill.run" value="20270104T090619Z-leader-crash-0ffe1f"/>
      <property name="firedrill.outcome" value="passed"/>
      <property name="firedrill.exit_code" value="0"/>
      <property name="firedrill.left_broken" value="false"/>
      <property name="firedrill.target" value="samples"/>
      <property name="firedrill.target.fingerprint" value="a2b726dfd56a65d5460ea2071aa610d67bdd9e0b6d612b2eb2fd64e05a315a58"/>
      <property name="firedrill.playbook.sha256" value="e26b8187587d9f532436d31d54bc8a247eca4b354d03a24158b72c89b0126a76"/>
      <property name="firedrill.plan.sha256" value="52898714329bd76767d85b96f640320f12a5c0082c8fe82eea4f5a69c70abcf2"/>
      <property name="firedrill.journal.head" value="bbe3b19822e3af702a08c926a13567a1130c56d1199e6556c4a5cbaeabf74e62"/>
      <property name="firedrill.finding.1.kind" value="limit"/>
      <property name="firedrill.finding.1.subject" value="Outage: etcd writes"/>
      <property name="firedrill.finding.1.what" value="Writes recovered 1.61 s after etcd leader m2 was killed (limit 5 s). The system recovered by itself."/>
      <property name="firedrill.finding.1.figure" value="1.61 s"/>
      <property name="firedrill.finding.1.limit" value="5 s"/>
      <property name="firedrill.finding.1.verdict" value="met"/>
      <property name="firedrill.finding.2.kind" value="limit"/>
      <property name="firedrill.finding.2.subject" value="Reduced redundancy"/>
      <property name="firedrill.finding.2.what" value="Full redundancy was back 6.39 s after etcd leader m2 was killed (limit 2 min). Firedrill undid the fault after 6.06 s, and recovery took 329 ms more."/>
      <property name="firedrill.finding.2.figure" value="6.39 s"/>
      <property name="firedrill.finding.2.limit" value="2 min"/>
      <property name="firedrill.finding.2.verdict" value="met"/>
      <property name="firedrill.finding.3.kind" value="limit"/>
      <property name="firedrill.finding.3.subject" value="Test writes lost"/>
      <property name="firedrill.finding.3.what" value="None of 265 acknowledged writes was lost (limit 0 writes)."/>
      <property name="firedrill.finding.3.figure" value="0 writes"/>
      <property name="firedrill.finding.3.limit" value="0"/>
      <property name="firedrill.finding.3.verdict" value="met"/>
      <property name="firedrill.recovered_by.writes-back" value="system"/>
      <property name="firedrill.recovered_by.redundancy-back" value="undo"/>
    </properties>
    <testcase classname="leader-crash.objective" name="RTO ≤ 5 s (writes-back)" time="1.611"/>
    <testcase classname="leader-crash.objective" name="RPO ≤ 0 writes (nothing-lost)" time="0.000"/>
    <testcase classname="leader-crash.objective" name="RTO ≤ 2 min (redundancy-back)" time="6.388"/>
    <testcase classname="leader-crash.check" name="etcd is healthy (etcd-healthy, before)" time="0.049"/>
    <testcase classname="leader-crash.check" name="etcd has its members (etcd-members, before)" time="0.007"/>
    <testcase classname="leader-crash.check" name="etcd&#39;s members agree (etcd-consistent, before)" time="0.024"/>
    <testcase classname="leader-crash.check" name="etcd is healthy (etcd-healthy, after)" time="0.013"/>
    <testcase classname="leader-crash.check" name="etcd has its members (etcd-members, after)" time="0.006"/>
    <testcase classname="leader-crash.check" name="etcd&#39;s members agree (etcd-consistent, after)" time="0.016"/>
    <testcase classname="leader-crash.check" name="etcd&#39;s leader stays (etcd-leader-stable, after)" time="2.045"/>
    <testcase classname="leader-crash.run" name="the run itself" time="15.210"/>
  </testsuite>
</testsuites>
