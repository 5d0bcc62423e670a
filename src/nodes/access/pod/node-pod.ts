// Manages the privileged pod that runs Firedrill's scripts on one node, in place of SSH. The pod is
// started on first use, replaced after an eviction or reboot, and removed when unused.

import { createError, errorSummary, FiredrillError, recodeError } from "../../../core/errors.ts";
import type { KubeClient } from "../../../core/kube/client.ts";
import { NODE_POD_PREFIX } from "../../../core/kube/node-pods.ts";
import type { Node, Pod } from "../../../core/kube/objects.ts";
import { hasPodFinished } from "../../../core/kube/pod-status.ts";
import { kubeErrorStatus } from "../../../core/kube/status.ts";
import { say } from "../../../text/say.ts";
import { bestEffort, orUnknown } from "../../../util/attempt.ts";
import { deadline, every, monoMs, sleep } from "../../../util/clock.ts";
import { formatDuration } from "../../../util/duration.ts";
import { randomHex } from "../../../util/random.ts";
import { unlessAborted } from "../../../util/unless-aborted.ts";
import type { NodeResult, Presence } from "../node-access.ts";
import { HOLD_S, LEAVE } from "./agent.ts";
import { type Mailbox, openMailbox, type Script } from "./mailbox.ts";
import {
  accountObjects,
  agentPod,
  mailboxSecret,
  type PodSettings,
  type Secret,
} from "./objects.ts";
import { refusalError, startProblem } from "./refusals.ts";

/** Includes pulling the image. */
const START_MS = 120_000;
/** A slower reply triggers a check of the pod and its node. */
const SLOW_REPLY_MS = 2_000;
const CHECK_EVERY_MS = 1_000;
/** API round trip, added to a script's own timeout. */
const TRANSIT_MS = 5_000;
const CALL_MS = 15_000;
const PING: Script = { text: ":", args: [], timeoutMs: CALL_MS };

export interface NodePodOptions {
  readonly kube: KubeClient;
  readonly settings: PodSettings;
  readonly node: string;
  /** The Node's uid; null if it was deleted. */
  readonly uid: string | null;
  /** The mailbox that another process has left, or still uses. */
  readonly found: Secret | undefined;
}

export class NodePod implements Disposable {
  readonly #options: NodePodOptions;
  readonly #place: { readonly namespace: string; readonly deadlineMs: number };
  readonly #closed = new AbortController();
  #presence: Presence;
  #mailbox: Mailbox | null = null;
  #heartbeat: Disposable | null = null;
  /** Uid of the pod while it runs. */
  #pod: string | null = null;
  #problem: unknown = null;
  #starting: Promise<void> | null = null;
  #checking: Promise<void> | null = null;
  #checkedMs = Number.NEGATIVE_INFINITY;
  #isLeaving = false;

  constructor(options: NodePodOptions) {
    const { uid, found, settings } = options;
    this.#options = options;
    this.#place = { namespace: settings.namespace, deadlineMs: CALL_MS };
    if (uid === null) this.#presence = "replaced";
    else this.#presence = found === undefined ? "outside" : "inside";
    if (found !== undefined) this.#open(found);
  }

  get presence(): Presence {
    return this.#presence;
  }

  /**
   * Waits until the first script has run. Throws TARGET_LACKS_CAPABILITY with the reason if none
   * can.
   */
  async enter(signal: AbortSignal): Promise<void> {
    if (this.#presence === "outside") {
      this.#presence = "inside";
      this.#starting = this.#start().finally(() => {
        this.#starting = null;
      });
      // Callers get the error below, unless all of them have been aborted.
      void bestEffort(this.#starting);
    }
    if (this.#starting !== null) await unlessAborted(this.#starting, signal);
  }

