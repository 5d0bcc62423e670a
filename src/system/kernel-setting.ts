import { readFileSync } from "node:fs";

/** A numeric sysctl of Linux, such as "user.max_user_namespaces". Null if this kernel has none. */
export function readKernelSetting(name: string): number | null {
  try {
    const text = readFileSync(`/proc/sys/${name.replaceAll(".", "/")}`, "utf8").trim();
    return /^\d+$/.test(text) ? Number(text) : null;
  } catch {
    return null;
  }
}
