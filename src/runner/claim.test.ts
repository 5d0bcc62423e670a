// The claim guard records English text and the message from which Chinese is rendered.
import { expect, test } from "vitest";
import { createError } from "../core/errors.ts";
import { recordedText, recordField } from "../core/records/recorded.ts";
import type { Claim, Precautions } from "../core/target/precautions.ts";
import { CHINESE } from "../text/languages.ts";
import { messageText, say } from "../text/say.ts";
import { resourceStack } from "../util/resource-stack.ts";
import { claimCluster } from "./claim.ts";

async function claimGuard(
  claim: () => Promise<Claim>,
): Promise<readonly [ok: boolean, english: string, chinese: string]> {
  await using held = resourceStack();
  const precautions = { claim } as unknown as Precautions;
  const [finding] = await claimCluster(
    { precautions },
    { run: "r2", operator: "ada", drill: "x" },
    held,
    new AbortController().signal,
  );
  if (finding === undefined) throw new Error("the guard said nothing");
  return [
    finding.ok,
    finding.detail,
    messageText(recordedText(finding.detail, finding.message), CHINESE),
  ];
}

test("a successful claim reports where it is recorded", async () => {
  const places = say`lease ${"kube-system/firedrill"}`;
  const claim = {
    ...recordField(
      "detail",
      say`no other run is using the cluster, so it is now locked for this run (${places})`,
    ),
    [Symbol.asyncDispose]: async () => undefined,
  };
  expect(await claimGuard(async () => claim)).toEqual([
    true,
    "no other run is using the cluster, so it is now locked for this run (lease kube-system/firedrill)",
    "没有其他运行占用该集群；已为本次运行占用（租约 kube-system/firedrill）",
  ]);
});

test("a cluster held by another run is refused with a hint, and an untranslated error is passed through", async () => {
  const holder = say`run "${"r1"}" (by ${"bob"} on ${"laptop"})`;
  const inUse = createError(
    "LOCKED",
    say`${holder} is using this cluster`,
    say`wait for the other run to end, or run "firedrill stop ${"r1"}" on the machine that started it. If that run crashed, Firedrill detects the crash after a minute`,
  );
  expect(await claimGuard(() => Promise.reject(inUse))).toEqual([
    false,
    'run "r1" (by bob on laptop) is using this cluster; wait for the other run to end, or run "firedrill stop r1" on the machine that started it. If that run crashed, Firedrill detects the crash after a minute',
    "运行“r1”（由 bob 在 laptop 上执行）正在使用该集群；请等待其结束，或在该机器上执行 firedrill stop r1；执行进程若已终止，一分钟后即可发现",
  ]);
  const other = createError("GUARD_REFUSED", say`no way in`, say`open one`);
  expect(await claimGuard(() => Promise.reject(other))).toEqual([
    false,
    "no way in; open one",
    "no way in；open one",
  ]);
});
