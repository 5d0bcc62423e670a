<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="scheduler-failover" tests="14" failures="0" errors="0" time="60.418">
  <testsuite name="scheduler-failover" tests="14" failures="0" errors="0" skipped="0" time="60.418" timestamp="2027-01-02T19:34:15" hostname="vm">
    <properties>
      <property name="firedrill.run" value="20270102T193415Z-scheduler-failover-65e75e"/>
      <property name="firedrill.outcome" value="passed"/>
      <property name="firedrill.exit_code" value="0"/>
      <property name="firedrill.left_broken" value="false"/>
      <property name="firedrill.target" value="staging"/>
      <property name="firedrill.target.fingerprint" value="0ef02c72d9b28b77c622470b59dca613579afb9596a11d270d91e553936aad59"/>
      <property name="firedrill.playbook.sha256" value="847115fa8d2c1927b86895ce81990877b23d10febd00e4a4e2c0a801c8f115b2"/>
      <property name="firedrill.plan.sha256" value="e8774dc8150ead59cf9f78e8efd8728024ec2eaaa60cb65898fdf28038a2aa2b"/>
      <property name="firedrill.journal.head" value="0445396f813a17c20aff671eb8ee7565655db3a8ed3ae6c63ccd667a304bf43c"/>
      <property name="firedrill.finding.1.kind" value="limit"/>
      <property name="firedrill.finding.1.subject" value="Outage: scheduling"/>
      <property name="firedrill.finding.1.what" value="Service recovered 17.7 s after scheduler-staging-control-plane3 was killed (limit 30 s). The system recovered by itself."/>
      <property name="firedrill.finding.1.figure" value="17.7 s"/>
      <property name="firedrill.finding.1.limit" value="30 s"/>
      <property name="firedrill.finding.1.verdict" value="met"/>
      <property name="firedrill.finding.2.kind" value="limit"/>
      <property name="firedrill.finding.2.subject" value="Outage: API"/>
      <property name="firedrill.finding.2.what" value="Service kept working after scheduler-staging-control-plane3 was killed; a pause of up to 2.11 s may have gone unseen (limit 30 s)."/>
      <property name="firedrill.finding.2.figure" value="none seen (≤ 2.11 s)"/>
      <property name="firedrill.finding.2.limit" value="30 s"/>
      <property name="firedrill.finding.2.verdict" value="met"/>
      <property name="firedrill.finding.3.kind" value="limit"/>
      <property name="firedrill.finding.3.subject" value="Reduced redundancy"/>
      <property name="firedrill.finding.3.what" value="Full redundancy was back 27.5 s after scheduler-staging-control-plane3 was killed (limit 2 min). Firedrill undid the fault after 26.4 s, and recovery took 1.07 s more."/>
      <property name="firedrill.finding.3.figure" value="27.5 s"/>
      <property name="firedrill.finding.3.limit" value="2 min"/>
      <property name="firedrill.finding.3.verdict" value="met"/>
      <property name="firedrill.recovered_by.leader-back" value="system"/>
      <property name="firedrill.recovered_by.redundancy-back" value="undo"/>
    </properties>
    <testcase classname="scheduler-failover.objective" name="RTO ≤ 30 s (leader-back)" time="17.683"/>
    <testcase classname="scheduler-failover.objective" name="RTO ≤ 2 min (redundancy-back)" time="27.513"/>
    <testcase classname="scheduler-failover.objective" name="RTO ≤ 30 s (others-back)" time="2.109"/>
    <testcase classname="scheduler-failover.check" name="etcd is healthy (etcd-healthy, before)" time="0.112"/>
    <testcase classname="scheduler-failover.check" name="API servers are ready (api-ready, before)" time="0.012"/>
    <testcase classname="scheduler-failover.check" name="Leases are held (lease-held, before)" time="2.268"/>
    <testcase classname="scheduler-failover.check" name="Nodes are ready (nodes-ready, before)" time="0.018"/>
    <testcase classname="scheduler-failover.check" name="Workloads are available (workloads-available, before)" time="0.090"/>
    <testcase classname="scheduler-failover.check" name="etcd is healthy (etcd-healthy, after)" time="0.117"/>
    <testcase classname="scheduler-failover.check" name="API servers are ready (api-ready, after)" time="0.008"/>
    <testcase classname="scheduler-failover.check" name="Leases are held (lease-held, after)" time="2.189"/>
    <testcase classname="scheduler-failover.check" name="Nodes are ready (nodes-ready, after)" time="0.008"/>
    <testcase classname="scheduler-failover.check" name="Workloads are available (workloads-available, after)" time="0.042"/>
    <testcase classname="scheduler-failover.run" name="the run itself" time="60.418"/>
  </testsuite>
</testsuites>
