// The settings that recovery times depend on. Each comes from the arguments of etcd or the control
// plane, or else from that version's documented default, and has the same name on every target.
import { NODE_GRACE, settingMs } from "../core/target/settings.ts";
import type { TargetFacts } from "../core/target/target.ts";
import { formatDuration, parseDuration } from "../util/duration.ts";
import { flagValue } from "../util/os/flags.ts";
import { formatSize } from "../util/size.ts";

/** Values with their units, by setting name. */
export type Constants = Readonly<Record<string, string>>;

/**
 * etcd's defaults (server/embed/config.go: TickMs, ElectionMs; server/storage/backend:
 * DefaultQuotaBytes).
 */
const ETCD = {
  "heartbeat-interval": "100",
  "election-timeout": "1000",
  "quota-backend-bytes": "0",
} as const;
export const DEFAULT_QUOTA_BYTES = 2 * 1024 ** 3;
/**
 * Leader election (k8s.io/component-base/config/v1alpha1/defaults.go,
 * RecommendedDefaultLeaderElectionConfiguration).
 */
const ELECTION = {
  "leader-elect-lease-duration": "15s",
  "leader-elect-renew-deadline": "10s",
  "leader-elect-retry-period": "2s",
} as const;
/** pkg/controller/nodelifecycle/config/v1alpha1/defaults.go; 40 s until 1.31 (CHANGELOG-1.32). */
const MONITOR_PERIOD = "5s";
/** plugin/pkg/admission/defaulttolerationseconds/admission.go. */
const TOLERATION_S = "300";

/** The settings of a member with this version and these arguments. */
export function etcdConstants(args: readonly string[], version: string): Constants {
  const heartbeatMs = Number(flagValue(args, "heartbeat-interval") ?? ETCD["heartbeat-interval"]);
  const electionMs = Number(flagValue(args, "election-timeout") ?? ETCD["election-timeout"]);
  const quotaBytes = Number(flagValue(args, "quota-backend-bytes") ?? ETCD["quota-backend-bytes"]);
  return {
    "etcd heartbeat interval": `${heartbeatMs} ms`,
    "etcd election timeout": `${electionMs} ms (each member waits 1 to 2 times that)`,
    // server/config: ReqTimeout is 5 s for queue, disk and network, and two elections.
    "etcd request timeout": `${5000 + 2 * electionMs} ms`,
    "etcd backend quota":
      quotaBytes > 0 ? formatSize(quotaBytes) : `${formatSize(DEFAULT_QUOTA_BYTES)} (default)`,
    "etcd snapshot count":
      flagValue(args, "snapshot-count") ?? `${defaultSnapshotCount(version)} (default)`,
  };
}

/** The settings of a control plane with this version and these arguments. */
export function controlPlaneConstants(plane: {
  readonly version: string;
  readonly apiServer: readonly string[];
  readonly controllerManager: readonly string[];
  readonly scheduler: readonly string[];
  /** The largest number of etcd members that any one API server connects to. */
  readonly maxEtcd: number;
}): Constants {
  const { version, apiServer, controllerManager } = plane;
  return {
    "API server binding":
      plane.maxEtcd > 1 ? "each to every etcd member" : "each to its own etcd member",
    ...electionConstants("controller manager", controllerManager),
    ...electionConstants("scheduler", plane.scheduler),
    "node monitor period": duration(
      flagValue(controllerManager, "node-monitor-period"),
      MONITOR_PERIOD,
    ),
    [NODE_GRACE]: duration(
      flagValue(controllerManager, "node-monitor-grace-period"),
      defaultGrace(version),
    ),
    "default not-ready toleration": `${flagValue(apiServer, "default-not-ready-toleration-seconds") ?? TOLERATION_S} s`,
    "default unreachable toleration": `${flagValue(apiServer, "default-unreachable-toleration-seconds") ?? TOLERATION_S} s`,
  };
}

/** Formats a Go duration, or its default. Go writes 0 for a setting left at its default. */
export function duration(value: string | undefined, fallback: string): string {
  const text = value === undefined || /^0s?$/.test(value) ? fallback : value;
  const ms = parseDuration(text);
  return ms === undefined ? text : formatDuration(ms);
}

/** 100000 until 3.5, 10000 since 3.6 (CHANGELOG-3.6: DefaultSnapshotCount). */
function defaultSnapshotCount(version: string): number {
  const [major = 0, minor = 0] = version.split(".").map(Number);
  return major > 3 || minor >= 6 ? 10_000 : 100_000;
}

function electionConstants(what: string, args: readonly string[]): Constants {
  return Object.fromEntries(
    Object.entries(ELECTION).map(([flag, fallback]) => [
      `${what} ${flag.replace("leader-elect-", "").replaceAll("-", " ")}`,
      duration(flagValue(args, flag), fallback),
    ]),
  );
}

export function findShortenedGrace(facts: TargetFacts): Pick<TargetFacts, "shortenedNodeGrace"> {
  const version = facts.versions["kubernetes"];
  const ms = settingMs(facts, NODE_GRACE);
  const defaultMs = version === undefined ? undefined : parseDuration(defaultGrace(version));
  return ms !== undefined && defaultMs !== undefined && ms < defaultMs
    ? { shortenedNodeGrace: { ms, defaultMs } }
    : {};
}

function defaultGrace(version: string): string {
  const [major = 0, minor = 0] = version.split(".").map(Number);
  return major > 1 || minor >= 32 ? "50s" : "40s";
}
