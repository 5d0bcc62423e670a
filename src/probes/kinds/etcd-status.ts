import { z } from "zod";
import { defineProbe, type ProbeKind } from "../../core/probe.ts";
import { say } from "../../text/say.ts";

/** Each member's own health. */
export const etcdStatus: ProbeKind = defineProbe({
  id: "etcd-status",
  title: "etcd member status",
  summary:
    "Requests each member's status. A sample succeeds if the member responds, is a voter and has a leader.",
  needs: ["etcd"],
  rows: "per-member",
  traits: { measures: "internals", answeredBy: "etcd", label: say`etcd status calls` },
  params: z.strictObject({}),
});
