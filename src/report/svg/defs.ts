// What all pictures share: the texture of time that was not sampled, and the colours that need no style sheet.
import { type Markup, markup, trusted } from "../html/markup.ts";

/** What a shape is filled with where nothing was sampled. */
export const UNSAMPLED_FILL = "url(#unsampled)";

/** To stand once in a page, before any picture. Not `display: none`: a hidden definition paints nothing in some browsers. */
export function textures(): Markup {
  return markup`<svg class="defs" aria-hidden="true" width="0" height="0"><defs><pattern id="unsampled" width="6" height="6" patternUnits="userSpaceOnUse" patternTransform="rotate(45)"><rect class="u-back" width="6" height="6" fill="none"/><line class="u-line" x1="1" x2="1" y1="0" y2="6" stroke="#888"/></pattern></defs></svg>
`;
}

const LINE = 'stroke="currentColor"';
const PAINTS = {
  text: 'fill="currentColor" font-size="11" font-family="sans-serif"',
  ink: 'fill="currentColor"',
  good: 'fill="#4f9d8f"',
  late: 'fill="#c98a1b"',
  bad: 'fill="#d33a2c"',
  tint: 'fill="#d33a2c22"',
  grey: 'fill="#8883"',
  line: LINE,
  box: `fill="Canvas" ${LINE}`,
};

export const VERDICT_PAINT = { met: "good", missed: "bad", inconclusive: "late" } as const;

/** Attributes for a page that is served without its style sheet, as Jenkins does, on light or dark. The sheet overrides them. */
export function paint(name: keyof typeof PAINTS): Markup {
  return trusted(PAINTS[name]);
}
