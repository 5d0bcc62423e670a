import { expect, test } from "vitest";
import { compareCronJobs } from "./changed-cron-jobs.ts";

const metadata = (name: string, version = "1") => ({
  name,
  namespace: "shop",
  labels: { version },
});

function release({ image = "a", setting = "a", password = "a", other = "a", label = "1" }) {
  const envFrom = [{ configMapRef: { name: "settings", optional: true } }];
  const volumes = [{ name: "login", secret: { secretName: "login" } }];
  const template = { spec: { containers: [{ image, envFrom }], volumes } };
  const spec = { jobTemplate: { spec: { template } } };
  return [
    { apiVersion: "batch/v1", kind: "CronJob", metadata: metadata("report", label), spec },
    {
      apiVersion: "v1",
      kind: "ConfigMap",
      metadata: metadata("settings", label),
      data: { setting },
    },
    { apiVersion: "v1", kind: "Secret", metadata: metadata("login"), stringData: { password } },
    { apiVersion: "v1", kind: "ConfigMap", metadata: metadata("login"), data: { other } },
    {
      apiVersion: "example.test/v1",
      kind: "CronJob",
      metadata: metadata("alike"),
      spec: { other },
    },
  ];
}

test.each([
  [{ image: "b" }, [[]]],
  [{ setting: "b" }, [[{ kind: "ConfigMap", name: "shop/settings" }]]],
  [{ password: "b" }, [[{ kind: "Secret", name: "shop/login" }]]],
  [{ other: "b", label: "2" }, []],
])("a release with %j changes these CronJobs and inputs: %j", (change, inputs) => {
  expect(compareCronJobs(release({}), release(change)).map((each) => each.inputs)).toEqual(inputs);
});

test("a CronJob that comes or goes is a change", () => {
  expect(compareCronJobs([], release({}))).toMatchObject([{ name: "shop/report", old: undefined }]);
  expect(compareCronJobs(release({}), [])).toMatchObject([{ name: "shop/report", now: undefined }]);
});
