import type { Component, ControlPlaneRole } from "../processes.ts";

export interface StaticPod extends Component {
  readonly role: ControlPlaneRole;
  /** File name in the manifests folder. */
  readonly manifest: string;
}
