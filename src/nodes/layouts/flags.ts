import { readScript } from "../../system/read-script.ts";

/** The shell functions of flags.sh. Every script that reads a program's settings begins with them. */
export const FLAG_FUNCTIONS: string = readScript(import.meta.url, "flags.sh");
