<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="leader-crash" tests="14" failures="0" errors="0" time="64.450">
  <testsuite name="leader-crash" tests="14" failures="0" errors="0" skipped="0" time="64.450" timestamp="2027-01-04T09:03:12" hostname="vm">
    <properties>
      <property name="firedrill.run" value="20270104T090312Z-leader-crash-8bfb60"/>
      <property name="firedrill.outcome" value="passed"/>
      <property name="firedrill.exit_code" value="0"/>
      <property name="firedrill.left_broken" value="false"/>
      <property name="firedrill.target" value="staging"/>
      <property name="firedrill.target.fingerprint" value="04786bac901496dfe7eff8dd9f341245f9655fd75440d37d36df4c4569da308f"/>
      <property name="firedrill.playbook.sha256" value="e26b8187587d9f532436d31d54bc8a247eca4b354d03a24158b72c89b0126a76"/>
      <property name="firedrill.plan.sha256" value="8fb3ce8ab7eaf25ad91c0da516b9d7e5d9150d9c94dea107a1e2f4009a86817e"/>
      <property name="firedrill.journal.head" value="7ab437cd728a7ee063ffe366df7eeeec7ba6a94044d075529ae44a2a1b8f0abb"/>
      <property name="firedrill.finding.1.kind" value="caveat"/>
      <property name="firedrill.finding.1.subject" value="Note"/>
      <property name="firedrill.finding.1.what" value="The fault was too short to show whether remote-worker would keep sending heartbeats: hold it for 67 s."/>
      <property name="firedrill.finding.1.next" value="To test heartbeats too, keep the fault in place longer.&#10;firedrill plan --target cluster:staging --set hold=67s --out plan.json etcd/leader-crash&#10;firedrill approve plan.json&#10;firedrill run --target cluster:staging --set hold=67s --plan plan.json etcd/leader-crash"/>
      <property name="firedrill.finding.2.kind" value="limit"/>
      <property name="firedrill.finding.2.subject" value="Outage: new API connections"/>
      <property name="firedrill.finding.2.what" value="Service recovered 6.4 s after etcd leader remote-control-plane was killed (limit 30 s). The system recovered by itself."/>
      <property name="firedrill.finding.2.figure" value="6.4 s"/>
      <property name="firedrill.finding.2.limit" value="30 s"/>
      <property name="firedrill.finding.2.verdict" value="met"/>
      <property name="firedrill.finding.3.kind" value="limit"/>
      <property name="firedrill.finding.3.subject" value="Outage: etcd writes"/>
      <property name="firedrill.finding.3.what" value="Writes kept working after etcd leader remote-control-plane was killed; a pause of up to 2.33 s may have gone unseen (limit 5 s)."/>
      <property name="firedrill.finding.3.figure" value="none seen (≤ 2.33 s)"/>
      <property name="firedrill.finding.3.limit" value="5 s"/>
      <property name="firedrill.finding.3.verdict" value="met"/>
      <property name="firedrill.finding.4.kind" value="limit"/>
      <property name="firedrill.finding.4.subject" value="Reduced redundancy"/>
      <property name="firedrill.finding.4.what" value="Full redundancy was back 29.4 s after etcd leader remote-control-plane was killed (limit 2 min). Firedrill undid the fault after 24.9 s, and recovery took 4.49 s more."/>
      <property name="firedrill.finding.4.figure" value="29.4 s"/>
      <property name="firedrill.finding.4.limit" value="2 min"/>
      <property name="firedrill.finding.4.verdict" value="met"/>
      <property name="firedrill.finding.5.kind" value="limit"/>
      <property name="firedrill.finding.5.subject" value="Test writes lost"/>
      <property name="firedrill.finding.5.what" value="None of 40 acknowledged writes was lost (limit 0 writes)."/>
      <property name="firedrill.finding.5.figure" value="0 writes"/>
      <property name="firedrill.finding.5.limit" value="0"/>
      <property name="firedrill.finding.5.verdict" value="met"/>
      <property name="firedrill.recovered_by.redundancy-back" value="undo"/>
      <property name="firedrill.recovered_by.others-back" value="system"/>
    </properties>
    <testcase classname="leader-crash.objective" name="RTO ≤ 5 s (writes-back)" time="2.329"/>
    <testcase classname="leader-crash.objective" name="RPO ≤ 0 writes (nothing-lost)" time="0.000"/>
    <testcase classname="leader-crash.objective" name="RTO ≤ 2 min (redundancy-back)" time="29.398"/>
    <testcase classname="leader-crash.objective" name="RTO ≤ 30 s (others-back)" time="6.395"/>
    <testcase classname="leader-crash.check" name="etcd is healthy (etcd-healthy, before)" time="0.060"/>
    <testcase classname="leader-crash.check" name="etcd has its members (etcd-members, before)" time="0.053"/>
    <testcase classname="leader-crash.check" name="etcd&#39;s members agree (etcd-consistent, before)" time="0.111"/>
    <testcase classname="leader-crash.check" name="API servers are ready (api-ready, before)" time="0.003"/>
    <testcase classname="leader-crash.check" name="etcd is healthy (etcd-healthy, after)" time="0.035"/>
    <testcase classname="leader-crash.check" name="etcd has its members (etcd-members, after)" time="0.995"/>
    <testcase classname="leader-crash.check" name="etcd&#39;s members agree (etcd-consistent, after)" time="2.011"/>
    <testcase classname="leader-crash.check" name="API servers are ready (api-ready, after)" time="0.010"/>
    <testcase classname="leader-crash.check" name="etcd&#39;s leader stays (etcd-leader-stable, after)" time="2.980"/>
    <testcase classname="leader-crash.run" name="the run itself" time="64.450"/>
  </testsuite>
</testsuites>
