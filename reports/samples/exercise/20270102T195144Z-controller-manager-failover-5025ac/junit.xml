<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="controller-manager-failover" tests="14" failures="0" errors="0" time="61.095">
  <testsuite name="controller-manager-failover" tests="14" failures="0" errors="0" skipped="0" time="61.095" timestamp="2027-01-02T19:51:44" hostname="vm">
    <properties>
      <property name="firedrill.run" value="20270102T195144Z-controller-manager-failover-5025ac"/>
      <property name="firedrill.outcome" value="passed"/>
      <property name="firedrill.exit_code" value="0"/>
      <property name="firedrill.left_broken" value="false"/>
      <property name="firedrill.target" value="staging"/>
      <property name="firedrill.target.fingerprint" value="0ef02c72d9b28b77c622470b59dca613579afb9596a11d270d91e553936aad59"/>
      <property name="firedrill.playbook.sha256" value="fe868192e682fd2f959f21339007a1db00aa3e704b140d7462d028bc767b74ad"/>
      <property name="firedrill.plan.sha256" value="74a696a17ac5a0abf654df824651f66dfec57b04b88eb01fe4a21ff8affd9bf2"/>
      <property name="firedrill.journal.head" value="1fb9fb7faad300525afa86f67bebba68de1882302ec801b47cc8d0a1a110bd3c"/>
      <property name="firedrill.finding.1.kind" value="limit"/>
      <property name="firedrill.finding.1.subject" value="Outage: Kubernetes controllers"/>
      <property name="firedrill.finding.1.what" value="Service recovered 19.6 s after controller-manager-staging-control-plane was killed (limit 30 s). The system recovered by itself."/>
      <property name="firedrill.finding.1.figure" value="19.6 s"/>
      <property name="firedrill.finding.1.limit" value="30 s"/>
      <property name="firedrill.finding.1.verdict" value="met"/>
      <property name="firedrill.finding.2.kind" value="limit"/>
      <property name="firedrill.finding.2.subject" value="Outage: API"/>
      <property name="firedrill.finding.2.what" value="Service kept working after controller-manager-staging-control-plane was killed; a pause of up to 2.06 s may have gone unseen (limit 30 s)."/>
      <property name="firedrill.finding.2.figure" value="none seen (≤ 2.06 s)"/>
      <property name="firedrill.finding.2.limit" value="30 s"/>
      <property name="firedrill.finding.2.verdict" value="met"/>
      <property name="firedrill.finding.3.kind" value="limit"/>
      <property name="firedrill.finding.3.subject" value="Reduced redundancy"/>
      <property name="firedrill.finding.3.what" value="Full redundancy was back 26.6 s after controller-manager-staging-control-plane was killed (limit 2 min). Firedrill undid the fault after 25.5 s, and recovery took 1.09 s more."/>
      <property name="firedrill.finding.3.figure" value="26.6 s"/>
      <property name="firedrill.finding.3.limit" value="2 min"/>
      <property name="firedrill.finding.3.verdict" value="met"/>
      <property name="firedrill.recovered_by.leader-back" value="system"/>
      <property name="firedrill.recovered_by.redundancy-back" value="undo"/>
    </properties>
    <testcase classname="controller-manager-failover.objective" name="RTO ≤ 30 s (leader-back)" time="19.564"/>
    <testcase classname="controller-manager-failover.objective" name="RTO ≤ 2 min (redundancy-back)" time="26.566"/>
    <testcase classname="controller-manager-failover.objective" name="RTO ≤ 30 s (others-back)" time="2.062"/>
    <testcase classname="controller-manager-failover.check" name="etcd is healthy (etcd-healthy, before)" time="0.098"/>
    <testcase classname="controller-manager-failover.check" name="API servers are ready (api-ready, before)" time="0.006"/>
    <testcase classname="controller-manager-failover.check" name="Leases are held (lease-held, before)" time="1.649"/>
    <testcase classname="controller-manager-failover.check" name="Nodes are ready (nodes-ready, before)" time="0.009"/>
    <testcase classname="controller-manager-failover.check" name="Workloads are available (workloads-available, before)" time="0.012"/>
    <testcase classname="controller-manager-failover.check" name="etcd is healthy (etcd-healthy, after)" time="0.101"/>
    <testcase classname="controller-manager-failover.check" name="API servers are ready (api-ready, after)" time="0.008"/>
    <testcase classname="controller-manager-failover.check" name="Leases are held (lease-held, after)" time="1.992"/>
    <testcase classname="controller-manager-failover.check" name="Nodes are ready (nodes-ready, after)" time="0.010"/>
    <testcase classname="controller-manager-failover.check" name="Workloads are available (workloads-available, after)" time="0.040"/>
    <testcase classname="controller-manager-failover.run" name="the run itself" time="61.095"/>
  </testsuite>
</testsuites>
