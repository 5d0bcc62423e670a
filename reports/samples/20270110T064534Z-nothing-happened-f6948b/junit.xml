<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="nothing-happened" tests="4" failures="0" errors="1" time="29.830">
  <testsuite name="nothing-happened" tests="4" failures="0" errors="1" skipped="0" time="29.830" timestamp="2027-01-10T06:45:34" hostname="vm">
    <properties>
      <property name="firedrill.run" value="20270110T064534Z-nothing-happened-f6948b"/>
      <property name="firedrill.outcome" value="inconclusive"/>
      <property name="firedrill.exit_code" value="3"/>
      <property name="firedrill.left_broken" value="false"/>
      <property name="firedrill.target" value="samples"/>
      <property name="firedrill.target.fingerprint" value="1ad848934509269d648aa9ada55776fcf39cbdd6b722ea98aeb7cfb7c7170822"/>
      <property name="firedrill.playbook.sha256" value="6a8980fd11fc54c6385319d11347b500df59cd15263c63de9ef337c99404ce8f"/>
      <property name="firedrill.plan.sha256" value="2ae83d2f2e32e1f4007c8a1f4eb405e949a6f0d6781d101176706a6f2484ab96"/>
      <property name="firedrill.journal.head" value="0650c8b1458ba77e716d0204fbe0f740c6762dfe717d96101bb94760d4a63716"/>
      <property name="firedrill.journal.salt" value="f136db171fc6dc58"/>
      <property name="firedrill.finding.1.kind" value="doubt"/>
      <property name="firedrill.finding.1.subject" value="Drill"/>
      <property name="firedrill.finding.1.what" value="&quot;Run a command that breaks nothing&quot; had no confirmed effect: the command that checks the fault exited with 1 instead of 0."/>
      <property name="firedrill.finding.1.verdict" value="inconclusive"/>
      <property name="firedrill.finding.1.next" value="Read the step&#39;s commands in the report, and make sure that they can take effect.&#10;firedrill run --operator sre-on-call --target local:samples nothing-happened.yaml"/>
      <property name="firedrill.finding.2.kind" value="limit"/>
      <property name="firedrill.finding.2.subject" value="Outage: etcd writes"/>
      <property name="firedrill.finding.2.what" value="Firedrill could not confirm that the fault took effect, so this objective was not judged."/>
      <property name="firedrill.finding.2.figure" value="none seen (≤ 261 ms)"/>
      <property name="firedrill.finding.2.limit" value="5 s"/>
      <property name="firedrill.finding.2.verdict" value="inconclusive"/>
      <property name="firedrill.finding.2.objective" value="writes-back"/>
      <property name="firedrill.finding.2.next" value="This run has no verdict. Remove the cause if you can.&#10;firedrill run --operator sre-on-call --target local:samples nothing-happened.yaml"/>
      <property name="firedrill.finding.3.kind" value="fault"/>
      <property name="firedrill.finding.3.subject" value="Fault"/>
      <property name="firedrill.finding.3.what" value="Fault: the effect of step &quot;Run a command that breaks nothing&quot; was not confirmed. No probe saw an outage. No test write was lost. Undone and verified."/>
    </properties>
    <testcase classname="nothing-happened.objective" name="RTO ≤ 5 s (writes-back)" time="0.261">
      <error type="inconclusive" message="measured no interruption seen (up to 261 ms), promised RTO ≤ 5 s: Firedrill could not confirm that the fault took effect, so this objective was not judged.">measured no interruption seen (up to 261 ms), promised RTO ≤ 5 s: Firedrill could not confirm that the fault took effect, so this objective was not judged.&#10;source of the objective: A sample</error>
    </testcase>
    <testcase classname="nothing-happened.check" name="etcd is healthy (etcd-healthy, before)" time="0.097"/>
    <testcase classname="nothing-happened.check" name="etcd is healthy (etcd-healthy, after)" time="0.077"/>
    <testcase classname="nothing-happened.run" name="the run itself" time="29.830"/>
  </testsuite>
</testsuites>
