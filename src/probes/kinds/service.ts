// The parameters and permissions of the probe `service`, which sends requests from a client pod.
import { z } from "zod";
import { requestFields } from "../../core/application/request-fields.ts";
import { SELECTION_HELP, selectionField } from "../../core/application/selection.ts";
import { READ_APPLICATION, WATCH_APPLICATION } from "../../core/application/workloads.ts";
import { type Permission, PROBES_NAMESPACE } from "../../core/kube/permission.ts";
import { defineProbe, type ProbeKind } from "../../core/probe.ts";
import { SERVICE_PROBE } from "../../core/records/customers.ts";
import { IMAGES, NODE_JS } from "../../core/versions.ts";
import { say } from "../../text/say.ts";
import { DURATION_PATTERN } from "../../util/duration.ts";
import { secretPermissions } from "../request/fields.ts";

/** The value of `service` that turns the probe off. */
export const NO_SERVICE = "none";
export const SERVICE_NAME =
  /^(?:(?<namespace>[a-z0-9-]+)\/)?(?<name>[a-z0-9-]+)(?::(?<port>[a-z0-9-]+))?$/;

function isAddress(url: string): boolean {
  if (!URL.canParse(url)) return false;
  const { protocol, port } = new URL(url);
  return /^(tcp|grpcs?|postgres|redis):$/.test(protocol) ? port !== "" : /^https?:$/.test(protocol);
}

