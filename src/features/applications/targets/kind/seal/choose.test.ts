import { expect, test } from "vitest";
import type { DeploySpec, SealChoice } from "../../../../../core/application/deploy.ts";
import { errorAndAdvice, type FiredrillError } from "../../../../../core/errors.ts";
import { messageText } from "../../../../../text/say.ts";
import { chooseKeptSeal, chooseSeal } from "./choose.ts";

const IMAGES: DeploySpec = { sources: [], images: ["shop:dev"], withinMs: null };
const CHART: DeploySpec = {
  ...IMAGES,
  sources: [{ path: "chart", namespace: null, release: null, values: [], set: [] }],
};
const [CLOSED, API] = [{ allowedHosts: [] }, { allowedHosts: ["api.acme.test:443"] }];

test.each<[string, DeploySpec, SealChoice]>([
  ["a chart", CHART, CLOSED],
  ["stand-ins", { ...IMAGES, standIns: ["stand-ins"] }, CLOSED],
  ["an allowed host", { ...CHART, seal: API }, API],
  ["--unsealed", { ...CHART, seal: null }, null],
  ["only images", IMAGES, undefined],
])("the seal of a new cluster with %s", (_name, spec, seal) => {
  expect(chooseSeal(spec)).toEqual(seal);
});

test.each<[string, DeploySpec, SealChoice, SealChoice]>([
  ["remembers its allowed hosts", CHART, API, API],
  ["remembers --unsealed", CHART, null, null],
  ["takes other allowed hosts", { ...CHART, seal: CLOSED }, API, CLOSED],
  ["without a seal takes --unsealed", { ...CHART, seal: null }, undefined, null],
  ["without a seal takes images", IMAGES, undefined, undefined],
])("a kept cluster %s", (_name, spec, kept, seal) => {
  expect(chooseKeptSeal(spec, kept, "lab")).toEqual(seal);
});

test.each<[string, DeploySpec, SealChoice]>([
  ["a chart, if it has neither a seal nor --unsealed", CHART, undefined],
  ["a late seal", { ...CHART, seal: API }, null],
  ["to lift its seal", { ...CHART, seal: null }, CLOSED],
])("a kept cluster refuses %s", (_name, spec, kept) => {
  expect(() => chooseKeptSeal(spec, kept, "lab")).toThrow(
    expect.toSatisfy(
      (error: FiredrillError) =>
        error.code === "GUARD_REFUSED" && messageText(errorAndAdvice(error)).includes("--unsealed"),
    ),
  );
});
