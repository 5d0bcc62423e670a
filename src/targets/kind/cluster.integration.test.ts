// Tests with a fake docker of which clusters Firedrill treats as its own and which it leaves alone.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { type FakePrograms, fakePrograms } from "../../../test/support/fake-programs.ts";
import { processStartTime } from "../../util/process-identity.ts";
import { writeGuardian } from "../cluster/undo-timers/guardian.ts";
import { kindContainers, kindFrontUrl, parseContainers } from "./cluster.ts";
import { checkKind, createKind } from "./create.ts";
import { destroyKind } from "./destroy.ts";
import { listKind } from "./list.ts";
import { kindMachines } from "./nodes.ts";
import { openKind } from "./open.ts";
import { kindDir, readAddresses, readRecord, writeRecord } from "./record.ts";

const never = new AbortController().signal;
let home = "";
let fake: FakePrograms;
beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), "fd-kind-"));
  fake = fakePrograms();
});
afterEach(() => {
  fake[Symbol.dispose]();
  rmSync(home, { recursive: true, force: true });
});

interface Box {
  readonly name: string;
  readonly role?: string;
  readonly id?: string;
  readonly state?: string;
  readonly address?: string;
  readonly port?: string;
  readonly image?: string;
}

const inspected = (boxes: readonly Box[]): string =>
  JSON.stringify(
    boxes.map(
      ({
        name,
        role = "control-plane",
        id = `id-${name}`,
        state = "running",
        address = "",
        port,
        image = "kindest/node:v1.34.0",
      }) => ({
        Id: id,
        Name: `/${name}`,
        State: { Status: state },
        Config: { Image: image, Labels: { "io.x-k8s.kind.role": role } },
        HostConfig: {
          PortBindings:
            port === undefined ? {} : { "6443/tcp": [{ HostIp: "127.0.0.1", HostPort: port }] },
        },
        NetworkSettings: { Networks: { kind: { IPAddress: address } } },
      }),
    ),
  );

/**
 * Fakes a docker with these containers in cluster "lab"; `more` adds branches to its case
 * statement.
 */
function withContainers(boxes: readonly Box[], more = ""): void {
  writeFileSync(join(fake.dir, "inspected"), inspected(boxes));
  fake.add(
    "docker",
    `case "$*" in
${more}
"version "*) echo 28.0;;
"ps --all --quiet --filter label=io.x-k8s.kind.cluster=lab") ${boxes.map(({ name }) => `echo ${name}`).join("; ") || ":"};;
"ps --all --filter label=io.x-k8s.kind.cluster "*) echo lab;;
"ps "*) :;;
"container inspect --format"*) echo running;;
"container inspect id-"*|"container inspect lab"*) cat "${fake.dir}/inspected";;
"cp "*) exit 1;;
"exec -i lab-"*) shift 3; exec "$@";;
*) :;;
esac`,
  );
}

const HA: readonly Box[] = [
  {
    name: "lab-external-load-balancer",
    role: "external-load-balancer",
    address: "172.18.0.2",
    port: "40001",
  },
  { name: "lab-worker", role: "worker", address: "172.18.0.5" },
  { name: "lab-control-plane2", address: "172.18.0.4", port: "40003" },
  { name: "lab-control-plane", address: "172.18.0.3", port: "40002" },
];

test("containers are parsed with control planes first, and the front is the load balancer", () => {
  const containers = parseContainers(inspected(HA));
  expect(containers.map(({ name, role }) => [name, role])).toEqual([
    ["lab-control-plane", "control-plane"],
    ["lab-control-plane2", "control-plane"],
    ["lab-worker", "worker"],
    ["lab-external-load-balancer", "load-balancer"],
  ]);
  expect(kindFrontUrl(containers)).toBe("https://127.0.0.1:40001");
  expect(kindFrontUrl(containers.filter(({ role }) => role !== "load-balancer"))).toBe(
    "https://127.0.0.1:40002",
  );
});

const repaired: string[] = [];
async function machines(
  boxes: readonly Box[],
  repairs = false,
): Promise<readonly (readonly [string, string])[]> {
  withContainers(boxes);
  const containers = await kindContainers("lab", never);
  const repair = repairs ? (what: string): void => void repaired.push(what) : null;
  const found = await kindMachines({ home, name: "lab", containers, repair }, never);
  return found.map(({ name, address }) => [name, address]);
}

