// Follows every refusal that advises a setting, a node, a drill or a playbook, on each layout.
import { expect, test } from "vitest";
import { z } from "zod";
import type { Drill } from "../../src/core/drill.ts";
import { errorAndAdvice, FiredrillError } from "../../src/core/errors.ts";
import type { Capability, Target } from "../../src/core/target/target.ts";
import { k3s } from "../../src/nodes/layouts/k3s/index.ts";
import type { Layout } from "../../src/nodes/layouts/layout.ts";
import { rke2 } from "../../src/nodes/layouts/rke2/index.ts";
import { previewRun } from "../../src/runner/plan/preview.ts";
import { messageText } from "../../src/text/say.ts";
import { contextFor, memoryTarget } from "../support/memory-target.ts";
import { inVirtualTime } from "../support/virtual-clock.ts";
import { NEVER } from "./model/timers.ts";
import { loadShipped, registry } from "./playbooks.ts";

type Params = Readonly<Record<string, unknown>>;

interface Shape {
  readonly layout?: Layout;
  readonly lacks: readonly Capability[];
  readonly members?: number;
  readonly hasWorkers?: false;
}

const NO_POWER = ["nodeFreeze", "nodePower", "nodeReboot", "nodeFence"] as const;
const [K3S, RKE2] = [k3s("/k3s"), rke2("/rke2")];
const SHAPES: Readonly<Record<string, Shape>> = {
  kind: { lacks: [] },
  kubeadm: { lacks: NO_POWER },
  "kubeadm with power commands": { lacks: ["nodeFreeze"] },
  "kubeadm without workers": { lacks: NO_POWER, hasWorkers: false },
  k3s: { layout: K3S, lacks: NO_POWER },
  "k3s without agents": { layout: K3S, lacks: NO_POWER, hasWorkers: false },
  "k3s with power commands": { layout: K3S, lacks: ["nodeFreeze"], hasWorkers: false },
  "k3s with one server": { layout: K3S, lacks: NO_POWER, members: 1 },
  RKE2: { layout: RKE2, lacks: NO_POWER },
};

function createTarget({ layout, lacks, members = 3, hasWorkers }: Shape): Target {
  const ruledOut = Object.keys(layout?.lacks ?? {}) as Capability[];
  const memory = memoryTarget({ kubernetes: "kubeadm", members, lacks: [...lacks, ...ruledOut] });
  if (hasWorkers === false)
    for (const name of ["w-1", "w-2"]) {
      memory.hardware?.all.delete(name);
      memory.plane?.components.delete(`kubelet-${name}`);
      memory.plane?.kube.drop("nodes", undefined, name);
    }
  return {
    ...memory,
    readState: async (signal) => ({
      ...(await memory.readState(signal)),
      ...(layout && { stopsTogether: layout.stopsTogether }),
    }),
  };
}

/** Null if the drill would run. */
async function findRefusal(target: Target, drill: Drill, params: Params): Promise<string | null> {
  const lacking = drill.needs.find((need) => !target.capabilities.has(need));
  if (lacking !== undefined) return `lacks ${lacking}`;
  try {
    await inVirtualTime(() => drill.bind(params).prepare(contextFor(target)));
    return null;
  } catch (error) {
    if (error instanceof FiredrillError) return messageText(errorAndAdvice(error));
    throw error;
  }
}

const REQUIRED: Readonly<Record<string, Params>> = {
  "pod-kill": { namespace: "kube-system", selector: "component=kube-apiserver" },
};

/** Each value of each choice, on a server and on whichever node the drill prefers. */
function listVariants({ id, params }: Drill): readonly Params[] {
  const { properties = {} } = z.toJSONSchema(params, { io: "input", unrepresentable: "any" });
  const choices = Object.entries(properties).flatMap(([name, schema]) => {
    const values = typeof schema === "object" ? schema : {};
    return (values.type === "boolean" ? [true, false] : (values.enum ?? [])).map((value) => ({
      [name]: value,
    }));
  });
  return [{}, ...choices]
    .flatMap((choice) => ("node" in properties ? [choice, { ...choice, node: "cp-1" }] : [choice]))
    .map((choice) => ({ ...REQUIRED[id], ...choice }))
    .filter((choice) => params.safeParse(choice).success);
}

