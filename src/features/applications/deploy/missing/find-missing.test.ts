import { expect, test } from "vitest";
import { messageText } from "../../../../text/say.ts";
import { splitDocuments } from "../documents.ts";
import { findMissing } from "./find-missing.ts";

const CONFIG = `nodes:
  - role: worker
    labels: { pool: web }
    # labels: { pool: old }
    labels: { family: e2, disk: &disk ssd }
    kubeadmConfigPatches: ['nodeRegistration: { kubeletExtraArgs: { node-labels: "a=b,ingress-ready=true" } }']`;
const EARLY = { annotations: { "helm.sh/hook": "pre-install,pre-upgrade" } };

const object = (
  kind: string,
  name: string,
  rest: Record<string, object | string> = {},
  apiVersion = "v1",
) => ({
  apiVersion,
  kind,
  ...rest,
  metadata: { name, ...(rest["metadata"] as object) },
});
const workload = (
  spec = {},
  container = {},
  { kind = "Deployment", metadata = {}, own = {} } = {},
) => {
  const template = { spec: { containers: [{ image: "web:1", ...container }], ...spec } };
  const inner = kind === "CronJob" ? { jobTemplate: { spec: { template } } } : { template };
  return object(kind, "web", { metadata, spec: { ...inner, ...own } }, "apps/v1");
};
const withKey = (more = {}) => ({
  env: [{ name: "A", valueFrom: { secretKeyRef: { name: "db", key: "url", ...more } } }],
});
const needsDb = (options = {}) => workload({}, withKey(), options);
const mounting = (volume: object) =>
  workload({ volumes: [{ name: "v", ...volume }] }, { volumeMounts: [{ name: "v" }] });
const claiming = (spec: object) => [
  mounting({ persistentVolumeClaim: { claimName: "data" } }),
  object("PersistentVolumeClaim", "data", { spec }),
];
const role = (resource: string, verb = "create", group = "") =>
  object("Role", "r", { rules: [{ apiGroups: [group], resources: [resource], verbs: [verb] }] });
const requiring = (...terms: object[]) =>
  workload({
    affinity: {
      nodeAffinity: {
        requiredDuringSchedulingIgnoredDuringExecution: {
          nodeSelectorTerms: terms.map((term) => ({ matchExpressions: [term] })),
        },
      },
    },
  });
const withVariable = (name: string, value: string) => workload({}, { env: [{ name, value }] });
const DB = object("Secret", "db", { stringData: { url: "x" } });
const WIDGET = object("Widget", "w", {}, "example.com/v1");
const OLD_BUDGET = object("PodDisruptionBudget", "b", {}, "policy/v1beta1");

/** Each finding as one line, which starts with what it does to the command. */
function find(sources: object[][], surroundings = {}, source = {}) {
  const rendered = sources.map((objects, index) => ({
    type: "chart" as const,
    path: "",
    release: null,
    values: [],
    set: [],
    secrets: [],
    label: `s${index}`,
    namespace: "shop",
    ...splitDocuments(objects.map((each) => JSON.stringify(each)).join("\n---\n"), "s"),
    ...source,
  }));
  const usual = { kubeVersion: "1.31.0", kindConfig: CONFIG, images: [], isUpgrade: false };
  return findMissing(rendered, { ...usual, ...surroundings }).map(
    ({ isCertain, what, details = [] }) =>
      [
        isCertain ? "refused:" : "warning:",
        ...[what, ...details].map((each) => messageText(each)),
      ].join(" "),
  );
}

