// The list of what may leave the team in a redacted pack. A field that isn't listed is left out.
// List a field as kept only if no program's output and no query's answer can get into it.
import type { EventType } from "../../../../core/records/event.ts";

/** The fields of an object, and of the objects inside it. Names are separated by white space. */
export interface Fields {
  /** Figures, constants, names and titles. Only the names of people and places are replaced. */
  readonly kept?: string;
  /** Figures and our own wording stay, and any other text becomes a token. */
  readonly masked?: string;
  /** Reports need the field, but not its value. */
  readonly emptied?: string;
  /** Fields that have a list of their own. */
  readonly inner?: Readonly<Record<string, Fields>>;
  /** The treatment of every other field, in an object without a fixed set of them. */
  readonly rest?: "kept" | "masked";
  /** The keys are the team's names. */
  readonly isMap?: true;
}

const KEPT_MAP: Fields = { rest: "kept", isMap: true };
export const SETTINGS: Fields = { rest: "masked", isMap: true };
const ADVISED: Fields = { masked: "what advice" };

/** An operation keeps its shape and whom it hit, but no command, query or address. */
const OPERATION: Fields = {
  kept: `op tag how protocol direction alarm to resource part why opened packing version alias site
    component components node nodes member members first survivors controlPlanes workers
    namespace namespaces pod container name names service workload workloads`,
  inner: { variables: SETTINGS, objects: SETTINGS },
  rest: "masked",
};
const OPERATIONS = { breaks: OPERATION, recovers: OPERATION, undo: OPERATION, cleanup: OPERATION };

const BACKUP: Fields = {
  kept: `kind picked dataAt datedBy startedAt schedule intervalMs paused seriesAt isolation by ageMs
    limitMs answers question answer isOptional findings isLate isReadOnly notChecked contents
    amounts uncounted part name unit count live lost earlier rebuild version on levels level afterMs
    isCutShort workloads running total stopped differences tookMs overload load cores`,
  masked: "source subject comparedWith names note message cure cureMessage",
};

/** The parts of an operation's result that verdicts and findings read. */
const RESULT: Fields = {
  kept: `exitCode status isImmutable lacksRoom isHalted isIdentical tookMs afterMs reachedAfterMs acceptedForMs lease replicas unschedulable node
    unitWithoutRestart changed to idle ignored heldBack of takenAt back servedInMs sizeBytes
    revision keys`,
  masked: "source sha256 waited",
  inner: {
    problem: { masked: "what message cure cureMessage" },
    blocked: { kept: "pod" },
    unfinished: { kept: "workload reason", masked: "message" },
    turns: { kept: "workload evicted status", masked: "message" },
    workloads: { kept: "added removed replaced stuck" },
    jobs: { kept: "name fromMs toMs" },
    unexercised: { kept: "kind name" },
    things: { kept: "what state", masked: "note message" },
    steps: { kept: "name ok", masked: "detail message" },
    inspection: BACKUP,
  },
};

const LOSS: Fields = {
  kept: `how by name nodes room cpu memory effects subject isLasting isCertain workloads workload
    answer ready before lowest after dueMs`,
  masked: "text because cures",
};

const ROWS: Fields = {
  kept: `probe everyMs replication complete acked failed indeterminate landed lost lostMs
    longestPauseMs doubled reordered stale vanished count of numbers`,
  masked: "problem message",
};

const CONTAINERS: Fields = {
  kept: `name isInit hook memoryLimit requests cpu memory hasReadOnlyRoot runAsUser livenessProbe
    readinessProbe startupProbe check port pagePath hasOptions initialDelayS periodS timeoutS
    failureThreshold`,
};

const WORKLOAD: Fields = {
  kept: `name kind replicas autoscaler minReplicas hasVolumeClaim stateSign isStore hasOperator
    services servicesWithUnready pods node container port hasReadinessProbe hasPreStop preStopS
    gracePeriodS rolloutStopsAll surges strategy isRecreate maxUnavailable maxSurge spread setting
    topologyKey isRequired selectsOwnPods maxSkew isByVersion placement budgets blocks allowsAll`,
  inner: { labels: KEPT_MAP, containers: CONTAINERS },
};

const ACCEPTED = "accept probe lostWrites step upToMs reason";

