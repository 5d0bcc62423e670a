<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="promise-missed" tests="2" failures="1" errors="0" time="11.746">
  <testsuite name="promise-missed" tests="2" failures="1" errors="0" skipped="0" time="11.746" timestamp="2026-11-21T20:02:01" hostname="vm">
    <properties>
      <property name="firedrill.run" value="20261121T200201Z-promise-missed-39fced"/>
      <property name="firedrill.outcome" value="failed"/>
      <property name="firedrill.exit_code" value="1"/>
      <property name="firedrill.left_broken" value="false"/>
      <property name="firedrill.target" value="samples"/>
      <property name="firedrill.target.fingerprint" value="dcafac42f1edd6e92578190999ea9e3b95bc40fbbeabafe63d239d1a884297b2"/>
      <property name="firedrill.playbook.sha256" value="e88dca9b161efdcee80338cda4e234d2d9c4457f4dd20499e3112b65e127ca4a"/>
      <property name="firedrill.plan.sha256" value="a1a1024a4cf2f98f3b59951c7cb74a41c4eefd5cabcdd2cda7aa5e95b4488c15"/>
      <property name="firedrill.journal.head" value="af4aa98373af2ac56020908ddd9df7e0844b28b97f7f822f05dbbfdf9185fca9"/>
      <property name="firedrill.finding.1.kind" value="limit"/>
      <property name="firedrill.finding.1.subject" value="Outage: etcd writes"/>
      <property name="firedrill.finding.1.what" value="Writes recovered 1.56 s after etcd leader m2 was killed (limit 50 ms). The system recovered by itself."/>
      <property name="firedrill.finding.1.figure" value="1.56 s"/>
      <property name="firedrill.finding.1.limit" value="50 ms"/>
      <property name="firedrill.finding.1.verdict" value="missed"/>
      <property name="firedrill.finding.1.cause" value="Likely cause: etcd&#39;s election timeout is 1 s, so a new leader usually takes up to 2 s."/>
      <property name="firedrill.finding.1.next" value="Lower --election-timeout, or raise the limit."/>
      <property name="firedrill.recovered_by.writes-back" value="system"/>
    </properties>
    <testcase classname="promise-missed.objective" name="RTO ≤ 50 ms (writes-back)" time="1.555">
      <failure type="objective.rto" message="measured 1.56 s, promised RTO ≤ 50 ms: Writes recovered 1.56 s after etcd leader m2 was killed (limit 50 ms). The system recovered by itself.">measured 1.56 s, promised RTO ≤ 50 ms: Writes recovered 1.56 s after etcd leader m2 was killed (limit 50 ms). The system recovered by itself.&#10;source of the objective: a sample: no election is that fast</failure>
    </testcase>
    <testcase classname="promise-missed.run" name="the run itself" time="11.746"/>
  </testsuite>
</testsuites>
