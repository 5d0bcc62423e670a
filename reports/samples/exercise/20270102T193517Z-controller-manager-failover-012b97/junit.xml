<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="controller-manager-failover" tests="14" failures="0" errors="0" time="55.514">
  <testsuite name="controller-manager-failover" tests="14" failures="0" errors="0" skipped="0" time="55.514" timestamp="2027-01-02T19:35:17" hostname="vm">
    <properties>
      <property name="firedrill.run" value="20270102T193517Z-controller-manager-failover-012b97"/>
      <property name="firedrill.outcome" value="passed"/>
      <property name="firedrill.exit_code" value="0"/>
      <property name="firedrill.left_broken" value="false"/>
      <property name="firedrill.target" value="staging"/>
      <property name="firedrill.target.fingerprint" value="0ef02c72d9b28b77c622470b59dca613579afb9596a11d270d91e553936aad59"/>
      <property name="firedrill.playbook.sha256" value="fe868192e682fd2f959f21339007a1db00aa3e704b140d7462d028bc767b74ad"/>
      <property name="firedrill.plan.sha256" value="6577940c8660204c36de6c52c4b473cfce336fd3b15195e11f65ab535d8aee5b"/>
      <property name="firedrill.journal.head" value="b88cfebcf40d52fca9369d9f3dc4ecc8d545b909cc32bbddfc44db2e2400918b"/>
      <property name="firedrill.finding.1.kind" value="limit"/>
      <property name="firedrill.finding.1.subject" value="Outage: Kubernetes controllers"/>
      <property name="firedrill.finding.1.what" value="Service recovered 16.7 s after controller-manager-staging-control-plane3 was killed (limit 30 s). The system recovered by itself."/>
      <property name="firedrill.finding.1.figure" value="16.7 s (13.7 s to 17.7 s: coarse sampling)"/>
      <property name="firedrill.finding.1.limit" value="30 s"/>
      <property name="firedrill.finding.1.verdict" value="met"/>
      <property name="firedrill.finding.2.kind" value="limit"/>
      <property name="firedrill.finding.2.subject" value="Outage: API"/>
      <property name="firedrill.finding.2.what" value="Service kept working after controller-manager-staging-control-plane3 was killed; a pause of up to 2.04 s may have gone unseen (limit 30 s)."/>
      <property name="firedrill.finding.2.figure" value="none seen (≤ 2.04 s)"/>
      <property name="firedrill.finding.2.limit" value="30 s"/>
      <property name="firedrill.finding.2.verdict" value="met"/>
      <property name="firedrill.finding.3.kind" value="limit"/>
      <property name="firedrill.finding.3.subject" value="Reduced redundancy"/>
      <property name="firedrill.finding.3.what" value="Full redundancy was back 22.6 s after controller-manager-staging-control-plane3 was killed (limit 2 min). Firedrill undid the fault after 22.4 s, and recovery took 140 ms more."/>
      <property name="firedrill.finding.3.figure" value="22.6 s"/>
      <property name="firedrill.finding.3.limit" value="2 min"/>
      <property name="firedrill.finding.3.verdict" value="met"/>
      <property name="firedrill.recovered_by.leader-back" value="system"/>
      <property name="firedrill.recovered_by.redundancy-back" value="undo"/>
    </properties>
    <testcase classname="controller-manager-failover.objective" name="RTO ≤ 30 s (leader-back)" time="16.661"/>
    <testcase classname="controller-manager-failover.objective" name="RTO ≤ 2 min (redundancy-back)" time="22.580"/>
    <testcase classname="controller-manager-failover.objective" name="RTO ≤ 30 s (others-back)" time="2.036"/>
    <testcase classname="controller-manager-failover.check" name="etcd is healthy (etcd-healthy, before)" time="0.078"/>
    <testcase classname="controller-manager-failover.check" name="API servers are ready (api-ready, before)" time="0.011"/>
    <testcase classname="controller-manager-failover.check" name="Leases are held (lease-held, before)" time="1.133"/>
    <testcase classname="controller-manager-failover.check" name="Nodes are ready (nodes-ready, before)" time="0.010"/>
    <testcase classname="controller-manager-failover.check" name="Workloads are available (workloads-available, before)" time="0.027"/>
    <testcase classname="controller-manager-failover.check" name="etcd is healthy (etcd-healthy, after)" time="0.089"/>
    <testcase classname="controller-manager-failover.check" name="API servers are ready (api-ready, after)" time="0.005"/>
    <testcase classname="controller-manager-failover.check" name="Leases are held (lease-held, after)" time="1.985"/>
    <testcase classname="controller-manager-failover.check" name="Nodes are ready (nodes-ready, after)" time="0.016"/>
    <testcase classname="controller-manager-failover.check" name="Workloads are available (workloads-available, after)" time="0.060"/>
    <testcase classname="controller-manager-failover.run" name="the run itself" time="55.514"/>
  </testsuite>
</testsuites>
