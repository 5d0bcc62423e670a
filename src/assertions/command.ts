import { z } from "zod";
import { defineAssertion } from "../core/assertion.ts";
import { duration } from "../core/fields.ts";
import { commandExit } from "../core/operations/commands.ts";
import { recordField } from "../core/records/recorded.ts";
import { inheritField, inheritKubeconfig } from "../core/target/surroundings.ts";
import { type Message, say } from "../text/say.ts";

/** Runs a user-supplied command as a check. */
export const command = defineAssertion({
  id: "command",
  title: "A command of yours agrees",
  summary:
    "Runs a program with its arguments on the runner's machine, never through a shell, and compares its exit code.",
  needs: ["command"],
  params: z.strictObject({
    argv: z
      .array(z.string())
      .min(1)
      .meta({ examples: [["./smoke-test.sh"]] })
      .describe("The program and its arguments, one list entry each. It must not change anything."),
    exitCode: z.int().min(0).max(255).default(0).describe("The expected exit code."),
    expects: z
      .string()
      .min(1)
      .optional()
      .describe("What the program checks, in words. Results show this instead of the command."),
    timeout: duration().prefault("30s").describe("Time limit for the program."),
    inheritKubeconfig,
  }),
  takesMs: ({ timeout }) => timeout,
  check: async ({ target, signal }, params) => {
    const { argv, exitCode, expects, timeout, inheritKubeconfig: inherit } = params;
    const code = await commandExit(
      target,
      { argv, timeoutMs: timeout, ...inheritField(inherit) },
      signal,
    );
    const program = expects === undefined ? argv.join(" ") : (argv[0] ?? "");
    const seen: Message =
      code === null
        ? say`"${program}" was killed by a signal`
        : say`"${program}" ended with exit code ${String(code)}`;
    const ok = code === exitCode;
    if (expects !== undefined)
      return {
        ok,
        ...recordField("observed", ok ? say`${expects}` : say`${seen}; make sure that ${expects}`),
      };
    return {
      ok,
      ...recordField("observed", ok ? seen : say`${seen}, ${String(exitCode)} expected`),
    };
  },
});
