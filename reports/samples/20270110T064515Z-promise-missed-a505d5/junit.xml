<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="promise-missed" tests="9" failures="1" errors="0" time="16.313">
  <testsuite name="promise-missed" tests="9" failures="1" errors="0" skipped="0" time="16.313" timestamp="2027-01-10T06:45:15" hostname="vm">
    <properties>
      <property name="firedrill.run" value="20270110T064515Z-promise-missed-a505d5"/>
      <property name="firedrill.outcome" value="failed"/>
      <property name="firedrill.exit_code" value="1"/>
      <property name="firedrill.left_broken" value="false"/>
      <property name="firedrill.target" value="samples"/>
      <property name="firedrill.target.fingerprint" value="1ad848934509269d648aa9ada55776fcf39cbdd6b722ea98aeb7cfb7c7170822"/>
      <property name="firedrill.playbook.sha256" value="d6ad7ebdfdddfc9ba29809a11fbf88ca0a39f050812ce3cf74122692a0233f3c"/>
      <property name="firedrill.plan.sha256" value="b7a5ed7fcef5e9fc13508774b347a8261e7080afd5a0a218c6da00b8290558b7"/>
      <property name="firedrill.journal.head" value="21182921fe817feffee3cc64d880e1a012ed707a9bf639b0e44372ee0b008cca"/>
      <property name="firedrill.journal.salt" value="9fd50490d7927c9c"/>
      <property name="firedrill.finding.1.kind" value="limit"/>
      <property name="firedrill.finding.1.subject" value="Outage: etcd writes"/>
      <property name="firedrill.finding.1.what" value="Writes recovered 1.41 s after etcd leader m3 was killed (limit 50 ms)."/>
      <property name="firedrill.finding.1.figure" value="1.41 s"/>
      <property name="firedrill.finding.1.limit" value="50 ms"/>
      <property name="firedrill.finding.1.verdict" value="missed"/>
      <property name="firedrill.finding.1.objective" value="writes-back"/>
      <property name="firedrill.finding.1.cause" value="Likely cause: etcd&#39;s election timeout is 1 s, so a new leader usually takes up to 2 s."/>
      <property name="firedrill.finding.1.next" value="Lower --election-timeout, or raise the limit.&#10;firedrill run --operator sre-on-call --target local:samples promise-missed.yaml"/>
      <property name="firedrill.finding.2.kind" value="limit"/>
      <property name="firedrill.finding.2.subject" value="Outage: etcd reads"/>
      <property name="firedrill.finding.2.what" value="Reads recovered 1.4 s after etcd leader m3 was killed (limit 5 s)."/>
      <property name="firedrill.finding.2.figure" value="1.4 s"/>
      <property name="firedrill.finding.2.limit" value="5 s"/>
      <property name="firedrill.finding.2.verdict" value="met"/>
      <property name="firedrill.finding.2.objective" value="reads-back"/>
      <property name="firedrill.finding.3.kind" value="fault"/>
      <property name="firedrill.finding.3.subject" value="Fault"/>
      <property name="firedrill.finding.3.what" value="Fault: etcd leader m3 was killed. Outage of etcd writes: 1.41 s, until the system recovered by itself. No test write was lost. Undone and verified."/>
      <property name="firedrill.recovered_by.writes-back" value="system"/>
      <property name="firedrill.recovered_by.reads-back" value="system"/>
    </properties>
    <testcase classname="promise-missed.objective" name="RTO ≤ 50 ms (writes-back)" time="1.412">
      <failure type="objective.rto" message="measured 1.41 s, promised RTO ≤ 50 ms: Writes recovered 1.41 s after etcd leader m3 was killed (limit 50 ms). The system recovered by itself.">measured 1.41 s, promised RTO ≤ 50 ms: Writes recovered 1.41 s after etcd leader m3 was killed (limit 50 ms). The system recovered by itself.&#10;source of the objective: A sample: no election is that fast</failure>
    </testcase>
    <testcase classname="promise-missed.objective" name="RTO ≤ 5 s (reads-back)" time="1.395"/>
    <testcase classname="promise-missed.check" name="etcd is healthy (etcd-healthy, before)" time="0.091"/>
    <testcase classname="promise-missed.check" name="etcd has its members (etcd-members, before)" time="0.029"/>
    <testcase classname="promise-missed.check" name="etcd&#39;s members agree (etcd-consistent, before)" time="0.072"/>
    <testcase classname="promise-missed.check" name="etcd is healthy (etcd-healthy, after)" time="0.047"/>
    <testcase classname="promise-missed.check" name="etcd has its members (etcd-members, after)" time="0.014"/>
    <testcase classname="promise-missed.check" name="etcd&#39;s members agree (etcd-consistent, after)" time="0.127"/>
    <testcase classname="promise-missed.run" name="the run itself" time="16.313"/>
  </testsuite>
</testsuites>
