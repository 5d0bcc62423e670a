<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="scheduler-failover" tests="14" failures="0" errors="0" time="54.810">
  <testsuite name="scheduler-failover" tests="14" failures="0" errors="0" skipped="0" time="54.810" timestamp="2027-01-04T09:04:17" hostname="vm">
    <properties>
      <property name="firedrill.run" value="20270104T090417Z-scheduler-failover-308d64"/>
      <property name="firedrill.outcome" value="passed"/>
      <property name="firedrill.exit_code" value="0"/>
      <property name="firedrill.left_broken" value="false"/>
      <property name="firedrill.target" value="staging"/>
      <property name="firedrill.target.fingerprint" value="04786bac901496dfe7eff8dd9f341245f9655fd75440d37d36df4c4569da308f"/>
      <property name="firedrill.playbook.sha256" value="847115fa8d2c1927b86895ce81990877b23d10febd00e4a4e2c0a801c8f115b2"/>
      <property name="firedrill.plan.sha256" value="d089a8ddd4844f80d73ed5043ce28f83ab8fb4cc7fd60b64ab4b79aeaf8596c8"/>
      <property name="firedrill.journal.head" value="b1ae7a1f77e427dd25f935e575d93595190677754aa7ced95419ee9e38b09b16"/>
      <property name="firedrill.finding.1.kind" value="limit"/>
      <property name="firedrill.finding.1.subject" value="Outage: scheduling"/>
      <property name="firedrill.finding.1.what" value="Service recovered 15.8 s after scheduler-remote-control-plane2 was killed (limit 30 s). The system recovered by itself."/>
      <property name="firedrill.finding.1.figure" value="15.8 s"/>
      <property name="firedrill.finding.1.limit" value="30 s"/>
      <property name="firedrill.finding.1.verdict" value="met"/>
      <property name="firedrill.finding.2.kind" value="limit"/>
      <property name="firedrill.finding.2.subject" value="Outage: API"/>
      <property name="firedrill.finding.2.what" value="Service kept working after scheduler-remote-control-plane2 was killed; a pause of up to 2.02 s may have gone unseen (limit 30 s)."/>
      <property name="firedrill.finding.2.figure" value="none seen (≤ 2.02 s)"/>
      <property name="firedrill.finding.2.limit" value="30 s"/>
      <property name="firedrill.finding.2.verdict" value="met"/>
      <property name="firedrill.finding.3.kind" value="limit"/>
      <property name="firedrill.finding.3.subject" value="Reduced redundancy"/>
      <property name="firedrill.finding.3.what" value="Full redundancy was back 23.6 s after scheduler-remote-control-plane2 was killed (limit 2 min). Firedrill undid the fault after 23.1 s, and recovery took 540 ms more."/>
      <property name="firedrill.finding.3.figure" value="23.6 s"/>
      <property name="firedrill.finding.3.limit" value="2 min"/>
      <property name="firedrill.finding.3.verdict" value="met"/>
      <property name="firedrill.recovered_by.leader-back" value="system"/>
      <property name="firedrill.recovered_by.redundancy-back" value="undo"/>
    </properties>
    <testcase classname="scheduler-failover.objective" name="RTO ≤ 30 s (leader-back)" time="15.774"/>
    <testcase classname="scheduler-failover.objective" name="RTO ≤ 2 min (redundancy-back)" time="23.640"/>
    <testcase classname="scheduler-failover.objective" name="RTO ≤ 30 s (others-back)" time="2.021"/>
    <testcase classname="scheduler-failover.check" name="etcd is healthy (etcd-healthy, before)" time="0.059"/>
    <testcase classname="scheduler-failover.check" name="API servers are ready (api-ready, before)" time="0.003"/>
    <testcase classname="scheduler-failover.check" name="Leases are held (lease-held, before)" time="0.814"/>
    <testcase classname="scheduler-failover.check" name="Nodes are ready (nodes-ready, before)" time="0.006"/>
    <testcase classname="scheduler-failover.check" name="Workloads are available (workloads-available, before)" time="0.009"/>
    <testcase classname="scheduler-failover.check" name="etcd is healthy (etcd-healthy, after)" time="0.032"/>
    <testcase classname="scheduler-failover.check" name="API servers are ready (api-ready, after)" time="0.003"/>
    <testcase classname="scheduler-failover.check" name="Leases are held (lease-held, after)" time="2.000"/>
    <testcase classname="scheduler-failover.check" name="Nodes are ready (nodes-ready, after)" time="0.005"/>
    <testcase classname="scheduler-failover.check" name="Workloads are available (workloads-available, after)" time="0.019"/>
    <testcase classname="scheduler-failover.run" name="the run itself" time="54.810"/>
  </testsuite>
</testsuites>
