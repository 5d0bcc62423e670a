// Notifications sent while a run is in progress.

import { type Language, type Message, messageText } from "../../text/say.ts";
import type { Outcome } from "../outcome.ts";
import type { Environment } from "../target/environment.ts";
import type { Finding } from "./finding.ts";

export const WEBHOOK_FORMATS = ["json", "slack", "teams"] as const;
export type WebhookFormat = (typeof WEBHOOK_FORMATS)[number];

/** Destination of notices. The URL is a credential, so only its location is recorded. */
export interface WebhookSource {
  readonly url: { readonly variable: string } | { readonly file: string };
  readonly format: WebhookFormat;
}

interface RunNotice {
  readonly run: string;
  readonly playbook: string;
  readonly title: string;
  readonly target: string;
  readonly environment: Environment;
  readonly operator: string;
  /** Host name of the runner's machine. */
  readonly host: string;
  /** ISO 8601. */
  readonly at: string;
}

export type Notice = RunNotice &
  (
    | { readonly event: "run.started" }
    | {
        readonly event: "step.started";
        readonly step: string;
        readonly drill: string | null;
        readonly victims: readonly string[];
      }
    | {
        readonly event: "run.finished";
        readonly outcome: Outcome;
        readonly leftBroken: boolean;
        readonly reason: string | null;
        /** In the language of the webhook. */
        readonly findings?: readonly Finding[];
      }
  );

export interface Webhook {
  /** Display name, without the URL. */
  readonly name: string;
  /** English if absent. */
  readonly language?: Language;
  /** Throws `DeliveryError` on failure. Errors never include the URL. */
  readonly send: (notice: Notice, signal: AbortSignal) => Promise<void>;
}

/** A notice could not be delivered to a webhook. */
export class DeliveryError extends Error {
  readonly said: Message;
  /** Minimum delay before a retry; null if retrying is pointless. */
  readonly retryAfterMs: number | null;
  constructor(said: Message, cause?: unknown, retryAfterMs: number | null = null) {
    super(messageText(said), { cause });
    this.name = "Undelivered";
    this.said = said;
    this.retryAfterMs = retryAfterMs;
  }
}
