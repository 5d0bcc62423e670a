<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="upgrade" tests="8" failures="2" errors="0" time="24.324">
  <testsuite name="upgrade" tests="8" failures="2" errors="0" skipped="0" time="24.324" timestamp="2027-01-09T08:55:40" hostname="vm">
    <properties>
      <property name="firedrill.run" value="20270109T085540Z-upgrade-d28652"/>
      <property name="firedrill.outcome" value="failed"/>
      <property name="firedrill.exit_code" value="1"/>
      <property name="firedrill.left_broken" value="false"/>
      <property name="firedrill.target" value="run-0a1cf6"/>
      <property name="firedrill.target.fingerprint" value="38d48b34559eb327b25fbe40964170b44f0ff26be7fc66bc7a2b87c4a28224cd"/>
      <property name="firedrill.playbook.sha256" value="02fb48eea8d36e0d024f0c0c2c0b6566c92ded7237f7d5fec7919647276ae82d"/>
      <property name="firedrill.plan.sha256" value="1274776ba9a3653f775bd502392bad4ef474100a9a791bb3794bec60e8c35c8c"/>
      <property name="firedrill.journal.head" value="14185575213eda2e6264e8d1780ed9a265869cc33978c06605175c8e3eff729a"/>
      <property name="firedrill.journal.salt" value="8f02d4883ab61823"/>
      <property name="firedrill.finding.1.kind" value="workload"/>
      <property name="firedrill.finding.1.subject" value="default/web"/>
      <property name="firedrill.finding.1.what" value="133 requests to default/web failed after the upgrade began (limit 0)."/>
      <property name="firedrill.finding.1.figure" value="133 requests failed"/>
      <property name="firedrill.finding.1.limit" value="0"/>
      <property name="firedrill.finding.1.verdict" value="missed"/>
      <property name="firedrill.finding.1.cause" value="Likely cause: the running pods of default/web began to fail when the release removed port 80 of Service default/catalog."/>
      <property name="firedrill.finding.1.next" value="Keep that port until a later release, when no pod calls it.&#10;firedrill run --target kind --load-image shop:dev --upgrade-from ./old --deploy ./chart --operator sre-on-call --set paths=web=/ application/upgrade"/>
      <property name="firedrill.finding.2.kind" value="caveat"/>
      <property name="firedrill.finding.2.subject" value="Note"/>
      <property name="firedrill.finding.2.what" value="The upgrade took 10.6 s, and rolled out default/web."/>
      <property name="firedrill.finding.2.isAlwaysShown" value="true"/>
      <property name="firedrill.finding.3.kind" value="caveat"/>
      <property name="firedrill.finding.3.subject" value="Note"/>
      <property name="firedrill.finding.3.what" value="The release stopped serving the probed address of default/catalog, so later requests there don&#39;t count. Clients that still send them will fail."/>
      <property name="firedrill.finding.4.kind" value="caveat"/>
      <property name="firedrill.finding.4.subject" value="Note"/>
      <property name="firedrill.finding.4.what" value="New in the log of default/web: the catalog did not answer: connect ECONNREFUSED 10.96.216.213:80"/>
      <property name="firedrill.finding.4.isAlwaysShown" value="true"/>
      <property name="firedrill.finding.4.isQuote" value="true"/>
      <property name="firedrill.finding.5.kind" value="workload"/>
      <property name="firedrill.finding.5.subject" value="default/catalog"/>
      <property name="firedrill.finding.5.what" value="No request went to default/catalog, but all of its replicas were ready and steady at the end."/>
      <property name="firedrill.finding.5.figure" value="2 of 2 ready (replicas only)"/>
      <property name="firedrill.finding.5.verdict" value="met"/>
      <property name="firedrill.finding.5.isPartial" value="true"/>
      <property name="firedrill.finding.6.kind" value="fault"/>
      <property name="firedrill.finding.6.subject" value="Change"/>
      <property name="firedrill.finding.6.what" value="Change: the upgrade began. Outage of default/web: from 1.44 s after the fault, for 8.8 s, until the system recovered by itself. Some requests succeeded in that time. A second interruption hit default/web 11.3 s after the fault: 401 ms, until the system recovered by itself."/>
    </properties>
    <testcase classname="upgrade.objective" name="failed requests ≤ 0 (requests-served)" time="0.000">
      <failure type="objective.failed-requests" message="measured 133 requests, promised failed requests ≤ 0: 133 of 347 requests to default/web failed after the upgrade began (limit 0).">measured 133 requests, promised failed requests ≤ 0: 133 of 347 requests to default/web failed after the upgrade began (limit 0).&#10;source of the objective: A release is planned, so no request needs to fail</failure>
    </testcase>
    <testcase classname="upgrade.workload" name="default/catalog" time="0.000"/>
    <testcase classname="upgrade.workload" name="default/web" time="0.000">
      <failure type="workload" message="Likely cause: the running pods of default/web began to fail when the release removed port 80 of Service default/catalog. Keep that port until a later release, when no pod calls it. 133 requests to default/web failed after the upgrade began (limit 0).">Likely cause: the running pods of default/web began to fail when the release removed port 80 of Service default/catalog. Keep that port until a later release, when no pod calls it. 133 requests to default/web failed after the upgrade began (limit 0).&#10;&#10;64 requests failed (HTTP 502) while an old pod was terminating and a new one was ready, 5.6 s to 13 s after the fault: GET http://web.default.svc/&#10;&#10;44 requests failed (HTTP 502) while a pod was terminating, 4.19 s to 6.45 s after the fault: GET http://web.default.svc/&#10;&#10;25 requests failed (HTTP 502) while pods were ready, 1.59 s to 4.04 s after the fault: GET http://web.default.svc/&#10;&#10;Events of pod web-6d7fcbbbb-n76mf:&#10;  Unhealthy: Readiness probe failed: Get &quot;http://10.244.2.4:8080/healthz&quot;: dial tcp 10.244.2.4:8080: connect: connection refused&#10;&#10;Last log lines of container &quot;web&quot; in pod web-6d7fcbbbb-n76mf:&#10;  listening on port 8080&#10;&#10;Events of pod web-6d7fcbbbb-czcsx:&#10;  Unhealthy: Readiness probe failed: Get &quot;http://10.244.1.4:8080/healthz&quot;: dial tcp 10.244.1.4:8080: connect: connection refused&#10;&#10;Last log lines of container &quot;web&quot; in pod web-6d7fcbbbb-czcsx:&#10;  listening on port 8080&#10;&#10;Errors that are new in the log of pod web-7b899b5bdd-gsg2v since the fault:&#10;  the catalog did not answer: connect ECONNREFUSED 10.96.216.213:80 (×10)&#10;&#10;Last log lines of container &quot;web&quot; in pod web-7b899b5bdd-gsg2v:&#10;  the catalog did not answer: The operation was aborted&#10;  the catalog did not answer: The operation was aborted&#10;  the catalog did not answer: The operation was aborted&#10;  the catalog did not answer: The operation was aborted&#10;  the catalog did not answer: The operation was aborted&#10;  the catalog did not answer: connect ECONNREFUSED 10.96.216.213:80&#10;  the catalog did not answer: The operation was aborted&#10;  the catalog did not answer: The operation was aborted&#10;  the catalog did not answer: The operation was aborted&#10;  the catalog did not answer: The operation was aborted&#10;&#10;Errors that are new in the log of pod web-7b899b5bdd-nqm9r since the… (729 more characters)</failure>
    </testcase>
    <testcase classname="upgrade.check" name="Nodes are ready (nodes-ready, before)" time="0.016"/>
    <testcase classname="upgrade.check" name="Workloads are available (workloads-available, before)" time="0.022"/>
    <testcase classname="upgrade.check" name="Nodes are ready (nodes-ready, after)" time="0.023"/>
    <testcase classname="upgrade.check" name="Workloads are available (workloads-available, after)" time="0.079"/>
    <testcase classname="upgrade.run" name="the run itself" time="24.324"/>
  </testsuite>
</testsuites>
