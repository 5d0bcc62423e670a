/** Reads the yes or no that a person's answer begins with; null if it begins with neither. */
export function readYesOrNo(answer: string): boolean | null {
  const [word = ""] = /^\p{L}*/u.exec(answer.trim().toLowerCase()) ?? [];
  if (["y", "yes", "是"].includes(word)) return true;
  return ["n", "no", "否"].includes(word) ? false : null;
}
