import { z } from "zod";
import { defineDrill } from "../../core/drill.ts";
import { duration } from "../../core/fields.ts";
import { readYesOrNo } from "../../core/operations/answer.ts";
import { recordField } from "../../core/records/recorded.ts";
import { say } from "../../text/say.ts";
import { isObject, type Json } from "../../util/json.ts";
import { unproved } from "../shared/unproved.ts";

/** Asks an operator to do something and records the answer. */
export const manual = defineDrill({
  id: "manual",
  title: "Have a person do something",
  summary:
    "Shows a prompt, times how long the person takes, and records the answer as evidence. For steps that a machine cannot or should not take: pulling a cable, calling the provider, following the runbook as written.",
  needs: ["operator"],
  blastRadius: "minority",
  addsObjects: true,
  params: z.strictObject({
    prompt: z
      .string()
      .min(1)
      .meta({ examples: ["Unplug the uplink of rack 2, and answer when it is out."] })
      .describe("What the person is asked to do, and what to answer when it is done."),
    undo: z
      .string()
      .min(1)
      .optional()
      .describe("The prompt that asks the person to undo the step."),
    takesDown: z
      .array(z.string().min(1))
      .default([])
      .describe(
        "Names of the etcd members that the command takes down, so that guards can count them.",
      ),
    timeout: duration().prefault("30m").describe("Time limit for the response."),
  }),
  effect:
    "The person's answer begins with yes. Firedrill asks again until it begins with yes or no.",
  undoes: "Asks the person to undo the step, if the playbook has a prompt for that.",
  proveAfter: "break",
  proves: "event",
  prepare: async () => ({}),
  plan: (_state, { prompt, undo, takesDown, timeout }) => ({
    breaks: [{ op: "manual.prompt", text: prompt, timeoutMs: timeout }],
    recovers: [],
    undo: undo === undefined ? [] : [{ op: "manual.prompt", text: undo, timeoutMs: timeout }],
    cleanup: [],
    membersDown: takesDown,
  }),
  fingerprint: async () => null,
  prove: (_before, _after, _state, evidence) => {
    const answer = extractAnswer(evidence[0]);
    if (answer === undefined || answer === "") return unproved(say`no reply`);
    const refused = readYesOrNo(answer) !== true;
    return {
      proved: !refused,
      ...recordField(
        "because",
        refused ? say`the person answered "${answer}"` : say`the person confirmed: "${answer}"`,
      ),
    };
  },
});

function extractAnswer(evidence: Json | undefined): string | undefined {
  const answer = isObject(evidence) ? evidence["answer"] : evidence;
  return typeof answer === "string" ? answer.trim() : undefined;
}