test("the addresses of stopped and deleted nodes are remembered", async () => {
  await machines(HA);
  const stopped = HA.map((box) =>
    box.name === "lab-worker" ? { ...box, state: "exited", address: "" } : box,
  );
  expect(await machines(stopped)).toContainEqual(["lab-worker", "172.18.0.5"]);
  expect(await machines(HA.filter(({ name }) => name !== "lab-worker"))).toContainEqual([
    "lab-worker",
    "172.18.0.5",
  ]);
});

test("a new cluster with the same name is not mistaken for the old one", async () => {
  await machines(HA);
  const recreated = HA.filter(({ name }) => name !== "lab-worker").map((box) => ({
    ...box,
    id: `new-${box.name}`,
    address: `${box.address}0`,
  }));
  expect(await machines(recreated)).toEqual([
    ["lab-control-plane", "172.18.0.30"],
    ["lab-control-plane2", "172.18.0.40"],
  ]);
});

const SWAPS: Record<string, string> = { "172.18.0.3": "172.18.0.4", "172.18.0.4": "172.18.0.3" };
const SWAPPED = HA.map((box) => ({
  ...box,
  address: SWAPS[box.address ?? ""] ?? box.address ?? "",
}));

test("swapped control plane addresses are an error that explains how to restore them", async () => {
  await machines(HA);
  await expect(machines(SWAPPED)).rejects.toMatchObject({
    code: "TARGET_UNREACHABLE",
    message: expect.stringContaining("lab-control-plane has 172.18.0.4 (was 172.18.0.3)"),
    hint: expect.stringContaining("firedrill recover --target kind:lab --sweep"),
  });
});

test("repair stops all moved control planes before it starts any", async () => {
  await machines(HA);
  expect(await machines(SWAPPED, true)).toContainEqual(["lab-control-plane", "172.18.0.3"]);
  const changes = fake.calls().filter((call) => /^docker (?:stop|start)/.test(call));
  expect(changes).toEqual([
    "docker stop --time 30 lab-control-plane lab-control-plane2",
    "docker start lab-control-plane",
    "docker start lab-control-plane2",
  ]);
});

const at = (addresses: Readonly<Record<string, string>>): readonly Box[] =>
  HA.map((box) => {
    const address = addresses[box.name] ?? box.address ?? "";
    return address === "" ? { ...box, address, state: "exited" } : { ...box, address };
  });

test("containers on a control plane's address stop first and start last, a worker at its old address and the load balancer at any", async () => {
  await machines(HA);
  const round = at({
    "lab-control-plane": "172.18.0.6",
    "lab-worker": "172.18.0.3",
    "lab-control-plane2": "172.18.0.2",
    "lab-external-load-balancer": "172.18.0.4",
  });
  await machines(round, true);
  expect(fake.calls().filter((call) => /^docker (?:stop|start)/.test(call))).toEqual([
    "docker stop --time 30 lab-control-plane lab-control-plane2 lab-worker lab-external-load-balancer",
    "docker start lab-control-plane",
    "docker start lab-control-plane2",
    "docker start lab-worker",
    "docker start lab-external-load-balancer",
  ]);
});

test("a load balancer that lost its servers at a restart is named, on opening and after a repair", async () => {
  const withEnvoy = (boxes: readonly Box[], servers: string): void =>
    withContainers(
      boxes.map((box) =>
        box.name.endsWith("balancer") ? { ...box, image: "envoyproxy/envoy:v1.36.2" } : box,
      ),
      `"exec lab-external-load-balancer cat /home/envoy/cds.yaml") echo '${servers}';;`,
    );
  const read = async (repair: (() => void) | null) =>
    kindMachines(
      { home, name: "lab", containers: await kindContainers("lab", never), repair },
      never,
    );
  const lost = /has lost its API servers, .* kind 0\.32/;
  await machines(HA);
  withEnvoy(HA, "resources: []");
  await expect(openKind({ home, name: "lab" }, never)).rejects.toThrow(lost);
  const swapped = at({ "lab-control-plane": "172.18.0.4", "lab-control-plane2": "172.18.0.3" });
  withEnvoy(swapped, "resources: []");
  await expect(read(null)).rejects.toThrow(lost);
  await expect(read(() => undefined)).rejects.toThrow(lost);
  withEnvoy(swapped, "resources: [kube_apiservers]");
  await expect(read(null)).rejects.toThrow("Docker changed the node addresses");
});