test.each([
  [
    "a Secret",
    [needsDb()],
    /^refused: .* Secret objects: shop\/db, for Deployment "web": with url$/,
  ],
  ["a key", [needsDb(), object("Secret", "db")], /^refused: .* it exists, so add url to it$/],
  [
    "a Secret elsewhere",
    [needsDb(), object("Secret", "db", { metadata: { namespace: "a" } })],
    /^refused: .*shop\/db/,
  ],
  ["an optional Secret", [workload({}, withKey({ optional: true }))], /^warning: .*shop\/db/],
  ["a pull Secret", [workload({ imagePullSecrets: [{ name: "hub" }] })], /^warning: .*shop\/hub/],
  ["a mounted Secret", [mounting({ secret: { secretName: "tls" } })], /^refused: .*shop\/tls/],
  [
    "a projected ConfigMap",
    [mounting({ projected: { sources: [{ configMap: { name: "c" } }] } })],
    /^refused: .* ConfigMap objects: shop\/c/,
  ],
  [
    "an imported ConfigMap",
    [workload({}, { envFrom: [{ configMapRef: { name: "c" } }] })],
    /^refused: .* ConfigMap/,
  ],
  [
    "an account",
    [workload({ serviceAccountName: "irsa" })],
    /^refused: .* ServiceAccount objects: shop\/irsa/,
  ],
  [
    "a priority class",
    [workload({ priorityClassName: "high" })],
    /^refused: .* PriorityClass objects: high/,
  ],
  [
    "a volume's driver",
    [mounting({ csi: { driver: "vault" } })],
    /^refused: .* CSIDriver objects: vault/,
  ],
  ["a claim", claiming({}).slice(0, 1), /^refused: .* PersistentVolumeClaim objects: shop\/data/],
  ["a CronJob's Secret", [needsDb({ kind: "CronJob" })], /^warning:/],
  ["the Secret of no replica", [needsDb({ own: { replicas: 0 } })], /^warning:/],
  ["a Secret that a hook may create", [needsDb(), role("secrets")], /^warning:/],
  ["a Secret that pods may only read", [needsDb(), role("secrets", "get")], /^refused:/],
  [
    "a Secret beside another group's rights",
    [needsDb(), role("*", "*", "example.com")],
    /^refused:/,
  ],
  [
    "a Secret beside an admin",
    [needsDb(), object("RoleBinding", "b", { roleRef: { name: "admin" } })],
    /^warning:/,
  ],
  [
    "a Secret after its hook",
    [needsDb({ kind: "Job", metadata: EARLY }), DB],
    /^refused: .* make it a hook too$/,
  ],
  ["a cloud's class", claiming({ storageClassName: "gp3" }), /^refused: .* class "gp3"/],
  [
    "a cloud's provisioner",
    [
      ...claiming({ storageClassName: "gp3" }),
      object("StorageClass", "gp3", { provisioner: "ebs.csi.aws.com" }),
    ],
    /^refused: .* class "gp3"/,
  ],
  [
    "a StatefulSet's class",
    [workload({}, {}, { own: { volumeClaimTemplates: [{ spec: { storageClassName: "gp3" } }] } })],
    /^refused: .* class "gp3"/,
  ],
  [
    "a shared volume",
    claiming({ accessModes: ["ReadWriteMany"] }),
    /^refused: .* as ReadWriteMany/,
  ],
  ["a volume without a class", claiming({ storageClassName: "" }), /^refused: .* without a class/],
  ["a label", [workload({ nodeSelector: { pool: "old" } })], /^refused: .* label pool=old/],
  [
    "a label that an operator may set",
    [workload({ nodeSelector: { gpu: "a" } }), role("nodes", "patch")],
    /^warning:/,
  ],
  ["an affinity", [requiring({ key: "gpu", operator: "Exists" })], /^refused: .* label gpu,/],
  [
    "a zone",
    [
      workload({
        topologySpreadConstraints: [{ topologyKey: "zone", whenUnsatisfiable: "DoNotSchedule" }],
      }),
    ],
    /^refused: .* label zone,/,
  ],
  [
    "a removed API",
    [OLD_BUDGET],
    /^refused: .* policy\/v1beta1, which Kubernetes removed in 1.25$/,
  ],
  [
    "a route's kind",
    [object("HTTPRoute", "r", {}, "gateway.networking.k8s.io/v1")],
    /^refused: .* uses HTTPRoute/,
  ],
  ["a tag", [workload({}, { image: "web:__TAG__" })], /^refused: .* the image "web:__TAG__"$/],
  ["a name", [object("Service", "$NAME")], /^refused: .* the name or namespace of Service/],
  ["a variable", [withVariable("A", "__TOP_SECRET__")], /^warning: .* in the variable A$/],
  [
    "a hook's kind that a Job may define",
    [{ ...WIDGET, metadata: { name: "w", ...EARLY } }, role("customresourcedefinitions")],
    /^warning:/,
  ],
  [
    "a volume that is reserved for another claim",
    [
      ...claiming({ accessModes: ["ReadWriteMany"] }),
      object("PersistentVolume", "v", { spec: { claimRef: { name: "data-web-0" } } }),
    ],
    /^warning:/,
  ],
  [
    "a provisioner that may share",
    [...claiming({ accessModes: ["ReadWriteMany"] }), object("ConfigMap", "local-path-config")],
    /^warning:/,
  ],
])("%s is reported", (_name, objects, line) => {
  expect(find([objects])).toEqual([expect.stringMatching(line)]);
});

