<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="quarterly" tests="43" failures="0" errors="0" time="188.823">
  <testsuite name="1-leader-crash" tests="14" failures="0" errors="0" skipped="0" time="72.891" timestamp="2027-01-02T19:33:01" hostname="vm">
    <properties>
      <property name="firedrill.run" value="20270102T193301Z-leader-crash-dc5ea6"/>
      <property name="firedrill.outcome" value="passed"/>
      <property name="firedrill.exit_code" value="0"/>
      <property name="firedrill.left_broken" value="false"/>
      <property name="firedrill.target" value="staging"/>
      <property name="firedrill.target.fingerprint" value="0ef02c72d9b28b77c622470b59dca613579afb9596a11d270d91e553936aad59"/>
      <property name="firedrill.playbook.sha256" value="e26b8187587d9f532436d31d54bc8a247eca4b354d03a24158b72c89b0126a76"/>
      <property name="firedrill.plan.sha256" value="c58ea3a441dcbd2e6bcfaf8011073c4bc73c9d6a5ec1844ac8730465cef7b986"/>
      <property name="firedrill.journal.head" value="d552fce578241bf6c4d0af2128213f44a3155ac96a4c6b603ef8fdf19181fdf8"/>
      <property name="firedrill.finding.1.kind" value="limit"/>
      <property name="firedrill.finding.1.subject" value="Outage: new API connections"/>
      <property name="firedrill.finding.1.what" value="Service recovered 4.63 s after etcd leader staging-control-plane was killed (limit 30 s). The system recovered by itself."/>
      <property name="firedrill.finding.1.figure" value="4.63 s"/>
      <property name="firedrill.finding.1.limit" value="30 s"/>
      <property name="firedrill.finding.1.verdict" value="met"/>
      <property name="firedrill.finding.2.kind" value="limit"/>
      <property name="firedrill.finding.2.subject" value="Outage: etcd writes"/>
      <property name="firedrill.finding.2.what" value="Writes recovered 1.89 s after etcd leader staging-control-plane was killed (limit 5 s). The system recovered by itself."/>
      <property name="firedrill.finding.2.figure" value="1.89 s"/>
      <property name="firedrill.finding.2.limit" value="5 s"/>
      <property name="firedrill.finding.2.verdict" value="met"/>
      <property name="firedrill.finding.3.kind" value="limit"/>
      <property name="firedrill.finding.3.subject" value="Reduced redundancy"/>
      <property name="firedrill.finding.3.what" value="Full redundancy was back 36.6 s after etcd leader staging-control-plane was killed (limit 2 min). Firedrill undid the fault after 24.7 s, and recovery took 11.9 s more."/>
      <property name="firedrill.finding.3.figure" value="36.6 s"/>
      <property name="firedrill.finding.3.limit" value="2 min"/>
      <property name="firedrill.finding.3.verdict" value="met"/>
      <property name="firedrill.finding.4.kind" value="limit"/>
      <property name="firedrill.finding.4.subject" value="Test writes lost"/>
      <property name="firedrill.finding.4.what" value="None of 48 acknowledged writes was lost (limit 0 writes)."/>
      <property name="firedrill.finding.4.figure" value="0 writes"/>
      <property name="firedrill.finding.4.limit" value="0"/>
      <property name="firedrill.finding.4.verdict" value="met"/>
      <property name="firedrill.recovered_by.writes-back" value="system"/>
      <property name="firedrill.recovered_by.redundancy-back" value="undo"/>
      <property name="firedrill.recovered_by.others-back" value="system"/>
    </properties>
    <testcase classname="1-leader-crash.objective" name="RTO ≤ 5 s (writes-back)" time="1.893"/>
    <testcase classname="1-leader-crash.objective" name="RPO ≤ 0 writes (nothing-lost)" time="0.000"/>
    <testcase classname="1-leader-crash.objective" name="RTO ≤ 2 min (redundancy-back)" time="36.647"/>
    <testcase classname="1-leader-crash.objective" name="RTO ≤ 30 s (others-back)" time="4.628"/>
    <testcase classname="1-leader-crash.check" name="etcd is healthy (etcd-healthy, before)" time="0.119"/>
    <testcase classname="1-leader-crash.check" name="etcd has its members (etcd-members, before)" time="0.117"/>
    <testcase classname="1-leader-crash.check" name="etcd&#39;s members agree (etcd-consistent, before)" time="0.236"/>
    <testcase classname="1-leader-crash.check" name="API servers are ready (api-ready, before)" time="0.018"/>
    <testcase classname="1-leader-crash.check" name="etcd is healthy (etcd-healthy, after)" time="0.114"/>
    <testcase classname="1-leader-crash.check" name="etcd has its members (etcd-members, after)" time="0.986"/>
    <testcase classname="1-leader-crash.check" name="etcd&#39;s members agree (etcd-consistent, after)" time="2.058"/>
    <testcase classname="1-leader-crash.check" name="API servers are ready (api-ready, after)" time="0.007"/>
    <testcase classname="1-leader-crash.check" name="etcd&#39;s leader stays (etcd-leader-stable, after)" time="2.902"/>
    <testcase classname="1-leader-crash.run" name="the run itself" time="72.891"/>
  </testsuite>
  <testsuite name="2-scheduler-failover" tests="14" failures="0" errors="0" skipped="0" time="60.418" timestamp="2027-01-02T19:34:15" hostname="vm">
    <properties>
      <property name="firedrill.run" value="20270102T193415Z-scheduler-failover-65e75e"/>
      <property name="firedrill.outcome" value="passed"/>
      <property name="firedrill.exit_code" value="0"/>
      <property name="firedrill.left_broken" value="false"/>
      <property name="firedrill.target" value="staging"/>
      <property name="firedrill.target.fingerprint" value="0ef02c72d9b28b77c622470b59dca613579afb9596a11d270d91e553936aad59"/>
      <property name="firedrill.playbook.sha256" value="847115fa8d2c1927b86895ce81990877b23d10febd00e4a4e2c0a801c8f115b2"/>
      <property name="firedrill.plan.sha256" value="e8774dc8150ead59cf9f78e8efd8728024ec2eaaa60cb65898fdf28038a2aa2b"/>
      <property name="firedrill.journal.head" value="0445396f813a17c20aff671eb8ee7565655db3a8ed3ae6c63ccd667a304bf43c"/>
      <property name="firedrill.finding.1.kind" value="limit"/>
      <property name="firedrill.finding.1.subject" value="Outage: scheduling"/>
      <property name="firedrill.finding.1.what" value="Service recovered 17.7 s after scheduler-staging-control-plane3 was killed (limit 30 s). The system recovered by itself."/>
      <property name="firedrill.finding.1.figure" value="17.7 s"/>
      <property name="firedrill.finding.1.limit" value="30 s"/>
      <property name="firedrill.finding.1.verdict" value="met"/>
      <property name="firedrill.finding.2.kind" value="limit"/>
      <property name="firedrill.finding.2.subject" value="Outage: API"/>
      <property name="firedrill.finding.2.what" value="Service kept working after scheduler-staging-control-plane3 was killed; a pause of up to 2.11 s may have gone unseen (limit 30 s)."/>
      <property name="firedrill.finding.2.figure" value="none seen (≤ 2.11 s)"/>
      <property name="firedrill.finding.2.limit" value="30 s"/>
      <property name="firedrill.finding.2.verdict" value="met"/>
      <property name="firedrill.finding.3.kind" value="limit"/>
      <property name="firedrill.finding.3.subject" value="Reduced redundancy"/>
      <property name="firedrill.finding.3.what" value="Full redundancy was back 27.5 s after scheduler-staging-control-plane3 was killed (limit 2 min). Firedrill undid the fault after 26.4 s, and recovery took 1.07 s more."/>
      <property name="firedrill.finding.3.figure" value="27.5 s"/>
      <property name="firedrill.finding.3.limit" value="2 min"/>
      <property name="firedrill.finding.3.verdict" value="met"/>
      <property name="firedrill.recovered_by.leader-back" value="system"/>
      <property name="firedrill.recovered_by.redundancy-back" value="undo"/>
    </properties>
    <testcase classname="2-scheduler-failover.objective" name="RTO ≤ 30 s (leader-back)" time="17.683"/>
    <testcase classname="2-scheduler-failover.objective" name="RTO ≤ 2 min (redundancy-back)" time="27.513"/>
    <testcase classname="2-scheduler-failover.objective" name="RTO ≤ 30 s (others-back)" time="2.109"/>
    <testcase classname="2-scheduler-failover.check" name="etcd is healthy (etcd-healthy, before)" time="0.112"/>
    <testcase classname="2-scheduler-failover.check" name="API servers are ready (api-ready, before)" time="0.012"/>
    <testcase classname="2-scheduler-failover.check" name="Leases are held (lease-held, before)" time="2.268"/>
    <testcase classname="2-scheduler-failover.check" name="Nodes are ready (nodes-ready, before)" time="0.018"/>
    <testcase classname="2-scheduler-failover.check" name="Workloads are available (workloads-available, before)" time="0.090"/>
    <testcase classname="2-scheduler-failover.check" name="etcd is healthy (etcd-healthy, after)" time="0.117"/>
    <testcase classname="2-scheduler-failover.check" name="API servers are ready (api-ready, after)" time="0.008"/>
    <testcase classname="2-scheduler-failover.check" name="Leases are held (lease-held, after)" time="2.189"/>
    <testcase classname="2-scheduler-failover.check" name="Nodes are ready (nodes-ready, after)" time="0.008"/>
    <testcase classname="2-scheduler-failover.check" name="Workloads are available (workloads-available, after)" time="0.042"/>
    <testcase classname="2-scheduler-failover.run" name="the run itself" time="60.418"/>
  </testsuite>
  <testsuite name="3-controller-manager-failover" tests="14" failures="0" errors="0" skipped="0" time="55.514" timestamp="2027-01-02T19:35:17" hostname="vm">
    <properties>
      <property name="firedrill.run" value="20270102T193517Z-controller-manager-failover-012b97"/>
      <property name="firedrill.outcome" value="passed"/>
      <property name="firedrill.exit_code" value="0"/>
      <property name="firedrill.left_broken" value="false"/>
      <property name="firedrill.target" value="staging"/>
      <property name="firedrill.target.fingerprint" value="0ef02c72d9b28b77c622470b59dca613579afb9596a11d270d91e553936aad59"/>
      <property name="firedrill.playbook.sha256" value="fe868192e682fd2f959f21339007a1db00aa3e704b140d7462d028bc767b74ad"/>
      <property name="firedrill.plan.sha256" value="6577940c8660204c36de6c52c4b473cfce336fd3b15195e11f65ab535d8aee5b"/>
      <property name="firedrill.journal.head" value="b88cfebcf40d52fca9369d9f3dc4ecc8d545b909cc32bbddfc44db2e2400918b"/>
      <property name="firedrill.finding.1.kind" value="limit"/>
      <property name="firedrill.finding.1.subject" value="Outage: Kubernetes controllers"/>
      <property name="firedrill.finding.1.what" value="Service recovered 16.7 s after controller-manager-staging-control-plane3 was killed (limit 30 s). The system recovered by itself."/>
      <property name="firedrill.finding.1.figure" value="16.7 s (13.7 s to 17.7 s: coarse sampling)"/>
      <property name="firedrill.finding.1.limit" value="30 s"/>
      <property name="firedrill.finding.1.verdict" value="met"/>
      <property name="firedrill.finding.2.kind" value="limit"/>
      <property name="firedrill.finding.2.subject" value="Outage: API"/>
      <property name="firedrill.finding.2.what" value="Service kept working after controller-manager-staging-control-plane3 was killed; a pause of up to 2.04 s may have gone unseen (limit 30 s)."/>
      <property name="firedrill.finding.2.figure" value="none seen (≤ 2.04 s)"/>
      <property name="firedrill.finding.2.limit" value="30 s"/>
      <property name="firedrill.finding.2.verdict" value="met"/>
      <property name="firedrill.finding.3.kind" value="limit"/>
      <property name="firedrill.finding.3.subject" value="Reduced redundancy"/>
      <property name="firedrill.finding.3.what" value="Full redundancy was back 22.6 s after controller-manager-staging-control-plane3 was killed (limit 2 min). Firedrill undid the fault after 22.4 s, and recovery took 140 ms more."/>
      <property name="firedrill.finding.3.figure" value="22.6 s"/>
      <property name="firedrill.finding.3.limit" value="2 min"/>
      <property name="firedrill.finding.3.verdict" value="met"/>
      <property name="firedrill.recovered_by.leader-back" value="system"/>
      <property name="firedrill.recovered_by.redundancy-back" value="undo"/>
    </properties>
    <testcase classname="3-controller-manager-failover.objective" name="RTO ≤ 30 s (leader-back)" time="16.661"/>
    <testcase classname="3-controller-manager-failover.objective" name="RTO ≤ 2 min (redundancy-back)" time="22.580"/>
    <testcase classname="3-controller-manager-failover.objective" name="RTO ≤ 30 s (others-back)" time="2.036"/>
    <testcase classname="3-controller-manager-failover.check" name="etcd is healthy (etcd-healthy, before)" time="0.078"/>
    <testcase classname="3-controller-manager-failover.check" name="API servers are ready (api-ready, before)" time="0.011"/>
    <testcase classname="3-controller-manager-failover.check" name="Leases are held (lease-held, before)" time="1.133"/>
    <testcase classname="3-controller-manager-failover.check" name="Nodes are ready (nodes-ready, before)" time="0.010"/>
    <testcase classname="3-controller-manager-failover.check" name="Workloads are available (workloads-available, before)" time="0.027"/>
    <testcase classname="3-controller-manager-failover.check" name="etcd is healthy (etcd-healthy, after)" time="0.089"/>
    <testcase classname="3-controller-manager-failover.check" name="API servers are ready (api-ready, after)" time="0.005"/>
    <testcase classname="3-controller-manager-failover.check" name="Leases are held (lease-held, after)" time="1.985"/>
    <testcase classname="3-controller-manager-failover.check" name="Nodes are ready (nodes-ready, after)" time="0.016"/>
    <testcase classname="3-controller-manager-failover.check" name="Workloads are available (workloads-available, after)" time="0.060"/>
    <testcase classname="3-controller-manager-failover.run" name="the run itself" time="55.514"/>
  </testsuite>
  <testsuite name="quarterly" tests="1" failures="0" errors="0" skipped="0" time="0.000" timestamp="2027-01-02T19:32:59" hostname="staging">
    <properties>
      <property name="firedrill.exercise" value="20270102T193241Z-quarterly-fc404a"/>
      <property name="firedrill.outcome" value="passed"/>
      <property name="firedrill.plan.sha256" value="4010796ce53983876b5b3b3c71a93a0c44a2696b335746b7d249b26edb252bf0"/>
    </properties>
    <testcase classname="quarterly.run" name="the exercise itself" time="0.000"/>
  </testsuite>
</testsuites>