const PLAN: Fields = {
  kept: `digestVersion playbook name target type throwAway members id components seed suppliedParts
    kind everyMs deadlineMs hasNewConnections stepIndex assertions downForMs supplied ${ACCEPTED}
    prefersWatched steps drill site victims holdMs goal maxHoldMs heals rise doses atLeast autoUndo
    nodes throughApi podIn guardian undoesEarly undoes impact voters total down cutOff downBefore
    role nodesState blastRadius nodesDown nodesSilent bootsNodes membersApart membersInTurn
    runbookTitles workloadsHit measures longestMs needs on what purpose ok texts`,
  masked: `sha256 fingerprint workloadsDigest unwatched breaks recovers undo lacks notes found cure
    stands there fate`,
  inner: {
    parameters: SETTINGS,
    with: SETTINGS,
    memberMachines: KEPT_MAP,
    operations: { inner: OPERATIONS },
    runbook: {
      kept: "file by limitMs steps title on needsLost site",
      masked: "sha256 commands outside leftOut",
    },
    prediction: LOSS,
  },
};

const STEP: Fields = { kept: "step" };
const ANSWER: Fields = { kept: "step stage answer by", masked: "note" };
/** Only older journals have `lacksLogin` and `isStrict`. */
const STORE_RULES = "isExempt rpoMs changesRelease lacksLogin isStrict";

