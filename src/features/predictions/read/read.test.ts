import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { afterAll, describe, expect, test } from "vitest";
import { stringify } from "yaml";
import {
  node,
  pods,
  staticPod,
  toList,
  volume,
  ZONE,
} from "../../../../test/support/saved-cluster.ts";
import { tempFiles } from "../../../../test/support/temp-files.ts";
import { listGaps } from "../assumptions.ts";
import { indexCluster } from "../index-cluster.ts";
import { readFromApi } from "./from-api.ts";
import { readFromFiles } from "./from-file.ts";
import { listPath, PREDICT_PERMISSIONS, RESOURCES } from "./kinds.ts";

const dir = mkdtempSync(join(tmpdir(), "predict-"));
afterAll(() => rmSync(dir, { recursive: true }));
const { signal } = new AbortController();

const [NODES, PODS] = [[node("a1", "a"), node("b1", "b")], pods("web", ["a1", "b1"])];
const json = (list: object) => `${JSON.stringify(list, null, 4)}\n`;
const yaml = (list: object) => stringify(list, { indentSeq: false, aliasDuplicateObjects: false });
const powerShell = (text: string) =>
  Buffer.from(`\ufeff${text.replaceAll("\n", "\r\n")}`, "utf16le");

function read(content: string | Buffer) {
  writeFileSync(join(dir, "saved"), content);
  return readFromFiles(dir, ["saved"]);
}

describe("a file", () => {
  const whole = toList(NODES, PODS);
  test.each([
    ["YAML", yaml(whole)],
    ["JSON from PowerShell", powerShell(json(whole))],
    ["YAML from PowerShell", powerShell(yaml(whole))],
    ["appended JSON", json(toList(NODES)) + json(toList(PODS)) + json(toList(PODS))],
    ["appended YAML", yaml(toList(NODES)) + yaml(toList([])) + yaml(toList(PODS))],
    ["gzip", gzipSync(json(whole))],
    ["a JSON array", json(whole.items)],
    ["JSON after a warning", `Warning: deprecated\n${json(whole)}`],
    [
      "a dump with logs",
      `${json(toList(PODS))}==== START logs for a ====\n{\n==== END logs for a ====\n${json(toList(NODES))}`,
    ],
    ["YAML documents", [...NODES, ...PODS].map(yaml).join("---\n")],
    ["YAML with indented items", stringify(whole)],
  ])("in %s reads like JSON", (_name, content) => {
    const expected = read(json(whole));
    expect(expected.objects.pods).toHaveLength(2);
    expect(read(content)).toEqual(expected);
  });

  test.each([json, yaml])("that is cut short anywhere is refused", (print) => {
    const text = print(whole);
    for (let end = 0; end < text.lastIndexOf("List") - 8; end += 23)
      expect(() => read(text.slice(0, end)), `at ${end}`).toThrow(/cut short|it has no/);
  });

  test("with a field of the wrong type names the object", () => {
    expect(() => read(json(toList(NODES, pods("web", ["a1"], { volumes: 3 }))))).toThrow(
      'Pod "web-abc-0"',
    );
  });

  test("loses everything that scheduling doesn't need", () => {
    const secret = "opensesame";
    const containers = [
      {
        name: secret,
        image: secret,
        command: [secret],
        args: [secret],
        env: [{ name: "A", value: secret }],
      },
    ];
    const [pod] = pods("web", ["a1"], {
      containers,
      initContainers: containers,
      volumes: [{ name: secret, secret: { secretName: secret } }],
    });
    const annotated = { ...pod, metadata: { ...pod?.metadata, annotations: { secret } } };
    const csi = { driver: "disk", volumeHandle: "1", volumeAttributes: { secret } };
    const manager = staticPod("kube-controller-manager", "a1", [
      `--token=${secret}`,
      "--node-eviction-rate=1",
    ]);
    const server = staticPod("kube-apiserver", "a1", [
      "--etcd-servers",
      `https://user:${secret}@[fd00::1]:2379/${secret},https://etcd:2379`,
    ]);
    const { objects } = read(
      json(toList(NODES, annotated, manager, server, volume("data", ZONE, "a", { csi }))),
    );
    expect(objects.pods.map(({ flags, etcdHosts }) => flags ?? etcdHosts)).toEqual([
      undefined,
      { "node-eviction-rate": "1" },
      ["fd00::1", "etcd"],
    ]);
    expect(JSON.stringify(objects)).not.toContain(secret);
  });
});

