<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="backup-and-certificates" tests="14" failures="0" errors="0" time="33.690">
  <testsuite name="backup-and-certificates" tests="14" failures="0" errors="0" skipped="0" time="33.690" timestamp="2026-12-20T12:41:33" hostname="vm">
    <properties>
      <property name="firedrill.run" value="20261220T124133Z-backup-and-certificates-08fbec"/>
      <property name="firedrill.outcome" value="passed"/>
      <property name="firedrill.exit_code" value="0"/>
      <property name="firedrill.left_broken" value="false"/>
      <property name="firedrill.target" value="staging"/>
      <property name="firedrill.target.fingerprint" value="0f686c8867d444f10338ca9c74f8d9e3aa468cdefaef7f3a8244c58801bd53e6"/>
      <property name="firedrill.playbook.sha256" value="ce6d3882edb7f094b6b448dcb423f1866266beba362bf866b302029c830973db"/>
      <property name="firedrill.plan.sha256" value="2d19046172c2b776edeba51e93b8a7beb50488e2c1ff7101a8cd0c704ad74c40"/>
      <property name="firedrill.journal.head" value="a4faed2dfdedcd9d2df074c4813cd790c7270bd57ef45b6a44c2199d3e46a2ee"/>
      <property name="firedrill.finding.1.kind" value="caveat"/>
      <property name="firedrill.finding.1.subject" value="Note"/>
      <property name="firedrill.finding.1.what" value="Probe &quot;api-read&quot; sent only 8 requests; measuring 95 % availability takes at least 20."/>
      <property name="firedrill.finding.2.kind" value="step"/>
      <property name="firedrill.finding.2.subject" value="Drill"/>
      <property name="firedrill.finding.2.what" value="A test snapshot was verified, then deleted. Checked: 37 certificates on 3 control plane nodes, the first to run out is kubelet-server of prod-control-plane (364 days)."/>
      <property name="firedrill.finding.2.verdict" value="met"/>
      <property name="firedrill.finding.3.kind" value="limit"/>
      <property name="firedrill.finding.3.subject" value="Outage: etcd writes"/>
      <property name="firedrill.finding.3.what" value="Writes kept working after step &quot;Take a snapshot&quot;; a pause of up to 2.31 s may have gone unseen (limit 5 s)."/>
      <property name="firedrill.finding.3.figure" value="none seen (≤ 2.31 s)"/>
      <property name="firedrill.finding.3.limit" value="5 s"/>
      <property name="firedrill.finding.3.verdict" value="met"/>
      <property name="firedrill.finding.4.kind" value="limit"/>
      <property name="firedrill.finding.4.subject" value="Availability: API reads"/>
      <property name="firedrill.finding.4.what" value="100 % of 8 requests from probe &quot;api-read&quot; succeeded after step &quot;Take a snapshot&quot; (objective 95 %)."/>
      <property name="firedrill.finding.4.figure" value="100 %"/>
      <property name="firedrill.finding.4.limit" value="≥ 95 %"/>
      <property name="firedrill.finding.4.verdict" value="met"/>
    </properties>
    <testcase classname="backup-and-certificates.objective" name="availability ≥ 95 % (api-unmoved)" time="0.000"/>
    <testcase classname="backup-and-certificates.objective" name="RTO ≤ 5 s (writes-go-on)" time="2.310"/>
    <testcase classname="backup-and-certificates.check" name="etcd is healthy (etcd-healthy, before)" time="0.442"/>
    <testcase classname="backup-and-certificates.check" name="API servers are ready (api-ready, before)" time="0.025"/>
    <testcase classname="backup-and-certificates.check" name="Leases are held (lease-held, before)" time="2.435"/>
    <testcase classname="backup-and-certificates.check" name="Nodes are ready (nodes-ready, before)" time="0.015"/>
    <testcase classname="backup-and-certificates.check" name="Workloads are available (workloads-available, before)" time="0.024"/>
    <testcase classname="backup-and-certificates.check" name="Certificates are valid for long enough (certificates-valid, during s2)" time="2.404"/>
    <testcase classname="backup-and-certificates.check" name="etcd is healthy (etcd-healthy, after)" time="0.895"/>
    <testcase classname="backup-and-certificates.check" name="API servers are ready (api-ready, after)" time="0.015"/>
    <testcase classname="backup-and-certificates.check" name="Leases are held (lease-held, after)" time="2.870"/>
    <testcase classname="backup-and-certificates.check" name="Nodes are ready (nodes-ready, after)" time="0.018"/>
    <testcase classname="backup-and-certificates.check" name="Workloads are available (workloads-available, after)" time="0.056"/>
    <testcase classname="backup-and-certificates.run" name="the run itself" time="33.690"/>
  </testsuite>
</testsuites>
