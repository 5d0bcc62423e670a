// Opens pages in a real browser, each from its own file, and defines the checks that all must pass.
import { randomBytes } from "node:crypto";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { Browser } from "playwright-core";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { needs } from "../../support/needs.ts";
import { axeViolations, findChromium, type OpenPage, open, openChromium } from "./chromium.ts";

export const PHONE = { width: 360, height: 740 };
const TABLET = { width: 768, height: 1024 };
/** Just above the width at which rows become cards, where a full table is narrowest. */
const NARROW = { width: 872, height: 900 };
export const DESK = { width: 1100, height: 900 };

/** The printable area of an A4 sheet, in CSS pixels. */
const SHEET = { width: 695, height: 1039 };

/** Pages whose length grows with the number of runs. */
const LONG = /^(index|controls)/;

export interface Tab {
  /** Writes a page to its own file and returns the URL. */
  readonly put: (html: string) => string;
  readonly open: (
    url: string,
    viewport: { readonly width: number; readonly height: number },
  ) => Promise<OpenPage>;
}

/** Runs tests in one shared browser, or skips them if there is none. */
export function inChromium(tests: (tab: Tab) => void): void {
  const executable = findChromium();
  describe(
    "in Chromium",
    needs(executable === null ? "there is no Chromium on PATH" : null),
    () => {
      let browser: Browser;
      let folder: string;
      beforeAll(async () => {
        browser = await openChromium(executable ?? "");
        folder = mkdtempSync(join(tmpdir(), "firedrill-pages-"));
      });
      afterAll(async () => {
        await browser?.close();
        rmSync(folder, { recursive: true, force: true });
      });
      const put = (html: string): string => {
        const file = join(folder, `${randomBytes(6).toString("hex")}.html`);
        writeFileSync(file, html);
        return pathToFileURL(file).href;
      };
      tests({ put, open: async (url, viewport) => await open(browser, url, viewport) });
    },
  );
}

/** Defines the common checks for each named page. */
export function checkPages(pages: Readonly<Record<string, () => string>>, tab: Tab): void {
  describe.each(Object.entries(pages))("%s", (name, make) => {
    let url: string;
    let opened: OpenPage;

    beforeAll(async () => {
      url = tab.put(make());
      opened = await tab.open(url, DESK);
    });
    afterAll(async () => await opened?.[Symbol.asyncDispose]());

    test("logs nothing to the console and requests only its own file", async () => {
      expect(opened.said).toEqual([]);
      expect(opened.requests).toEqual([url]);
      // The page's content security policy allows its style sheet.
      expect(await opened.page.evaluate("getComputedStyle(document.body).marginTop")).toBe("0px");
    });

    test("prints on A4 with all collapsed sections visible", async () => {
      const pdf = await opened.page.pdf({ preferCSSPageSize: true });
      expect(pdf.toString("latin1")).toMatch(/\/MediaBox\s*\[\s*0 0 59[45]\S* 84[12]/);
      await opened.page.emulateMedia({ media: "print" });
      const hidden =
        "[...document.querySelectorAll('details>:not(summary)')].filter((each) => !each.checkVisibility({ contentVisibilityAuto: true })).length";
      // Printing releases the page shortly after the PDF is ready, and resets it to screen styles.
      await expect.poll(async () => await opened.page.evaluate(hidden)).toBe(0);
      await opened.page.emulateMedia({ media: "screen" });
    });

    if (!LONG.test(name))
      test("has the verdict, its table and the chart on its first sheet", async () => {
        await opened.page.setViewportSize(SHEET);
        await opened.page.emulateMedia({ media: "print" });
        const bottom =
          "Math.max(0, ...[...document.querySelectorAll('header, #run-line')].map((each) => each.getBoundingClientRect().bottom))";
        expect(await opened.page.evaluate(bottom)).toBeLessThanOrEqual(SHEET.height);
        await opened.page.emulateMedia({ media: "screen" });
        await opened.page.setViewportSize(DESK);
      });

    test.each(["light", "dark"] as const)("has no axe violations in %s mode", async (scheme) => {
      await opened.page.emulateMedia({ colorScheme: scheme });
      expect(await axeViolations(opened.page)).toEqual([]);
    });

    test.each([TABLET, NARROW, DESK])("fits $width pixels", async (size) => {
      await opened.page.setViewportSize(size);
      expect(
        await opened.page.evaluate("document.documentElement.scrollWidth"),
      ).toBeLessThanOrEqual(size.width);
    });

    test("fits a phone without axe violations", async () => {
      await opened.page.setViewportSize(PHONE);
      expect(
        await opened.page.evaluate("document.documentElement.scrollWidth"),
      ).toBeLessThanOrEqual(PHONE.width);
      expect(await axeViolations(opened.page)).toEqual([]);
    });
  });
}
