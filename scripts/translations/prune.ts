// Deletes the translations that the source no longer uses.
import { writeFileSync } from "node:fs";
import chinese from "../../src/text/zh-cn.json" with { type: "json" };
import { isInUse } from "./texts-in-use.ts";

const used = Object.entries(chinese).filter(([english]) => isInUse(english));
writeFileSync(
  new URL("../../src/text/zh-cn.json", import.meta.url),
  `${JSON.stringify(Object.fromEntries(used), null, 2)}\n`,
);
