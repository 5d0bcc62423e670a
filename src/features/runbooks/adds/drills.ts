import type { Drill } from "../../../core/drill.ts";
import { etcdClusterDamage } from "../drills/etcd-cluster-damage/index.ts";
import { etcdMemberDamage } from "../drills/etcd-member-damage/index.ts";

export const drills: readonly Drill[] = [etcdClusterDamage, etcdMemberDamage];
