// The schema of a translatable message that is stored beside its English text in a backup's
// results.
import { z } from "zod";
import { isMessage, type Message } from "../../text/say.ts";

/** Structured form of the adjacent text. Null for third-party text, and for what is not a message. */
export const messageShape = z.custom<Message>(isMessage).nullable().catch(null);
