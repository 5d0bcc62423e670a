/** Lists names up to a limit: "a, b, c and 12 more". */
export function capped(names: readonly string[], most = 5): string {
  const shown = names.slice(0, most).join(", ");
  return names.length > most ? `${shown} and ${names.length - most} more` : shown;
}