const EVENT_FIELDS: Readonly<Record<string, Fields>> = {
  "run.started": {
    kept: `run tool name version node playbook title description owner cadence controls file copyOnly
      sites blind objectives id promise kind atLeast limit atMost limitMs percentile of alert probes
      optional workload except fromMs toMs bound ${ACCEPTED} target type disposable environment
      throwAway relayed host os arch cpus pid startTime bootId operator seed repeat index
      monoAnchorMs ledgerHead canaryNamespace namespaces podNamespaces namespace site stops
      maxDurationMs stopWhen downForMs apiVersion source isPullRequest turnedOff`,
    masked: "sha256 specDigest subject fingerprint approvedPlan unwatched branch commit base",
    inner: {
      parameters: SETTINGS,
      exercise: { kept: "id drill", masked: "content rules" },
      rules: { rest: "masked" },
    },
  },
  "plan.resolved": { masked: "digest", inner: { plan: PLAN } },
  "target.facts": {
    kept: "shortenedNodeGrace ms defaultMs",
    masked: "pauseImage limits limitTexts",
    inner: {
      versions: KEPT_MAP,
      constants: KEPT_MAP,
      sources: KEPT_MAP,
      deployed: {
        kept: `sources upgradeTo upgradedFrom type path namespace chart release objects podOwners
          standsInFor at images isLoaded isUnused isPartial seal`,
        masked: "name digest replaces allowedHosts",
      },
    },
  },
  "approval.used": {
    kept: "approved playbook target notBefore notAfter approver operator name",
    masked: "plan cluster nonce key signature",
  },
  "guard.checked": {
    kept: "guard ok allowedBy",
    masked: "detail message",
    inner: { parts: ADVISED },
  },
  "assertion.checked": {
    kept: `phase step assertion title titleMessage ok unclear notChecked kind of shortfall workload
      available tookMs withinMs`,
    masked: "observed message names what",
    inner: { params: SETTINGS, parts: ADVISED },
  },
  "probes.started": {
    kept: `rows row probe type endpoint everyMs deadlineMs t0Ms oneIn throughApi podNode baselineMs
      sentinel prefix`,
  },
  "probe.placed": {
    kept: `probe subject request expectsRefusal isListed connection node isBesideVictim workloads
      route name controller isOnlooker repeats slowPageMs protocol host pagePath`,
  },
  "probe.clock": { kept: "probe errorMs" },
  "probe.retired": { kept: "probe atMs" },
  "probe.error": { kept: "probe count firstMs lastMs kind code", masked: "text" },
  "probe.skipped": { kept: "probe isUnneeded lacksKubernetes", masked: "why message" },
  "probes.stopped": { kept: "atMs" },
  samples: { kept: "row shots" },
  sentinel: { kept: "writes" },
  stalled: { kept: "fromMs toMs by" },
  "relay.failed": { masked: "reason message" },
  "cpu.pressure": { kept: "fromMs toMs share" },
  "step.started": { kept: "step name kind drill withinMs" },
  "step.intent": {
    kept: `step name drill tag site siteEffect cuts customers replication isStateless fence becomes
      goal continues victims reach stranded lost pods isDns moreLost hit isEverywhere missedProbes
      watchedNodes teamElsewhere hitsControlPlane isUnread nodeData node writers pod localServices
      evictions probes toleratesMs heldBy deadlineMs dueAtMs undoWithinMs healsWithinMs rise kind
      doses atLeast`,
    masked: "check lift places unchecked",
    inner: { ...OPERATIONS, state: { masked: "source file", inner: { dated: { kept: "at by" } } } },
  },
  "deadman.armed": { kept: "step id afterMs" },
  "deadman.lapsed": STEP,
  "deadman.disarmed": { kept: "step id hadFired" },
  act: {
    kept: "step phase index startedAtMs tookMs ok",
    masked: "exact message",
    inner: { op: OPERATION, evidence: RESULT },
  },
  "step.injected": { kept: "step faultAtMs" },
  "fault.ended": { kept: "step atMs expected", masked: "because message" },
  "effect.checked": {
    kept: "step proved failed code",
    masked: "because message",
    emptied: "before after",
    inner: { parts: ADVISED, backup: BACKUP },
  },
  hold: { kept: "step plannedMs" },
  "step.held": {
    kept: "step fromMs toMs asked dose raisedAtMs measured usual proved",
    masked: "because message",
  },
  "step.recovered": { kept: "step startedAtMs" },
  "step.undone": { kept: "step verified startedAtMs", masked: "because summary message" },
  "step.turned": { kept: "step direction" },
  "step.settled": STEP,
  "step.reopened": STEP,
  "step.cleaned": STEP,
  "step.finished": { kept: "step ok", masked: "problem message" },
  "change.rollback": { kept: "step status", masked: "why" },
  observed: { kept: "what ok resolutionMs atMs", masked: "detail message" },
  "leader.seen": { kept: "of holder term leaderless atMs" },
  "leases.checked": {
    kept: `step watched lost undecided removed leaderless count names silentMs untilUndo lasts tied
      node server neededHoldMs role isUnchecked isDue`,
  },
  "paths.checked": {
    kept: "step phase working broken undecided unknown path names brokenMs isStillBroken neededHoldMs isDue",
  },
  "paths.skipped": { masked: "what message" },
  "alarm.seen": { kept: "alert stage atMs resolutionMs by isLast", masked: "why" },
  "data.checked": {
    kept: `complete acked failed indeterminate present lost lostExamples lostMs lostFromMs firstLost
      mismatched landed highestAckedRevision revisionNow wentBackwards hashesAgree`,
    masked: "problem message",
    inner: { hashes: SETTINGS },
  },
  "ledger.checked": ROWS,
  "down.before": { kept: "found kind name had wanted" },
  "down.checked": { kept: "found name more isExcused", masked: "what message" },
  "pods.explained": {
    kept: "found workload atMs kind nodes exitCode hasReadinessProbe hasPreStop unreadyService",
  },
  "residue.scanned": {
    kept: "found kind tag member machine harmless isSetUp untraced",
    masked: "what message",
    inner: { fix: OPERATION },
  },
  aborted: { kept: "by code voidsResult", masked: "reason message", inner: { parts: ADVISED } },
  note: { kept: "kind undoneByTimer name at hasWaitedEnough isUnmeasured", masked: "text message" },
  remark: { kept: "kind by", masked: "text" },
  "journal.salvaged": {
    kept: "problem message keptAs",
    inner: { unknown: { kept: "step", masked: "name" } },
  },
  "recover.started": { kept: "by", masked: "reason message" },
  "run.finished": {
    kept: "outcome leftBroken",
    masked: "reasons",
    inner: { verdicts: KEPT_MAP },
  },
  "run.sealed": { kept: "events sealedBy resultDigest" },

  "runbook.started": {
    kept: `step file title by faults limitMs netAtMs healthyWithinMs steps on number line endLine
      leftOutLines`,
    masked: "sha256 commit",
    inner: {
      variables: SETTINGS,
      parts: { kept: "kind line runs background", masked: "code text name cwd interpreter" },
    },
  },
  "runbook.asked": { kept: "step stage wasHealthy" },
  "runbook.doubted": { kept: "step stage kind untilMs" },
  "runbook.answered": ANSWER,
  "runbook.corrected": ANSWER,
  "runbook.assessed": ANSWER,
  "runbook.fragile": { kept: "step kind severity", masked: "what message" },
  "runbook.ran": { kept: "step stage line on tookMs exitCode" },
  "runbook.health": { kept: "step isServing isHealthy", masked: "because message" },
  "runbook.ended": { kept: "step result netFired at stage line", masked: "because message" },

  "site.needed": { kept: "site by" },
  "site.seen": { kept: "site role atMs" },
  "site.answered": { kept: "probe kind site fromMs toMs count", masked: "answer" },
  "site.lost": { kept: "site fromMs lost stranded numbers afterCut" },
  "site.remark": { masked: "text message" },
  "site.continued": { kept: "run writer finishedAt hadStandby" },
  "site.checked": { kept: "writer isSafe", masked: "text message" },

  "prediction.made": { kept: "stepName", inner: { loss: LOSS, ready: KEPT_MAP } },
  "replicas.counted": { kept: "changes links" },

  "stores.started": { kept: "workloads" },
  "store.checked": {
    kept: `workload formerly kind followsGap signs isRedis hasVolume hasEmptyDir wasReplaced
      wasRestarted keptClaims wasPromoted hasReplicas rollsOver ${STORE_RULES}`,
    masked: "why cure text message",
    inner: { check: ROWS },
  },
  "stores.skipped": { kept: STORE_RULES, masked: "why cure text message" },
  "workload.watched": {
    kept: `probes unasked isBystander role sparedFor isWorker isAdded needsPage untested subject
      hasDied limits rpoMs dependsOn accept downUntilUndo drills reason downForMs failedRequests`,
    masked: "why message",
    inner: { traits: WORKLOAD },
  },
  "workload.diagnosed": {
    kept: `workload pods pod isGone killedAtMs errorKind container isPrevious mentions uses killedBy
      killedContainer probeFailures name how status stopped reason exitCode lacks logSign kind
      variable missing key`,
    emptied: "podEvents podLog podErrors",
    inner: { containers: CONTAINERS },
  },
  "workload.settled": { kept: "workload status ready desired" },
  "pods.changed": { kept: "changes workload pod node state atMs restarts reason exitCode" },
  "pods.sight": { kept: "isRead" },
  "release.compared": {
    kept: `step claims claim change successor workloads secrets secret keys absent switched service
      atMs closed port routes route narrowed lostController policies policy restarted workload
      isStore keptVolume edited hasNewImage hasNewCommand variables configMaps mounts isUnread`,
    inner: { running: WORKLOAD },
  },
  "cronjob.changed": { kept: "cronJob change skipped inputs kind name wasSuspended" },
  "cronjobs.unread": { masked: "why message" },
  "cronjob.starting": { kept: "cronJob release job limitMs" },
  "cronjob.ran": { kept: "cronJob release limitMs status tookMs", masked: "blocked problem" },
  "tables.compared": {
    kept: `to workload compared withRows changes kind table column newName rowsBefore rowsAfter
      oldPods changeCount losses mayBeOurs database tables tableCount unchecked names count isExempt`,
  },
  "surroundings.checked": { kept: "policies", masked: "blocked" },
} satisfies Record<EventType, Fields> & Record<string, Fields>;

/** The result in another version's run.json. Its sentences are plain text, so none can stay. */
export const RESULT_FIELDS: Fields = {
  kept: "outcome leftBroken exitCode",
  inner: {
    objectives: {
      kept: "verdict promise measured measuredValue subject recoveredBy bounds low high unseen resolution",
      masked: "because accepted",
      inner: { spec: journalFields("run.started").inner?.["data"] ?? {} },
    },
    recoveries: {
      kept: `by kind subject measured longest valueMs lowMs highMs resolutionMs neverLost
        sinceRepairMs`,
      masked: "why",
    },
  },
};

export const LEDGER_FIELDS: Fields = {
  kept: "seq ts event run playbook target drills operator outcome exitCode journalHead prev salt",
  masked: "subject detail",
};

/** The fields of a journal's line. An event of an unknown type keeps only its place in the chain. */
export function journalFields(type: unknown): Fields {
  const data = typeof type === "string" && Object.hasOwn(EVENT_FIELDS, type) && EVENT_FIELDS[type];
  return { kept: "seq ts atMs prev salt type", inner: { data: data || {} } };
}
