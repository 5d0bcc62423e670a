// The languages that Firedrill prints. They are separate from say.ts, so that only programs that
// print another language load its dictionary.
import type { Lang } from "./lang.ts";
import { ENGLISH, type Language } from "./say.ts";
import chinese from "./zh-cn.json" with { type: "json" };

/** README.md in this folder has the glossary. */
export const CHINESE: Language = { lang: "zh-CN", words: chinese };

export const LANGUAGES: Readonly<Record<Lang, Language>> = { en: ENGLISH, "zh-CN": CHINESE };
