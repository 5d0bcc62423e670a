// Moves the translations that today's source no longer uses to the end of zh-cn-retired.json.
// Stored runs hold their sentences in English, and still need them.
import { writeFileSync } from "node:fs";
import current from "../../src/text/zh-cn.json" with { type: "json" };
import retired from "../../src/text/zh-cn-retired.json" with { type: "json" };
import { isInUse } from "./texts-in-use.ts";

function write(name: string, entries: readonly (readonly [string, string])[]): void {
  const text = `${JSON.stringify(Object.fromEntries(entries), null, 2)}\n`;
  writeFileSync(new URL(`../../src/text/${name}`, import.meta.url), text);
}

const unused = Object.entries(current).filter(([english]) => !isInUse(english));
if (unused.length > 0) {
  write("zh-cn-retired.json", [
    ...Object.entries(retired),
    ...unused.filter(([english]) => !(english in retired)),
  ]);
  write(
    "zh-cn.json",
    Object.entries(current).filter(([english]) => isInUse(english)),
  );
  for (const [english] of unused) console.log(`retired the translation of: ${english}`);
}
