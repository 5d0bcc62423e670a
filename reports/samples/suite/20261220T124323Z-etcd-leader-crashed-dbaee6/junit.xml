<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="etcd-leader-crashed" tests="15" failures="0" errors="0" time="63.430">
  <testsuite name="etcd-leader-crashed" tests="15" failures="0" errors="0" skipped="0" time="63.430" timestamp="2026-12-20T12:43:23" hostname="vm">
    <properties>
      <property name="firedrill.run" value="20261220T124323Z-etcd-leader-crashed-dbaee6"/>
      <property name="firedrill.outcome" value="passed"/>
      <property name="firedrill.exit_code" value="0"/>
      <property name="firedrill.left_broken" value="false"/>
      <property name="firedrill.target" value="staging"/>
      <property name="firedrill.target.fingerprint" value="0f686c8867d444f10338ca9c74f8d9e3aa468cdefaef7f3a8244c58801bd53e6"/>
      <property name="firedrill.playbook.sha256" value="bc4cd7e7992445e9ecaa955ea65cf48df030c65dfebbf4fb4486befca1c77cb0"/>
      <property name="firedrill.plan.sha256" value="74f066ada48b2b35d5437c3e0fbb8142624ba9c01d4cbb1d5ad73984aba73dcc"/>
      <property name="firedrill.journal.head" value="fa19739a4440887f7e331b9cc61d903480649f27915d3b5b1138324bd79ba0f3"/>
      <property name="firedrill.finding.1.kind" value="limit"/>
      <property name="firedrill.finding.1.subject" value="Outage: API writes"/>
      <property name="firedrill.finding.1.what" value="Service recovered 3.62 s after etcd leader prod-control-plane was killed (limit 30 s). The system recovered by itself."/>
      <property name="firedrill.finding.1.figure" value="3.62 s"/>
      <property name="firedrill.finding.1.limit" value="30 s"/>
      <property name="firedrill.finding.1.verdict" value="met"/>
      <property name="firedrill.finding.2.kind" value="limit"/>
      <property name="firedrill.finding.2.subject" value="Outage: etcd writes"/>
      <property name="firedrill.finding.2.what" value="Writes kept working after etcd leader prod-control-plane was killed; a pause of up to 4.65 s may have gone unseen (limit 30 s)."/>
      <property name="firedrill.finding.2.figure" value="none seen (≤ 4.65 s)"/>
      <property name="firedrill.finding.2.limit" value="30 s"/>
      <property name="firedrill.finding.2.verdict" value="met"/>
      <property name="firedrill.finding.3.kind" value="limit"/>
      <property name="firedrill.finding.3.subject" value="Reduced redundancy"/>
      <property name="firedrill.finding.3.what" value="Full redundancy was back 29.9 s after etcd leader prod-control-plane was killed (limit 5 min). Firedrill undid the fault after 15 s, and recovery took 14.8 s more."/>
      <property name="firedrill.finding.3.figure" value="29.9 s"/>
      <property name="firedrill.finding.3.limit" value="5 min"/>
      <property name="firedrill.finding.3.verdict" value="met"/>
      <property name="firedrill.finding.4.kind" value="limit"/>
      <property name="firedrill.finding.4.subject" value="Test writes lost"/>
      <property name="firedrill.finding.4.what" value="None of 24 acknowledged writes was lost (limit 0 writes)."/>
      <property name="firedrill.finding.4.figure" value="0 writes"/>
      <property name="firedrill.finding.4.limit" value="0"/>
      <property name="firedrill.finding.4.verdict" value="met"/>
      <property name="firedrill.recovered_by.api-back" value="system"/>
      <property name="firedrill.recovered_by.redundancy-back" value="undo"/>
    </properties>
    <testcase classname="etcd-leader-crashed.objective" name="RTO ≤ 30 s (writes-back)" time="4.649"/>
    <testcase classname="etcd-leader-crashed.objective" name="RTO ≤ 30 s (api-back)" time="3.623"/>
    <testcase classname="etcd-leader-crashed.objective" name="RPO ≤ 0 writes (nothing-lost)" time="0.000"/>
    <testcase classname="etcd-leader-crashed.objective" name="RTO ≤ 5 min (redundancy-back)" time="29.887"/>
    <testcase classname="etcd-leader-crashed.check" name="etcd is healthy (etcd-healthy, before)" time="0.875"/>
    <testcase classname="etcd-leader-crashed.check" name="API servers are ready (api-ready, before)" time="0.022"/>
    <testcase classname="etcd-leader-crashed.check" name="Leases are held (lease-held, before)" time="2.446"/>
    <testcase classname="etcd-leader-crashed.check" name="Nodes are ready (nodes-ready, before)" time="0.020"/>
    <testcase classname="etcd-leader-crashed.check" name="Workloads are available (workloads-available, before)" time="0.053"/>
    <testcase classname="etcd-leader-crashed.check" name="API servers are ready (api-ready, after)" time="0.019"/>
    <testcase classname="etcd-leader-crashed.check" name="etcd is healthy (etcd-healthy, after)" time="0.371"/>
    <testcase classname="etcd-leader-crashed.check" name="etcd&#39;s members agree (etcd-consistent, after)" time="1.964"/>
    <testcase classname="etcd-leader-crashed.check" name="Watch caches are fresh (watch-fresh, after)" time="0.306"/>
    <testcase classname="etcd-leader-crashed.check" name="Workloads are available (workloads-available, after)" time="0.043"/>
    <testcase classname="etcd-leader-crashed.run" name="the run itself" time="63.430"/>
  </testsuite>
</testsuites>
