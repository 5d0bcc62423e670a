<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="quarterly" tests="43" failures="0" errors="0" time="194.131">
  <testsuite name="1-leader-crash" tests="14" failures="0" errors="0" skipped="0" time="72.112" timestamp="2027-01-02T19:49:29" hostname="vm">
    <properties>
      <property name="firedrill.run" value="20270102T194929Z-leader-crash-698a9f"/>
      <property name="firedrill.outcome" value="passed"/>
      <property name="firedrill.exit_code" value="0"/>
      <property name="firedrill.left_broken" value="false"/>
      <property name="firedrill.target" value="staging"/>
      <property name="firedrill.target.fingerprint" value="0ef02c72d9b28b77c622470b59dca613579afb9596a11d270d91e553936aad59"/>
      <property name="firedrill.playbook.sha256" value="e26b8187587d9f532436d31d54bc8a247eca4b354d03a24158b72c89b0126a76"/>
      <property name="firedrill.plan.sha256" value="c671314b9160e13dd883d348bca13dd7ec742e9bf0a40b72a2c5c605b7229c35"/>
      <property name="firedrill.journal.head" value="cc1572c9613424d7af8ea32ad0354f7cb257557ab672e9cef77afdc77e2d35c5"/>
      <property name="firedrill.finding.1.kind" value="caveat"/>
      <property name="firedrill.finding.1.subject" value="Note"/>
      <property name="firedrill.finding.1.what" value="The fault was too short to show whether staging-worker would keep sending heartbeats: hold it for 67 s."/>
      <property name="firedrill.finding.1.next" value="To test heartbeats too, keep the fault in place longer.&#10;firedrill plan --target cluster:staging --set hold=67s --out plan.json etcd/leader-crash&#10;firedrill approve plan.json&#10;firedrill run --target cluster:staging --set hold=67s --plan plan.json etcd/leader-crash"/>
      <property name="firedrill.finding.2.kind" value="limit"/>
      <property name="firedrill.finding.2.subject" value="Outage: new API connections"/>
      <property name="firedrill.finding.2.what" value="Service recovered 5.18 s after etcd leader staging-control-plane3 was killed (limit 30 s). The system recovered by itself."/>
      <property name="firedrill.finding.2.figure" value="5.18 s"/>
      <property name="firedrill.finding.2.limit" value="30 s"/>
      <property name="firedrill.finding.2.verdict" value="met"/>
      <property name="firedrill.finding.3.kind" value="limit"/>
      <property name="firedrill.finding.3.subject" value="Outage: etcd writes"/>
      <property name="firedrill.finding.3.what" value="Writes kept working after etcd leader staging-control-plane3 was killed; a pause of up to 2.34 s may have gone unseen (limit 5 s)."/>
      <property name="firedrill.finding.3.figure" value="none seen (≤ 2.34 s)"/>
      <property name="firedrill.finding.3.limit" value="5 s"/>
      <property name="firedrill.finding.3.verdict" value="met"/>
      <property name="firedrill.finding.4.kind" value="limit"/>
      <property name="firedrill.finding.4.subject" value="Reduced redundancy"/>
      <property name="firedrill.finding.4.what" value="Full redundancy was back 36.1 s after etcd leader staging-control-plane3 was killed (limit 2 min). Firedrill undid the fault after 25.8 s, and recovery took 10.4 s more."/>
      <property name="firedrill.finding.4.figure" value="36.1 s"/>
      <property name="firedrill.finding.4.limit" value="2 min"/>
      <property name="firedrill.finding.4.verdict" value="met"/>
      <property name="firedrill.finding.5.kind" value="limit"/>
      <property name="firedrill.finding.5.subject" value="Test writes lost"/>
      <property name="firedrill.finding.5.what" value="None of 47 acknowledged writes was lost (limit 0 writes)."/>
      <property name="firedrill.finding.5.figure" value="0 writes"/>
      <property name="firedrill.finding.5.limit" value="0"/>
      <property name="firedrill.finding.5.verdict" value="met"/>
      <property name="firedrill.recovered_by.redundancy-back" value="undo"/>
      <property name="firedrill.recovered_by.others-back" value="system"/>
    </properties>
    <testcase classname="1-leader-crash.objective" name="RTO ≤ 5 s (writes-back)" time="2.338"/>
    <testcase classname="1-leader-crash.objective" name="RPO ≤ 0 writes (nothing-lost)" time="0.000"/>
    <testcase classname="1-leader-crash.objective" name="RTO ≤ 2 min (redundancy-back)" time="36.133"/>
    <testcase classname="1-leader-crash.objective" name="RTO ≤ 30 s (others-back)" time="5.176"/>
    <testcase classname="1-leader-crash.check" name="etcd is healthy (etcd-healthy, before)" time="0.102"/>
    <testcase classname="1-leader-crash.check" name="etcd has its members (etcd-members, before)" time="0.063"/>
    <testcase classname="1-leader-crash.check" name="etcd&#39;s members agree (etcd-consistent, before)" time="0.157"/>
    <testcase classname="1-leader-crash.check" name="API servers are ready (api-ready, before)" time="0.006"/>
    <testcase classname="1-leader-crash.check" name="etcd is healthy (etcd-healthy, after)" time="0.082"/>
    <testcase classname="1-leader-crash.check" name="etcd has its members (etcd-members, after)" time="0.999"/>
    <testcase classname="1-leader-crash.check" name="etcd&#39;s members agree (etcd-consistent, after)" time="2.008"/>
    <testcase classname="1-leader-crash.check" name="API servers are ready (api-ready, after)" time="0.024"/>
    <testcase classname="1-leader-crash.check" name="etcd&#39;s leader stays (etcd-leader-stable, after)" time="2.962"/>
    <testcase classname="1-leader-crash.run" name="the run itself" time="72.112"/>
  </testsuite>
  <testsuite name="2-scheduler-failover" tests="14" failures="0" errors="0" skipped="0" time="60.925" timestamp="2027-01-02T19:50:42" hostname="vm">
    <properties>
      <property name="firedrill.run" value="20270102T195042Z-scheduler-failover-4787c9"/>
      <property name="firedrill.outcome" value="passed"/>
      <property name="firedrill.exit_code" value="0"/>
      <property name="firedrill.left_broken" value="false"/>
      <property name="firedrill.target" value="staging"/>
      <property name="firedrill.target.fingerprint" value="0ef02c72d9b28b77c622470b59dca613579afb9596a11d270d91e553936aad59"/>
      <property name="firedrill.playbook.sha256" value="847115fa8d2c1927b86895ce81990877b23d10febd00e4a4e2c0a801c8f115b2"/>
      <property name="firedrill.plan.sha256" value="39f733b7dd7552280dc14d830e0d91cd97ab1e6a68f14d63cc6c7a16d9e6a1a8"/>
      <property name="firedrill.journal.head" value="ff8dde330fc49f929ffd77f76118a909150e722fcdaa04bd9ff222181c028bb6"/>
      <property name="firedrill.finding.1.kind" value="limit"/>
      <property name="firedrill.finding.1.subject" value="Outage: scheduling"/>
      <property name="firedrill.finding.1.what" value="Service recovered 18.3 s after scheduler-staging-control-plane2 was killed (limit 30 s). The system recovered by itself."/>
      <property name="firedrill.finding.1.figure" value="18.3 s"/>
      <property name="firedrill.finding.1.limit" value="30 s"/>
      <property name="firedrill.finding.1.verdict" value="met"/>
      <property name="firedrill.finding.2.kind" value="limit"/>
      <property name="firedrill.finding.2.subject" value="Outage: API"/>
      <property name="firedrill.finding.2.what" value="Service kept working after scheduler-staging-control-plane2 was killed; a pause of up to 2.04 s may have gone unseen (limit 30 s)."/>
      <property name="firedrill.finding.2.figure" value="none seen (≤ 2.04 s)"/>
      <property name="firedrill.finding.2.limit" value="30 s"/>
      <property name="firedrill.finding.2.verdict" value="met"/>
      <property name="firedrill.finding.3.kind" value="limit"/>
      <property name="firedrill.finding.3.subject" value="Reduced redundancy"/>
      <property name="firedrill.finding.3.what" value="Full redundancy was back 28.5 s after scheduler-staging-control-plane2 was killed (limit 2 min). Firedrill undid the fault after 28 s, and recovery took 492 ms more."/>
      <property name="firedrill.finding.3.figure" value="28.5 s"/>
      <property name="firedrill.finding.3.limit" value="2 min"/>
      <property name="firedrill.finding.3.verdict" value="met"/>
      <property name="firedrill.recovered_by.leader-back" value="system"/>
      <property name="firedrill.recovered_by.redundancy-back" value="undo"/>
    </properties>
    <testcase classname="2-scheduler-failover.objective" name="RTO ≤ 30 s (leader-back)" time="18.347"/>
    <testcase classname="2-scheduler-failover.objective" name="RTO ≤ 2 min (redundancy-back)" time="28.500"/>
    <testcase classname="2-scheduler-failover.objective" name="RTO ≤ 30 s (others-back)" time="2.042"/>
    <testcase classname="2-scheduler-failover.check" name="etcd is healthy (etcd-healthy, before)" time="0.067"/>
    <testcase classname="2-scheduler-failover.check" name="API servers are ready (api-ready, before)" time="0.004"/>
    <testcase classname="2-scheduler-failover.check" name="Leases are held (lease-held, before)" time="1.355"/>
    <testcase classname="2-scheduler-failover.check" name="Nodes are ready (nodes-ready, before)" time="0.011"/>
    <testcase classname="2-scheduler-failover.check" name="Workloads are available (workloads-available, before)" time="0.011"/>
    <testcase classname="2-scheduler-failover.check" name="etcd is healthy (etcd-healthy, after)" time="0.184"/>
    <testcase classname="2-scheduler-failover.check" name="API servers are ready (api-ready, after)" time="0.011"/>
    <testcase classname="2-scheduler-failover.check" name="Leases are held (lease-held, after)" time="2.892"/>
    <testcase classname="2-scheduler-failover.check" name="Nodes are ready (nodes-ready, after)" time="0.015"/>
    <testcase classname="2-scheduler-failover.check" name="Workloads are available (workloads-available, after)" time="0.029"/>
    <testcase classname="2-scheduler-failover.run" name="the run itself" time="60.925"/>
  </testsuite>
  <testsuite name="3-controller-manager-failover" tests="14" failures="0" errors="0" skipped="0" time="61.095" timestamp="2027-01-02T19:51:44" hostname="vm">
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
    <testcase classname="3-controller-manager-failover.objective" name="RTO ≤ 30 s (leader-back)" time="19.564"/>
    <testcase classname="3-controller-manager-failover.objective" name="RTO ≤ 2 min (redundancy-back)" time="26.566"/>
    <testcase classname="3-controller-manager-failover.objective" name="RTO ≤ 30 s (others-back)" time="2.062"/>
    <testcase classname="3-controller-manager-failover.check" name="etcd is healthy (etcd-healthy, before)" time="0.098"/>
    <testcase classname="3-controller-manager-failover.check" name="API servers are ready (api-ready, before)" time="0.006"/>
    <testcase classname="3-controller-manager-failover.check" name="Leases are held (lease-held, before)" time="1.649"/>
    <testcase classname="3-controller-manager-failover.check" name="Nodes are ready (nodes-ready, before)" time="0.009"/>
    <testcase classname="3-controller-manager-failover.check" name="Workloads are available (workloads-available, before)" time="0.012"/>
    <testcase classname="3-controller-manager-failover.check" name="etcd is healthy (etcd-healthy, after)" time="0.101"/>
    <testcase classname="3-controller-manager-failover.check" name="API servers are ready (api-ready, after)" time="0.008"/>
    <testcase classname="3-controller-manager-failover.check" name="Leases are held (lease-held, after)" time="1.992"/>
    <testcase classname="3-controller-manager-failover.check" name="Nodes are ready (nodes-ready, after)" time="0.010"/>
    <testcase classname="3-controller-manager-failover.check" name="Workloads are available (workloads-available, after)" time="0.040"/>
    <testcase classname="3-controller-manager-failover.run" name="the run itself" time="61.095"/>
  </testsuite>
  <testsuite name="quarterly" tests="1" failures="0" errors="0" skipped="0" time="0.000" timestamp="2027-01-02T19:49:28" hostname="staging">
    <properties>
      <property name="firedrill.exercise" value="20270102T194912Z-quarterly-4ccf47"/>
      <property name="firedrill.outcome" value="passed"/>
      <property name="firedrill.plan.sha256" value="6d9d3c38e0ab5a5bc856fae4bab261a4a7b112a7b35ac03dcbf52cf6212e034e"/>
    </properties>
    <testcase classname="quarterly.run" name="the exercise itself" time="0.000"/>
  </testsuite>
</testsuites>
