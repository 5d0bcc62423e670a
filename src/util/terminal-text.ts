// Keeps printed text from acting on a terminal or a CI runner. Our own codes and annotations carry
// a random mark, which a user's text can't have, and lose it on their way out.
import { freshSeed } from "./random.ts";

const CSI = "\u001b[";
/** It has the form of a colour, so it takes no column when lines are wrapped. */
const MARKED_CSI = `${CSI}${freshSeed()}${freshSeed()};`;
const ANNOTATION_MARK = `${MARKED_CSI}m`;

/** Tabs and line ends stay, also CSV's. GitLab's sections need an escape code, so they end here. */
const CONTROL = /(?![\t\n]|\r\n)[\p{Cc}\p{Bidi_Control}\p{Zl}\p{Zp}]/gu;
/** GitHub reads `::name::` after any indent. */
const LINE_COMMAND = /:(?<=^[^\S\n]*:)(?=:[a-z][\w-]*(?: .*)?::)/gim;
/** GitHub, Azure and TeamCity read these anywhere in a line. The shell's `${v##[a-z]}` is none. */
const INLINE_COMMAND = /(?<=#)#(?=(?:vso|teamcity)\[|\[[a-z]{3}[\w-]*[ \]])/gi;

/** Marks the escape codes of a text that holds nothing of a user's. */
export function ownCodes(text: string): string {
  return text.replaceAll(CSI, MARKED_CSI);
}

/** Styles a text. `style` holds the parameters of an SGR code (ECMA-48). */
export function styled(style: number | string, text: string): string {
  return `${MARKED_CSI}${style}m${text}${MARKED_CSI}0m`;
}

/** Marks a line as our own command to GitHub's runner. */
export function ownAnnotation(line: string): string {
  return `${ANNOTATION_MARK}${line}`;
}

/**
 * The text as it may be printed. Each character that would act is spelled as in JSON, so JSON stays
 * valid and keeps its values.
 */
export function inertText(text: string): string {
  return text
    .split(MARKED_CSI)
    .map((piece) => piece.replace(CONTROL, spell))
    .join(MARKED_CSI)
    .replace(LINE_COMMAND, spell)
    .replace(INLINE_COMMAND, spell)
    .replaceAll(ANNOTATION_MARK, "")
    .replaceAll(MARKED_CSI, CSI);
}

function spell(character: string): string {
  return `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`;
}
