<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="control-plane-restore" tests="25" failures="0" errors="0" time="156.935">
  <testsuite name="control-plane-restore" tests="25" failures="0" errors="0" skipped="0" time="156.935" timestamp="2027-01-09T09:28:52" hostname="vm">
    <properties>
      <property name="firedrill.run" value="20270109T092851Z-control-plane-restore-34236d"/>
      <property name="firedrill.outcome" value="passed"/>
      <property name="firedrill.exit_code" value="0"/>
      <property name="firedrill.left_broken" value="false"/>
      <property name="firedrill.target" value="staging"/>
      <property name="firedrill.target.fingerprint" value="78df0d5cf768a799665910947b1649ced8cf0e652da54131dac6c8e54681e3ea"/>
      <property name="firedrill.playbook.sha256" value="548bcacc324808d4d9153ae3de17272232e7c78b2ef64a0ca726e8bcefff8381"/>
      <property name="firedrill.plan.sha256" value="6cc308a22c95c3424bef3bbd6c4732c5db7591c623bc1a80a3512346e6adfab7"/>
      <property name="firedrill.journal.head" value="a5ef5e3642beba3da5085ba365c360d4186cc21ee3c1a76ecc694c0cdb870ca5"/>
      <property name="firedrill.finding.1.kind" value="caveat"/>
      <property name="firedrill.finding.1.subject" value="Note"/>
      <property name="firedrill.finding.1.what" value="Not measured: whether your own controllers and applications resumed their watches. A program with a dead watch keeps answering, but from old data."/>
      <property name="firedrill.finding.1.isAlwaysShown" value="true"/>
      <property name="firedrill.finding.1.next" value="Change an object that each of them watches, and check that it reacts. Restart those that don&#39;t."/>
      <property name="firedrill.finding.2.kind" value="caveat"/>
      <property name="firedrill.finding.2.subject" value="Note"/>
      <property name="firedrill.finding.2.what" value="No request was sent to your application: the probe is turned off (service: none)."/>
      <property name="firedrill.finding.3.kind" value="limit"/>
      <property name="firedrill.finding.3.subject" value="Outage: scheduling"/>
      <property name="firedrill.finding.3.what" value="Service recovered 92.4 s after all etcd data was destroyed (limit 5 min)."/>
      <property name="firedrill.finding.3.figure" value="92.4 s"/>
      <property name="firedrill.finding.3.limit" value="5 min"/>
      <property name="firedrill.finding.3.verdict" value="met"/>
      <property name="firedrill.finding.3.objective" value="others-back"/>
      <property name="firedrill.finding.4.kind" value="limit"/>
      <property name="firedrill.finding.4.subject" value="Outage: API reads"/>
      <property name="firedrill.finding.4.what" value="Service recovered 63.8 s after all etcd data was destroyed (limit 5 min)."/>
      <property name="firedrill.finding.4.figure" value="63.8 s"/>
      <property name="firedrill.finding.4.limit" value="5 min"/>
      <property name="firedrill.finding.4.verdict" value="met"/>
      <property name="firedrill.finding.4.objective" value="api-back"/>
      <property name="firedrill.finding.5.kind" value="limit"/>
      <property name="firedrill.finding.5.subject" value="Time to verified data"/>
      <property name="firedrill.finding.5.what" value="Data was checked 75.2 s after all etcd data was destroyed (limit 5 min)."/>
      <property name="firedrill.finding.5.figure" value="75.2 s"/>
      <property name="firedrill.finding.5.limit" value="5 min"/>
      <property name="firedrill.finding.5.verdict" value="met"/>
      <property name="firedrill.finding.5.objective" value="caches-agree"/>
      <property name="firedrill.finding.6.kind" value="limit"/>
      <property name="firedrill.finding.6.subject" value="Time to full redundancy"/>
      <property name="firedrill.finding.6.what" value="Full redundancy was back 91.4 s after all etcd data was destroyed (limit 10 min)."/>
      <property name="firedrill.finding.6.figure" value="91.4 s"/>
      <property name="firedrill.finding.6.limit" value="10 min"/>
      <property name="firedrill.finding.6.verdict" value="met"/>
      <property name="firedrill.finding.6.objective" value="redundancy-back"/>
      <property name="firedrill.finding.7.kind" value="loss"/>
      <property name="firedrill.finding.7.subject" value="Test writes lost"/>
      <property name="firedrill.finding.7.what" value="11.8 s of writes were lost, within the 60 s limit."/>
      <property name="firedrill.finding.7.figure" value="11.8 s of writes"/>
      <property name="firedrill.finding.7.limit" value="60 s"/>
      <property name="firedrill.finding.7.verdict" value="met"/>
      <property name="firedrill.finding.7.objective" value="lost-since-the-snapshot"/>
      <property name="firedrill.finding.8.kind" value="fault"/>
      <property name="firedrill.finding.8.subject" value="Fault"/>
      <property name="firedrill.finding.8.what" value="Fault: all etcd data was destroyed. Outage of scheduling: 92.4 s, ended by Firedrill&#39;s restore from a snapshot. 3 of 25 test writes were lost (11.8 s of writes)."/>
      <property name="firedrill.recovered_by.api-back" value="procedure"/>
      <property name="firedrill.recovered_by.caches-agree" value="procedure"/>
      <property name="firedrill.recovered_by.redundancy-back" value="procedure"/>
      <property name="firedrill.recovered_by.others-back" value="procedure"/>
    </properties>
    <testcase classname="control-plane-restore.objective" name="RTO ≤ 5 min (api-back)" time="63.822"/>
    <testcase classname="control-plane-restore.objective" name="RTO ≤ 5 min (caches-agree)" time="75.200"/>
    <testcase classname="control-plane-restore.objective" name="RTO ≤ 10 min (redundancy-back)" time="91.416"/>
    <testcase classname="control-plane-restore.objective" name="RPO ≤ 60 s (lost-since-the-snapshot)" time="11.821"/>
    <testcase classname="control-plane-restore.objective" name="RTO ≤ 5 min (others-back)" time="92.419"/>
    <testcase classname="control-plane-restore.check" name="etcd is healthy (etcd-healthy, before)" time="0.185"/>
    <testcase classname="control-plane-restore.check" name="etcd has its members (etcd-members, before)" time="0.103"/>
    <testcase classname="control-plane-restore.check" name="etcd&#39;s members agree (etcd-consistent, before)" time="0.262"/>
    <testcase classname="control-plane-restore.check" name="API servers are ready (api-ready, before)" time="0.009"/>
    <testcase classname="control-plane-restore.check" name="Nodes are ready (nodes-ready, before)" time="0.031"/>
    <testcase classname="control-plane-restore.check" name="Workloads are available (workloads-available, before)" time="0.068"/>
    <testcase classname="control-plane-restore.check" name="etcd is healthy (etcd-healthy, during s3)" time="1.837"/>
    <testcase classname="control-plane-restore.check" name="API servers are ready (api-ready, during s3)" time="0.033"/>
    <testcase classname="control-plane-restore.check" name="Watch caches are fresh (watch-fresh, during s3)" time="2.020"/>
    <testcase classname="control-plane-restore.check" name="Leases are held (lease-held, during s3)" time="9.315"/>
    <testcase classname="control-plane-restore.check" name="A pod gets a node (pod-schedulable, during s3)" time="0.532"/>
    <testcase classname="control-plane-restore.check" name="No key is lost or changed (keys-kept, after)" time="0.603"/>
    <testcase classname="control-plane-restore.check" name="Watch caches are fresh (watch-fresh, after)" time="0.203"/>
    <testcase classname="control-plane-restore.check" name="Nodes are ready (nodes-ready, after)" time="0.014"/>
    <testcase classname="control-plane-restore.check" name="Workloads are available (workloads-available, after)" time="0.062"/>
    <testcase classname="control-plane-restore.check" name="etcd is healthy (etcd-healthy, after)" time="0.570"/>
    <testcase classname="control-plane-restore.check" name="etcd has its members (etcd-members, after)" time="0.981"/>
    <testcase classname="control-plane-restore.check" name="etcd&#39;s members agree (etcd-consistent, after)" time="2.004"/>
    <testcase classname="control-plane-restore.check" name="API servers are ready (api-ready, after)" time="0.015"/>
    <testcase classname="control-plane-restore.run" name="the run itself" time="156.935"/>
  </testsuite>
</testsuites>
