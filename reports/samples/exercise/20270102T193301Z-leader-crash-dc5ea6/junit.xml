<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="leader-crash" tests="14" failures="0" errors="0" time="72.891">
  <testsuite name="leader-crash" tests="14" failures="0" errors="0" skipped="0" time="72.891" timestamp="2027-01-02T19:33:01" hostname="vm">
    <properties>
      <property name="firedrill.run" value="20270102T193301Z-leader-crash-dc5ea6"/>
      <property name="firedrill.outcome" value="passed"/>
      <property name="firedrill.exit_code" value="0"/>
      <property name="firedrill.left_broken" value="false"/>
      <property name="firedrill.target" value="staging"/>
      <property name="firedrill.target.fingerprint" value="0ef02c72d9b28b77c622470b59dca613579afb9596a11d270d91e553936aad59"/>
      <property name="firedrill.playbook.sha256" value="e26b8187587d9f532436d31d54bc8a247eca4b354d03a24158b72c89b0126a76"/>
      <property name="firedrill.plan.sha256" value="c58ea3a441dcbd2e6bcfaf8011073c4bc73c9d6a5ec1844ac8730465cef7b986"/>
      <property name="firedrill.journal.head" value="d552fce578241bf6c4d0af2128213f44a3155ac96a4c6b603ef8fdf19181fdf8"/>
      <property name="firedrill.finding.1.kind" value="limit"/>
      <property name="firedrill.finding.1.subject" value="Outage: new API connections"/>
      <property name="firedrill.finding.1.what" value="Service recovered 4.63 s after etcd leader staging-control-plane was killed (limit 30 s). The system recovered by itself."/>
      <property name="firedrill.finding.1.figure" value="4.63 s"/>
      <property name="firedrill.finding.1.limit" value="30 s"/>
      <property name="firedrill.finding.1.verdict" value="met"/>
      <property name="firedrill.finding.2.kind" value="limit"/>
      <property name="firedrill.finding.2.subject" value="Outage: etcd writes"/>
      <property name="firedrill.finding.2.what" value="Writes recovered 1.89 s after etcd leader staging-control-plane was killed (limit 5 s). The system recovered by itself."/>
      <property name="firedrill.finding.2.figure" value="1.89 s"/>
      <property name="firedrill.finding.2.limit" value="5 s"/>
      <property name="firedrill.finding.2.verdict" value="met"/>
      <property name="firedrill.finding.3.kind" value="limit"/>
      <property name="firedrill.finding.3.subject" value="Reduced redundancy"/>
      <property name="firedrill.finding.3.what" value="Full redundancy was back 36.6 s after etcd leader staging-control-plane was killed (limit 2 min). Firedrill undid the fault after 24.7 s, and recovery took 11.9 s more."/>
      <property name="firedrill.finding.3.figure" value="36.6 s"/>
      <property name="firedrill.finding.3.limit" value="2 min"/>
      <property name="firedrill.finding.3.verdict" value="met"/>
      <property name="firedrill.finding.4.kind" value="limit"/>
      <property name="firedrill.finding.4.subject" value="Test writes lost"/>
      <property name="firedrill.finding.4.what" value="None of 48 acknowledged writes was lost (limit 0 writes)."/>
      <property name="firedrill.finding.4.figure" value="0 writes"/>
      <property name="firedrill.finding.4.limit" value="0"/>
      <property name="firedrill.finding.4.verdict" value="met"/>
      <property name="firedrill.recovered_by.writes-back" value="system"/>
      <property name="firedrill.recovered_by.redundancy-back" value="undo"/>
      <property name="firedrill.recovered_by.others-back" value="system"/>
    </properties>
    <testcase classname="leader-crash.objective" name="RTO ≤ 5 s (writes-back)" time="1.893"/>
    <testcase classname="leader-crash.objective" name="RPO ≤ 0 writes (nothing-lost)" time="0.000"/>
    <testcase classname="leader-crash.objective" name="RTO ≤ 2 min (redundancy-back)" time="36.647"/>
    <testcase classname="leader-crash.objective" name="RTO ≤ 30 s (others-back)" time="4.628"/>
    <testcase classname="leader-crash.check" name="etcd is healthy (etcd-healthy, before)" time="0.119"/>
    <testcase classname="leader-crash.check" name="etcd has its members (etcd-members, before)" time="0.117"/>
    <testcase classname="leader-crash.check" name="etcd&#39;s members agree (etcd-consistent, before)" time="0.236"/>
    <testcase classname="leader-crash.check" name="API servers are ready (api-ready, before)" time="0.018"/>
    <testcase classname="leader-crash.check" name="etcd is healthy (etcd-healthy, after)" time="0.114"/>
    <testcase classname="leader-crash.check" name="etcd has its members (etcd-members, after)" time="0.986"/>
    <testcase classname="leader-crash.check" name="etcd&#39;s members agree (etcd-consistent, after)" time="2.058"/>
    <testcase classname="leader-crash.check" name="API servers are ready (api-ready, after)" time="0.007"/>
    <testcase classname="leader-crash.check" name="etcd&#39;s leader stays (etcd-leader-stable, after)" time="2.902"/>
    <testcase classname="leader-crash.run" name="the run itself" time="72.891"/>
  </testsuite>
</testsuites>
