<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="leader-crash" tests="14" failures="0" errors="0" time="72.112">
  <testsuite name="leader-crash" tests="14" failures="0" errors="0" skipped="0" time="72.112" timestamp="2027-01-02T19:49:29" hostname="vm">
    <properties>
      <property name="firedrill.run" value="20270102T194929Z-leader-crash-698a9f"/>
      <property name="firedrill.outcome" value="passed"/>
      <property name="firedrill.exit_code" value="0"/>
      <property name="firedrill.left_broken" value="false"/>
      <property name="firedrill.target" value="staging"/>
      <property name="firedrill.target.fingerprint" value="0ef02c72d9b28b77c622470b59dca613579afb9596a11d270d91e553936aad59"/>
      <property name="firedrill.playbook.sha256" value="e26b8187587d9f532436d31d54bc8a247eca4b354d03a24158b72c89b0126a76"/>
      <property name="firedrill.plan.sha256" value="c671314b9160e13dd883d348bca13dd7ec742e9bf0a40b72a2c5c605b7229c35"/>
      <property name="firedrill.journal.head" value="cc1572c9613424d7af8ea32ad0354f7cb257557ab672e9cef77afdc77e2d35c5"/>
      <property name="firedrill.finding.1.kind" value="caveat"/>
      <property name="firedrill.finding.1.subject" value="Note"/>
      <property name="firedrill.finding.1.what" value="The fault was too short to show whether staging-worker would keep sending heartbeats: hold it for 67 s."/>
      <property name="firedrill.finding.1.next" value="To test heartbeats too, keep the fault in place longer.&#10;firedrill plan --target cluster:staging --set hold=67s --out plan.json etcd/leader-crash&#10;firedrill approve plan.json&#10;firedrill run --target cluster:staging --set hold=67s --plan plan.json etcd/leader-crash"/>
      <property name="firedrill.finding.2.kind" value="limit"/>
      <property name="firedrill.finding.2.subject" value="Outage: new API connections"/>
      <property name="firedrill.finding.2.what" value="Service recovered 5.18 s after etcd leader staging-control-plane3 was killed (limit 30 s). The system recovered by itself."/>
      <property name="firedrill.finding.2.figure" value="5.18 s"/>
      <property name="firedrill.finding.2.limit" value="30 s"/>
      <property name="firedrill.finding.2.verdict" value="met"/>
      <property name="firedrill.finding.3.kind" value="limit"/>
      <property name="firedrill.finding.3.subject" value="Outage: etcd writes"/>
      <property name="firedrill.finding.3.what" value="Writes kept working after etcd leader staging-control-plane3 was killed; a pause of up to 2.34 s may have gone unseen (limit 5 s)."/>
      <property name="firedrill.finding.3.figure" value="none seen (≤ 2.34 s)"/>
      <property name="firedrill.finding.3.limit" value="5 s"/>
      <property name="firedrill.finding.3.verdict" value="met"/>
      <property name="firedrill.finding.4.kind" value="limit"/>
      <property name="firedrill.finding.4.subject" value="Reduced redundancy"/>
      <property name="firedrill.finding.4.what" value="Full redundancy was back 36.1 s after etcd leader staging-control-plane3 was killed (limit 2 min). Firedrill undid the fault after 25.8 s, and recovery took 10.4 s more."/>
      <property name="firedrill.finding.4.figure" value="36.1 s"/>
      <property name="firedrill.finding.4.limit" value="2 min"/>
      <property name="firedrill.finding.4.verdict" value="met"/>
      <property name="firedrill.finding.5.kind" value="limit"/>
      <property name="firedrill.finding.5.subject" value="Test writes lost"/>
      <property name="firedrill.finding.5.what" value="None of 47 acknowledged writes was lost (limit 0 writes)."/>
      <property name="firedrill.finding.5.figure" value="0 writes"/>
      <property name="firedrill.finding.5.limit" value="0"/>
      <property name="firedrill.finding.5.verdict" value="met"/>
      <property name="firedrill.recovered_by.redundancy-back" value="undo"/>
      <property name="firedrill.recovered_by.others-back" value="system"/>
    </properties>
    <testcase classname="leader-crash.objective" name="RTO ≤ 5 s (writes-back)" time="2.338"/>
    <testcase classname="leader-crash.objective" name="RPO ≤ 0 writes (nothing-lost)" time="0.000"/>
    <testcase classname="leader-crash.objective" name="RTO ≤ 2 min (redundancy-back)" time="36.133"/>
    <testcase classname="leader-crash.objective" name="RTO ≤ 30 s (others-back)" time="5.176"/>
    <testcase classname="leader-crash.check" name="etcd is healthy (etcd-healthy, before)" time="0.102"/>
    <testcase classname="leader-crash.check" name="etcd has its members (etcd-members, before)" time="0.063"/>
    <testcase classname="leader-crash.check" name="etcd&#39;s members agree (etcd-consistent, before)" time="0.157"/>
    <testcase classname="leader-crash.check" name="API servers are ready (api-ready, before)" time="0.006"/>
    <testcase classname="leader-crash.check" name="etcd is healthy (etcd-healthy, after)" time="0.082"/>
    <testcase classname="leader-crash.check" name="etcd has its members (etcd-members, after)" time="0.999"/>
    <testcase classname="leader-crash.check" name="etcd&#39;s members agree (etcd-consistent, after)" time="2.008"/>
    <testcase classname="leader-crash.check" name="API servers are ready (api-ready, after)" time="0.024"/>
    <testcase classname="leader-crash.check" name="etcd&#39;s leader stays (etcd-leader-stable, after)" time="2.962"/>
    <testcase classname="leader-crash.run" name="the run itself" time="72.112"/>
  </testsuite>
</testsuites>
