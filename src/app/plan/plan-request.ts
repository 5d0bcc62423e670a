// The playbook, parameters and target that a plan was made for, so that its run needn't name them
// again. The digest doesn't cover these fields. It covers what they select, so a run is refused if
// an edit makes them select another playbook, value or cluster.
import type { TargetOverrides } from "../../core/target/target-type.ts";
import { isObject } from "../../util/json.ts";
import type { TargetRequest } from "../target/use-target.ts";

/** A plan may come from another person, so it never chooses a config file or a node image. */
export const TARGET_FLAGS = ["target", "context", "members", "with", "config"] as const;

export interface PlanRequest {
  /** Paths are relative to the planner's folder. */
  readonly playbooks: readonly string[];
  readonly set: Readonly<Record<string, string>>;
  /** The values of the flags that chose the target. */
  readonly where: Readonly<Partial<Record<(typeof TARGET_FLAGS)[number], string>>>;
}

export function describeRequest(
  { playbooks, set }: Pick<PlanRequest, "playbooks" | "set">,
  { type, name, context }: TargetRequest,
  { members, withKubernetes, config }: TargetOverrides,
): PlanRequest {
  const isNamed = name !== null && context === undefined;
  return {
    playbooks: playbooks.filter((each) => each !== "-"),
    set,
    where: {
      ...(type !== null && { target: isNamed ? `${type}:${name}` : type }),
      ...(context !== undefined && { context }),
      ...(members !== undefined && { members: String(members) }),
      ...(withKubernetes === true && { with: "kubernetes" }),
      ...(config !== undefined && { config }),
    },
  };
}

export function isPlanRequest(value: unknown): value is PlanRequest {
  if (!isObject(value)) return false;
  const { playbooks, set, where } = value;
  return (
    Array.isArray(playbooks) &&
    isObject(set) &&
    isObject(where) &&
    [...playbooks, ...Object.values(set), ...Object.values(where)].every(
      (each) => typeof each === "string",
    )
  );
}
