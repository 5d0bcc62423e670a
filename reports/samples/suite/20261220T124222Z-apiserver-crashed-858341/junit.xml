<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="apiserver-crashed" tests="13" failures="0" errors="0" time="47.824">
  <testsuite name="apiserver-crashed" tests="13" failures="0" errors="0" skipped="0" time="47.824" timestamp="2026-12-20T12:42:22" hostname="vm">
    <properties>
      <property name="firedrill.run" value="20261220T124222Z-apiserver-crashed-858341"/>
      <property name="firedrill.outcome" value="passed"/>
      <property name="firedrill.exit_code" value="0"/>
      <property name="firedrill.left_broken" value="false"/>
      <property name="firedrill.target" value="staging"/>
      <property name="firedrill.target.fingerprint" value="0f686c8867d444f10338ca9c74f8d9e3aa468cdefaef7f3a8244c58801bd53e6"/>
      <property name="firedrill.playbook.sha256" value="e07541e6b904be5f001ee6534a4778a8b9148745f827fd1c55f63c299382d5a9"/>
      <property name="firedrill.plan.sha256" value="8a90d3f2c205ada605d3f8fbc4ebfeba59f71f5fd3d0e4fcf142b5c21a612c3c"/>
      <property name="firedrill.journal.head" value="ca041ce4aff579b4bdc638768e42f7c084feb36ac4c6283da561adbb18f04e06"/>
      <property name="firedrill.finding.1.kind" value="caveat"/>
      <property name="firedrill.finding.1.subject" value="Note"/>
      <property name="firedrill.finding.1.what" value="Probe &quot;workloads&quot; never succeeded, so it measured nothing."/>
      <property name="firedrill.finding.2.kind" value="caveat"/>
      <property name="firedrill.finding.2.subject" value="Note"/>
      <property name="firedrill.finding.2.what" value="No request was sent to your application."/>
      <property name="firedrill.finding.3.kind" value="limit"/>
      <property name="firedrill.finding.3.subject" value="Outage: API"/>
      <property name="firedrill.finding.3.what" value="The API kept working after the API server on prod-control-plane2 was killed; a pause of up to 2.18 s may have gone unseen (limit 30 s)."/>
      <property name="firedrill.finding.3.figure" value="none seen (≤ 2.18 s)"/>
      <property name="firedrill.finding.3.limit" value="30 s"/>
      <property name="firedrill.finding.3.verdict" value="met"/>
      <property name="firedrill.finding.4.kind" value="limit"/>
      <property name="firedrill.finding.4.subject" value="Reduced redundancy"/>
      <property name="firedrill.finding.4.what" value="Full redundancy was back 14.7 s after the API server on prod-control-plane2 was killed (limit 2 min). The system recovered by itself."/>
      <property name="firedrill.finding.4.figure" value="14.7 s"/>
      <property name="firedrill.finding.4.limit" value="2 min"/>
      <property name="firedrill.finding.4.verdict" value="met"/>
      <property name="firedrill.recovered_by.redundancy-back" value="system"/>
    </properties>
    <testcase classname="apiserver-crashed.objective" name="RTO ≤ 30 s (through-the-front)" time="2.183"/>
    <testcase classname="apiserver-crashed.objective" name="RTO ≤ 2 min (redundancy-back)" time="14.685"/>
    <testcase classname="apiserver-crashed.check" name="etcd is healthy (etcd-healthy, before)" time="0.725"/>
    <testcase classname="apiserver-crashed.check" name="API servers are ready (api-ready, before)" time="0.035"/>
    <testcase classname="apiserver-crashed.check" name="Leases are held (lease-held, before)" time="2.337"/>
    <testcase classname="apiserver-crashed.check" name="Nodes are ready (nodes-ready, before)" time="0.020"/>
    <testcase classname="apiserver-crashed.check" name="Workloads are available (workloads-available, before)" time="0.043"/>
    <testcase classname="apiserver-crashed.check" name="API servers are ready (api-ready, after)" time="0.021"/>
    <testcase classname="apiserver-crashed.check" name="etcd is healthy (etcd-healthy, after)" time="0.201"/>
    <testcase classname="apiserver-crashed.check" name="etcd&#39;s members agree (etcd-consistent, after)" time="1.959"/>
    <testcase classname="apiserver-crashed.check" name="Watch caches are fresh (watch-fresh, after)" time="0.355"/>
    <testcase classname="apiserver-crashed.check" name="Workloads are available (workloads-available, after)" time="0.069"/>
    <testcase classname="apiserver-crashed.run" name="the run itself" time="47.824"/>
  </testsuite>
</testsuites>
