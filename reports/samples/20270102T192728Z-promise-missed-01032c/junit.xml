<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="promise-missed" tests="9" failures="1" errors="0" time="13.826">
  <testsuite name="promise-missed" tests="9" failures="1" errors="0" skipped="0" time="13.826" timestamp="2027-01-02T19:27:28" hostname="vm">
    <properties>
      <property name="firedrill.run" value="20270102T192728Z-promise-missed-01032c"/>
      <property name="firedrill.outcome" value="failed"/>
      <property name="firedrill.exit_code" value="1"/>
      <property name="firedrill.left_broken" value="false"/>
      <property name="firedrill.target" value="samples"/>
      <property name="firedrill.target.fingerprint" value="13bb425f1cebd19a353c181b0da004d8d22c3a015f7705d907e26c2e4ff68d82"/>
      <property name="firedrill.playbook.sha256" value="d6ad7ebdfdddfc9ba29809a11fbf88ca0a39f050812ce3cf74122692a0233f3c"/>
      <property name="firedrill.plan.sha256" value="6a5cc812f2fec470fda967b4b1de0ff6c5a704d3e3e2362a2dd0fc61428b5e2a"/>
      <property name="firedrill.journal.head" value="16916a9ccce9b9bd9698ab1336ab46aae59bf384d1c487152782553a7d7dee7c"/>
      <property name="firedrill.finding.1.kind" value="limit"/>
      <property name="firedrill.finding.1.subject" value="Outage: etcd writes"/>
      <property name="firedrill.finding.1.what" value="Writes recovered 1.64 s after etcd leader m1 was killed (limit 50 ms). The system recovered by itself."/>
      <property name="firedrill.finding.1.figure" value="1.64 s"/>
      <property name="firedrill.finding.1.limit" value="50 ms"/>
      <property name="firedrill.finding.1.verdict" value="missed"/>
      <property name="firedrill.finding.1.cause" value="Likely cause: etcd&#39;s election timeout is 1 s, so a new leader usually takes up to 2 s."/>
      <property name="firedrill.finding.1.next" value="Lower --election-timeout, or raise the limit.&#10;firedrill run --operator sre-on-call --target local:samples promise-missed.yaml"/>
      <property name="firedrill.finding.2.kind" value="limit"/>
      <property name="firedrill.finding.2.subject" value="Outage: etcd reads"/>
      <property name="firedrill.finding.2.what" value="Reads recovered 1.65 s after etcd leader m1 was killed (limit 5 s). The system recovered by itself."/>
      <property name="firedrill.finding.2.figure" value="1.65 s"/>
      <property name="firedrill.finding.2.limit" value="5 s"/>
      <property name="firedrill.finding.2.verdict" value="met"/>
      <property name="firedrill.recovered_by.writes-back" value="system"/>
      <property name="firedrill.recovered_by.reads-back" value="system"/>
    </properties>
    <testcase classname="promise-missed.objective" name="RTO ≤ 50 ms (writes-back)" time="1.639">
      <failure type="objective.rto" message="measured 1.64 s, promised RTO ≤ 50 ms: Writes recovered 1.64 s after etcd leader m1 was killed (limit 50 ms). The system recovered by itself.">measured 1.64 s, promised RTO ≤ 50 ms: Writes recovered 1.64 s after etcd leader m1 was killed (limit 50 ms). The system recovered by itself.&#10;source of the objective: A sample: no election is that fast</failure>
    </testcase>
    <testcase classname="promise-missed.objective" name="RTO ≤ 5 s (reads-back)" time="1.648"/>
    <testcase classname="promise-missed.check" name="etcd is healthy (etcd-healthy, before)" time="0.029"/>
    <testcase classname="promise-missed.check" name="etcd has its members (etcd-members, before)" time="0.011"/>
    <testcase classname="promise-missed.check" name="etcd&#39;s members agree (etcd-consistent, before)" time="0.041"/>
    <testcase classname="promise-missed.check" name="etcd is healthy (etcd-healthy, after)" time="0.021"/>
    <testcase classname="promise-missed.check" name="etcd has its members (etcd-members, after)" time="0.011"/>
    <testcase classname="promise-missed.check" name="etcd&#39;s members agree (etcd-consistent, after)" time="0.034"/>
    <testcase classname="promise-missed.run" name="the run itself" time="13.826"/>
  </testsuite>
</testsuites>
