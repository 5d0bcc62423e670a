import { kubeadm } from "./kubeadm/index.ts";

/** The one place to register a distribution. */
export const LAYOUTS = { kubeadm } as const;
