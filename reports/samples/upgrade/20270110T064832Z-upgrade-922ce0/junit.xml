<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="upgrade" tests="8" failures="2" errors="0" time="33.328">
  <testsuite name="upgrade" tests="8" failures="2" errors="0" skipped="0" time="33.328" timestamp="2027-01-10T06:48:32" hostname="vm">
    <properties>
      <property name="firedrill.run" value="20270110T064832Z-upgrade-922ce0"/>
      <property name="firedrill.outcome" value="failed"/>
      <property name="firedrill.exit_code" value="1"/>
      <property name="firedrill.left_broken" value="false"/>
      <property name="firedrill.target" value="run-7660fc"/>
      <property name="firedrill.target.fingerprint" value="ffb68065fe9e45001b42dbe8a87b3427b41b60f16b325b2d59ee811ccd46bfed"/>
      <property name="firedrill.playbook.sha256" value="02fb48eea8d36e0d024f0c0c2c0b6566c92ded7237f7d5fec7919647276ae82d"/>
      <property name="firedrill.plan.sha256" value="8880dda6c7ae61fd765d3dac72e3ef3c549483684855dbb5d23f485a70c003fd"/>
      <property name="firedrill.journal.head" value="8a34d3aaa27f094cc499b9bb90c9b6006f0a37d3e63e7beffb7ac7cc60d40c40"/>
      <property name="firedrill.journal.salt" value="61f746110c684078"/>
      <property name="firedrill.finding.1.kind" value="workload"/>
      <property name="firedrill.finding.1.subject" value="default/web"/>
      <property name="firedrill.finding.1.what" value="186 requests to default/web failed after the upgrade began (limit 0)."/>
      <property name="firedrill.finding.1.figure" value="186 requests failed"/>
      <property name="firedrill.finding.1.limit" value="0"/>
      <property name="firedrill.finding.1.verdict" value="missed"/>
      <property name="firedrill.finding.1.cause" value="Likely cause: the running pods of default/web began to fail when the release removed port 80 of Service default/catalog."/>
      <property name="firedrill.finding.1.next" value="Keep that port until a later release, when no pod calls it.&#10;firedrill run --target kind --load-image shop:dev --upgrade-from ./old --deploy ./chart --operator sre-on-call --set paths=web=/ application/upgrade"/>
      <property name="firedrill.finding.2.kind" value="caveat"/>
      <property name="firedrill.finding.2.subject" value="Note"/>
      <property name="firedrill.finding.2.what" value="The upgrade took 14.3 s, and rolled out default/web."/>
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
      <property name="firedrill.finding.5.what" value="Change: the upgrade began. Outage of default/web: from 2.56 s after the fault, for 12.7 s, until the system recovered by itself. Some requests succeeded in that time."/>
    </properties>
    <testcase classname="upgrade.objective" name="failed requests ≤ 0 (requests-served)" time="0.000">
      <failure type="objective.failed-requests" message="measured 186 requests, promised failed requests ≤ 0: 186 of 445 requests to default/web failed after the upgrade began (limit 0).">measured 186 requests, promised failed requests ≤ 0: 186 of 445 requests to default/web failed after the upgrade began (limit 0).&#10;source of the objective: A release is planned, so no request needs to fail</failure>
    </testcase>
    <testcase classname="upgrade.workload" name="default/catalog" time="0.000"/>
    <testcase classname="upgrade.workload" name="default/web" time="0.000">
      <failure type="workload" message="Likely cause: the running pods of default/web began to fail when the release removed port 80 of Service default/catalog. Keep that port until a later release, when no pod calls it. 186 requests to default/web failed after the upgrade began (limit 0).">Likely cause: the running pods of default/web began to fail when the release removed port 80 of Service default/catalog. Keep that port until a later release, when no pod calls it. 186 requests to default/web failed after the upgrade began (limit 0).&#10;&#10;88 requests failed (HTTP 502) while an old pod was terminating and a new one was ready, 9.04 s to 16.7 s after the fault: GET http://web.default.svc/&#10;&#10;53 requests failed (HTTP 502) while pods were ready, 4.14 s to 6.71 s after the fault: GET http://web.default.svc/&#10;&#10;45 requests failed (HTTP 502) while a pod was terminating, 6.79 s to 8.98 s after the fault: GET http://web.default.svc/&#10;&#10;Events of pod web-6d7fcbbbb-5rwcf:&#10;  Unhealthy: Readiness probe failed: Get &quot;http://10.244.1.5:8080/healthz&quot;: dial tcp 10.244.1.5:8080: connect: connection refused&#10;&#10;Last log lines of container &quot;web&quot; in pod web-6d7fcbbbb-5rwcf:&#10;  listening on port 8080&#10;&#10;Events of pod web-6d7fcbbbb-7c4bd:&#10;  Unhealthy: Readiness probe failed: Get &quot;http://10.244.2.5:8080/healthz&quot;: dial tcp 10.244.2.5:8080: connect: connection refused&#10;&#10;Last log lines of container &quot;web&quot; in pod web-6d7fcbbbb-7c4bd:&#10;  listening on port 8080&#10;&#10;Events of pod web-7b899b5bdd-46p7c:&#10;  Unhealthy: Readiness probe failed: Get &quot;http://10.244.1.4:8080/healthz&quot;: dial tcp 10.244.1.4:8080: connect: connection refused&#10;&#10;Last log lines of container &quot;web&quot; in pod web-7b899b5bdd-46p7c:&#10;  the catalog did not answer: The operation was aborted&#10;  the catalog did not answer: The operation was aborted&#10;  the catalog did not answer: The operation was aborted&#10;  the catalog did not answer: The operation was aborted&#10;  the catalog did not answer: The operation was aborted&#10;  the catalog did not answer: The operation was aborted&#10;  the catalog did not answer: The operation was aborted&#10;  the catalog did not answer: The operation was aborted&#10;  the catalog did not answer: The operation was aborted&#10;  the catalog did not answer: The operation was aborted&#10;&#10;Events of pod web-7b899b5bdd-v8qsh:&#10;  Unhealthy: Readiness… (730 more characters)</failure>
    </testcase>
    <testcase classname="upgrade.check" name="Nodes are ready (nodes-ready, before)" time="0.016"/>
    <testcase classname="upgrade.check" name="Workloads are available (workloads-available, before)" time="0.041"/>
    <testcase classname="upgrade.check" name="Nodes are ready (nodes-ready, after)" time="0.007"/>
    <testcase classname="upgrade.check" name="Workloads are available (workloads-available, after)" time="0.135"/>
    <testcase classname="upgrade.run" name="the run itself" time="33.328"/>
  </testsuite>
</testsuites>
