export type NodeFault = "lose" | "drain";
