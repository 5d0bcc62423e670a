// Builds the docs' site, and types readers' own queries into its search box.
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { extname, join } from "node:path";
import { execa } from "execa";
import type { Page } from "playwright-core";
import { beforeAll, expect, test } from "vitest";
import { packageFile } from "../../src/util/files/package-files.ts";
import { DESK, inChromium, PHONE } from "./support/pages.ts";

/** The site must work under any path. */
const PREFIX = "/firedrill/";

const TYPES: Readonly<Record<string, string>> = {
  ".html": "text/html",
  ".js": "text/javascript",
  ".css": "text/css",
};

const ANSWERS = {
  "send slack notification": "guides/notifications.html",
  "run a drill every night": "guides/fleet.html",
  "does it work on EKS": "guides/managed.html",
  "result says inconclusive": "troubleshooting.html#it-says-inconclusive",
  "rbac permissions needed": "guides/rbac.html",
  "stuck fault cleanup": "guides/stop-a-drill.html",
  "etcd tls certificates": "reference/profiles.html#etcd",
  "sign reports": "guides/audit-evidence.html",
  "velero rehersal": "guides/velero.html",
  inconclu: "troubleshooting.html#it-says-inconclusive",
};

async function readHits(page: Page): Promise<readonly (string | null)[]> {
  await page.getByText("Best matches:").waitFor();
  const links = await page.locator("#hits a").all();
  return await Promise.all(links.slice(0, 3).map((link) => link.getAttribute("href")));
}

inChromium((tab) => {
  let site: string;
  beforeAll(async () => {
    const folder = mkdtempSync(join(tmpdir(), "firedrill-site-test-"));
    await execa(process.execPath, [packageFile("scripts/site/build.ts"), folder]);
    const server = createServer(({ url = "" }, response) => {
      const path = new URL(url, site).pathname.slice(PREFIX.length);
      readFile(join(folder, path)).then(
        (body) => response.setHeader("content-type", TYPES[extname(path)] ?? "").end(body),
        () => response.writeHead(404).end(),
      );
    }).listen(0, "127.0.0.1");
    await once(server, "listening");
    site = `http://127.0.0.1:${(server.address() as AddressInfo).port}${PREFIX}`;
    return () => {
      server.close();
      rmSync(folder, { recursive: true });
    };
  });

  test("the answer is among the first three hits", async () => {
    await using opened = await tab.open(`${site}search.html`, DESK);
    await opened.page.getByText("Type what you are looking for.").waitFor();
    for (const [query, answer] of Object.entries(ANSWERS)) {
      await opened.page.fill("#query", query);
      expect.soft((await readHits(opened.page)).join(), query).toContain(answer);
    }
  });

  test("a guide's box leads to the answer on a phone, and asks no other host", async () => {
    await using opened = await tab.open(`${site}guides/customers.html`, PHONE);
    const { page, requests, said } = opened;
    await page.getByRole("searchbox").fill("Slack");
    await page.keyboard.press("Enter");
    await page.locator("#hits a").first().click();
    await page.waitForURL(`${site}guides/notifications.html`);
    expect([said, requests.filter((url) => !url.startsWith(site))]).toEqual([[], []]);
  });

  test("a query without a hit says so, and stays text", async () => {
    await using opened = await tab.open(`${site}search.html?q=<xyzzy>`, DESK);
    await expect.poll(() => opened.page.textContent("#status")).toBe('No page matches "<xyzzy>".');
  });
});