/** The steps that a refusal advises in place of the refused one. */
function readAdvice(refusal: string, drill: Drill, params: Params): readonly [Drill, Params][] {
  const settings = [...refusal.matchAll(/set "(\w+)" to ((?:"\w+"(?: or |, or to )?)+)/g)].flatMap(
    ([, name = "", values = ""]) =>
      [...values.matchAll(/\w+(?=")/g)].map(([value]) => ({ ...params, [name]: value })),
  );
  const agent = /agent node such as "(.+?)"/.exec(refusal)?.[1];
  const worker = /to the selector/.test(refusal) ? "w-1" : undefined;
  const moved = [
    ...(agent === undefined ? [] : [{ node: agent }]),
    ...(worker === undefined ? [] : [{ ...params, node: worker }]),
  ];
  return [
    ...[...settings, ...moved].map((each): [Drill, Params] => [drill, each]),
    ...registry.drills
      .filter((other) => refusal.includes(`"${other.id}"`) && other !== drill)
      .map((other): [Drill, Params] => [other, {}]),
  ];
}

async function findPlaybookRefusal(target: Target, name: string): Promise<string | null> {
  const request = { playbook: await loadShipped(name), registry, target, seed: 1 };
  const { findings } = await previewRun(request, await target.facts(NEVER), NEVER);
  return findings.find(({ ok }) => !ok)?.detail ?? null;
}

test.each([
  [{ isSetUp: true }, "etcd keeps its data in its pod"],
  [{}, null],
] as const)("a plan is refused for residue with %j: %s", async (more, refusal) => {
  const found = {
    kind: "data-ephemeral",
    what: "etcd keeps its data in its pod",
    fix: [],
    ...more,
  };
  const target = { ...createTarget({ lacks: [] }), residue: async () => [found] };
  expect(await findPlaybookRefusal(target, "etcd/leader-crash")).toBe(refusal);
});

test.each(Object.entries(SHAPES))("on %s, no advice is refused in turn", async (name, shape) => {
  const target = createTarget(shape);
  const circles: string[] = [];
  let followed = 0;
  for (const drill of registry.drills.filter(({ needs }) => !needs.includes("backup")))
    for (const params of listVariants(drill)) {
      const refusal = (await findRefusal(target, drill, params)) ?? "";
      const seconds = await Promise.all([
        ...readAdvice(refusal, drill, params).map(([other, advised]) =>
          other.params.safeParse(advised).success
            ? findRefusal(target, other, advised)
            : (other.needs.find((need) => !target.capabilities.has(need)) ?? null),
        ),
        ...[...refusal.matchAll(/run the playbook ([\w/-]+)/g)].map(([, playbook = ""]) =>
          findPlaybookRefusal(target, playbook),
        ),
      ]);
      followed += seconds.length;
      for (const second of seconds.filter((each) => each !== null))
        circles.push(`${drill.id} ${JSON.stringify(params)}: ${refusal} → ${second}`);
    }
  expect(circles).toEqual([]);
  expect(followed, name).toBeGreaterThan(0);
});

test.each(["kill", "pause", "unplug"])(
  "on k3s's servers, how: %s names what works",
  async (how) => {
    const target = createTarget({ layout: K3S, lacks: NO_POWER, hasWorkers: false });
    const offline = registry.drills.find(({ id }) => id === "node-offline") ?? expect.unreachable();
    expect(await findRefusal(target, offline, { how })).toMatch(
      /; run the playbook kubernetes\/server-crash.*; or add "power" commands/,
    );
  },
);
