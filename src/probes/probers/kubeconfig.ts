import { openKube } from "../../clients/kube/client.ts";
import { readKubeconfig } from "../../clients/kube/config.ts";
import { type OpenKube, shotWithin } from "./kube-sample.ts";
import { httpShot, type Shooter, type ShotContext } from "./prober.ts";

/** Everybody who is logged in may read this (the role system:discovery), and nobody else. */
const KNOWN_ONLY = "/api";

/** Logs in with a kubeconfig that is none of the target's. */
export function kubeconfigShots(shot: ShotContext, open: OpenKube = openKube): Shooter {
  const { file, context } = shot.params;
  const named = { kubeconfig: String(file), context: typeof context === "string" ? context : null };
  let kube: ReturnType<OpenKube> | null = null;
  return {
    fire: () =>
      shotWithin(`GET ${KNOWN_ONLY}`, shot, async ({ leftMs, signal }) => {
        const { server } = await readKubeconfig(named);
        kube ??= open({ ...named, servers: [], front: server });
        const { status } = await kube.raw(KNOWN_ONLY, { deadlineMs: leftMs() }, signal);
        return httpShot(shot, KNOWN_ONLY, status);
      }),
    [Symbol.dispose]: () => kube?.[Symbol.dispose](),
  };
}
