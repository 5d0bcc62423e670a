// kubeadm's certificates: /etc/kubernetes/pki and the kubeconfigs beside it.
import { z } from "zod";
import { say } from "../../text/say.ts";
import { node, operation, tag } from "./define.ts";
import { hasResidue } from "./undone.ts";

export const certificateOperations = [
  operation("pki.copyAside", {
    role: "change",
    data: { node, tag },
    permissions: null,
    part: null,
    procedure: true,
  }),
  operation("pki.renew", {
    role: "change",
    data: { node },
    permissions: null,
    part: "certificates",
    procedure: true,
  }),
  /**
   * Re-signs the API server's certificate with the same CA and expired dates. Refuses unless a copy
   * exists under this tag.
   */
  operation("pki.expire", {
    role: "fault",
    data: { node, tag, serial: z.string().regex(/^[1-7][0-9A-F]{15}$/) },
    permissions: null,
    part: null,
    fault: (op) => say`the API server's certificate on ${op.node} expired`,
  }),
  /** Restores the copy byte for byte, with modes and owners. Does nothing if there is no copy. */
  operation("pki.bringBack", {
    role: "undo",
    needsRestart: true,
    data: { node, tag },
    permissions: null,
    procedure: true,
    undone: {
      place: "machine",
      problems: (op, observed) =>
        hasResidue(observed, "pki-aside", { node: op.node, tag: op.tag })
          ? [say`the original certificates of ${op.node} have not been restored`]
          : [],
    },
  }),
  operation("pki.discardAside", {
    role: "change",
    data: { node, tag },
    permissions: null,
    part: null,
    procedure: true,
  }),
  /** Waits until the servers on a node present these certificates, named as in NodeCertificate. */
  operation("wait.served", {
    role: "wait",
    data: {
      node,
      certificates: z
        .array(z.strictObject({ name: z.string().min(1), serial: z.string().min(1) }))
        .min(1),
    },
    permissions: null,
  }),
] as const;
