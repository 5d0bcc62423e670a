<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="leader-crash" tests="11" failures="0" errors="0" time="15.170">
  <testsuite name="leader-crash" tests="11" failures="0" errors="0" skipped="0" time="15.170" timestamp="2026-11-21T20:01:46" hostname="vm">
    <properties>
      <property name="firedrill.run" value="20261121T200146Z-leader-crash-9aff7b"/>
      <property name="firedrill.outcome" value="passed"/>
      <property name="firedrill.exit_code" value="0"/>
      <property name="firedrill.left_broken" value="false"/>
      <property name="firedrill.target" value="samples"/>
      <property name="firedrill.target.fingerprint" value="dcafac42f1edd6e92578190999ea9e3b95bc40fbbeabafe63d239d1a884297b2"/>
      <property name="firedrill.playbook.sha256" value="b5ea50093830618aa7be45b6a0aa5bbcc2a26442804c8fd6bfc3661dd6284ca9"/>
      <property name="firedrill.plan.sha256" value="c4b7ce7d44e9004bcb913a455a9ec750e2acc63224bf88906a7e87a4c8a960bd"/>
      <property name="firedrill.journal.head" value="28a2564be5c513ac84001733962add3d73c8c5f862920870a0cbbc989bed2c16"/>
      <property name="firedrill.finding.1.kind" value="harm"/>
      <property name="firedrill.finding.1.subject" value="Outage: etcd-read"/>
      <property name="firedrill.finding.1.what" value="Probe &quot;etcd-read&quot; was interrupted for 1.26 s after etcd leader m1 was killed."/>
      <property name="firedrill.finding.1.figure" value="1.26 s"/>
      <property name="firedrill.finding.1.limit" value="none set"/>
      <property name="firedrill.finding.1.next" value="No limit covers this harm. Choose one that you accept. Put the line below into spec.objectives.&#10;- { rto: 30s, probes: [etcd-read] }"/>
      <property name="firedrill.finding.2.kind" value="limit"/>
      <property name="firedrill.finding.2.subject" value="Outage: etcd writes"/>
      <property name="firedrill.finding.2.what" value="Writes recovered 1.27 s after etcd leader m1 was killed (limit 5 s). The system recovered by itself."/>
      <property name="firedrill.finding.2.figure" value="1.27 s"/>
      <property name="firedrill.finding.2.limit" value="5 s"/>
      <property name="firedrill.finding.2.verdict" value="met"/>
      <property name="firedrill.finding.3.kind" value="limit"/>
      <property name="firedrill.finding.3.subject" value="Reduced redundancy"/>
      <property name="firedrill.finding.3.what" value="Full redundancy was back 6.28 s after etcd leader m1 was killed (limit 2 min). Firedrill undid the fault after 6.05 s, and recovery took 224 ms more."/>
      <property name="firedrill.finding.3.figure" value="6.28 s"/>
      <property name="firedrill.finding.3.limit" value="2 min"/>
      <property name="firedrill.finding.3.verdict" value="met"/>
      <property name="firedrill.finding.4.kind" value="limit"/>
      <property name="firedrill.finding.4.subject" value="Test writes lost"/>
      <property name="firedrill.finding.4.what" value="None of 267 acknowledged writes was lost (limit 0 writes)."/>
      <property name="firedrill.finding.4.figure" value="0 writes"/>
      <property name="firedrill.finding.4.limit" value="0"/>
      <property name="firedrill.finding.4.verdict" value="met"/>
      <property name="firedrill.recovered_by.writes-back" value="system"/>
      <property name="firedrill.recovered_by.redundancy-back" value="undo"/>
    </properties>
    <testcase classname="leader-crash.objective" name="RTO ≤ 5 s (writes-back)" time="1.266"/>
    <testcase classname="leader-crash.objective" name="RPO ≤ 0 writes (nothing-lost)" time="0.000"/>
    <testcase classname="leader-crash.objective" name="RTO ≤ 2 min (redundancy-back)" time="6.276"/>
    <testcase classname="leader-crash.check" name="etcd is healthy (etcd-healthy, before)" time="0.000"/>
    <testcase classname="leader-crash.check" name="etcd has its members (etcd-members, before)" time="0.000"/>
    <testcase classname="leader-crash.check" name="etcd&#39;s members agree (etcd-consistent, before)" time="0.000"/>
    <testcase classname="leader-crash.check" name="etcd is healthy (etcd-healthy, after)" time="0.000"/>
    <testcase classname="leader-crash.check" name="etcd has its members (etcd-members, after)" time="0.000"/>
    <testcase classname="leader-crash.check" name="etcd&#39;s members agree (etcd-consistent, after)" time="0.000"/>
    <testcase classname="leader-crash.check" name="etcd&#39;s leader stays (etcd-leader-stable, after)" time="0.000"/>
    <testcase classname="leader-crash.run" name="the run itself" time="15.170"/>
  </testsuite>
</testsuites>
