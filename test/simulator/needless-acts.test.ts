import { expect, test } from "vitest";
import type { Target } from "../../src/core/target/target.ts";
import { renderRun } from "../../src/evidence/reports.ts";
import { progressLine } from "../../src/report/progress/progress.ts";
import { ENGLISH } from "../../src/text/say.ts";
import { drill } from "./drill.ts";

test("starting a member that came back by itself is reported as not needed", async () => {
  const { dir, events } = await drill("etcd/leader-crash", {
    before: ({ target }) => {
      const perform: Target["perform"] = async (op, ...rest) => {
        const seen = await target.perform(op, ...rest);
        return op.op === "member.start" ? { did: "nothing: it runs" } : seen;
      };
      return { target: { ...target, perform } };
    },
  });
  const log = events.map((event) => progressLine(event, ENGLISH)?.text).join("\n");
  for (const text of [
    log,
    ...["md", "html"].map((format) => renderRun(dir ?? "", format, ENGLISH)),
  ])
    expect(text.match(/not needed(?!:)/g)).toHaveLength(1);
});
