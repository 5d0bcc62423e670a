import type { Messages } from "./messages.ts";
import { backup } from "./zh-cn/backup.ts";
import { brief } from "./zh-cn/brief.ts";
import { compare } from "./zh-cn/compare.ts";
import { detail } from "./zh-cn/detail.ts";
import { evidence } from "./zh-cn/evidence.ts";
import { fold } from "./zh-cn/fold.ts";
import { index } from "./zh-cn/index-page.ts";
import { page } from "./zh-cn/page.ts";
import { picture } from "./zh-cn/picture.ts";
import { readiness } from "./zh-cn/readiness.ts";
import { rules } from "./zh-cn/rules.ts";
import { terminal } from "./zh-cn/terminal.ts";
import { terms } from "./zh-cn/terms.ts";
import words from "./zh-cn.json" with { type: "json" };

/** Simplified Chinese. docs/languages.md has the glossary. */
export const zhCn: Messages = {
  lang: "zh-CN",
  terms,
  fold,
  page,
  detail,
  picture,
  brief,
  terminal,
  index,
  compare,
  evidence,
  backup,
  readiness,
  rules,
  shipped: words,
  words,
};
