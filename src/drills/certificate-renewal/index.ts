import { z } from "zod";
import { defineDrill } from "../../core/drill.ts";
import { asFingerprint } from "../shared/as-fingerprint.ts";
import { chooseControlPlane, controlPlaneNode } from "../shared/certified-node.ts";
import { restart, waitServed } from "../shared/restart-certified.ts";
import { proveRenewed, type RenewalFingerprint, readRenewal } from "./prove.ts";

/**
 * Renews all certificates of a control plane node with the distribution's own command, until the
 * new ones are served.
 */
export const certificateRenewal = defineDrill({
  id: "certificate-renewal",
  scenario: "change",
  title: "Renew a node's certificates",
  summary:
    "Renews the certificates on one control plane node, with `kubeadm certs renew all` or, on k3s and RKE2, `certificate rotate`. Then restarts that node's etcd, API server, controller manager and scheduler. Shows whether the procedure works, and how many days each certificate has left. With a single control plane node, the API is down for up to a minute.",
  needs: ["kube", "etcd", "etcdProcess", "certificates"],
  blastRadius: "member",
  goal: "come-back",
  params: z.strictObject({
    node: controlPlaneNode(),
  }),
  effect:
    "Every renewed certificate has a new serial number, the API server and etcd serve the new certificates, and each process has restarted.",
  undoes:
    "Restores the original certificates and kubeconfigs byte for byte, kills and restarts the same processes, and waits until the original certificates are served.",
  proveAfter: "break",
  proves: "state",
  // Four processes restart in sequence, each with its own wait.
  effectWithinMs: 120_000,
  prepare: (context, { node }) => chooseControlPlane(context, node),
  plan: (state) => {
    const { node, tag, etcd, servers, controllers, withoutEtcd, served, certificates, rotation } =
      state;
    return {
      breaks: [
        { op: "pki.copyAside", node, tag },
        { op: "pki.renew", node },
        ...restart(state, "term"),
      ],
      recovers: [],
      undo: [
        { op: "pki.bringBack", node, tag },
        ...restart(state, "kill"),
        ...waitServed(node, served),
      ],
      // On kind, a static pod's third restart within ten minutes takes up to 45 s. The four
      // processes wait for each other, so serving the old certificates again can take 75 s.
      undoWithinMs: 300_000,
      cleanup: [],
      membersDown: etcd === null ? [] : [etcd],
      componentsDown: [
        ...new Set([...servers, ...withoutEtcd, ...controllers, ...(state.along ?? [])]),
      ],
      output: { node, rotation, certificates },
    };
  },
  fingerprint: (context, state) => readRenewal(context, state),
  prove: (before, after, state) =>
    proveRenewed(
      asFingerprint<RenewalFingerprint>(before),
      asFingerprint<RenewalFingerprint>(after),
      state,
    ),
});
