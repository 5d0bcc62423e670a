// The kinds of Kubernetes objects whose number can halve overnight in a healthy cluster.

const VOLATILE = [
  // Kubernetes derives these from other objects.
  "pod|endpoint|endpointslice|replicaset|controllerrevision|event|(master|peerserver)?lease",
  // These come and go with nodes and pods.
  "(csi)?node|minion|nodeclaim|machine|cilium(endpoint|endpointslice|identit(y|ies)|node)",
  "volumeattachment|csistoragecapacit(y|ies)|resource(claim|slice)",
  // Finished work and scanners' results, which are pruned in bulk.
  String.raw`job|workflow|workflowtaskresult|\w+(run|report|request)`,
  "volumesnapshot(content)?|podvolume(backup|restore)|data(up|down)load|etcdsnapshotfile",
];
const VOLATILE_KIND = new RegExp(String.raw`^(${VOLATILE.join("|")})s?(\.|$)`, "i");

/** `kind` is written as "Job", "jobs" or "jobs.batch". */
export function isVolatileKind(kind: string): boolean {
  return VOLATILE_KIND.test(kind);
}
