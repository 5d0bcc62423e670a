import { expect, test } from "vitest";
import type { SavedPlan } from "../../app/plan/plan-file.ts";
import { describeRequest, isPlanRequest, type PlanRequest } from "../../app/plan/plan-request.ts";
import { parseOptions } from "../command.ts";
import { help } from "../commands/run.ts";
import { setFlags } from "../parse-flags.ts";
import { targetOverrides, targetRequest } from "../target-flags.ts";
import { addPlanned } from "./planned-options.ts";

const parse = (line: string) => parseOptions(help, line.split(" "));

function plan(line: string): PlanRequest {
  const options = parse(line);
  const named = { playbooks: options.positionals, set: setFlags(options) };
  return describeRequest(named, targetRequest(options), targetOverrides(options));
}

function run(request: PlanRequest | undefined, line = "--plan p.json") {
  return addPlanned(help, parse(line), { request } as SavedPlan);
}

test.each([
  "--target cluster:prod --set hold=5s --set paths=web=/ my.yaml",
  "--target cluster --context arn:aws:eks:eu-west-1:1:cluster/shop my.yaml",
  "--site main=cluster:a --site standby=cluster:b my.yaml",
  "--target kind --config single my.yaml",
  "--members 5 --with kubernetes my.yaml",
])("a plan made with %s needs no other argument", (line) => {
  const [planned, ran] = [parse(line), run(plan(line))];
  expect(ran.positionals).toEqual(["my.yaml"]);
  for (const read of [targetRequest, targetOverrides, setFlags])
    expect(read(ran)).toEqual(read(planned));
});

test("the command's own target, values and switches win", () => {
  const request = plan("--target kind --config single --set hold=5s --set rto=9s my.yaml");
  const ran = run(request, "--plan p.json -q --target local:lab --set hold=1s");
  expect([ran.text("target"), ran.text("config"), ran.on("quiet")]).toEqual([
    "local:lab",
    undefined,
    true,
  ]);
  expect(setFlags(ran)).toEqual({ hold: "1s", rto: "9s" });
});

test("another playbook doesn't get the planned parameters", () => {
  const ran = run(plan("--set hold=5s my.yaml"), "--plan p.json other.yaml");
  expect([ran.positionals, setFlags(ran)]).toEqual([["other.yaml"], {}]);
});

test("an edited plan can't add other flags", () => {
  const where = { image: "theirs", "config-file": "theirs.yaml" } as PlanRequest["where"];
  const ran = run({ playbooks: ["--keep"], set: {}, where });
  expect(ran.inOrder.map(({ flag }) => flag)).toEqual(["plan"]);
  expect(isPlanRequest({ playbooks: [1], set: {}, where: {} })).toBe(false);
});

test("an older plan, or one from standard input, names no playbook", () => {
  expect(run(undefined).positionals).toEqual([]);
  expect(run(plan("-")).positionals).toEqual([]);
});
