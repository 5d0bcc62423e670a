<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="etcd-leader-crashed" tests="15" failures="0" errors="0" time="48.577">
  <testsuite name="etcd-leader-crashed" tests="15" failures="0" errors="0" skipped="0" time="48.577" timestamp="2026-12-25T08:47:17" hostname="vm">
    <properties>
      <property name="firedrill.run" value="20261225T084717Z-etcd-leader-crashed-8eaa12"/>
      <property name="firedrill.outcome" value="passed"/>
      <property name="firedrill.exit_code" value="0"/>
      <property name="firedrill.left_broken" value="false"/>
      <property name="firedrill.target" value="staging"/>
      <property name="firedrill.target.fingerprint" value="4d30fa7e20ac8e98e8c8e4df900a36650ef43c9c32fdc11c38d64d4f4de0d13a"/>
      <property name="firedrill.playbook.sha256" value="b77e8c4780300a11eb58882e2e767eaf26b163fb194cf9ce5a72aa18541e0946"/>
      <property name="firedrill.plan.sha256" value="997775bae34bc246dd861e74076677a2610bb175949b36d65df21dfb468d7881"/>
      <property name="firedrill.journal.head" value="c4f953551ec0b9ae04cefc3dfdab75bbf43a533a7ac7fce6342a8ab63757966c"/>
      <property name="firedrill.finding.1.kind" value="limit"/>
      <property name="firedrill.finding.1.subject" value="Outage: API writes"/>
      <property name="firedrill.finding.1.what" value="Service recovered 3.98 s after etcd leader stacked-control-plane2 was killed (limit 30 s). The system recovered by itself."/>
      <property name="firedrill.finding.1.figure" value="3.98 s"/>
      <property name="firedrill.finding.1.limit" value="30 s"/>
      <property name="firedrill.finding.1.verdict" value="met"/>
      <property name="firedrill.finding.2.kind" value="limit"/>
      <property name="firedrill.finding.2.subject" value="Outage: etcd writes"/>
      <property name="firedrill.finding.2.what" value="Writes kept working after etcd leader stacked-control-plane2 was killed; a pause of up to 4.08 s may have gone unseen (limit 30 s)."/>
      <property name="firedrill.finding.2.figure" value="none seen (≤ 4.08 s)"/>
      <property name="firedrill.finding.2.limit" value="30 s"/>
      <property name="firedrill.finding.2.verdict" value="met"/>
      <property name="firedrill.finding.3.kind" value="limit"/>
      <property name="firedrill.finding.3.subject" value="Reduced redundancy"/>
      <property name="firedrill.finding.3.what" value="Full redundancy was back 19.2 s after etcd leader stacked-control-plane2 was killed (limit 5 min). Firedrill undid the fault after 13.9 s, and recovery took 5.31 s more."/>
      <property name="firedrill.finding.3.figure" value="19.2 s"/>
      <property name="firedrill.finding.3.limit" value="5 min"/>
      <property name="firedrill.finding.3.verdict" value="met"/>
      <property name="firedrill.finding.4.kind" value="limit"/>
      <property name="firedrill.finding.4.subject" value="Test writes lost"/>
      <property name="firedrill.finding.4.what" value="None of 18 acknowledged writes was lost (limit 0 writes)."/>
      <property name="firedrill.finding.4.figure" value="0 writes"/>
      <property name="firedrill.finding.4.limit" value="0"/>
      <property name="firedrill.finding.4.verdict" value="met"/>
      <property name="firedrill.recovered_by.api-back" value="system"/>
      <property name="firedrill.recovered_by.redundancy-back" value="undo"/>
    </properties>
    <testcase classname="etcd-leader-crashed.objective" name="RTO ≤ 30 s (writes-back)" time="4.081"/>
    <testcase classname="etcd-leader-crashed.objective" name="RTO ≤ 30 s (api-back)" time="3.975"/>
    <testcase classname="etcd-leader-crashed.objective" name="RPO ≤ 0 writes (nothing-lost)" time="0.000"/>
    <testcase classname="etcd-leader-crashed.objective" name="RTO ≤ 5 min (redundancy-back)" time="19.219"/>
    <testcase classname="etcd-leader-crashed.check" name="etcd is healthy (etcd-healthy, before)" time="0.866"/>
    <testcase classname="etcd-leader-crashed.check" name="API servers are ready (api-ready, before)" time="0.005"/>
    <testcase classname="etcd-leader-crashed.check" name="Leases are held (lease-held, before)" time="1.983"/>
    <testcase classname="etcd-leader-crashed.check" name="Nodes are ready (nodes-ready, before)" time="0.005"/>
    <testcase classname="etcd-leader-crashed.check" name="Workloads are available (workloads-available, before)" time="0.016"/>
    <testcase classname="etcd-leader-crashed.check" name="API servers are ready (api-ready, after)" time="0.006"/>
    <testcase classname="etcd-leader-crashed.check" name="etcd is healthy (etcd-healthy, after)" time="0.416"/>
    <testcase classname="etcd-leader-crashed.check" name="etcd&#39;s members agree (etcd-consistent, after)" time="2.000"/>
    <testcase classname="etcd-leader-crashed.check" name="Watch caches are fresh (watch-fresh, after)" time="0.156"/>
    <testcase classname="etcd-leader-crashed.check" name="Workloads are available (workloads-available, after)" time="0.020"/>
    <testcase classname="etcd-leader-crashed.run" name="the run itself" time="48.577"/>
  </testsuite>
</testsuites>
