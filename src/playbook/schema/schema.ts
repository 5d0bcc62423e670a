// The playbook schema. Parts that depend on the registry (steps, assertions, probes, objectives)
// are `slots`, each parsed by the kind it names, so that an error refers to the intended drill and
// not to every drill. json-schema.ts combines the same pieces into unions for editors.
import { z } from "zod";
import { duration } from "../../core/fields.ts";
import { ENVIRONMENTS } from "../../core/target/environment.ts";
import { DURATION_PATTERN } from "../../util/duration.ts";
import { alerting } from "./alerting.ts";
import { canaries } from "./canaries.ts";
import { id, slots, span, text } from "./fields.ts";
import { target } from "./target.ts";

/** Suites may have this version, but playbooks may not. */
export const API_V1 = "firedrill.dev/v1";
export const API_VERSION = "firedrill.dev/v2";
const CADENCES = ["daily", "weekly", "monthly", "quarterly", "half-yearly", "yearly"] as const;
const cadence = z
  .string()
  .regex(new RegExp(`^(${CADENCES.join("|")})$|${DURATION_PATTERN}`), {
    error: `a cadence is ${CADENCES.join(", ")} or a duration such as "90d"`,
  })
  .meta({ title: "cadence", examples: ["quarterly"] });

const metadata = z.strictObject({
  name: id("a playbook's name").meta({
    description: "Identifies the playbook in ledger and reports.",
  }),
  title: text().meta({
    description: "What happens, in a few words. Defaults to the title of its last drill.",
  }),
  description: text()
    .optional()
    .meta({ description: "Why this outage is plausible, and which assumption it challenges." }),
  owner: text().optional().meta({ description: "Who is responsible for the playbook." }),
  cadence: cadence
    .optional()
    .meta({ description: "How often it should run. After that, the index marks it as overdue." }),
  controls: z
    .array(
      z.string().regex(/^[a-z0-9][a-z0-9.-]*:\S.*$/, {
        error: 'a control is framework:reference, for example "soc2:A1.3"',
      }),
    )
    .default([])
    .meta({
      description: "Audit controls that the run provides evidence for, as framework:reference.",
    }),
});

/** Matches a count such as `>=3`, `=3` or `3`. */
export const COUNT_RULE = /^(>=|=)?\s*(\d+)$/;
const countRule = z.union([
  z.string().regex(COUNT_RULE, { error: 'expected a count such as ">=3" or "=3"' }),
  z.int().min(1),
]);

const requires = z.strictObject({
  etcd: z
    .strictObject({
      members: countRule.optional().meta({ description: "The required number of voting members." }),
      version: z
        .string()
        .regex(/^(>=|=)\s*\d+\.\d+(\.\d+)?$/, {
          error: 'expected a version such as ">=3.5" or "=3.6"',
        })
        .optional()
        .meta({ description: "The required etcd version.", examples: [">=3.5"] }),
    })
    .default({})
    .meta({ description: "Requirements for etcd." }),
  kubernetes: z
    .strictObject({
      apiServers: countRule.optional().meta({ description: "The required number of API servers." }),
      nodes: countRule.optional().meta({ description: "The required number of nodes." }),
    })
    .default({})
    .meta({ description: "Requirements for Kubernetes." }),
});

const guards = z.strictObject({
  maxUnavailableMembers: z.int().min(0).optional().meta({
    description:
      "The maximum number of members that may be down at once. Defaults to as many as etcd can lose without losing quorum.",
  }),
  allowQuorumLoss: z
    .boolean()
    .default(false)
    .meta({ description: "Allows the playbook to break quorum." }),
  allowDataLoss: z.boolean().default(false).meta({
    description:
      "The playbook may lose acknowledged writes, as a restore from a snapshot does. Outside disposable targets, a database's failover needs this too.",
  }),
  allowApiOutage: z
    .boolean()
    .default(false)
    .meta({ description: "Allows the playbook to take down all API servers." }),
  maxDuration: span()
    .prefault("30m")
    .meta({
      description: "The time limit for the run, after which it is aborted and undone.",
      examples: ["30m"],
    }),
  stopWhen: z.array(slots.stopCondition).default([]).meta({
    description:
      "Aborts and undoes the run if a probe is down too long or a metric crosses its limit.",
  }),
});

const after = z.strictObject({
  recoveredFor: span()
    .prefault("3s")
    .meta({
      description: "How long the service must stay healthy to count as recovered.",
      examples: ["5s"],
    }),
  recoverWithin: span()
    .prefault("2m")
    .meta({
      description:
        "How long to wait for recovery. The default rises to 6m after a drill on nodes or workloads. It also caps the total `within` time of the final checks, but not their own timeouts.",
      examples: ["2m"],
    }),
  soak: duration()
    .prefault("3s")
    .meta({ description: "How long to keep watching after recovery.", examples: ["5s"] }),
  expect: z
    .array(slots.expectation)
    .optional()
    .meta({ description: "Assertions that must pass at the end. Defaults to the steady state." }),
});

