<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="scheduler-failover" tests="10" failures="0" errors="0" time="49.313">
  <testsuite name="scheduler-failover" tests="10" failures="0" errors="0" skipped="0" time="49.313" timestamp="2026-12-25T08:48:06" hostname="vm">
    <properties>
      <property name="firedrill.run" value="20261225T084806Z-scheduler-failover-584a1c"/>
      <property name="firedrill.outcome" value="passed"/>
      <property name="firedrill.exit_code" value="0"/>
      <property name="firedrill.left_broken" value="false"/>
      <property name="firedrill.target" value="staging"/>
      <property name="firedrill.target.fingerprint" value="4d30fa7e20ac8e98e8c8e4df900a36650ef43c9c32fdc11c38d64d4f4de0d13a"/>
      <property name="firedrill.playbook.sha256" value="d2b1d99d1e570f172fd21a05c4fac76f30400e06ef4f9e7ce6b9c64adb778e85"/>
      <property name="firedrill.plan.sha256" value="3a5598308c5124259ac3cdc2e012aee2b8a17ad5c48f1479d980189aa0112f51"/>
      <property name="firedrill.journal.head" value="3b712be6786a1991bf02209ee2f6a331265d1d55b56727bb5298166c06c3a094"/>
      <property name="firedrill.finding.1.kind" value="limit"/>
      <property name="firedrill.finding.1.subject" value="Outage: scheduling"/>
      <property name="firedrill.finding.1.what" value="Service recovered 16.3 s after scheduler-stacked-control-plane3 was killed (limit 30 s). The system recovered by itself."/>
      <property name="firedrill.finding.1.figure" value="16.3 s"/>
      <property name="firedrill.finding.1.limit" value="30 s"/>
      <property name="firedrill.finding.1.verdict" value="met"/>
      <property name="firedrill.finding.2.kind" value="limit"/>
      <property name="firedrill.finding.2.subject" value="Reduced redundancy"/>
      <property name="firedrill.finding.2.what" value="Full redundancy was back 23.8 s after scheduler-stacked-control-plane3 was killed (limit 2 min). Firedrill undid the fault after 23.2 s, and recovery took 585 ms more."/>
      <property name="firedrill.finding.2.figure" value="23.8 s"/>
      <property name="firedrill.finding.2.limit" value="2 min"/>
      <property name="firedrill.finding.2.verdict" value="met"/>
      <property name="firedrill.recovered_by.leader-back" value="system"/>
      <property name="firedrill.recovered_by.redundancy-back" value="undo"/>
    </properties>
    <testcase classname="scheduler-failover.objective" name="RTO ≤ 30 s (leader-back)" time="16.263"/>
    <testcase classname="scheduler-failover.objective" name="RTO ≤ 2 min (redundancy-back)" time="23.793"/>
    <testcase classname="scheduler-failover.check" name="etcd is healthy (etcd-healthy, before)" time="0.858"/>
    <testcase classname="scheduler-failover.check" name="API servers are ready (api-ready, before)" time="0.004"/>
    <testcase classname="scheduler-failover.check" name="Leases are held (lease-held, before)" time="0.988"/>
    <testcase classname="scheduler-failover.check" name="Nodes are ready (nodes-ready, before)" time="0.003"/>
    <testcase classname="scheduler-failover.check" name="Workloads are available (workloads-available, before)" time="0.007"/>
    <testcase classname="scheduler-failover.check" name="Leases are held (lease-held, after)" time="2.737"/>
    <testcase classname="scheduler-failover.check" name="Workloads are available (workloads-available, after)" time="0.025"/>
    <testcase classname="scheduler-failover.run" name="the run itself" time="49.313"/>
  </testsuite>
</testsuites>
