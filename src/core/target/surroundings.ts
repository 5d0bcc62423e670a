import { z } from "zod";

/** What a command of the user's finds around it, as data: the same for whoever carries it out, in a run, by a timer, or later in `recover`. */
export const surroundingsSchema = z.strictObject({
  /** The folder it runs in, absolute. */
  folder: z.string().min(1),
  /**
   * Null: the kubeconfig of the target, found again by whoever carries the command out. Else that of the shell which started the run: absolute files,
   * as KUBECONFIG lists them; empty when there was none.
   */
  kubeconfig: z.string().nullable(),
  /** PATH of the run. Whoever carries the command out looks here first, then on a PATH of their own. */
  path: z.string(),
  /** FIREDRILL_… variables that tell a script what it is part of. */
  variables: z.record(z.string(), z.string()),
});
export type Surroundings = z.output<typeof surroundingsSchema>;

/** The parameter of a drill or an assertion that runs a command. */
export const inheritKubeconfig: z.ZodDefault<z.ZodBoolean> = z
  .boolean()
  .default(false)
  .describe("Use the kubeconfig of the shell that starts Firedrill. By default `kubectl`, `helm` and the like talk to the run's target.");

/** The same as an operation records it. */
export function inherited(inherit: boolean): { readonly inheritKubeconfig?: true } {
  return inherit ? { inheritKubeconfig: true } : {};
}

/** The surroundings of all commands of one run, and what they are with the kubeconfig of the shell. */
export interface RunSurroundings {
  readonly own: Surroundings;
  readonly shellKubeconfig: string;
}
