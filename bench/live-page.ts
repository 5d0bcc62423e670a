// The live page in ten tabs: the time from a journal's event to the slowest tab, and the samples
// lost compared with a run without --web.

import { findChromium, openChromium } from "../test/browser/support/chromium.ts";
import { readRunEvents, tempCli } from "../test/e2e/support/cli.ts";
import { readLinks } from "../test/e2e/support/live-page.ts";
import { withoutDefaults } from "../test/support/without-defaults.ts";
import { compare, type Group, type Point, percentile } from "./compare.ts";

const PAGES = 10;
const PLAYBOOK = withoutDefaults(`apiVersion: firedrill.dev/v2
kind: Playbook
metadata: { name: crash, title: The leader crashes }
spec:
  baseline: 5s
  probes: { etcd-write: { type: etcd-write, every: 20ms, deadline: 1s } }
  method: [{ name: Crash, drill: etcd-member-crash, hold: 5s }]
  after: { recoveredFor: 1s, soak: 1s }
`);
/** Notes when each line of the page's events first appears. */
const OBSERVER = `window.seenAt = {};
new MutationObserver(() => { for (const { id } of document.querySelectorAll("#log [id]")) seenAt[id] ??= Date.now(); })
  .observe(document, { childList: true, subtree: true });`;

export const livePageGroup: Group = {
  name: "live-page",
  unable: async () => (findChromium() === null ? "it needs Chromium on PATH" : null),
  run: async (progress) => {
    await using cli = tempCli();
    await using browser = await openChromium(findChromium() ?? "");
    const context = await browser.newContext({ viewport: { width: 1280, height: 720 } });
    await context.addInitScript(OBSERVER);
    const pages = await Promise.all(Array.from({ length: PAGES }, () => context.newPage()));
    const playbook = cli.file("crash.yaml", PLAYBOOK);
    const lostSamples = (): number =>
      cli
        .record()
        .probes.reduce((sum, row) => sum + (row.endpoint === "any" ? 0 : row.notSampled), 0);
    const withPages = async (): Promise<Point> => {
      const runner = cli.start(["run", "--web", playbook]);
      const { watch } = await readLinks(runner);
      await Promise.all(pages.map((page) => page.goto(watch)));
      const openedMs = Date.now();
      await runner.ended;
      const events = readRunEvents(cli.newestRun()).filter(({ ts }) => Date.parse(ts) > openedMs);
      const seen = await Promise.all(
        pages.map((page) => page.evaluate<Record<string, number>>("seenAt")),
      );
      const delays = seen
        .flatMap((at) =>
          events.map(({ seq, ts }) => (at[`e${seq}`] ?? Number.NaN) - Date.parse(ts)),
        )
        .filter(Number.isFinite);
      if (delays.length === 0) throw new Error(`no page showed an event: ${runner.output()}`);
      return {
        ms: Math.max(...delays),
        also: { "median delay, ms": percentile(delays, 0.5), "lost samples": lostSamples() },
      };
    };
    const withoutPages = async (): Promise<Point> => {
      await cli.run(["run", playbook]);
      return { ms: 1000, also: { "lost samples without --web": lostSamples() } };
    };
    const what = {
      group: "live-page",
      name: "event to page",
      ours: "the slowest event on ten pages",
      peer: "one second",
    };
    return [await compare(what, { warmUp: 0, kept: 3 }, withPages, withoutPages, progress)];
  },
};
