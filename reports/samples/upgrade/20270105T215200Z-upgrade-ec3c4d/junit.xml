<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="upgrade" tests="8" failures="2" errors="0" time="22.084">
  <testsuite name="upgrade" tests="8" failures="2" errors="0" skipped="0" time="22.084" timestamp="2027-01-05T21:52:00" hostname="vm">
    <properties>
      <property name="firedrill.run" value="20270105T215200Z-upgrade-ec3c4d"/>
      <property name="firedrill.outcome" value="failed"/>
      <property name="firedrill.exit_code" value="1"/>
      <property name="firedrill.left_broken" value="false"/>
      <property name="firedrill.target" value="run-528db5"/>
      <property name="firedrill.target.fingerprint" value="cdf8aa9fe64b9f8ff6835ea197684445732b2cd6968ce46ef74e636a17c3a236"/>
      <property name="firedrill.playbook.sha256" value="db992ad6db0eff4aa0fbf1d76aac8ef58244b9cf9892526be39af841a1908266"/>
      <property name="firedrill.plan.sha256" value="83e862a8862b66523352b2773e375da7cb09c2abe751b2d223e769d034bb0c71"/>
      <property name="firedrill.journal.head" value="e761b8bf1e71f84fafd4d78fc0ed1d92549645e10cef4b90bc69a4bdf0030504"/>
      <property name="firedrill.finding.1.kind" value="workload"/>
      <property name="firedrill.finding.1.subject" value="default/web"/>
      <property name="firedrill.finding.1.what" value="136 requests to default/web failed after the upgrade began (limit 0)."/>
      <property name="firedrill.finding.1.figure" value="136 requests failed"/>
      <property name="firedrill.finding.1.limit" value="0"/>
      <property name="firedrill.finding.1.verdict" value="missed"/>
      <property name="firedrill.finding.1.cause" value="Likely cause: the running pods of default/web began to fail when the release removed port 80 of Service default/catalog."/>
      <property name="firedrill.finding.1.next" value="Keep that port until a later release, when no pod calls it.&#10;firedrill run --target kind --load-image shop:dev --upgrade-from ./old --deploy ./chart --operator sre-on-call --set paths=web=/ application/upgrade"/>
      <property name="firedrill.finding.2.kind" value="caveat"/>
      <property name="firedrill.finding.2.subject" value="Note"/>
      <property name="firedrill.finding.2.what" value="The upgrade took 9.07 s, and rolled out default/web."/>
      <property name="firedrill.finding.2.isAlwaysShown" value="true"/>
      <property name="firedrill.finding.3.kind" value="caveat"/>
      <property name="firedrill.finding.3.subject" value="Note"/>
      <property name="firedrill.finding.3.what" value="The release stopped serving the probed address of default/catalog, so later requests there don&#39;t count. Clients that still send them will fail."/>
      <property name="firedrill.finding.4.kind" value="workload"/>
      <property name="firedrill.finding.4.subject" value="default/catalog"/>
      <property name="firedrill.finding.4.what" value="No request went to default/catalog, but all of its replicas were ready and steady at the end."/>
      <property name="firedrill.finding.4.figure" value="2 of 2 ready (replicas only)"/>
      <property name="firedrill.finding.4.verdict" value="met"/>
      <property name="firedrill.finding.4.isPartial" value="true"/>
      <property name="firedrill.finding.5.kind" value="fault"/>
      <property name="firedrill.finding.5.subject" value="Change"/>
      <property name="firedrill.finding.5.what" value="Change: the upgrade began. Outage of default/web: 9.9 s, until the system recovered by itself. Some requests succeeded in that time."/>
    </properties>
    <testcase classname="upgrade.objective" name="failed requests ≤ 0 (requests-served)" time="0.000">
      <failure type="objective.failed-requests" message="measured 136 requests, promised failed requests ≤ 0: 136 of 307 requests to default/web failed after the upgrade began (limit 0).">measured 136 requests, promised failed requests ≤ 0: 136 of 307 requests to default/web failed after the upgrade began (limit 0).&#10;source of the objective: A release is planned, so no request needs to fail</failure>
    </testcase>
    <testcase classname="upgrade.workload" name="default/catalog" time="0.000"/>
    <testcase classname="upgrade.workload" name="default/web" time="0.000">
      <failure type="workload" message="Likely cause: the running pods of default/web began to fail when the release removed port 80 of Service default/catalog. Keep that port until a later release, when no pod calls it. 136 requests to default/web failed after the upgrade began (limit 0).">Likely cause: the running pods of default/web began to fail when the release removed port 80 of Service default/catalog. Keep that port until a later release, when no pod calls it. 136 requests to default/web failed after the upgrade began (limit 0).&#10;&#10;64 requests failed (HTTP 502) while an old pod was terminating and a new one was ready, 4.75 s to 11.2 s after the fault: GET http://web.default.svc/&#10;&#10;46 requests failed (HTTP 502) while a pod was terminating, 3.2 s to 5.65 s after the fault: GET http://web.default.svc/&#10;&#10;26 requests failed (HTTP 502) while pods were ready, 609 ms to 3.15 s after the fault: GET http://web.default.svc/&#10;&#10;Events of pod web-6d7fcbbbb-lksq6:&#10;  Unhealthy: Readiness probe failed: Get &quot;http://10.244.2.4:8080/healthz&quot;: dial tcp 10.244.2.4:8080: connect: connection refused&#10;&#10;Last log lines of container &quot;web&quot; in pod web-6d7fcbbbb-lksq6:&#10;  listening on port 8080&#10;&#10;Events of pod web-6d7fcbbbb-m5jj5:&#10;  Unhealthy: Readiness probe failed: Get &quot;http://10.244.1.4:8080/healthz&quot;: dial tcp 10.244.1.4:8080: connect: connection refused&#10;&#10;Last log lines of container &quot;web&quot; in pod web-6d7fcbbbb-m5jj5:&#10;  listening on port 8080&#10;&#10;Last log lines of container &quot;web&quot; in pod web-7b899b5bdd-qbkwl:&#10;  the catalog did not answer: The operation was aborted&#10;  the catalog did not answer: The operation was aborted&#10;  the catalog did not answer: The operation was aborted&#10;  the catalog did not answer: The operation was aborted&#10;  the catalog did not answer: The operation was aborted&#10;  the catalog did not answer: The operation was aborted&#10;  the catalog did not answer: connect ECONNREFUSED 10.96.14.247:80&#10;  the catalog did not answer: The operation was aborted&#10;  the catalog did not answer: The operation was aborted&#10;  the catalog did not answer: The operation was aborted&#10;&#10;Last log lines of container &quot;web&quot; in pod web-7b899b5bdd-shxk6:&#10;  the catalog did not answer: The operation was aborted&#10;  the catalog did not answer: The operation was aborted&#10;  the catalog did not answer: The operation… (415 more characters)</failure>
    </testcase>
    <testcase classname="upgrade.check" name="Nodes are ready (nodes-ready, before)" time="0.027"/>
    <testcase classname="upgrade.check" name="Workloads are available (workloads-available, before)" time="0.035"/>
    <testcase classname="upgrade.check" name="Nodes are ready (nodes-ready, after)" time="0.008"/>
    <testcase classname="upgrade.check" name="Workloads are available (workloads-available, after)" time="0.012"/>
    <testcase classname="upgrade.run" name="the run itself" time="22.084"/>
  </testsuite>
</testsuites>
