import { backup } from "./en/backup.ts";
import { brief } from "./en/brief.ts";
import { compare } from "./en/compare.ts";
import { detail } from "./en/detail.ts";
import { evidence } from "./en/evidence.ts";
import { fold } from "./en/fold.ts";
import { index } from "./en/index-page.ts";
import { page } from "./en/page.ts";
import { picture } from "./en/picture.ts";
import { readiness } from "./en/readiness.ts";
import { rules } from "./en/rules.ts";
import { terminal } from "./en/terminal.ts";
import { terms } from "./en/terms.ts";
import type { Messages } from "./messages.ts";

/** English: what every machine-read file is written in, and every language falls back to. */
export const en: Messages = {
  lang: "en",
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
  shipped: {},
  words: {},
};
