<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="leader-crash" tests="11" failures="0" errors="0" time="15.600">
  <testsuite name="leader-crash" tests="11" failures="0" errors="0" skipped="0" time="15.600" timestamp="2027-01-02T19:27:11" hostname="vm">
    <properties>
      <property name="firedrill.run" value="20270102T192711Z-leader-crash-04842f"/>
      <property name="firedrill.outcome" value="passed"/>
      <property name="firedrill.exit_code" value="0"/>
      <property name="firedrill.left_broken" value="false"/>
      <property name="firedrill.target" value="samples"/>
      <property name="firedrill.target.fingerprint" value="13bb425f1cebd19a353c181b0da004d8d22c3a015f7705d907e26c2e4ff68d82"/>
      <property name="firedrill.playbook.sha256" value="e26b8187587d9f532436d31d54bc8a247eca4b354d03a24158b72c89b0126a76"/>
      <property name="firedrill.plan.sha256" value="c1aedb6494de19f121f4d652d6589b57adb3e88f415fded43bf00fb37e35d77a"/>
      <property name="firedrill.journal.head" value="d19e8cb5563df06a1d433b5d35be53b9ed5d2753f1d3fb51060e3f651d3a180b"/>
      <property name="firedrill.finding.1.kind" value="limit"/>
      <property name="firedrill.finding.1.subject" value="Outage: etcd writes"/>
      <property name="firedrill.finding.1.what" value="Writes recovered 1.44 s after etcd leader m3 was killed (limit 5 s). The system recovered by itself."/>
      <property name="firedrill.finding.1.figure" value="1.44 s"/>
      <property name="firedrill.finding.1.limit" value="5 s"/>
      <property name="firedrill.finding.1.verdict" value="met"/>
      <property name="firedrill.finding.2.kind" value="limit"/>
      <property name="firedrill.finding.2.subject" value="Reduced redundancy"/>
      <property name="firedrill.finding.2.what" value="Full redundancy was back 6.56 s after etcd leader m3 was killed (limit 2 min). Firedrill undid the fault after 6.14 s, and recovery took 422 ms more."/>
      <property name="firedrill.finding.2.figure" value="6.56 s"/>
      <property name="firedrill.finding.2.limit" value="2 min"/>
      <property name="firedrill.finding.2.verdict" value="met"/>
      <property name="firedrill.finding.3.kind" value="limit"/>
      <property name="firedrill.finding.3.subject" value="Test writes lost"/>
      <property name="firedrill.finding.3.what" value="None of 272 acknowledged writes was lost (limit 0 writes)."/>
      <property name="firedrill.finding.3.figure" value="0 writes"/>
      <property name="firedrill.finding.3.limit" value="0"/>
      <property name="firedrill.finding.3.verdict" value="met"/>
      <property name="firedrill.recovered_by.writes-back" value="system"/>
      <property name="firedrill.recovered_by.redundancy-back" value="undo"/>
    </properties>
    <testcase classname="leader-crash.objective" name="RTO ≤ 5 s (writes-back)" time="1.438"/>
    <testcase classname="leader-crash.objective" name="RPO ≤ 0 writes (nothing-lost)" time="0.000"/>
    <testcase classname="leader-crash.objective" name="RTO ≤ 2 min (redundancy-back)" time="6.564"/>
    <testcase classname="leader-crash.check" name="etcd is healthy (etcd-healthy, before)" time="0.041"/>
    <testcase classname="leader-crash.check" name="etcd has its members (etcd-members, before)" time="0.009"/>
    <testcase classname="leader-crash.check" name="etcd&#39;s members agree (etcd-consistent, before)" time="0.030"/>
    <testcase classname="leader-crash.check" name="etcd is healthy (etcd-healthy, after)" time="0.020"/>
    <testcase classname="leader-crash.check" name="etcd has its members (etcd-members, after)" time="0.012"/>
    <testcase classname="leader-crash.check" name="etcd&#39;s members agree (etcd-consistent, after)" time="0.028"/>
    <testcase classname="leader-crash.check" name="etcd&#39;s leader stays (etcd-leader-stable, after)" time="2.102"/>
    <testcase classname="leader-crash.run" name="the run itself" time="15.600"/>
  </testsuite>
</testsuites>
