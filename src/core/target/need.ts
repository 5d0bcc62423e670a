import { messageText, type Text } from "../../text/say.ts";

/** Something that operations take besides the target itself: a program, a version, a file, free space. What a look for it gave. */
export interface Need {
  /** A node, or THIS_MACHINE. */
  readonly on: string;
  /** As in "cp-1 needs …": "512 MiB in /var/lib". */
  readonly what: string;
  /** As in "… to …": "restore etcd". */
  readonly purpose: string;
  readonly ok: boolean;
  /** What there is, or why it does not do. */
  readonly found: string;
  /** When it is not ok: what to do, in the imperative. */
  readonly cure?: string;
  /** The same as messages, where one has names or sizes in it. Absent up to 0.1.0. */
  readonly texts?: NeedTexts;
}

export interface NeedTexts {
  readonly what: Text;
  readonly purpose: Text;
  readonly found: Text;
  readonly cure?: Text;
}

/** A need as plans keep it. */
export function needOf({ on, ok, ...texts }: Pick<Need, "on" | "ok"> & NeedTexts): Need {
  const { what, purpose, found, cure } = texts;
  return {
    on,
    what: messageText(what),
    purpose: messageText(purpose),
    ok,
    found: messageText(found),
    ...(cure === undefined ? {} : { cure: messageText(cure) }),
    ...([what, purpose, found, cure].some((each) => typeof each === "object") ? { texts } : {}),
  };
}

/** Where the runner is, as a need names it. */
export const THIS_MACHINE = "this machine";
