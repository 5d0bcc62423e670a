// Parses pgbackrest://STANZA, with an optional repository and backup set:
// pgbackrest://shop?repo=2&set=20260101-020000F
export interface PgBackRestAddress {
  readonly stanza: string;
  readonly repo: number | null;
  readonly set: string | null;
}

const PLACE = /^(\w[^\s/?]*)\/?(?:\?(.*))?$/;
const VALUES = new Map([
  ["repo", /^[1-9]\d{0,2}$/],
  ["set", /^\d{8}-\d{6}F(_\d{8}-\d{6}[DI])?$/],
]);

/** Parses the part after the scheme; null if it is invalid. */
export function parsePgBackRestPlace(place: string): PgBackRestAddress | null {
  const [, stanza, query] = PLACE.exec(place) ?? [];
  const options = new URLSearchParams(query);
  const isValid = [...options].every(
    ([name, value]) => VALUES.get(name)?.test(value) === true && options.getAll(name).length === 1,
  );
  if (stanza === undefined || !isValid) return null;
  return {
    stanza,
    repo: options.has("repo") ? Number(options.get("repo")) : null,
    set: options.get("set"),
  };
}