test("a stopped control plane is restored only if a worker took its address", async () => {
  await machines(HA);
  const robbed = at({ "lab-control-plane": "", "lab-worker": "172.18.0.3" });
  await expect(machines(robbed)).rejects.toMatchObject({
    message: expect.stringContaining("lab-control-plane has no address"),
  });
  repaired.length = 0;
  await machines(robbed, true);
  expect(repaired).toEqual(["node lab-control-plane has its address 172.18.0.3 again"]);
  expect(fake.calls().filter((call) => /^docker (?:stop|start)/.test(call))).toEqual([
    "docker stop --time 30 lab-worker",
    "docker start lab-control-plane",
    "docker start lab-worker",
  ]);
  expect(await machines(at({ "lab-control-plane": "" }))).toContainEqual([
    "lab-control-plane",
    "172.18.0.3",
  ]);
});

test("a moved worker or sole control plane just has its new address recorded", async () => {
  await machines(HA);
  expect(
    await machines(
      HA.map((box) => (box.role === "worker" ? { ...box, address: "172.18.0.9" } : box)),
    ),
  ).toContainEqual(["lab-worker", "172.18.0.9"]);
  const one = { name: "lab-control-plane", id: "id-of-another-cluster", address: "172.18.0.3" };
  await machines([one]);
  expect(await machines([{ ...one, address: "172.18.0.8" }])).toEqual([
    ["lab-control-plane", "172.18.0.8"],
  ]);
  expect(readAddresses(home, "lab").map(({ address }) => address)).toEqual(["172.18.0.8"]);
});

const spec = {
  name: "lab",
  config: "ci-small",
  image: "kindest/node:v9.9.9",
  throwAway: true,
  onProgress: () => undefined,
} as const;
function configuration(): string {
  const file = join(home, "c.yaml");
  writeFileSync(file, "kind: Cluster\n");
  return file;
}

test("a cluster that does not come up leaves nothing behind", async () => {
  withContainers([], '"container inspect "*) echo "Error: No such container" >&2; exit 1;;');
  fake.add(
    "kind",
    'case "$1" in create) echo \'ERROR: failed to create cluster: failed to pull image "kindest/node:v9.9.9": x\' >&2; exit 1;; esac',
  );
  await expect(
    createKind({ ...spec, home, configFile: configuration() }, never),
  ).rejects.toMatchObject({
    message:
      'kind cluster "lab" did not come up: the node image kindest/node:v9.9.9 is not on this machine and could not be pulled',
  });
  expect(existsSync(kindDir(home, "lab"))).toBe(false);
  expect(
    fake
      .calls()
      .filter((call) => call.startsWith("kind"))
      .map((call) => call.split(" ")[1]),
  ).toEqual(["create", "delete"]);
  expect(fake.calls().find((call) => call.startsWith("kind create"))).toContain(
    `--kubeconfig ${home}/kind/lab/kubeconfig`,
  );
});

test("a name that is taken is refused before kind runs", async () => {
  withContainers(HA);
  fake.add("kind", "exit 1");
  await expect(
    checkKind({ ...spec, home, configFile: configuration() }, false, never),
  ).rejects.toMatchObject({
    code: "TARGET_EXISTS",
    message: expect.stringContaining("Firedrill did not create it"),
  });
  withContainers([]);
  await expect(
    checkKind({ ...spec, home, configFile: configuration() }, false, never),
  ).rejects.toMatchObject({
    code: "TARGET_EXISTS",
    message: expect.stringContaining('"lab-control-plane" is taken by a container'),
  });
  expect(fake.calls().filter((call) => call.startsWith("kind create"))).toEqual([]);
});

test("down refuses a cluster that Firedrill did not create unless forced", async () => {
  withContainers(HA);
  fake.add("kind", ":");
  await expect(destroyKind({ home, name: "lab", force: false }, never)).rejects.toMatchObject({
    code: "GUARD_REFUSED",
  });
  expect(fake.calls().filter((call) => call.startsWith("kind"))).toEqual([]);
  expect((await destroyKind({ home, name: "lab", force: true }, never)).stopped).toHaveLength(4);
  expect(
    fake.calls().filter((call) => call.startsWith("kind delete cluster --name lab")),
  ).toHaveLength(1);
});

