<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="controller-manager-failover" tests="14" failures="0" errors="0" time="54.653">
  <testsuite name="controller-manager-failover" tests="14" failures="0" errors="0" skipped="0" time="54.653" timestamp="2027-01-04T09:05:12" hostname="vm">
    <properties>
      <property name="firedrill.run" value="20270104T090512Z-controller-manager-failover-553205"/>
      <property name="firedrill.outcome" value="passed"/>
      <property name="firedrill.exit_code" value="0"/>
      <property name="firedrill.left_broken" value="false"/>
      <property name="firedrill.target" value="staging"/>
      <property name="firedrill.target.fingerprint" value="04786bac901496dfe7eff8dd9f341245f9655fd75440d37d36df4c4569da308f"/>
      <property name="firedrill.playbook.sha256" value="fe868192e682fd2f959f21339007a1db00aa3e704b140d7462d028bc767b74ad"/>
      <property name="firedrill.plan.sha256" value="75d98a631488448c8f4b6279d539f6771bf1e3eb59864fb49a86086f55fb7b11"/>
      <property name="firedrill.journal.head" value="3ccb4b7cc148526e7896e861c30d19a7f60b86c5f1afd8a2dba83f2f50c91f3e"/>
      <property name="firedrill.finding.1.kind" value="limit"/>
      <property name="firedrill.finding.1.subject" value="Outage: Kubernetes controllers"/>
      <property name="firedrill.finding.1.what" value="Service recovered 17.3 s after controller-manager-remote-control-plane3 was killed (limit 30 s). The system recovered by itself."/>
      <property name="firedrill.finding.1.figure" value="17.3 s (14.4 s to 18.3 s: coarse sampling)"/>
      <property name="firedrill.finding.1.limit" value="30 s"/>
      <property name="firedrill.finding.1.verdict" value="met"/>
      <property name="firedrill.finding.2.kind" value="limit"/>
      <property name="firedrill.finding.2.subject" value="Outage: API"/>
      <property name="firedrill.finding.2.what" value="Service kept working after controller-manager-remote-control-plane3 was killed; a pause of up to 2.03 s may have gone unseen (limit 30 s)."/>
      <property name="firedrill.finding.2.figure" value="none seen (≤ 2.03 s)"/>
      <property name="firedrill.finding.2.limit" value="30 s"/>
      <property name="firedrill.finding.2.verdict" value="met"/>
      <property name="firedrill.finding.3.kind" value="limit"/>
      <property name="firedrill.finding.3.subject" value="Reduced redundancy"/>
      <property name="firedrill.finding.3.what" value="Full redundancy was back 23.8 s after controller-manager-remote-control-plane3 was killed (limit 2 min). Firedrill undid the fault after 23.1 s, and recovery took 694 ms more."/>
      <property name="firedrill.finding.3.figure" value="23.8 s"/>
      <property name="firedrill.finding.3.limit" value="2 min"/>
      <property name="firedrill.finding.3.verdict" value="met"/>
      <property name="firedrill.recovered_by.leader-back" value="system"/>
      <property name="firedrill.recovered_by.redundancy-back" value="undo"/>
    </properties>
    <testcase classname="controller-manager-failover.objective" name="RTO ≤ 30 s (leader-back)" time="17.336"/>
    <testcase classname="controller-manager-failover.objective" name="RTO ≤ 2 min (redundancy-back)" time="23.768"/>
    <testcase classname="controller-manager-failover.objective" name="RTO ≤ 30 s (others-back)" time="2.027"/>
    <testcase classname="controller-manager-failover.check" name="etcd is healthy (etcd-healthy, before)" time="0.061"/>
    <testcase classname="controller-manager-failover.check" name="API servers are ready (api-ready, before)" time="0.002"/>
    <testcase classname="controller-manager-failover.check" name="Leases are held (lease-held, before)" time="2.086"/>
    <testcase classname="controller-manager-failover.check" name="Nodes are ready (nodes-ready, before)" time="0.008"/>
    <testcase classname="controller-manager-failover.check" name="Workloads are available (workloads-available, before)" time="0.009"/>
    <testcase classname="controller-manager-failover.check" name="etcd is healthy (etcd-healthy, after)" time="0.038"/>
    <testcase classname="controller-manager-failover.check" name="API servers are ready (api-ready, after)" time="0.002"/>
    <testcase classname="controller-manager-failover.check" name="Leases are held (lease-held, after)" time="1.991"/>
    <testcase classname="controller-manager-failover.check" name="Nodes are ready (nodes-ready, after)" time="0.004"/>
    <testcase classname="controller-manager-failover.check" name="Workloads are available (workloads-available, after)" time="0.014"/>
    <testcase classname="controller-manager-failover.run" name="the run itself" time="54.653"/>
  </testsuite>
</testsuites>
