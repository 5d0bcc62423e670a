<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="nothing-happened" tests="1" failures="0" errors="1" time="26.159">
  <testsuite name="nothing-happened" tests="1" failures="0" errors="1" skipped="0" time="26.159" timestamp="2026-11-21T20:02:14" hostname="vm">
    <properties>
      <property name="firedrill.run" value="20261121T200214Z-nothing-happened-8909c8"/>
      <property name="firedrill.outcome" value="inconclusive"/>
      <property name="firedrill.exit_code" value="3"/>
      <property name="firedrill.left_broken" value="false"/>
      <property name="firedrill.target" value="samples"/>
      <property name="firedrill.target.fingerprint" value="dcafac42f1edd6e92578190999ea9e3b95bc40fbbeabafe63d239d1a884297b2"/>
      <property name="firedrill.playbook.sha256" value="685a798cd7594fd7fcbc4890e3e783777dd90f0b613e3b18b8b0e6d72f5eac04"/>
      <property name="firedrill.plan.sha256" value="6be68441c6dc9e31f6309b0ac1a7148b3228e859e1203d330e58f481e7eca6ea"/>
      <property name="firedrill.journal.head" value="ced75bd1eadb9d89cbcbb063b4fcd4e837fa525d57c3eedaf710bfbded66ac02"/>
      <property name="firedrill.finding.1.kind" value="doubt"/>
      <property name="firedrill.finding.1.subject" value="Drill"/>
      <property name="firedrill.finding.1.what" value="&quot;Do it&quot; had no confirmed effect: no change was seen within 20 s."/>
      <property name="firedrill.finding.1.verdict" value="inconclusive"/>
      <property name="firedrill.finding.1.next" value="Read the step&#39;s commands in the report, and make sure that they can take effect."/>
    </properties>
    <testcase classname="nothing-happened.run" name="the run itself" time="26.159">
      <error type="inconclusive" message="Inconclusive: &quot;Do it&quot; had no confirmed effect: no change was seen within 20 s.">Inconclusive: &quot;Do it&quot; had no confirmed effect: no change was seen within 20 s.&#10;&quot;Do it&quot; had no confirmed effect: no change was seen within 20 s.</error>
    </testcase>
  </testsuite>
</testsuites>