test("a cluster recreated by someone else under the same name is not Firedrill's", async () => {
  writeRecord(home, {
    format: 1,
    name: "lab",
    createdAt: "",
    config: "ha",
    image: null,
    throwAway: true,
    complete: true,
    containers: ["old"],
  });
  withContainers(HA);
  fake.add("kind", ":");
  await expect(destroyKind({ home, name: "lab", force: false }, never)).rejects.toMatchObject({
    code: "GUARD_REFUSED",
  });
});

test("down stops the guardians of the cluster that it deletes", async () => {
  withContainers(HA);
  fake.add("kind", ":");
  const guardian = spawn("sleep", ["60"], { stdio: "ignore" });
  const ended = once(guardian, "exit");
  const pid = guardian.pid ?? 0;
  const holder = { pid, startTime: processStartTime(pid) ?? "" };
  const file = join(kindDir(home, "lab"), "dead-men", "one.json");
  mkdirSync(dirname(file), { recursive: true });
  writeGuardian(file, {
    id: "r/s1",
    afterMs: 60_000,
    ops: [],
    state: "armed",
    detail: "",
    armedAt: "",
    firedAt: null,
    holder,
  });
  await destroyKind({ home, name: "lab", force: true }, never);
  expect((await ended)[1]).toBe("SIGTERM");
});

test("down unpauses frozen containers, deletes them without kind, and removes the record", async () => {
  withContainers(HA.map((box) => (box.role === "worker" ? { ...box, state: "paused" } : box)));
  fake.add("kind", "exit 1");
  writeRecord(home, {
    format: 1,
    name: "lab",
    createdAt: "",
    config: "ha",
    image: null,
    throwAway: false,
    complete: true,
    containers: ["id-lab-worker"],
  });
  await destroyKind({ home, name: "lab", force: false }, never);
  expect(fake.calls()).toContain("docker unpause lab-worker");
  expect(fake.calls().at(-1)).toContain("docker rm --force --volumes id-lab-control-plane");
  expect(readRecord(home, "lab")).toBeNull();
});

test("down forgets a Firedrill cluster that was deleted externally", async () => {
  withContainers([]);
  writeRecord(home, {
    format: 1,
    name: "lab",
    createdAt: "",
    config: "ha",
    image: null,
    throwAway: false,
    complete: true,
    containers: ["id-lab-worker"],
  });
  expect((await destroyKind({ home, name: "lab", force: false }, never)).stopped).toEqual([]);
  await expect(destroyKind({ home, name: "lab", force: false }, never)).rejects.toMatchObject({
    code: "TARGET_UNKNOWN",
  });
});

test("opening an unknown name or another tool's cluster fails", async () => {
  withContainers([], '*"label=k3d.cluster=dev") echo abc;;');
  await expect(openKind({ home, name: "lap" }, never)).rejects.toMatchObject({
    code: "TARGET_UNKNOWN",
    message: 'there is no kind cluster "lap"',
    hint: expect.stringContaining('did you mean "lab"?'),
  });
  await expect(openKind({ home, name: "dev" }, never)).rejects.toMatchObject({
    code: "TARGET_UNKNOWN",
    message: expect.stringContaining('"dev" is a k3d cluster'),
  });
  await expect(openKind({ home, name: "../x" }, never)).rejects.toMatchObject({ code: "USAGE" });
});

test("a cluster is listed as deleted only if docker says so", async () => {
  mkdirSync(kindDir(home, "lab"), { recursive: true });
  writeRecord(home, {
    format: 1,
    name: "lab",
    createdAt: "",
    config: "ha",
    image: null,
    throwAway: false,
    complete: true,
    containers: [],
  });
  fake.add("docker", "exit 0");
  expect(await listKind(home, never)).toMatchObject([{ there: false }]);
  fake.add("docker", "echo Cannot connect to the Docker daemon >&2; exit 1");
  expect(await listKind(home, never)).toMatchObject([{ there: true, unchecked: true }]);
});