export const serviceParams = z.strictObject({
  service: z
    .string()
    .refine(
      (name) => name === "" || SERVICE_NAME.test(name),
      "write NAMESPACE/NAME or NAMESPACE/NAME:PORT, such as shop/web:80",
    )
    .default("")
    .describe(
      "NAMESPACE/NAME, with an optional :PORT. If empty, Firedrill discovers up to five Services. `none` disables the probe.",
    ),
  url: z
    .string()
    .refine(
      (url) => url === "" || isAddress(url),
      "write http://…, https://… or tcp://HOST:PORT; grpc, grpcs, postgres and redis need a port too",
    )
    .default("")
    .describe(
      "Instead of service: any address that a pod reaches, as http://…, https://…, grpc(s)://HOST:PORT/SERVICE, postgres://HOST:PORT, redis://HOST:PORT or tcp://HOST:PORT.",
    ),
  namespace: z
    .string()
    .min(1)
    .optional()
    .describe(
      "The namespace to discover Services in. Defaults to all except the system namespaces.",
    ),
  selector: z.string().optional().describe("Only Services in front of pods with these labels."),
  workloads: selectionField()
    .optional()
    .describe(
      `Instead of service: every Service in front of these workloads. The report then judges each workload, and names likely causes. ${SELECTION_HELP}`,
    ),
  bystanders: selectionField()
    .or(z.literal(""))
    .optional()
    .describe("With workloads: others that are judged too, but that the fault need not reach."),
  others: z
    .boolean()
    .optional()
    .describe(
      "With workloads: judge the whole application. Workers and unselected workloads get a row too, and requests also enter through routes, on kept connections and in the servers' own protocols.",
    ),
  spareFragile: z
    .boolean()
    .optional()
    .describe("With others: the step spares fragile workloads, so list them as spared."),
  paths: z
    .string()
    .regex(/^(?:$|[\w./*-]+=\/)/, "write NAME=/PATH, such as web=/cart,api=/items")
    .optional()
    .meta({ examples: ["web=/cart"] })
    .describe(
      "With workloads: the page to ask, by the name of a Service or workload. Defaults to the front page, else the liveness or readiness page, else a connection.",
    ),
  path: z
    .string()
    .regex(/^\//, "the path must start with a slash")
    .optional()
    .meta({ examples: ["/healthz"] })
    .describe(
      "The HTTP path to request from a named Service. Defaults to the front page (except on production), else its pods' readiness page, else a plain TCP connection.",
    ),
  scheme: z.enum(["http", "https"]).default("http").describe("Goes with path."),
  status: z
    .number()
    .int()
    .min(100)
    .max(599)
    .optional()
    .describe(
      "The expected HTTP status. Defaults to the 2xx or 3xx status returned before the fault.",
    ),
  ...requestFields,
  zones: z
    .enum(["one", "each"])
    .default("one")
    .describe(
      "With `each`, a probing pod runs in every zone that has a node unaffected by the drill.",
    ),
  maxDelay: z
    .string()
    .regex(new RegExp(DURATION_PATTERN), 'a duration needs a unit, for example "500ms"')
    .optional()
    .meta({ examples: ["500ms"] })
    .describe(
      "A request that a busy pod can't send on time goes out up to this much later, instead of counting as not sampled. For limits on failed requests; the delay would count towards an RTO.",
    ),
  preferNodes: z
    .string()
    .min(1)
    .optional()
    .describe(
      "A label of the nodes for the probing pod. Others are used if the drill hits them all.",
    ),
  labels: z
    .record(z.string(), z.string())
    .optional()
    .describe("Labels for the probing pod, so that your network policies treat it as a client."),
  image: z
    .string()
    .regex(/^[^\s"']*$/, { error: "an image is written registry/name:tag, without spaces" })
    .default("")
    .describe(
      `Image of the probing pod, with Node ${NODE_JS.probingPod} or newer. Empty: ${IMAGES.serviceProbe}.`,
    ),
  pullSecret: z
    .string()
    .min(1)
    .optional()
    .describe("For a private registry: a Secret in the probing pod's namespace."),
});
export type ServiceParams = z.output<typeof serviceParams>;

export function probeImage({ image }: ServiceParams): string {
  return image === "" ? IMAGES.serviceProbe : image;
}

const here = { namespace: PROBES_NAMESPACE } as const;
export const PROBING_POD_PERMISSIONS: readonly Permission[] = [
  { verbs: ["list"], on: "nodes", purpose: say`find a node that the drill doesn't affect` },
  {
    verbs: ["get", "list", "create", "delete"],
    on: "pods",
    ...here,
    purpose: say`run the probing pod`,
  },
  ...(["deployments", "configmaps"] as const).map((on) => ({
    verbs: ["list"] as const,
    on,
    ...here,
    purpose: say`remove the run's canaries`,
  })),
  {
    verbs: ["get", "create"],
    on: "pods/portforward",
    ...here,
    purpose: say`read the probing pod's samples`,
  },
  {
    verbs: ["get"],
    on: "serviceaccounts",
    ...here,
    name: "default",
    purpose: say`wait until pods can be created in the namespace`,
  },
];
const READ_SETTINGS: readonly Permission[] = [
  { verbs: ["list"], on: "poddisruptionbudgets", purpose: say`check PodDisruptionBudgets` },
  {
    verbs: ["list"],
    on: "horizontalpodautoscalers",
    purpose: say`find what sets the number of replicas`,
  },
];
const READ_ROUTES: readonly Permission[] = (
  [
    "ingresses",
    "ingressclasses",
    "httproutes.gateway.networking.k8s.io",
    "gateways.gateway.networking.k8s.io",
    "gatewayclasses.gateway.networking.k8s.io",
    "endpointslices",
    "validatingwebhookconfigurations",
    "mutatingwebhookconfigurations",
  ] as const
).map((on) => ({
  verbs: ["list"],
  on,
  purpose: say`find the routes and Services that users take`,
  optional: true,
}));

/** The application as seen from a client pod. */
export const service: ProbeKind = defineProbe({
  id: SERVICE_PROBE,
  title: "Requests from inside the cluster",
  summary:
    "Sends requests to a Service as a client would, through DNS and its ClusterIP, from pods on up to three nodes that the drill doesn't affect. If the drill stops only processes and leaves no other node, the pod runs beside them. The pod keeps measuring while the API is down. Without `service` or `url`, the probe discovers Services itself, and is left out if it finds none. A pod that can't start refuses the run.",
  needs: ["kube"],
  rows: "single",
  traits: { measures: "application", sampledBy: "feed", subject: say`application{@subject}` },
  isOptional: (params) =>
    params["url"] === "" &&
    params["workloads"] === undefined &&
    (params["service"] === "" || params["service"] === NO_SERVICE),
  permissions: (raw) => {
    const params = serviceParams.parse(raw);
    if (params.url === "" && params.service === NO_SERVICE) return [];
    const namespace = SERVICE_NAME.exec(params.service)?.groups?.["namespace"] ?? params.namespace;
    const find = (["services", "pods"] as const).map((on) => ({
      verbs: ["list"] as const,
      on,
      namespace,
      purpose: say`find the Services to probe`,
    }));
    return [
      ...(params.url === "" ? find : []),
      ...(params.workloads === undefined ? [] : [...READ_APPLICATION, ...READ_SETTINGS]),
      ...(params.others === true ? [...READ_ROUTES, ...WATCH_APPLICATION] : []),
      ...secretPermissions(raw),
      ...(params.labels === undefined
        ? []
        : [
            {
              verbs: ["list"],
              on: "services",
              ...here,
              purpose: say`make sure that no Service routes real traffic to the probing pod`,
            } as const,
          ]),
      ...PROBING_POD_PERMISSIONS,
    ];
  },
  params: serviceParams,
});
