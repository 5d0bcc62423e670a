<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="upgrade" tests="8" failures="2" errors="0" time="26.730">
  <testsuite name="upgrade" tests="8" failures="2" errors="0" skipped="0" time="26.730" timestamp="2027-01-02T19:29:34" hostname="vm">
    <properties>
      <property name="firedrill.run" value="20270102T192934Z-upgrade-5aa667"/>
      <property name="firedrill.outcome" value="failed"/>
      <property name="firedrill.exit_code" value="1"/>
      <property name="firedrill.left_broken" value="false"/>
      <property name="firedrill.target" value="run-e80b93"/>
      <property name="firedrill.target.fingerprint" value="f2eb0bbd5482d579867c45911347fbaf6db1b8d2ec562eaf54ad0307552451a2"/>
      <property name="firedrill.playbook.sha256" value="db992ad6db0eff4aa0fbf1d76aac8ef58244b9cf9892526be39af841a1908266"/>
      <property name="firedrill.plan.sha256" value="00a02da9805355fe26f1a10c057411cb0133aa4cdbc17b5aaf1aa385f0c4c371"/>
      <property name="firedrill.journal.head" value="6ab99cd39c3f38ddcf8e931193ba628dc70c35853425291b9c407476dde69203"/>
      <property name="firedrill.finding.1.kind" value="workload"/>
      <property name="firedrill.finding.1.subject" value="default/web"/>
      <property name="firedrill.finding.1.what" value="166 requests to default/web failed after the upgrade began (limit 0)."/>
      <property name="firedrill.finding.1.figure" value="166 requests failed"/>
      <property name="firedrill.finding.1.limit" value="0"/>
      <property name="firedrill.finding.1.verdict" value="missed"/>
      <property name="firedrill.finding.1.cause" value="Likely cause: the running pods of default/web began to fail when the release removed port 80 of Service default/catalog."/>
      <property name="firedrill.finding.1.next" value="Keep that port until a later release, when no pod calls it.&#10;firedrill run --target kind --load-image shop:dev --upgrade-from ./old --deploy ./chart --operator sre-on-call --set paths=web=/ application/upgrade"/>
      <property name="firedrill.finding.2.kind" value="caveat"/>
      <property name="firedrill.finding.2.subject" value="Note"/>
      <property name="firedrill.finding.2.what" value="The upgrade took 11.3 s, and rolled out default/web."/>
      <property name="firedrill.finding.2.isAlwaysShown" value="true"/>
      <property name="firedrill.finding.3.kind" value="caveat"/>
      <property name="firedrill.finding.3.subject" value="Note"/>
      <property name="firedrill.finding.3.what" value="The release stopped serving the probed address of default/catalog, so later requests there don&#39;t count. Clients that still send them will fail."/>
      <property name="firedrill.finding.4.kind" value="workload"/>
      <property name="firedrill.finding.4.subject" value="default/catalog"/>
      <property name="firedrill.finding.4.what" value="All replicas of default/catalog were ready and steady after the fault. It got no request."/>
      <property name="firedrill.finding.4.figure" value="2 of 2 ready (replicas only)"/>
      <property name="firedrill.finding.4.verdict" value="met"/>
      <property name="firedrill.finding.4.isPartial" value="true"/>
    </properties>
    <testcase classname="upgrade.objective" name="failed requests ≤ 0 (requests-served)" time="0.000">
      <failure type="objective.failed-requests" message="measured 166 requests, promised failed requests ≤ 0: 166 of 358 requests from probe &quot;customers@default/web&quot; failed after the upgrade began (limit 0).">measured 166 requests, promised failed requests ≤ 0: 166 of 358 requests from probe &quot;customers@default/web&quot; failed after the upgrade began (limit 0).&#10;source of the objective: A release is planned, so no request needs to fail</failure>
    </testcase>
    <testcase classname="upgrade.workload" name="default/catalog" time="0.000"/>
    <testcase classname="upgrade.workload" name="default/web" time="0.000">
      <failure type="workload" message="Likely cause: the running pods of default/web began to fail when the release removed port 80 of Service default/catalog. Keep that port until a later release, when no pod calls it. 166 requests to default/web failed after the upgrade began (limit 0).">Likely cause: the running pods of default/web began to fail when the release removed port 80 of Service default/catalog. Keep that port until a later release, when no pod calls it. 166 requests to default/web failed after the upgrade began (limit 0).&#10;&#10;81 requests failed (HTTP 502) while an old pod was terminating and a new one was ready, 7.07 s to 13.8 s after the fault: GET http://web.default.svc/&#10;&#10;44 requests failed (HTTP 502) while a pod was terminating, 4.66 s to 6.98 s after the fault: GET http://web.default.svc/&#10;&#10;41 requests failed (HTTP 502) while pods were ready, 1.33 s to 4.62 s after the fault: GET http://web.default.svc/&#10;&#10;Events of pod web-6d7fcbbbb-n9gbv:&#10;  Unhealthy: Readiness probe failed: Get &quot;http://10.244.1.4:8080/healthz&quot;: dial tcp 10.244.1.4:8080: connect: connection refused&#10;&#10;Last log lines of container &quot;web&quot; in pod web-6d7fcbbbb-n9gbv:&#10;  listening on port 8080&#10;&#10;Events of pod web-6d7fcbbbb-v7l6b:&#10;  Unhealthy: Readiness probe failed: Get &quot;http://10.244.2.4:8080/healthz&quot;: dial tcp 10.244.2.4:8080: connect: connection refused&#10;&#10;Last log lines of container &quot;web&quot; in pod web-6d7fcbbbb-v7l6b:&#10;  listening on port 8080&#10;&#10;Last log lines of container &quot;web&quot; in pod web-7b899b5bdd-mgprx:&#10;  the catalog did not answer: The operation was aborted&#10;  the catalog did not answer: The operation was aborted&#10;  the catalog did not answer: The operation was aborted&#10;  the catalog did not answer: The operation was aborted&#10;  the catalog did not answer: connect ECONNREFUSED 10.96.159.28:80&#10;  the catalog did not answer: The operation was aborted&#10;  the catalog did not answer: The operation was aborted&#10;  the catalog did not answer: The operation was aborted&#10;  the catalog did not answer: The operation was aborted&#10;  the catalog did not answer: The operation was aborted&#10;&#10;Last log lines of container &quot;web&quot; in pod web-7b899b5bdd-m2q7q:&#10;  the catalog did not answer: The operation was aborted&#10;  the catalog did not answer: connect ECONNREFUSED 10.96.159.28:80&#10;  the catalog did not answer: Th… (415 more characters)</failure>
    </testcase>
    <testcase classname="upgrade.check" name="Nodes are ready (nodes-ready, before)" time="0.039"/>
    <testcase classname="upgrade.check" name="Workloads are available (workloads-available, before)" time="0.053"/>
    <testcase classname="upgrade.check" name="Nodes are ready (nodes-ready, after)" time="0.006"/>
    <testcase classname="upgrade.check" name="Workloads are available (workloads-available, after)" time="0.026"/>
    <testcase classname="upgrade.run" name="the run itself" time="26.730"/>
  </testsuite>
</testsuites>
