<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="leader-crash" tests="11" failures="0" errors="0" time="15.955">
  <testsuite name="leader-crash" tests="11" failures="0" errors="0" skipped="0" time="15.955" timestamp="2027-01-09T08:53:28" hostname="vm">
    <properties>
      <property name="firedrill.run" value="20270109T085328Z-leader-crash-bbe99c"/>
      <property name="firedrill.outcome" value="passed"/>
      <property name="firedrill.exit_code" value="0"/>
      <property name="firedrill.left_broken" value="false"/>
      <property name="firedrill.target" value="samples"/>
      <property name="firedrill.target.fingerprint" value="404fed0260bc09f152fd028e7b06f75b127c4975cf7198ba6cbc9ea985342620"/>
      <property name="firedrill.playbook.sha256" value="e26b8187587d9f532436d31d54bc8a247eca4b354d03a24158b72c89b0126a76"/>
      <property name="firedrill.plan.sha256" value="514356e0a02deafce9d95e202c47fc2c3af823442ec3f324ec6ee2a2765f3d44"/>
      <property name="firedrill.journal.head" value="6ce3e8861399475f9496e00dc9cc25a41527f8a545e93c95aabe64dc0a6bfd04"/>
      <property name="firedrill.journal.salt" value="f0f38827f7f021a5"/>
      <property name="firedrill.finding.1.kind" value="limit"/>
      <property name="firedrill.finding.1.subject" value="Outage: etcd writes"/>
      <property name="firedrill.finding.1.what" value="Writes recovered 1.5 s after etcd leader m3 was killed (limit 5 s)."/>
      <property name="firedrill.finding.1.figure" value="1.5 s"/>
      <property name="firedrill.finding.1.limit" value="5 s"/>
      <property name="firedrill.finding.1.verdict" value="met"/>
      <property name="firedrill.finding.1.objective" value="writes-back"/>
      <property name="firedrill.finding.2.kind" value="limit"/>
      <property name="firedrill.finding.2.subject" value="Time to full redundancy"/>
      <property name="firedrill.finding.2.what" value="Full redundancy was back 6.55 s after etcd leader m3 was killed (limit 2 min)."/>
      <property name="firedrill.finding.2.figure" value="6.55 s"/>
      <property name="firedrill.finding.2.limit" value="2 min"/>
      <property name="firedrill.finding.2.verdict" value="met"/>
      <property name="firedrill.finding.2.objective" value="redundancy-back"/>
      <property name="firedrill.finding.3.kind" value="limit"/>
      <property name="firedrill.finding.3.subject" value="Test writes lost"/>
      <property name="firedrill.finding.3.what" value="None of 287 acknowledged writes was lost (limit 0 writes)."/>
      <property name="firedrill.finding.3.figure" value="0 writes"/>
      <property name="firedrill.finding.3.limit" value="0"/>
      <property name="firedrill.finding.3.verdict" value="met"/>
      <property name="firedrill.finding.3.objective" value="nothing-lost"/>
      <property name="firedrill.finding.4.kind" value="fault"/>
      <property name="firedrill.finding.4.subject" value="Fault"/>
      <property name="firedrill.finding.4.what" value="Fault: etcd leader m3 was killed. Outage of etcd writes: 1.5 s, until the system recovered by itself. No test write was lost."/>
      <property name="firedrill.recovered_by.writes-back" value="system"/>
      <property name="firedrill.recovered_by.redundancy-back" value="undo"/>
    </properties>
    <testcase classname="leader-crash.objective" name="RTO ≤ 5 s (writes-back)" time="1.499"/>
    <testcase classname="leader-crash.objective" name="RPO ≤ 0 writes (nothing-lost)" time="0.000"/>
    <testcase classname="leader-crash.objective" name="RTO ≤ 2 min (redundancy-back)" time="6.555"/>
    <testcase classname="leader-crash.check" name="etcd is healthy (etcd-healthy, before)" time="0.030"/>
    <testcase classname="leader-crash.check" name="etcd has its members (etcd-members, before)" time="0.008"/>
    <testcase classname="leader-crash.check" name="etcd&#39;s members agree (etcd-consistent, before)" time="0.026"/>
    <testcase classname="leader-crash.check" name="etcd is healthy (etcd-healthy, after)" time="0.018"/>
    <testcase classname="leader-crash.check" name="etcd has its members (etcd-members, after)" time="0.010"/>
    <testcase classname="leader-crash.check" name="etcd&#39;s members agree (etcd-consistent, after)" time="0.029"/>
    <testcase classname="leader-crash.check" name="etcd&#39;s leader stays (etcd-leader-stable, after)" time="2.090"/>
    <testcase classname="leader-crash.run" name="the run itself" time="15.955"/>
  </testsuite>
</testsuites>
