<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="checkout-drain" tests="14" failures="0" errors="0" time="96.660">
  <testsuite name="checkout-drain" tests="14" failures="0" errors="0" skipped="0" time="96.660" timestamp="2027-01-09T09:24:20" hostname="vm">
    <properties>
      <property name="firedrill.run" value="20270109T092420Z-checkout-drain-2034e0"/>
      <property name="firedrill.outcome" value="passed"/>
      <property name="firedrill.exit_code" value="0"/>
      <property name="firedrill.left_broken" value="false"/>
      <property name="firedrill.target" value="staging"/>
      <property name="firedrill.target.fingerprint" value="78df0d5cf768a799665910947b1649ced8cf0e652da54131dac6c8e54681e3ea"/>
      <property name="firedrill.playbook.sha256" value="fe01bbb770001f1e2a975173984912c87b47b9f5da0c904610a1f6dce8a9d78f"/>
      <property name="firedrill.plan.sha256" value="0285f0e8aaa0b391fa02f0dea3d1ee53f685b739e4a4cbb888378dfdb04007de"/>
      <property name="firedrill.journal.head" value="c9330541ee641cb20a971e62db8ac327b7c84b1357fa22350d219cbd965ca436"/>
      <property name="firedrill.finding.1.kind" value="limit"/>
      <property name="firedrill.finding.1.subject" value="Outage: checkout"/>
      <property name="firedrill.finding.1.what" value="Service kept working after remote-worker was drained; a pause of up to 2.19 s may have gone unseen (limit 10 s)."/>
      <property name="firedrill.finding.1.figure" value="none seen (≤ 2.19 s)"/>
      <property name="firedrill.finding.1.limit" value="10 s"/>
      <property name="firedrill.finding.1.verdict" value="met"/>
      <property name="firedrill.finding.1.objective" value="checkout-back"/>
      <property name="firedrill.finding.2.kind" value="limit"/>
      <property name="firedrill.finding.2.subject" value="Outage: API"/>
      <property name="firedrill.finding.2.what" value="The API kept working after remote-worker was drained; a pause of up to 2.69 s may have gone unseen (limit 60 s)."/>
      <property name="firedrill.finding.2.figure" value="none seen (≤ 2.69 s)"/>
      <property name="firedrill.finding.2.limit" value="60 s"/>
      <property name="firedrill.finding.2.verdict" value="met"/>
      <property name="firedrill.finding.2.objective" value="others-back"/>
      <property name="firedrill.finding.3.kind" value="limit"/>
      <property name="firedrill.finding.3.subject" value="Longest dip in redundancy"/>
      <property name="firedrill.finding.3.what" value="Full redundancy was back 17.8 s after remote-worker was drained (limit 5 min); a shorter interruption followed."/>
      <property name="firedrill.finding.3.figure" value="17.8 s"/>
      <property name="firedrill.finding.3.limit" value="5 min"/>
      <property name="firedrill.finding.3.verdict" value="met"/>
      <property name="firedrill.finding.3.objective" value="redundancy-back"/>
      <property name="firedrill.finding.4.kind" value="fault"/>
      <property name="firedrill.finding.4.subject" value="Fault"/>
      <property name="firedrill.finding.4.what" value="Fault: remote-worker was drained. Replicas missing: 17.8 s, until the system recovered by itself. No test write was lost."/>
      <property name="firedrill.recovered_by.redundancy-back" value="undo"/>
    </properties>
    <testcase classname="checkout-drain.objective" name="RTO ≤ 10 s (checkout-back)" time="2.191"/>
    <testcase classname="checkout-drain.objective" name="RTO ≤ 5 min (redundancy-back)" time="17.770"/>
    <testcase classname="checkout-drain.objective" name="RTO ≤ 60 s (others-back)" time="2.689"/>
    <testcase classname="checkout-drain.check" name="etcd is healthy (etcd-healthy, before)" time="0.100"/>
    <testcase classname="checkout-drain.check" name="API servers are ready (api-ready, before)" time="0.007"/>
    <testcase classname="checkout-drain.check" name="Leases are held (lease-held, before)" time="0.432"/>
    <testcase classname="checkout-drain.check" name="Nodes are ready (nodes-ready, before)" time="0.013"/>
    <testcase classname="checkout-drain.check" name="Workloads are available (workloads-available, before)" time="0.018"/>
    <testcase classname="checkout-drain.check" name="etcd is healthy (etcd-healthy, after)" time="0.846"/>
    <testcase classname="checkout-drain.check" name="API servers are ready (api-ready, after)" time="0.009"/>
    <testcase classname="checkout-drain.check" name="Leases are held (lease-held, after)" time="2.973"/>
    <testcase classname="checkout-drain.check" name="Nodes are ready (nodes-ready, after)" time="0.013"/>
    <testcase classname="checkout-drain.check" name="Workloads are available (workloads-available, after)" time="0.057"/>
    <testcase classname="checkout-drain.run" name="the run itself" time="96.660"/>
  </testsuite>
</testsuites>
