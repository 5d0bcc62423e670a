import { memberDown } from "../shared/member-down.ts";

/** Stops a member gracefully, as an upgrade or reboot does. */
export const etcdMemberStop = memberDown({
  id: "etcd-member-stop",
  title: "Stop an etcd member gracefully",
  summary:
    "Ends the member's process with SIGTERM and keeps it down. A leader hands over first, so clients should hardly notice; shows that planned work on one machine is safe. An API server that is bound to this member alone goes with it.",
  how: "term",
});
