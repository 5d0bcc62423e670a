// What others are told of a run while it goes on.

import { type Message, messageText } from "../../text/say.ts";
import type { Outcome } from "../outcome.ts";
import type { Environment } from "../target/environment.ts";

export const WEBHOOK_FORMATS = ["json", "slack", "teams"] as const;
export type WebhookFormat = (typeof WEBHOOK_FORMATS)[number];

/** Where notices go. The URL lets anybody post, so only the place where it is kept is written down. */
export interface WebhookSource {
  readonly url: { readonly variable: string } | { readonly file: string };
  readonly format: WebhookFormat;
}

interface NoticeOfRun {
  readonly run: string;
  readonly playbook: string;
  readonly title: string;
  readonly target: string;
  readonly environment: Environment;
  readonly operator: string;
  /** Name of the machine that runs it. */
  readonly host: string;
  /** ISO 8601. */
  readonly at: string;
}

export type Notice = NoticeOfRun &
  (
    | { readonly event: "run.started" }
    | { readonly event: "step.started"; readonly step: string; readonly drill: string | null; readonly victims: readonly string[] }
    | { readonly event: "run.finished"; readonly outcome: Outcome; readonly leftBroken: boolean; readonly reason: string | null }
  );

export interface Webhook {
  /** For sentences, without its URL. */
  readonly name: string;
  /** Throws `Undelivered` when it was not. No error names the URL. */
  readonly send: (notice: Notice, signal: AbortSignal) => Promise<void>;
}

/** Why a notice did not get to a webhook. */
export class Undelivered extends Error {
  readonly said: Message;
  /** The least pause before another try; null when another try would end the same way. */
  readonly retryAfterMs: number | null;
  constructor(said: Message, cause?: unknown, retryAfterMs: number | null = null) {
    super(messageText(said), { cause });
    this.name = "Undelivered";
    this.said = said;
    this.retryAfterMs = retryAfterMs;
  }
}
