<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="promise-missed" tests="9" failures="1" errors="0" time="12.708">
  <testsuite name="promise-missed" tests="9" failures="1" errors="0" skipped="0" time="12.708" timestamp="2027-01-04T09:06:35" hostname="vm">
    <properties>
      <property name="firedrill.run" value="20270104T090635Z-promise-missed-e7d54e"/>
      <property name="firedrill.outcome" value="failed"/>
      <property name="firedrill.exit_code" value="1"/>
      <property name="firedrill.left_broken" value="false"/>
      <property name="firedrill.target" value="samples"/>
      <property name="firedrill.target.fingerprint" value="a2b726dfd56a65d5460ea2071aa610d67bdd9e0b6d612b2eb2fd64e05a315a58"/>
      <property name="firedrill.playbook.sha256" value="d6ad7ebdfdddfc9ba29809a11fbf88ca0a39f050812ce3cf74122692a0233f3c"/>
      <property name="firedrill.plan.sha256" value="131ca25a152152bf0d933c35c87d6f40b347ec58236b588504676a0b01dbac66"/>
      <property name="firedrill.journal.head" value="d44f88bfe8a882b29584bdd7a6068439901f4a75aeab922a007f23c1d041d447"/>
      <property name="firedrill.finding.1.kind" value="limit"/>
      <property name="firedrill.finding.1.subject" value="Outage: etcd writes"/>
      <property name="firedrill.finding.1.what" value="Writes recovered 1.15 s after etcd leader m3 was killed (limit 50 ms). The system recovered by itself."/>
      <property name="firedrill.finding.1.figure" value="1.15 s"/>
      <property name="firedrill.finding.1.limit" value="50 ms"/>
      <property name="firedrill.finding.1.verdict" value="missed"/>
      <property name="firedrill.finding.1.cause" value="Likely cause: etcd&#39;s election timeout is 1 s, so a new leader usually takes up to 2 s."/>
      <property name="firedrill.finding.1.next" value="Lower --election-timeout, or raise the limit.&#10;firedrill run --operator sre-on-call --target local:samples promise-missed.yaml"/>
      <property name="firedrill.finding.2.kind" value="limit"/>
      <property name="firedrill.finding.2.subject" value="Outage: etcd reads"/>
      <property name="firedrill.finding.2.what" value="Reads recovered 1.14 s after etcd leader m3 was killed (limit 5 s). The system recovered by itself."/>
      <property name="firedrill.finding.2.figure" value="1.14 s"/>
      <property name="firedrill.finding.2.limit" value="5 s"/>
      <property name="firedrill.finding.2.verdict" value="met"/>
      <property name="firedrill.recovered_by.writes-back" value="system"/>
      <property name="firedrill.recovered_by.reads-back" value="system"/>
    </properties>
    <testcase classname="promise-missed.objective" name="RTO ≤ 50 ms (writes-back)" time="1.152">
      <failure type="objective.rto" message="measured 1.15 s, promised RTO ≤ 50 ms: Writes recovered 1.15 s after etcd leader m3 was killed (limit 50 ms). The system recovered by itself.">measured 1.15 s, promised RTO ≤ 50 ms: Writes recovered 1.15 s after etcd leader m3 was killed (limit 50 ms). The system recovered by itself.&#10;source of the objective: A sample: no election is that fast</failure>
    </testcase>
    <testcase classname="promise-missed.objective" name="RTO ≤ 5 s (reads-back)" time="1.138"/>
    <testcase classname="promise-missed.check" name="etcd is healthy (etcd-healthy, before)" time="0.017"/>
    <testcase classname="promise-missed.check" name="etcd has its members (etcd-members, before)" time="0.005"/>
    <testcase classname="promise-missed.check" name="etcd&#39;s members agree (etcd-consistent, before)" time="0.015"/>
    <testcase classname="promise-missed.check" name="etcd is healthy (etcd-healthy, after)" time="0.010"/>
    <testcase classname="promise-missed.check" name="etcd has its members (etcd-members, after)" time="0.004"/>
    <testcase classname="promise-missed.check" name="etcd&#39;s members agree (etcd-consistent, after)" time="0.013"/>
    <testcase classname="promise-missed.run" name="the run itself" time="12.708"/>
  </testsuite>
</testsuites>