describe("a bundle", () => {
  const files = {
    "b/nodes.json": json(toList(NODES)),
    "b/pods/shop.yaml": yaml(toList(PODS)),
    "b/pods/web.log": "{",
    "b/metrics.json": "{",
  };
  const system = (uid: string) =>
    json({ apiVersion: "v1", kind: "Namespace", metadata: { name: "kube-system", uid } });

  test.each(["b", "b/", ".", "b/*", "b/**/*.{json,yaml}"])(
    "is read as %s, and names what it left out",
    (name) => {
      const snapshot = readFromFiles(tempFiles(files), [name]);
      expect(snapshot.objects).toEqual(read(json(toList(NODES, PODS))).objects);
      expect(JSON.stringify(listGaps(snapshot))).toContain("b/metrics.json");
    },
  );

  test.each([
    ["b", "cut short", { "b/more.json": json(toList(PODS)).slice(0, 200) }],
    ["b", "another cluster", { "b/one.json": system("1"), "b/two.json": system("2") }],
    ["b/pods", "no nodes, only Pod", {}],
    ["c/*", "matches no file", {}],
    ["b.tar.gz", "an archive", { "b.tar.gz": "" }],
    ["x", "a table", { x: "NAME   READY\nweb    1/1\n" }],
    ["x", "a kubeconfig", { x: "apiVersion: v1\nclusters: []\ncontexts: []\n" }],
  ])("%s is refused: %s", (name, why, more) => {
    expect(() => readFromFiles(tempFiles({ ...files, ...more }), [name])).toThrow(why);
  });
});

describe("a cluster", () => {
  function serve(answers: Record<string, object | number>, asked: string[] = []) {
    const all = {
      "/api/v1/nodes": { items: NODES },
      "/api/v1/pods": { items: PODS },
      ...answers,
    } as typeof answers;
    const raw = async (path: string) => {
      asked.push(path);
      const answer = all[path.replace(/\?.*/, "")] ?? 404;
      return typeof answer === "number"
        ? { status: answer, body: "" }
        : { status: 200, body: JSON.stringify(answer) };
    };
    return readFromApi({ raw }, signal);
  }

  test("beyond the limit is refused before it is listed", async () => {
    const asked: string[] = [];
    const large = { items: [PODS[0]], metadata: { remainingItemCount: 60_000 } };
    await expect(serve({ "/api/v1/pods": large }, asked)).rejects.toThrow(/60\s001 pods/);
    expect(asked.filter((path) => !path.endsWith("?limit=1"))).toEqual([]);
  });

  test("whose pods are forbidden is an error, and never an empty answer", async () => {
    await expect(serve({ "/api/v1/pods": 403 })).rejects.toMatchObject({ code: "KUBE_FORBIDDEN" });
  });

  test("whose volumes are forbidden leaves only their pods in doubt", async () => {
    const db = pods("db", ["a1"], {
      volumes: [{ name: "data", persistentVolumeClaim: { claimName: "data" } }],
    });
    const snapshot = await serve({
      "/api/v1/pods": { items: [...PODS, ...db] },
      [listPath("persistentvolumes")]: 403,
    });
    const { objects } = indexCluster(snapshot, "1.34.0");
    expect(objects.pods.map(({ doubt }) => doubt !== null)).toEqual([false, false, true]);
    expect(JSON.stringify(listGaps(snapshot))).toContain("persistentvolumes");
  });

  test("that lost a node while it was read names that node's pods", async () => {
    const snapshot = await serve({ "/api/v1/nodes": { items: NODES.slice(1) } });
    expect(indexCluster(snapshot, "1.34.0").objects.pods).toHaveLength(1);
    expect(JSON.stringify(listGaps(snapshot))).toContain("shop/deployment/web");
  });

  test("needs a role that only reads, and no Secrets", () => {
    expect(new Set(PREDICT_PERMISSIONS.flatMap(({ verbs }) => verbs))).toEqual(
      new Set(["list", "watch", "get"]),
    );
    expect(
      PREDICT_PERMISSIONS.filter(({ name }) => name === undefined).map(({ on }) => on),
    ).toEqual([...RESOURCES, "pods"]);
    expect(RESOURCES).not.toContain("secrets");
  });
});
