<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="quarterly" tests="39" failures="0" errors="0" time="139.202">
  <testsuite name="1-etcd-leader-crashed" tests="15" failures="0" errors="0" skipped="0" time="48.577" timestamp="2026-12-25T08:47:17" hostname="vm">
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
    <testcase classname="1-etcd-leader-crashed.objective" name="RTO ≤ 30 s (writes-back)" time="4.081"/>
    <testcase classname="1-etcd-leader-crashed.objective" name="RTO ≤ 30 s (api-back)" time="3.975"/>
    <testcase classname="1-etcd-leader-crashed.objective" name="RPO ≤ 0 writes (nothing-lost)" time="0.000"/>
    <testcase classname="1-etcd-leader-crashed.objective" name="RTO ≤ 5 min (redundancy-back)" time="19.219"/>
    <testcase classname="1-etcd-leader-crashed.check" name="etcd is healthy (etcd-healthy, before)" time="0.866"/>
    <testcase classname="1-etcd-leader-crashed.check" name="API servers are ready (api-ready, before)" time="0.005"/>
    <testcase classname="1-etcd-leader-crashed.check" name="Leases are held (lease-held, before)" time="1.983"/>
    <testcase classname="1-etcd-leader-crashed.check" name="Nodes are ready (nodes-ready, before)" time="0.005"/>
    <testcase classname="1-etcd-leader-crashed.check" name="Workloads are available (workloads-available, before)" time="0.016"/>
    <testcase classname="1-etcd-leader-crashed.check" name="API servers are ready (api-ready, after)" time="0.006"/>
    <testcase classname="1-etcd-leader-crashed.check" name="etcd is healthy (etcd-healthy, after)" time="0.416"/>
    <testcase classname="1-etcd-leader-crashed.check" name="etcd&#39;s members agree (etcd-consistent, after)" time="2.000"/>
    <testcase classname="1-etcd-leader-crashed.check" name="Watch caches are fresh (watch-fresh, after)" time="0.156"/>
    <testcase classname="1-etcd-leader-crashed.check" name="Workloads are available (workloads-available, after)" time="0.020"/>
    <testcase classname="1-etcd-leader-crashed.run" name="the run itself" time="48.577"/>
  </testsuite>
  <testsuite name="2-scheduler-failover" tests="10" failures="0" errors="0" skipped="0" time="49.313" timestamp="2026-12-25T08:48:06" hostname="vm">
    <properties>
      <property name="firedrill.run" value="20261225T084806Z-scheduler-failover-584a1c"/>
      <property name="firedrill.outcome" value="passed"/>
      <property name="firedrill.exit_code" value="0"/>
      <property name="firedrill.left_broken" value="false"/>
      <property name="firedrill.target" value="staging"/>
      <property name="firedrill.target.fingerprint" value="4d30fa7e20ac8e98e8c8e4df900a36650ef43c9c32fdc11c38d64d4f4de0d13a"/>
      <property name="firedrill.playbook.sha256" value="d2b1d99d1e570f172fd21a05c4fac76f30400e06ef4f9e7ce6b9c64adb778e85"/>
      <property name="firedrill.plan.sha256" value="3a5598308c5124259ac3cdc2e012aee2b8a17ad5c48f1479d980189aa0112f51"/>
      <property name="firedrill.journal.head" value="3b712be6786a1991bf02209ee2f6a331265d1d55b56727bb5298166c06c3a094"/>
      <property name="firedrill.finding.1.kind" value="limit"/>
      <property name="firedrill.finding.1.subject" value="Outage: scheduling"/>
      <property name="firedrill.finding.1.what" value="Service recovered 16.3 s after scheduler-stacked-control-plane3 was killed (limit 30 s). The system recovered by itself."/>
      <property name="firedrill.finding.1.figure" value="16.3 s"/>
      <property name="firedrill.finding.1.limit" value="30 s"/>
      <property name="firedrill.finding.1.verdict" value="met"/>
      <property name="firedrill.finding.2.kind" value="limit"/>
      <property name="firedrill.finding.2.subject" value="Reduced redundancy"/>
      <property name="firedrill.finding.2.what" value="Full redundancy was back 23.8 s after scheduler-stacked-control-plane3 was killed (limit 2 min). Firedrill undid the fault after 23.2 s, and recovery took 585 ms more."/>
      <property name="firedrill.finding.2.figure" value="23.8 s"/>
      <property name="firedrill.finding.2.limit" value="2 min"/>
      <property name="firedrill.finding.2.verdict" value="met"/>
      <property name="firedrill.recovered_by.leader-back" value="system"/>
      <property name="firedrill.recovered_by.redundancy-back" value="undo"/>
    </properties>
    <testcase classname="2-scheduler-failover.objective" name="RTO ≤ 30 s (leader-back)" time="16.263"/>
    <testcase classname="2-scheduler-failover.objective" name="RTO ≤ 2 min (redundancy-back)" time="23.793"/>
    <testcase classname="2-scheduler-failover.check" name="etcd is healthy (etcd-healthy, before)" time="0.858"/>
    <testcase classname="2-scheduler-failover.check" name="API servers are ready (api-ready, before)" time="0.004"/>
    <testcase classname="2-scheduler-failover.check" name="Leases are held (lease-held, before)" time="0.988"/>
    <testcase classname="2-scheduler-failover.check" name="Nodes are ready (nodes-ready, before)" time="0.003"/>
    <testcase classname="2-scheduler-failover.check" name="Workloads are available (workloads-available, before)" time="0.007"/>
    <testcase classname="2-scheduler-failover.check" name="Leases are held (lease-held, after)" time="2.737"/>
    <testcase classname="2-scheduler-failover.check" name="Workloads are available (workloads-available, after)" time="0.025"/>
    <testcase classname="2-scheduler-failover.run" name="the run itself" time="49.313"/>
  </testsuite>
  <testsuite name="4-container-kill" tests="11" failures="0" errors="0" skipped="0" time="41.311" timestamp="2026-12-25T08:48:55" hostname="vm">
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
    <testcase classname="4-container-kill.objective" name="RTO ≤ 60 s (container-back)" time="1.540"/>
    <testcase classname="4-container-kill.objective" name="availability ≥ 95 % (api-unmoved)" time="0.000"/>
    <testcase classname="4-container-kill.check" name="API servers are ready (api-ready, before)" time="0.010"/>
    <testcase classname="4-container-kill.check" name="Leases are held (lease-held, before)" time="1.833"/>
    <testcase classname="4-container-kill.check" name="Nodes are ready (nodes-ready, before)" time="0.004"/>
    <testcase classname="4-container-kill.check" name="Workloads are available (workloads-available, before)" time="0.006"/>
    <testcase classname="4-container-kill.check" name="API servers are ready (api-ready, after)" time="0.003"/>
    <testcase classname="4-container-kill.check" name="Leases are held (lease-held, after)" time="2.501"/>
    <testcase classname="4-container-kill.check" name="Nodes are ready (nodes-ready, after)" time="0.006"/>
    <testcase classname="4-container-kill.check" name="Workloads are available (workloads-available, after)" time="0.040"/>
    <testcase classname="4-container-kill.run" name="the run itself" time="41.311"/>
  </testsuite>
  <testsuite name="quarterly" tests="3" failures="0" errors="0" skipped="2" time="0.000" timestamp="2026-12-25T08:47:16" hostname="staging">
    <properties>
      <property name="firedrill.exercise" value="20261225T084713Z-quarterly-ce2d4a"/>
      <property name="firedrill.outcome" value="passed"/>
      <property name="firedrill.plan.sha256" value="4be944e5d2e70adde7e77a34b01e153f1aa5afe0bc9eb3eff8e6352bdfd0b65b"/>
    </properties>
    <testcase classname="quarterly.run" name="the exercise itself" time="0.000"/>
    <testcase classname="quarterly.run" name="3-node-drain" time="0.000"><skipped message="skipped"/></testcase>
    <testcase classname="quarterly.run" name="worker-poweroff" time="0.000"><skipped message="how: poweroff needs to switch machines off, which the cluster target cannot; use how: kill or how: pause, which take the kubelet alone"/></testcase>
  </testsuite>
</testsuites>
