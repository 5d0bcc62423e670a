import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { scratchFolder } from "../../../test/support/scratch-folder.ts";
import { refusedError } from "../../clients/kube/errors.ts";
import { kubeconfigText } from "../../clients/kube/kubeconfig-text.ts";
import { kubeAccess } from "./open.ts";
import type { FirstRead } from "./read-state.ts";

const FRONT = "https://127.0.0.1:1";

/** The way to the API after a first read that was answered with this status. */
async function accessAfter(status: number, front: string = FRONT) {
  const kubeconfig = join(scratchFolder(), "kubeconfig");
  const keys = { ca: "YQ==", cert: "YQ==", key: "YQ==" };
  writeFileSync(
    kubeconfig,
    kubeconfigText({ name: "k3s", server: FRONT, serverName: "localhost", ...keys }),
  );
  const permission = { verb: "list", resource: "nodes", namespace: null };
  const apiProblem = refusedError(
    { verb: "list", what: "nodes", server: null, permission },
    { status, retryAfter: undefined, body: "apiserver disabled" },
    null,
  );
  const firstRead = { front, api: null, apiProblem, machines: [{}] } as unknown as FirstRead;
  return {
    kubeconfig,
    access: await kubeAccess({ kube: { kubeconfig, context: null } }, firstRead),
  };
}

test.each([429, 500, 503])("an API that answers %i keeps the user's kubeconfig", async (status) => {
  const { kubeconfig, access } = await accessAfter(status);
  expect(access).toEqual({ kubeconfig, context: null, front: FRONT });
});

test("a node's kubeconfig replaces a refused one, and takes over the front's name", async () => {
  expect((await accessAfter(401)).access).toMatchObject({
    kubeconfig: null,
    serverName: "localhost",
  });
  expect((await accessAfter(401, "https://127.0.0.1:2")).access?.serverName).toBeNull();
});