  /** Throws NODE_REPLACED, or TARGET_UNREACHABLE when no reply comes. */
  async run(script: Script, signal: AbortSignal): Promise<NodeResult> {
    const { node } = this.#options;
    const withinMs = script.timeoutMs + TRANSIT_MS;
    using budget = deadline(say`a script`, withinMs, signal);
    try {
      return await this.#exchange(script, budget.signal);
    } catch (error) {
      if (!budget.expired()) throw error;
      const silent = say`node "${node}" did not answer within ${formatDuration(withinMs)}`;
      const advice = say`inspect it: ${`kubectl -n ${this.#place.namespace} describe pods`}`;
      throw createError(
        "TARGET_UNREACHABLE",
        this.#problem === null ? silent : say`${silent}: ${errorSummary(this.#problem)}`,
        advice,
      );
    }
  }

  /**
   * Removes unused objects. While a fired timer's record is on the node, the Secret stays so that
   * `recover` finds it. With `hasClaim` this process owns the cluster, so any other holder of the
   * pod is dead or read-only. If this fails, the agent cleans up by itself.
   */
  async leave(hasClaim: boolean): Promise<void> {
    using budget = deadline(say`cleaning up`, 3 * CALL_MS);
    this.#isLeaving = true;
    try {
      await this.#checking;
      const mailbox = this.#mailbox;
      if (mailbox === null) return;
      const usage = await this.#usage(mailbox, hasClaim, budget.signal);
      if (usage !== "marked" && usage !== "clean") return;
      const { kube } = this.#options;
      await kube.remove(
        "pods",
        mailbox.metadata.name,
        { ...this.#place, gracePeriodSeconds: 0 },
        budget.signal,
      );
      this.#pod = null;
      if (usage === "marked") return;
      await kube.remove("secrets", mailbox.metadata.name, this.#place, budget.signal);
      this.#drop();
    } catch (error) {
      if (!(error instanceof FiredrillError) && !budget.expired()) throw error;
    } finally {
      if (this.#mailbox === null && this.#presence === "inside") this.#presence = "outside";
      this.#isLeaving = false;
    }
  }

  [Symbol.dispose](): void {
    this.#closed.abort(new Error("the target was closed"));
    this.#drop();
  }

  async #usage(mailbox: Mailbox, hasClaim: boolean, signal: AbortSignal): Promise<string> {
    if (this.#presence === "replaced") return hasClaim ? "clean" : "marked";
    if (!mailbox.wasUsed()) return "clean";
    // A pod that is still starting may be the only way back to a fault.
    if (this.#pod === null) return "busy";
    return (
      await this.run({ ...PING, text: LEAVE, args: [hasClaim ? "*" : mailbox.client] }, signal)
    ).stdout.trim();
  }

  async #start(): Promise<void> {
    this.#problem = null;
    try {
      await this.run({ ...PING, timeoutMs: START_MS }, this.#closed.signal);
    } catch (error) {
      await this.leave(false);
      // Requirement checks skip unreachable nodes, but a run must not start without its pods.
      throw error instanceof FiredrillError && error.code === "TARGET_UNREACHABLE"
        ? recodeError("TARGET_LACKS_CAPABILITY", error)
        : error;
    }
  }

  async #exchange(script: Script, signal: AbortSignal): Promise<NodeResult> {
    while (this.#pod === null || this.#mailbox === null) {
      await this.#checked(signal);
      if (this.#pod === null) await sleep(CHECK_EVERY_MS, signal);
    }
    const pod = this.#pod;
    using request = this.#mailbox.request(pod, script);
    for (;;) {
      await request.post(signal).catch((error: unknown) => {
        signal.throwIfAborted();
        this.#problem = error;
      });
      using doubt = deadline(say`a script`, SLOW_REPLY_MS, signal);
      const reply = await orUnknown(unlessAborted(request.reply, doubt.signal));
      if (reply !== null) return reply;
      const late = await Promise.race([request.reply, this.#checked(signal)]);
      if (late !== undefined) return late;
      if (this.#pod !== pod) throw this.#ended();
    }
  }

  /** Runs one check for all waiters, and throws if further waiting is pointless. */
  async #checked(signal: AbortSignal): Promise<void> {
    this.#closed.signal.throwIfAborted();
    if (
      this.#presence === "inside" &&
      !this.#isLeaving &&
      monoMs() - this.#checkedMs >= CHECK_EVERY_MS
    ) {
      this.#checking ??= this.#check(this.#closed.signal)
        .catch((error: unknown) => {
          this.#problem = error;
        })
        .finally(() => {
          this.#checking = null;
          this.#checkedMs = monoMs();
        });
    }
    await unlessAborted(this.#checking ?? Promise.resolve(), signal);
    if (this.#presence === "replaced")
      throw createError("NODE_REPLACED", say`node "${this.#options.node}" was deleted or replaced`);
    if (this.#presence === "outside") throw this.#ended();
    const problem = this.#problem;
    if (
      this.#starting !== null &&
      problem instanceof FiredrillError &&
      problem.code === "TARGET_LACKS_CAPABILITY"
    )
      throw problem;
  }

  /** Creates whatever is missing. */
  async #check(signal: AbortSignal): Promise<void> {
    const { kube, node, uid, settings } = this.#options;
    if (
      (await kube.get<Node>("nodes", node, { deadlineMs: CALL_MS }, signal))?.metadata.uid !== uid
    ) {
      this.#presence = "replaced";
      this.#pod = null;
      return;
    }
    const { metadata } = await this.#currentMailbox(signal);
    const pod = await kube.get<Pod>("pods", metadata.name, this.#place, signal);
    this.#pod = pod?.status?.phase === "Running" ? (pod.metadata.uid ?? null) : null;
    if (pod !== null) {
      this.#problem = startProblem(pod, node, settings);
      if (hasPodFinished(pod))
        await kube.remove(
          "pods",
          metadata.name,
          { ...this.#place, uid: pod.metadata.uid ?? "" },
          signal,
        );
      return;
    }
    const objects = [
      ...accountObjects(metadata, settings.namespace),
      ["pods", agentPod(metadata, node, settings)] as const,
    ];
    for (const [resource, object] of objects) {
      await kube.create(resource, object, this.#place, signal).catch((error: unknown) => {
        if (kubeErrorStatus(error)?.reason !== "AlreadyExists")
          throw refusalError(error, settings) ?? error;
      });
    }
  }

  async #currentMailbox(signal: AbortSignal): Promise<Mailbox> {
    const { kube, node, settings } = this.#options;
    const known = this.#mailbox;
    const secret =
      known === null
        ? null
        : await kube.get<Secret>("secrets", known.metadata.name, this.#place, signal);
    if (known !== null && secret !== null) {
      known.read(secret);
      return known;
    }
    this.#drop();
    try {
      return this.#open(
        await kube.create(
          "secrets",
          mailboxSecret(`${NODE_POD_PREFIX}${randomHex(5)}`, node),
          this.#place,
          signal,
        ),
      );
    } catch (error) {
      throw refusalError(error, settings) ?? error;
    }
  }

  #open(secret: Secret): Mailbox {
    this.#mailbox = openMailbox(this.#options.kube, this.#place.namespace, secret);
    this.#heartbeat = every((HOLD_S * 1000) / 3, () => {
      if (this.#pod !== null && !this.#isLeaving)
        void bestEffort(this.run(PING, this.#closed.signal));
    });
    return this.#mailbox;
  }

  #drop(): void {
    this.#heartbeat?.[Symbol.dispose]();
    this.#mailbox?.[Symbol.dispose]();
    this.#mailbox = null;
    this.#pod = null;
  }

  /** The script may have partly run, so it is not resent. */
  #ended(): FiredrillError {
    return createError(
      "TARGET_UNREACHABLE",
      say`Firedrill's pod on node "${this.#options.node}" ended before it answered`,
    );
  }
}
