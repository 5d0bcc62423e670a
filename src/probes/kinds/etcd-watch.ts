import { z } from "zod";
import { defineProbe, type ProbeKind } from "../../core/probe.ts";
import { say } from "../../text/say.ts";

export const etcdWatch: ProbeKind = defineProbe({
  id: "etcd-watch",
  title: "etcd watch delivery",
  summary:
    "Writes a key through any member and waits until a watch on each member delivers it. Fails when the write does, or when the watch stays silent.",
  needs: ["etcd"],
  writes: 1,
  rows: "per-member",
  traits: { measures: "other", answeredBy: "etcd", label: say`etcd watches` },
  params: z.strictObject({}),
});
