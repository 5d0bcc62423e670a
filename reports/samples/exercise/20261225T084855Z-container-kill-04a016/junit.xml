<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="container-kill" tests="11" failures="0" errors="0" time="41.311">
  <testsuite name="container-kill" tests="11" failures="0" errors="0" skipped="0" time="41.311" timestamp="2026-12-25T08:48:55" hostname="vm">
    <properties>
      <property name="firedrill.run" value="20261225T084855Z-container-kill-04a016"/>
      <property name="firedrill.outcome" value="passed"/>
      <property name="firedrill.exit_code" value="0"/>
      <property name="firedrill.left_broken" value="false"/>
      <property name="firedrill.target" value="staging"/>
      <property name="firedrill.target.fingerprint" value="4d30fa7e20ac8e98e8c8e4df900a36650ef43c9c32fdc11c38d64d4f4de0d13a"/>
      <property name="firedrill.playbook.sha256" value="594d2e4fb21ec2357129a5ba1d094378006fcf4192b61a4a7d1de703cff38714"/>
      <property name="firedrill.plan.sha256" value="ea1e61fe623689fc907267e70c96f2b1a40be04be1eb93f70b25e5e71650166a"/>
      <property name="firedrill.journal.head" value="beda02d5041299b0bff2d932c09ba452a41ed1b663f117ec96858ec75a9562bf"/>
      <property name="firedrill.finding.1.kind" value="caveat"/>
      <property name="firedrill.finding.1.subject" value="Note"/>
      <property name="firedrill.finding.1.what" value="No request was sent to your application."/>
      <property name="firedrill.finding.2.kind" value="limit"/>
      <property name="firedrill.finding.2.subject" value="Outage: some replicas"/>
      <property name="firedrill.finding.2.what" value="Replicas recovered 1.54 s after cart-695dcf5767-knvbg/cart was killed (limit 60 s). The system recovered by itself."/>
      <property name="firedrill.finding.2.figure" value="1.54 s"/>
      <property name="firedrill.finding.2.limit" value="60 s"/>
      <property name="firedrill.finding.2.verdict" value="met"/>
      <property name="firedrill.finding.3.kind" value="limit"/>
      <property name="firedrill.finding.3.subject" value="Availability: API reads"/>
      <property name="firedrill.finding.3.what" value="100 % of 21 requests from probe &quot;api-read&quot; succeeded after cart-695dcf5767-knvbg/cart was killed (objective 95 %)."/>
      <property name="firedrill.finding.3.figure" value="100 %"/>
      <property name="firedrill.finding.3.limit" value="≥ 95 %"/>
      <property name="firedrill.finding.3.verdict" value="met"/>
      <property name="firedrill.recovered_by.container-back" value="system"/>
    </properties>
    <testcase classname="container-kill.objective" name="RTO ≤ 60 s (container-back)" time="1.540"/>
    <testcase classname="container-kill.objective" name="availability ≥ 95 % (api-unmoved)" time="0.000"/>
    <testcase classname="container-kill.check" name="API servers are ready (api-ready, before)" time="0.010"/>
    <testcase classname="container-kill.check" name="Leases are held (lease-held, before)" time="1.833"/>
    <testcase classname="container-kill.check" name="Nodes are ready (nodes-ready, before)" time="0.004"/>
    <testcase classname="container-kill.check" name="Workloads are available (workloads-available, before)" time="0.006"/>
    <testcase classname="container-kill.check" name="API servers are ready (api-ready, after)" time="0.003"/>
    <testcase classname="container-kill.check" name="Leases are held (lease-held, after)" time="2.501"/>
    <testcase classname="container-kill.check" name="Nodes are ready (nodes-ready, after)" time="0.006"/>
    <testcase classname="container-kill.check" name="Workloads are available (workloads-available, after)" time="0.040"/>
    <testcase classname="container-kill.run" name="the run itself" time="41.311"/>
  </testsuite>
</testsuites>