test.each([
  ["a Secret with its key", [needsDb(), DB]],
  ["an optional key", [workload({}, withKey({ key: "other", optional: true })), DB]],
  [
    "a hook with a hook's Secret",
    [needsDb({ kind: "Job", metadata: EARLY }), { ...DB, metadata: { name: "db", ...EARLY } }],
  ],
  ["a test", [needsDb({ kind: "Job", metadata: { annotations: { "helm.sh/hook": "test" } } })]],
  [
    "a volume that isn't mounted",
    [workload({ volumes: [{ name: "v", secret: { secretName: "a" } }] })],
  ],
  [
    "what every namespace has",
    [
      workload({ serviceAccountName: "default" }),
      mounting({ configMap: { name: "kube-root-ca.crt" } }),
    ],
  ],
  [
    "fields that are null",
    [
      workload(
        { volumes: null, nodeSelector: null, affinity: null },
        { env: [null], envFrom: null },
      ),
    ],
  ],
  ["the default class", claiming({ storageClassName: null, accessModes: ["ReadWriteOnce"] })],
  [
    "a class for kind",
    [
      ...claiming({ storageClassName: "gp3" }),
      object("StorageClass", "gp3", { provisioner: "rancher.io/local-path" }),
    ],
  ],
  [
    "a written volume",
    [
      ...claiming({ storageClassName: "nfs", accessModes: ["ReadWriteMany"] }),
      object("PersistentVolume", "v", { spec: { storageClassName: "nfs" } }),
    ],
  ],
  [
    "configured labels",
    [
      workload({
        nodeSelector: { pool: "web", "ingress-ready": "true", "kubernetes.io/os": "linux" },
      }),
    ],
  ],
  [
    "one term that is met",
    [requiring({ key: "gpu", operator: "Exists" }, { key: "spot", operator: "DoesNotExist" })],
  ],
  [
    "a DaemonSet for other nodes",
    [workload({ nodeSelector: { gpu: "a" } }, {}, { kind: "DaemonSet" })],
  ],
  [
    "an API that is removed later",
    [object("FlowSchema", "f", {}, "flowcontrol.apiserver.k8s.io/v1beta3")],
  ],
  ["a hook that helm doesn't wait for", [needsDb({ metadata: EARLY }), DB]],
  [
    "a volume that a claim template replaces",
    [
      workload(
        { volumes: [{ name: "d", persistentVolumeClaim: { claimName: "d" } }] },
        {},
        { own: { volumeClaimTemplates: [{ metadata: { name: "d" } }] } },
      ),
    ],
  ],
  [
    "a StatefulSet's written claim",
    [
      workload(
        {},
        {},
        {
          own: {
            volumeClaimTemplates: [{ metadata: { name: "d" }, spec: { storageClassName: "gp3" } }],
          },
        },
      ),
      object("PersistentVolumeClaim", "d-web-0"),
    ],
  ],
  ["a label behind an anchor", [workload({ nodeSelector: { disk: "ssd" } })]],
])("%s needs nothing", (_name, objects) => {
  expect(find([objects])).toEqual([]);
});

test("everything is listed in one pass, and each Secret once", () => {
  const other = workload(
    { serviceAccountName: "a", nodeSelector: { a: "c" } },
    withKey({ key: "user" }),
  );
  const found = find([
    [needsDb(), other, WIDGET, OLD_BUDGET, ...claiming({ storageClassName: "x" })],
  ]);
  expect(found).toHaveLength(6);
  expect(found.filter((line) => line.includes("shop/db"))).toEqual([
    expect.stringMatching(/with url, user$/),
  ]);
});

test("sources are deployed in order", () => {
  expect(find([[DB], [needsDb()]])).toEqual([]);
  expect(find([[needsDb()], [DB]])).toEqual([expect.stringMatching(/^refused: .*"s1" brings it/)]);
  expect(find([[DB], [WIDGET]])).toEqual([expect.stringMatching(/^refused: .* uses Widget/)]);
  expect(find([[role("customresourcedefinitions")], [WIDGET]])).toEqual([
    expect.stringMatching(/^warning:/),
  ]);
});

test("nothing is refused that the cluster, an old release or an unrendered chart may have", () => {
  const warning = [expect.stringMatching(/^warning:/)];
  expect(find([[needsDb()]], { kindConfig: null })).toEqual([]);
  expect(find([[needsDb()]], { isUpgrade: true })).toEqual(warning);
  expect(find([[], [needsDb()]])).toEqual(warning);
  expect(find([[OLD_BUDGET]], {}, { asks: { apis: true } })).toEqual(warning);
  expect(find([[object("ConfigMap", "a")], [needsDb()]], {}, { asks: { objects: true } })).toEqual(
    warning,
  );
  expect(find([[workload({}, { image: "web:__TAG__" })]], { images: ["web:__TAG__"] })).toEqual([]);
});

test("what kubectl reads as text, and a test among plain files, refuse nothing", () => {
  const text = `{ apiVersion: v1, kind: Pod, metadata: { name: 2024-01-01 }, spec: { containers: [{}], nodeSelector: { family: e2 } } }`;
  expect(find([[]], {}, splitDocuments(text, "s"))).toEqual([]);
  const saved = needsDb({ kind: "Job", metadata: { annotations: { "helm.sh/hook": "test" } } });
  expect(find([[saved]], {}, { type: "manifests" })).toEqual([expect.stringMatching(/^warning:/)]);
});
