<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="checkout-drain" tests="14" failures="1" errors="0" time="105.359">
  <testsuite name="checkout-drain" tests="14" failures="1" errors="0" skipped="0" time="105.359" timestamp="2027-01-09T09:32:51" hostname="vm">
    <properties>
      <property name="firedrill.run" value="20270109T093250Z-checkout-drain-94918d"/>
      <property name="firedrill.outcome" value="failed"/>
      <property name="firedrill.exit_code" value="1"/>
      <property name="firedrill.left_broken" value="false"/>
      <property name="firedrill.target" value="staging"/>
      <property name="firedrill.target.fingerprint" value="78df0d5cf768a799665910947b1649ced8cf0e652da54131dac6c8e54681e3ea"/>
      <property name="firedrill.playbook.sha256" value="fe01bbb770001f1e2a975173984912c87b47b9f5da0c904610a1f6dce8a9d78f"/>
      <property name="firedrill.plan.sha256" value="34aa3e103ceec778577a1535761029a110a811829a4795b4784961a29fba73ca"/>
      <property name="firedrill.journal.head" value="2c7089706771c026540b7c424816b5998abc53315ae66b2aa447689ec542b81e"/>
      <property name="firedrill.finding.1.kind" value="limit"/>
      <property name="firedrill.finding.1.subject" value="Outage: checkout"/>
      <property name="firedrill.finding.1.what" value="Service was down for 15 s (limit 10 s), starting 3.54 s after remote-worker was drained."/>
      <property name="firedrill.finding.1.figure" value="15 s"/>
      <property name="firedrill.finding.1.limit" value="10 s"/>
      <property name="firedrill.finding.1.verdict" value="missed"/>
      <property name="firedrill.finding.1.objective" value="checkout-back"/>
      <property name="firedrill.finding.1.cause" value="Likely cause: the fault took all ready pods of shop/checkout (1 pod)."/>
      <property name="firedrill.finding.1.next" value="If a workload is stateless or replicates its data, run replicas on other nodes and in other zones.&#10;firedrill plan --target cluster:staging --set node=remote-worker --set checkoutUrl=http://172.18.0.6:30080/ --out plan.json checkout-drain.yaml&#10;firedrill approve plan.json&#10;firedrill run --target cluster:staging --set node=remote-worker --set checkoutUrl=http://172.18.0.6:30080/ --plan plan.json checkout-drain.yaml"/>
      <property name="firedrill.finding.2.kind" value="limit"/>
      <property name="firedrill.finding.2.subject" value="Outage: API"/>
      <property name="firedrill.finding.2.what" value="The API kept working after remote-worker was drained; a pause of up to 2.54 s may have gone unseen (limit 60 s)."/>
      <property name="firedrill.finding.2.figure" value="none seen (≤ 2.54 s)"/>
      <property name="firedrill.finding.2.limit" value="60 s"/>
      <property name="firedrill.finding.2.verdict" value="met"/>
      <property name="firedrill.finding.2.objective" value="others-back"/>
      <property name="firedrill.finding.3.kind" value="limit"/>
      <property name="firedrill.finding.3.subject" value="Longest dip in redundancy"/>
      <property name="firedrill.finding.3.what" value="Full redundancy was back 18.7 s after remote-worker was drained (limit 5 min); a shorter interruption followed."/>
      <property name="firedrill.finding.3.figure" value="18.7 s"/>
      <property name="firedrill.finding.3.limit" value="5 min"/>
      <property name="firedrill.finding.3.verdict" value="met"/>
      <property name="firedrill.finding.3.objective" value="redundancy-back"/>
      <property name="firedrill.finding.4.kind" value="fault"/>
      <property name="firedrill.finding.4.subject" value="Fault"/>
      <property name="firedrill.finding.4.what" value="Fault: remote-worker was drained. Outage of checkout: from 3.54 s after the fault, for 15 s, until the system recovered by itself. No test write was lost. Undone and verified."/>
      <property name="firedrill.recovered_by.checkout-back" value="system"/>
      <property name="firedrill.recovered_by.redundancy-back" value="system"/>
    </properties>
    <testcase classname="checkout-drain.objective" name="RTO ≤ 10 s (checkout-back)" time="14.978">
      <failure type="objective.rto" message="measured 15 s, promised RTO ≤ 10 s: Service was down for 15 s (limit 10 s), starting 3.54 s after remote-worker was drained. The system recovered by itself.">measured 15 s, promised RTO ≤ 10 s: Service was down for 15 s (limit 10 s), starting 3.54 s after remote-worker was drained. The system recovered by itself.&#10;source of the objective: Checkout&#39;s service level agreement, section 4</failure>
    </testcase>
    <testcase classname="checkout-drain.objective" name="RTO ≤ 5 min (redundancy-back)" time="18.668"/>
    <testcase classname="checkout-drain.objective" name="RTO ≤ 60 s (others-back)" time="2.544"/>
    <testcase classname="checkout-drain.check" name="etcd is healthy (etcd-healthy, before)" time="0.185"/>
    <testcase classname="checkout-drain.check" name="API servers are ready (api-ready, before)" time="0.012"/>
    <testcase classname="checkout-drain.check" name="Leases are held (lease-held, before)" time="1.309"/>
    <testcase classname="checkout-drain.check" name="Nodes are ready (nodes-ready, before)" time="0.028"/>
    <testcase classname="checkout-drain.check" name="Workloads are available (workloads-available, before)" time="0.044"/>
    <testcase classname="checkout-drain.check" name="etcd is healthy (etcd-healthy, after)" time="0.167"/>
    <testcase classname="checkout-drain.check" name="API servers are ready (api-ready, after)" time="0.027"/>
    <testcase classname="checkout-drain.check" name="Leases are held (lease-held, after)" time="2.987"/>
    <testcase classname="checkout-drain.check" name="Nodes are ready (nodes-ready, after)" time="0.017"/>
    <testcase classname="checkout-drain.check" name="Workloads are available (workloads-available, after)" time="0.098"/>
    <testcase classname="checkout-drain.run" name="the run itself" time="105.359"/>
  </testsuite>
</testsuites>
