<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="quarterly" tests="43" failures="0" errors="0" time="173.913">
  <testsuite name="1-leader-crash" tests="14" failures="0" errors="0" skipped="0" time="64.450" timestamp="2027-01-04T09:03:12" hostname="vm">
    <properties>
      <property name="firedrill.run" value="20270104T090312Z-leader-crash-8bfb60"/>
      <property name="firedrill.outcome" value="passed"/>
      <property name="firedrill.exit_code" value="0"/>
      <property name="firedrill.left_broken" value="false"/>
      <property name="firedrill.target" value="staging"/>
      <property name="firedrill.target.fingerprint" value="04786bac901496dfe7eff8dd9f341245f9655fd75440d37d36df4c4569da308f"/>
      <property name="firedrill.playbook.sha256" value="e26b8187587d9f532436d31d54bc8a247eca4b354d03a24158b72c89b0126a76"/>
      <property name="firedrill.plan.sha256" value="8fb3ce8ab7eaf25ad91c0da516b9d7e5d9150d9c94dea107a1e2f4009a86817e"/>
      <property name="firedrill.journal.head" value="7ab437cd728a7ee063ffe366df7eeeec7ba6a94044d075529ae44a2a1b8f0abb"/>
      <property name="firedrill.finding.1.kind" value="caveat"/>
      <property name="firedrill.finding.1.subject" value="Note"/>
      <property name="firedrill.finding.1.what" value="The fault was too short to show whether remote-worker would keep sending heartbeats: hold it for 67 s."/>
      <property name="firedrill.finding.1.next" value="To test heartbeats too, keep the fault in place longer.&#10;firedrill plan --target cluster:staging --set hold=67s --out plan.json etcd/leader-crash&#10;firedrill approve plan.json&#10;firedrill run --target cluster:staging --set hold=67s --plan plan.json etcd/leader-crash"/>
      <property name="firedrill.finding.2.kind" value="limit"/>
      <property name="firedrill.finding.2.subject" value="Outage: new API connections"/>
      <property name="firedrill.finding.2.what" value="Service recovered 6.4 s after etcd leader remote-control-plane was killed (limit 30 s). The system recovered by itself."/>
      <property name="firedrill.finding.2.figure" value="6.4 s"/>
      <property name="firedrill.finding.2.limit" value="30 s"/>
      <property name="firedrill.finding.2.verdict" value="met"/>
      <property name="firedrill.finding.3.kind" value="limit"/>
      <property name="firedrill.finding.3.subject" value="Outage: etcd writes"/>
      <property name="firedrill.finding.3.what" value="Writes kept working after etcd leader remote-control-plane was killed; a pause of up to 2.33 s may have gone unseen (limit 5 s)."/>
      <property name="firedrill.finding.3.figure" value="none seen (≤ 2.33 s)"/>
      <property name="firedrill.finding.3.limit" value="5 s"/>
      <property name="firedrill.finding.3.verdict" value="met"/>
      <property name="firedrill.finding.4.kind" value="limit"/>
      <property name="firedrill.finding.4.subject" value="Reduced redundancy"/>
      <property name="firedrill.finding.4.what" value="Full redundancy was back 29.4 s after etcd leader remote-control-plane was killed (limit 2 min). Firedrill undid the fault after 24.9 s, and recovery took 4.49 s more."/>
      <property name="firedrill.finding.4.figure" value="29.4 s"/>
      <property name="firedrill.finding.4.limit" value="2 min"/>
      <property name="firedrill.finding.4.verdict" value="met"/>
      <property name="firedrill.finding.5.kind" value="limit"/>
      <property name="firedrill.finding.5.subject" value="Test writes lost"/>
      <property name="firedrill.finding.5.what" value="None of 40 acknowledged writes was lost (limit 0 writes)."/>
      <property name="firedrill.finding.5.figure" value="0 writes"/>
      <property name="firedrill.finding.5.limit" value="0"/>
      <property name="firedrill.finding.5.verdict" value="met"/>
      <property name="firedrill.recovered_by.redundancy-back" value="undo"/>
      <property name="firedrill.recovered_by.others-back" value="system"/>
    </properties>
    <testcase classname="1-leader-crash.objective" name="RTO ≤ 5 s (writes-back)" time="2.329"/>
    <testcase classname="1-leader-crash.objective" name="RPO ≤ 0 writes (nothing-lost)" time="0.000"/>
    <testcase classname="1-leader-crash.objective" name="RTO ≤ 2 min (redundancy-back)" time="29.398"/>
    <testcase classname="1-leader-crash.objective" name="RTO ≤ 30 s (others-back)" time="6.395"/>
    <testcase classname="1-leader-crash.check" name="etcd is healthy (etcd-healthy, before)" time="0.060"/>
    <testcase classname="1-leader-crash.check" name="etcd has its members (etcd-members, before)" time="0.053"/>
    <testcase classname="1-leader-crash.check" name="etcd&#39;s members agree (etcd-consistent, before)" time="0.111"/>
    <testcase classname="1-leader-crash.check" name="API servers are ready (api-ready, before)" time="0.003"/>
    <testcase classname="1-leader-crash.check" name="etcd is healthy (etcd-healthy, after)" time="0.035"/>
    <testcase classname="1-leader-crash.check" name="etcd has its members (etcd-members, after)" time="0.995"/>
    <testcase classname="1-leader-crash.check" name="etcd&#39;s members agree (etcd-consistent, after)" time="2.011"/>
    <testcase classname="1-leader-crash.check" name="API servers are ready (api-ready, after)" time="0.010"/>
    <testcase classname="1-leader-crash.check" name="etcd&#39;s leader stays (etcd-leader-stable, after)" time="2.980"/>
    <testcase classname="1-leader-crash.run" name="the run itself" time="64.450"/>
  </testsuite>
  <testsuite name="2-scheduler-failover" tests="14" failures="0" errors="0" skipped="0" time="54.810" timestamp="2027-01-04T09:04:17" hostname="vm">
    <properties>
      <property name="firedrill.run" value="20270104T090417Z-scheduler-failover-308d64"/>
      <property name="firedrill.outcome" value="passed"/>
      <property name="firedrill.exit_code" value="0"/>
      <property name="firedrill.left_broken" value="false"/>
      <property name="firedrill.target" value="staging"/>
      <property name="firedrill.target.fingerprint" value="04786bac901496dfe7eff8dd9f341245f9655fd75440d37d36df4c4569da308f"/>
      <property name="firedrill.playbook.sha256" value="847115fa8d2c1927b86895ce81990877b23d10febd00e4a4e2c0a801c8f115b2"/>
      <property name="firedrill.plan.sha256" value="d089a8ddd4844f80d73ed5043ce28f83ab8fb4cc7fd60b64ab4b79aeaf8596c8"/>
      <property name="firedrill.journal.head" value="b1ae7a1f77e427dd25f935e575d93595190677754aa7ced95419ee9e38b09b16"/>
      <property name="firedrill.finding.1.kind" value="limit"/>
      <property name="firedrill.finding.1.subject" value="Outage: scheduling"/>
      <property name="firedrill.finding.1.what" value="Service recovered 15.8 s after scheduler-remote-control-plane2 was killed (limit 30 s). The system recovered by itself."/>
      <property name="firedrill.finding.1.figure" value="15.8 s"/>
      <property name="firedrill.finding.1.limit" value="30 s"/>
      <property name="firedrill.finding.1.verdict" value="met"/>
      <property name="firedrill.finding.2.kind" value="limit"/>
      <property name="firedrill.finding.2.subject" value="Outage: API"/>
      <property name="firedrill.finding.2.what" value="Service kept working after scheduler-remote-control-plane2 was killed; a pause of up to 2.02 s may have gone unseen (limit 30 s)."/>
      <property name="firedrill.finding.2.figure" value="none seen (≤ 2.02 s)"/>
      <property name="firedrill.finding.2.limit" value="30 s"/>
      <property name="firedrill.finding.2.verdict" value="met"/>
      <property name="firedrill.finding.3.kind" value="limit"/>
      <property name="firedrill.finding.3.subject" value="Reduced redundancy"/>
      <property name="firedrill.finding.3.what" value="Full redundancy was back 23.6 s after scheduler-remote-control-plane2 was killed (limit 2 min). Firedrill undid the fault after 23.1 s, and recovery took 540 ms more."/>
      <property name="firedrill.finding.3.figure" value="23.6 s"/>
      <property name="firedrill.finding.3.limit" value="2 min"/>
      <property name="firedrill.finding.3.verdict" value="met"/>
      <property name="firedrill.recovered_by.leader-back" value="system"/>
      <property name="firedrill.recovered_by.redundancy-back" value="undo"/>
    </properties>
    <testcase classname="2-scheduler-failover.objective" name="RTO ≤ 30 s (leader-back)" time="15.774"/>
    <testcase classname="2-scheduler-failover.objective" name="RTO ≤ 2 min (redundancy-back)" time="23.640"/>
    <testcase classname="2-scheduler-failover.objective" name="RTO ≤ 30 s (others-back)" time="2.021"/>
    <testcase classname="2-scheduler-failover.check" name="etcd is healthy (etcd-healthy, before)" time="0.059"/>
    <testcase classname="2-scheduler-failover.check" name="API servers are ready (api-ready, before)" time="0.003"/>
    <testcase classname="2-scheduler-failover.check" name="Leases are held (lease-held, before)" time="0.814"/>
    <testcase classname="2-scheduler-failover.check" name="Nodes are ready (nodes-ready, before)" time="0.006"/>
    <testcase classname="2-scheduler-failover.check" name="Workloads are available (workloads-available, before)" time="0.009"/>
    <testcase classname="2-scheduler-failover.check" name="etcd is healthy (etcd-healthy, after)" time="0.032"/>
    <testcase classname="2-scheduler-failover.check" name="API servers are ready (api-ready, after)" time="0.003"/>
    <testcase classname="2-scheduler-failover.check" name="Leases are held (lease-held, after)" time="2.000"/>
    <testcase classname="2-scheduler-failover.check" name="Nodes are ready (nodes-ready, after)" time="0.005"/>
    <testcase classname="2-scheduler-failover.check" name="Workloads are available (workloads-available, after)" time="0.019"/>
    <testcase classname="2-scheduler-failover.run" name="the run itself" time="54.810"/>
  </testsuite>
  <testsuite name="3-controller-manager-failover" tests="14" failures="0" errors="0" skipped="0" time="54.653" timestamp="2027-01-04T09:05:12" hostname="vm">
    <properties>
      <property name="firedrill.run" value="20270104T090512Z-controller-manager-failover-553205"/>
      <property name="firedrill.outcome" value="passed"/>
      <property name="firedrill.exit_code" value="0"/>
      <property name="firedrill.left_broken" value="false"/>
      <property name="firedrill.target" value="staging"/>
      <property name="firedrill.target.fingerprint" value="04786bac901496dfe7eff8dd9f341245f9655fd75440d37d36df4c4569da308f"/>
      <property name="firedrill.playbook.sha256" value="fe868192e682fd2f959f21339007a1db00aa3e704b140d7462d028bc767b74ad"/>
      <property name="firedrill.plan.sha256" value="75d98a631488448c8f4b6279d539f6771bf1e3eb59864fb49a86086f55fb7b11"/>
      <property name="firedrill.journal.head" value="3ccb4b7cc148526e7896e861c30d19a7f60b86c5f1afd8a2dba83f2f50c91f3e"/>
      <property name="firedrill.finding.1.kind" value="limit"/>
      <property name="firedrill.finding.1.subject" value="Outage: Kubernetes controllers"/>
      <property name="firedrill.finding.1.what" value="Service recovered 17.3 s after controller-manager-remote-control-plane3 was killed (limit 30 s). The system recovered by itself."/>
      <property name="firedrill.finding.1.figure" value="17.3 s (14.4 s to 18.3 s: coarse sampling)"/>
      <property name="firedrill.finding.1.limit" value="30 s"/>
      <property name="firedrill.finding.1.verdict" value="met"/>
      <property name="firedrill.finding.2.kind" value="limit"/>
      <property name="firedrill.finding.2.subject" value="Outage: API"/>
      <property name="firedrill.finding.2.what" value="Service kept working after controller-manager-remote-control-plane3 was killed; a pause of up to 2.03 s may have gone unseen (limit 30 s)."/>
      <property name="firedrill.finding.2.figure" value="none seen (≤ 2.03 s)"/>
      <property name="firedrill.finding.2.limit" value="30 s"/>
      <property name="firedrill.finding.2.verdict" value="met"/>
      <property name="firedrill.finding.3.kind" value="limit"/>
      <property name="firedrill.finding.3.subject" value="Reduced redundancy"/>
      <property name="firedrill.finding.3.what" value="Full redundancy was back 23.8 s after controller-manager-remote-control-plane3 was killed (limit 2 min). Firedrill undid the fault after 23.1 s, and recovery took 694 ms more."/>
      <property name="firedrill.finding.3.figure" value="23.8 s"/>
      <property name="firedrill.finding.3.limit" value="2 min"/>
      <property name="firedrill.finding.3.verdict" value="met"/>
      <property name="firedrill.recovered_by.leader-back" value="system"/>
      <property name="firedrill.recovered_by.redundancy-back" value="undo"/>
    </properties>
    <testcase classname="3-controller-manager-failover.objective" name="RTO ≤ 30 s (leader-back)" time="17.336"/>
    <testcase classname="3-controller-manager-failover.objective" name="RTO ≤ 2 min (redundancy-back)" time="23.768"/>
    <testcase classname="3-controller-manager-failover.objective" name="RTO ≤ 30 s (others-back)" time="2.027"/>
    <testcase classname="3-controller-manager-failover.check" name="etcd is healthy (etcd-healthy, before)" time="0.061"/>
    <testcase classname="3-controller-manager-failover.check" name="API servers are ready (api-ready, before)" time="0.002"/>
    <testcase classname="3-controller-manager-failover.check" name="Leases are held (lease-held, before)" time="2.086"/>
    <testcase classname="3-controller-manager-failover.check" name="Nodes are ready (nodes-ready, before)" time="0.008"/>
    <testcase classname="3-controller-manager-failover.check" name="Workloads are available (workloads-available, before)" time="0.009"/>
    <testcase classname="3-controller-manager-failover.check" name="etcd is healthy (etcd-healthy, after)" time="0.038"/>
    <testcase classname="3-controller-manager-failover.check" name="API servers are ready (api-ready, after)" time="0.002"/>
    <testcase classname="3-controller-manager-failover.check" name="Leases are held (lease-held, after)" time="1.991"/>
    <testcase classname="3-controller-manager-failover.check" name="Nodes are ready (nodes-ready, after)" time="0.004"/>
    <testcase classname="3-controller-manager-failover.check" name="Workloads are available (workloads-available, after)" time="0.014"/>
    <testcase classname="3-controller-manager-failover.run" name="the run itself" time="54.653"/>
  </testsuite>
  <testsuite name="quarterly" tests="1" failures="0" errors="0" skipped="0" time="0.000" timestamp="2027-01-04T09:03:11" hostname="staging">
    <properties>
      <property name="firedrill.exercise" value="20270104T090258Z-quarterly-3ae318"/>
      <property name="firedrill.outcome" value="passed"/>
      <property name="firedrill.plan.sha256" value="cd051c3ff3506046d4de3a0eb8a18d60a6ce027664bf72f336878fbab90f3311"/>
    </properties>
    <testcase classname="quarterly.run" name="the exercise itself" time="0.000"/>
  </testsuite>
</testsuites>
