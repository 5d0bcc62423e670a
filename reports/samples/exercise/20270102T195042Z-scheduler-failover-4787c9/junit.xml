<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="scheduler-failover" tests="14" failures="0" errors="0" time="60.925">
  <testsuite name="scheduler-failover" tests="14" failures="0" errors="0" skipped="0" time="60.925" timestamp="2027-01-02T19:50:42" hostname="vm">
    <properties>
      <property name="firedrill.run" value="20270102T195042Z-scheduler-failover-4787c9"/>
      <property name="firedrill.outcome" value="passed"/>
      <property name="firedrill.exit_code" value="0"/>
      <property name="firedrill.left_broken" value="false"/>
      <property name="firedrill.target" value="staging"/>
      <property name="firedrill.target.fingerprint" value="0ef02c72d9b28b77c622470b59dca613579afb9596a11d270d91e553936aad59"/>
      <property name="firedrill.playbook.sha256" value="847115fa8d2c1927b86895ce81990877b23d10febd00e4a4e2c0a801c8f115b2"/>
      <property name="firedrill.plan.sha256" value="39f733b7dd7552280dc14d830e0d91cd97ab1e6a68f14d63cc6c7a16d9e6a1a8"/>
      <property name="firedrill.journal.head" value="ff8dde330fc49f929ffd77f76118a909150e722fcdaa04bd9ff222181c028bb6"/>
      <property name="firedrill.finding.1.kind" value="limit"/>
      <property name="firedrill.finding.1.subject" value="Outage: scheduling"/>
      <property name="firedrill.finding.1.what" value="Service recovered 18.3 s after scheduler-staging-control-plane2 was killed (limit 30 s). The system recovered by itself."/>
      <property name="firedrill.finding.1.figure" value="18.3 s"/>
      <property name="firedrill.finding.1.limit" value="30 s"/>
      <property name="firedrill.finding.1.verdict" value="met"/>
      <property name="firedrill.finding.2.kind" value="limit"/>
      <property name="firedrill.finding.2.subject" value="Outage: API"/>
      <property name="firedrill.finding.2.what" value="Service kept working after scheduler-staging-control-plane2 was killed; a pause of up to 2.04 s may have gone unseen (limit 30 s)."/>
      <property name="firedrill.finding.2.figure" value="none seen (≤ 2.04 s)"/>
      <property name="firedrill.finding.2.limit" value="30 s"/>
      <property name="firedrill.finding.2.verdict" value="met"/>
      <property name="firedrill.finding.3.kind" value="limit"/>
      <property name="firedrill.finding.3.subject" value="Reduced redundancy"/>
      <property name="firedrill.finding.3.what" value="Full redundancy was back 28.5 s after scheduler-staging-control-plane2 was killed (limit 2 min). Firedrill undid the fault after 28 s, and recovery took 492 ms more."/>
      <property name="firedrill.finding.3.figure" value="28.5 s"/>
      <property name="firedrill.finding.3.limit" value="2 min"/>
      <property name="firedrill.finding.3.verdict" value="met"/>
      <property name="firedrill.recovered_by.leader-back" value="system"/>
      <property name="firedrill.recovered_by.redundancy-back" value="undo"/>
    </properties>
    <testcase classname="scheduler-failover.objective" name="RTO ≤ 30 s (leader-back)" time="18.347"/>
    <testcase classname="scheduler-failover.objective" name="RTO ≤ 2 min (redundancy-back)" time="28.500"/>
    <testcase classname="scheduler-failover.objective" name="RTO ≤ 30 s (others-back)" time="2.042"/>
    <testcase classname="scheduler-failover.check" name="etcd is healthy (etcd-healthy, before)" time="0.067"/>
    <testcase classname="scheduler-failover.check" name="API servers are ready (api-ready, before)" time="0.004"/>
    <testcase classname="scheduler-failover.check" name="Leases are held (lease-held, before)" time="1.355"/>
    <testcase classname="scheduler-failover.check" name="Nodes are ready (nodes-ready, before)" time="0.011"/>
    <testcase classname="scheduler-failover.check" name="Workloads are available (workloads-available, before)" time="0.011"/>
    <testcase classname="scheduler-failover.check" name="etcd is healthy (etcd-healthy, after)" time="0.184"/>
    <testcase classname="scheduler-failover.check" name="API servers are ready (api-ready, after)" time="0.011"/>
    <testcase classname="scheduler-failover.check" name="Leases are held (lease-held, after)" time="2.892"/>
    <testcase classname="scheduler-failover.check" name="Nodes are ready (nodes-ready, after)" time="0.015"/>
    <testcase classname="scheduler-failover.check" name="Workloads are available (workloads-available, after)" time="0.029"/>
    <testcase classname="scheduler-failover.run" name="the run itself" time="60.925"/>
  </testsuite>
</testsuites>
