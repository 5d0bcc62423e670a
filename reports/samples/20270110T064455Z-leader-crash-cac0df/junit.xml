<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="leader-crash" tests="11" failures="0" errors="0" time="17.721">
  <testsuite name="leader-crash" tests="11" failures="0" errors="0" skipped="0" time="17.721" timestamp="2027-01-10T06:44:55" hostname="vm">
    <properties>
      <property name="firedrill.run" value="20270110T064455Z-leader-crash-cac0df"/>
      <property name="firedrill.outcome" value="passed"/>
      <property name="firedrill.exit_code" value="0"/>
      <property name="firedrill.left_broken" value="false"/>
      <property name="firedrill.target" value="samples"/>
      <property name="firedrill.target.fingerprint" value="1ad848934509269d648aa9ada55776fcf39cbdd6b722ea98aeb7cfb7c7170822"/>
      <property name="firedrill.playbook.sha256" value="e26b8187587d9f532436d31d54bc8a247eca4b354d03a24158b72c89b0126a76"/>
      <property name="firedrill.plan.sha256" value="80220f0042625163f2638735dafb01e2e380c1fd38f78a541d89e60a18a791cf"/>
      <property name="firedrill.journal.head" value="3f7da317c3e5597262d67393cfb9dd92f8638ff1c621c2b3fc2813c893a896c4"/>
      <property name="firedrill.journal.salt" value="01cb5d2313e6ad71"/>
      <property name="firedrill.finding.1.kind" value="limit"/>
      <property name="firedrill.finding.1.subject" value="Outage: etcd writes"/>
      <property name="firedrill.finding.1.what" value="Writes recovered 1.53 s after etcd leader m2 was killed (limit 5 s)."/>
      <property name="firedrill.finding.1.figure" value="1.53 s"/>
      <property name="firedrill.finding.1.limit" value="5 s"/>
      <property name="firedrill.finding.1.verdict" value="met"/>
      <property name="firedrill.finding.1.objective" value="writes-back"/>
      <property name="firedrill.finding.2.kind" value="limit"/>
      <property name="firedrill.finding.2.subject" value="Time to full redundancy"/>
      <property name="firedrill.finding.2.what" value="Full redundancy was back 7.2 s after etcd leader m2 was killed (limit 2 min)."/>
      <property name="firedrill.finding.2.figure" value="7.2 s"/>
      <property name="firedrill.finding.2.limit" value="2 min"/>
      <property name="firedrill.finding.2.verdict" value="met"/>
      <property name="firedrill.finding.2.objective" value="redundancy-back"/>
      <property name="firedrill.finding.3.kind" value="limit"/>
      <property name="firedrill.finding.3.subject" value="Test writes lost"/>
      <property name="firedrill.finding.3.what" value="None of 313 acknowledged writes was lost (limit 0 writes)."/>
      <property name="firedrill.finding.3.figure" value="0 writes"/>
      <property name="firedrill.finding.3.limit" value="0"/>
      <property name="firedrill.finding.3.verdict" value="met"/>
      <property name="firedrill.finding.3.objective" value="nothing-lost"/>
      <property name="firedrill.finding.4.kind" value="fault"/>
      <property name="firedrill.finding.4.subject" value="Fault"/>
      <property name="firedrill.finding.4.what" value="Fault: etcd leader m2 was killed. Outage of etcd writes: 1.53 s, until the system recovered by itself. No test write was lost."/>
      <property name="firedrill.recovered_by.writes-back" value="system"/>
      <property name="firedrill.recovered_by.redundancy-back" value="undo"/>
    </properties>
    <testcase classname="leader-crash.objective" name="RTO ≤ 5 s (writes-back)" time="1.534"/>
    <testcase classname="leader-crash.objective" name="RPO ≤ 0 writes (nothing-lost)" time="0.000"/>
    <testcase classname="leader-crash.objective" name="RTO ≤ 2 min (redundancy-back)" time="7.198"/>
    <testcase classname="leader-crash.check" name="etcd is healthy (etcd-healthy, before)" time="0.087"/>
    <testcase classname="leader-crash.check" name="etcd has its members (etcd-members, before)" time="0.019"/>
    <testcase classname="leader-crash.check" name="etcd&#39;s members agree (etcd-consistent, before)" time="0.049"/>
    <testcase classname="leader-crash.check" name="etcd is healthy (etcd-healthy, after)" time="0.018"/>
    <testcase classname="leader-crash.check" name="etcd has its members (etcd-members, after)" time="0.025"/>
    <testcase classname="leader-crash.check" name="etcd&#39;s members agree (etcd-consistent, after)" time="0.100"/>
    <testcase classname="leader-crash.check" name="etcd&#39;s leader stays (etcd-leader-stable, after)" time="2.174"/>
    <testcase classname="leader-crash.run" name="the run itself" time="17.721"/>
  </testsuite>
</testsuites>
