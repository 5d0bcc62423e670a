// The languages there are, and which one somebody means.

/** BCP 47 tags. */
export const LANGS = ["en", "zh-CN"] as const;
export type Lang = (typeof LANGS)[number];

/** What --lang, FIREDRILL_LANG or a POSIX locale such as "zh_CN.UTF-8" asks for; undefined for a language without a dictionary. */
export function parseLang(text: string): Lang | undefined {
  // language[_territory][.codeset][@modifier] (POSIX), or language[-script][-region] (BCP 47).
  const [language = "", ...rest] = (text.split(/[.@]/)[0] ?? "").toLowerCase().split(/[-_]/);
  if (language === "en") return "en";
  if (language !== "zh") return undefined;
  // Traditional characters are another script: English is nearer to what was asked for than the wrong one.
  const traditional = rest.some((part) => part === "hant" || part === "tw" || part === "hk" || part === "mo");
  return traditional && !rest.includes("hans") ? undefined : "zh-CN";
}
