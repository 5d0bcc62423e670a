// What a catalogue is. English is written first, and its shape is the type: a key that another language lacks is a type error.
import type { backup } from "./en/backup.ts";
import type { brief } from "./en/brief.ts";
import type { compare } from "./en/compare.ts";
import type { detail } from "./en/detail.ts";
import type { evidence } from "./en/evidence.ts";
import type { fold } from "./en/fold.ts";
import type { index } from "./en/index-page.ts";
import type { page } from "./en/page.ts";
import type { picture } from "./en/picture.ts";
import type { readiness } from "./en/readiness.ts";
import type { rules } from "./en/rules.ts";
import type { terminal } from "./en/terminal.ts";
import type { terms } from "./en/terms.ts";

/** Every sentence of our own, by area. Functions take text and counts, never a duration: those look alike in every language. */
export interface Messages {
  /** For the `lang` attribute. */
  readonly lang: "en" | "zh-CN";
  readonly terms: typeof terms;
  readonly fold: typeof fold;
  readonly page: typeof page;
  readonly detail: typeof detail;
  readonly picture: typeof picture;
  readonly brief: typeof brief;
  readonly backup: typeof backup;
  readonly terminal: typeof terminal;
  readonly index: typeof index;
  readonly compare: typeof compare;
  readonly evidence: typeof evidence;
  readonly readiness: typeof readiness;
  readonly rules: typeof rules;
  /** What shipped playbooks and checks say, by its exact English text; empty in English. */
  readonly shipped: Readonly<Record<string, string>>;
  readonly words: Readonly<Record<string, string>>;
}
