<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="promise-missed" tests="9" failures="1" errors="0" time="14.110">
  <testsuite name="promise-missed" tests="9" failures="1" errors="0" skipped="0" time="14.110" timestamp="2027-01-09T08:53:46" hostname="vm">
    <properties>
      <property name="firedrill.run" value="20270109T085346Z-promise-missed-e71396"/>
      <property name="firedrill.outcome" value="failed"/>
      <property name="firedrill.exit_code" value="1"/>
      <property name="firedrill.left_broken" value="false"/>
      <property name="firedrill.target" value="samples"/>
      <property name="firedrill.target.fingerprint" value="404fed0260bc09f152fd028e7b06f75b127c4975cf7198ba6cbc9ea985342620"/>
      <property name="firedrill.playbook.sha256" value="d6ad7ebdfdddfc9ba29809a11fbf88ca0a39f050812ce3cf74122692a0233f3c"/>
      <property name="firedrill.plan.sha256" value="4382b0e2b791088ab3eb7234fc7fe5da401654a317d6c50160316f0d0d086831"/>
      <property name="firedrill.journal.head" value="9dc307e4e10f11cbe1000cb416025c722462c026b7b31996453dad1729372fc0"/>
      <property name="firedrill.journal.salt" value="bcef43080d2962c8"/>
      <property name="firedrill.finding.1.kind" value="limit"/>
      <property name="firedrill.finding.1.subject" value="Outage: etcd writes"/>
      <property name="firedrill.finding.1.what" value="Writes recovered 1.33 s after etcd leader m2 was killed (limit 50 ms)."/>
      <property name="firedrill.finding.1.figure" value="1.33 s (936 ms to 1.35 s: coarse sampling)"/>
      <property name="firedrill.finding.1.limit" value="50 ms"/>
      <property name="firedrill.finding.1.verdict" value="missed"/>
      <property name="firedrill.finding.1.objective" value="writes-back"/>
      <property name="firedrill.finding.1.cause" value="Likely cause: etcd&#39;s election timeout is 1 s, so a new leader usually takes up to 2 s."/>
      <property name="firedrill.finding.1.next" value="Lower --election-timeout, or raise the limit.&#10;firedrill run --operator sre-on-call --target local:samples promise-missed.yaml"/>
      <property name="firedrill.finding.2.kind" value="limit"/>
      <property name="firedrill.finding.2.subject" value="Outage: etcd reads"/>
      <property name="firedrill.finding.2.what" value="Reads recovered 1.34 s after etcd leader m2 was killed (limit 5 s)."/>
      <property name="firedrill.finding.2.figure" value="1.34 s"/>
      <property name="firedrill.finding.2.limit" value="5 s"/>
      <property name="firedrill.finding.2.verdict" value="met"/>
      <property name="firedrill.finding.2.objective" value="reads-back"/>
      <property name="firedrill.finding.3.kind" value="fault"/>
      <property name="firedrill.finding.3.subject" value="Fault"/>
      <property name="firedrill.finding.3.what" value="Fault: etcd leader m2 was killed. Outage of etcd writes: 1.33 s, until the system recovered by itself. No test write was lost. Undone and verified."/>
      <property name="firedrill.recovered_by.writes-back" value="system"/>
      <property name="firedrill.recovered_by.reads-back" value="system"/>
    </properties>
    <testcase classname="promise-missed.objective" name="RTO ≤ 50 ms (writes-back)" time="1.327">
      <failure type="objective.rto" message="measured 1.33 s, promised RTO ≤ 50 ms: Writes recovered 1.33 s after etcd leader m2 was killed (limit 50 ms). The system recovered by itself.">measured 1.33 s, promised RTO ≤ 50 ms: Writes recovered 1.33 s after etcd leader m2 was killed (limit 50 ms). The system recovered by itself.&#10;source of the objective: A sample: no election is that fast</failure>
    </testcase>
    <testcase classname="promise-missed.objective" name="RTO ≤ 5 s (reads-back)" time="1.341"/>
    <testcase classname="promise-missed.check" name="etcd is healthy (etcd-healthy, before)" time="0.056"/>
    <testcase classname="promise-missed.check" name="etcd has its members (etcd-members, before)" time="0.014"/>
    <testcase classname="promise-missed.check" name="etcd&#39;s members agree (etcd-consistent, before)" time="0.043"/>
    <testcase classname="promise-missed.check" name="etcd is healthy (etcd-healthy, after)" time="0.022"/>
    <testcase classname="promise-missed.check" name="etcd has its members (etcd-members, after)" time="0.012"/>
    <testcase classname="promise-missed.check" name="etcd&#39;s members agree (etcd-consistent, after)" time="0.042"/>
    <testcase classname="promise-missed.run" name="the run itself" time="14.110"/>
  </testsuite>
</testsuites>