const acceptance = z
  .strictObject({
    probe: text().optional().meta({
      description:
        "Id of the probe whose outages and failed requests are accepted, node-leases for lost heartbeats, or client-paths for what spec.clientPaths finds.",
    }),
    lostWrites: text().optional().meta({
      description:
        "The store that may lose writes: etcd, or the id of a data ledger probe. Use it instead of probe.",
    }),
    step: text()
      .optional()
      .meta({ description: "Accept the harm only after this drill step. Requires probe." }),
    upTo: span()
      .optional()
      .meta({
        description:
          "The maximum total outage to accept. If omitted, even an outage that never ends is accepted.",
        examples: ["30s"],
      }),
    reason: text()
      .regex(/^(?!WHY$)\s*\S/, { error: "give your own reason for accepting it" })
      .meta({ description: "Why the team can live with it." }),
  })
  .refine(({ probe, lostWrites }) => (probe === undefined) !== (lostWrites === undefined), {
    error: "accept takes either probe or lostWrites",
  })
  .refine(({ step, lostWrites }) => step === undefined || lostWrites === undefined, {
    path: ["step"],
    error: "lost writes are counted over the whole run, so remove step",
  });

const clientPaths = z.strictObject({
  enabled: z.boolean().default(true).meta({ description: "Set it to false to skip the check." }),
  image: z
    .string()
    .regex(/^[^\s"']*$/, { error: "an image is written registry/name:tag, without spaces" })
    .default("")
    .meta({ description: "Image of the pods, with Node. Empty: that of the service probe." }),
});

const spec = z.strictObject({
  requires: requires.prefault({}).meta({
    description:
      "Requirements for the target. If it does not meet them, Firedrill refuses the run and says why.",
  }),
  environments: z.array(z.enum(ENVIRONMENTS)).min(1).default(["disposable", "staging"]).meta({
    description:
      "The environments that the playbook may run in. Any other target is refused before anything is changed.",
  }),
  namespaces: z
    .string()
    .regex(/^(?:$|[a-z0-9][a-z0-9-]*(?:, ?[a-z0-9][a-z0-9-]*)*$)/, {
      error: 'write the names of namespaces, such as "shop" or "shop,payments"',
    })
    .optional()
    .meta({
      description:
        "Keeps the run in these namespaces: its faults, its reads of workloads, its steady state and its permissions. The probing pod runs in the first. Only drills that select `workloads` can be used, and reports quote no logs.",
      examples: ["shop,payments"],
    }),
  gentle: z.boolean().default(true).meta({
    description:
      "On clusters that are not disposable, limits each probe to one sample a second, and all probes together to fewer than five writes a second. `false` keeps the intervals as written.",
  }),
  target: target.optional().meta({
    description:
      "A target to start just for this run. By default, the run uses the target that is already up.",
  }),
  sites: z
    .record(
      id("a site's name"),
      z.strictObject({
        addresses: z.array(text()).default([]).meta({
          description:
            "The site's customer-facing IP addresses or networks, and the values that identify it in an http probe's siteHeader.",
        }),
      }),
    )
    .refine((sites) => Object.keys(sites).length === 2, {
      error: "a playbook has two sites, or none",
    })
    .optional()
    .meta({
      description:
        "Two named sites. Pass their targets with --site. Each step, probe and check that uses a cluster must then name its site.",
    }),
  parameters: z
    .record(z.string(), slots.parameter)
    .default({})
    .meta({ description: "Values that --set can override; used as ${{ parameters.name }}." }),
  objectives: z
    .array(slots.objective)
    .default([])
    .meta({ description: "The limits that the run must meet, each with its source." }),
  accept: z.array(acceptance).default([]).meta({
    description:
      "Outages or data loss that you accept without an objective, each with a reason. They appear in the plan and the report.",
  }),
  alerting: alerting.optional().meta({
    description: "The alerting systems that detection objectives monitor.",
  }),
  probes: z.record(z.string(), slots.probe).default({}).meta({
    description:
      "Probes that sample at a fixed rate throughout the drill, by id. `false` turns off a default probe.",
  }),
  lifelines: z.record(z.string(), slots.lifeline).default({}).meta({
    description:
      "Services that responders need for a repair, by id, such as login, the registry or the status page. They are probed throughout the drill, but do not count towards objectives.",
  }),
  sentinel: slots.sentinel.optional().meta({
    description:
      "Writes numbered keys to detect lost writes. It is on by default; false turns it off.",
  }),
  steadyState: z.array(slots.expectation).default([]).meta({
    description: "Assertions that must pass before the first fault, and again at the end.",
  }),
  guards: guards.prefault({}).meta({ description: "Conditions that refuse or stop the run." }),
  canaries: canaries.prefault({}).meta({
    description:
      "Settings for the pods and objects that Firedrill creates. Use them if your cluster's policies go beyond Pod Security.",
  }),
  clientPaths: clientPaths.optional().meta({
    description:
      "Checks from pods that each API server accepts their tokens, that their nodes route a changed Service, and that a new name resolves. It creates a Service, and a pod on each of up to 10 nodes.",
  }),
  baseline: duration()
    .prefault("3s")
    .meta({ description: "How long probes run before the first step.", examples: ["3s"] }),
  method: z.array(slots.step).min(1).meta({ description: "The steps, in order." }),
  after: after
    .prefault({})
    .meta({ description: "How recovery is judged, and which checks must pass at the end." }),
});

/** The whole document, with unknowns in the slots. */
export const playbookShape = z.strictObject({
  apiVersion: z.literal(API_VERSION).meta({ description: "Version of this format." }),
  kind: z.literal("Playbook").meta({ description: "Kind of document." }),
  metadata: metadata.meta({ description: "The playbook's name and owner." }),
  spec: spec.meta({ description: "What is drilled, how it is measured, and what stops it." }),
});
export type PlaybookShape = z.output<typeof playbookShape>;
