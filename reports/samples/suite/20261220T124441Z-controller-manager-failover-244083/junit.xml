<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="controller-manager-failover" tests="10" failures="0" errors="0" time="57.910">
  <testsuite name="controller-manager-failover" tests="10" failures="0" errors="0" skipped="0" time="57.910" timestamp="2026-12-20T12:44:41" hostname="vm">
    <properties>
      <property name="firedrill.run" value="20261220T124441Z-controller-manager-failover-244083"/>
      <property name="firedrill.outcome" value="passed"/>
      <property name="firedrill.exit_code" value="0"/>
      <property name="firedrill.left_broken" value="false"/>
      <property name="firedrill.target" value="staging"/>
      <property name="firedrill.target.fingerprint" value="0f686c8867d444f10338ca9c74f8d9e3aa468cdefaef7f3a8244c58801bd53e6"/>
      <property name="firedrill.playbook.sha256" value="9cbf810a2953dcd12afc7fd23ad8c86ef8bd343f634cc2bad25d2456176965da"/>
      <property name="firedrill.plan.sha256" value="84f6b7149774880d75e7996d2f92e39cd023a51ad4dae61ac26940e5f4d791b0"/>
      <property name="firedrill.journal.head" value="c000b716af8837a01bf13da18b8a4cce9ec99c65abc8265e61c88e19234f38b5"/>
      <property name="firedrill.finding.1.kind" value="limit"/>
      <property name="firedrill.finding.1.subject" value="Outage: Kubernetes controllers"/>
      <property name="firedrill.finding.1.what" value="Service recovered 19.5 s after controller-manager-prod-control-plane3 was killed (limit 30 s). The system recovered by itself."/>
      <property name="firedrill.finding.1.figure" value="19.5 s"/>
      <property name="firedrill.finding.1.limit" value="30 s"/>
      <property name="firedrill.finding.1.verdict" value="met"/>
      <property name="firedrill.finding.2.kind" value="limit"/>
      <property name="firedrill.finding.2.subject" value="Reduced redundancy"/>
      <property name="firedrill.finding.2.what" value="Full redundancy was back 26.9 s after controller-manager-prod-control-plane3 was killed (limit 2 min). Firedrill undid the fault after 26.1 s, and recovery took 798 ms more."/>
      <property name="firedrill.finding.2.figure" value="26.9 s"/>
      <property name="firedrill.finding.2.limit" value="2 min"/>
      <property name="firedrill.finding.2.verdict" value="met"/>
      <property name="firedrill.recovered_by.leader-back" value="system"/>
      <property name="firedrill.recovered_by.redundancy-back" value="undo"/>
    </properties>
    <testcase classname="controller-manager-failover.objective" name="RTO ≤ 30 s (leader-back)" time="19.460"/>
    <testcase classname="controller-manager-failover.objective" name="RTO ≤ 2 min (redundancy-back)" time="26.888"/>
    <testcase classname="controller-manager-failover.check" name="etcd is healthy (etcd-healthy, before)" time="0.852"/>
    <testcase classname="controller-manager-failover.check" name="API servers are ready (api-ready, before)" time="0.013"/>
    <testcase classname="controller-manager-failover.check" name="Leases are held (lease-held, before)" time="0.964"/>
    <testcase classname="controller-manager-failover.check" name="Nodes are ready (nodes-ready, before)" time="0.016"/>
    <testcase classname="controller-manager-failover.check" name="Workloads are available (workloads-available, before)" time="0.032"/>
    <testcase classname="controller-manager-failover.check" name="Leases are held (lease-held, after)" time="2.517"/>
    <testcase classname="controller-manager-failover.check" name="Workloads are available (workloads-available, after)" time="0.034"/>
    <testcase classname="controller-manager-failover.run" name="the run itself" time="57.910"/>
  </testsuite>
</testsuites>
