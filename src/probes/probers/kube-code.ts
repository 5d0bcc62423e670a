import { FiredrillError } from "../../core/errors.ts";
import { kubeStatusOf } from "../../core/kube/status.ts";
import { SAMPLE, type SampleCode } from "../../core/probe.ts";
import { DeadlineError } from "../../util/clock.ts";
import { networkCode } from "./network-code.ts";

/** What etcd says through an API server while it has no leader: the server's answer is a 500 with this text. */
const NO_LEADER = /etcdserver: (no leader|leader changed|not leader)/;
/** HTTP 504: the API server gave up on etcd, or on its own queue. */
const GATEWAY_TIMEOUT = 504;
/** Texts of the client for a connection that nobody took; the error behind it, where there is one, says it by its code. */
const REFUSED_TEXT = /refused|reset|hang ?up|closed|unreachable|ECONN|EPIPE/i;
const DEADLINE_TEXT = /did not answer within|no answer within|took longer than|timed out|time-?out|deadline/i;

/** What an error of a Kubernetes call says about the API: nobody there, no answer in time, no etcd leader, or an answer that is a refusal. */
export function classifyKubeError(error: unknown): SampleCode {
  const status = kubeStatusOf(error);
  // No credentials could be had, so that nobody asked the API: nothing is known of it.
  if (status === undefined && error instanceof FiredrillError && error.code === "KUBE_UNAUTHORIZED") return SAMPLE.notSampled;
  const chain = causesOf(error);
  if (chain.some((each) => each instanceof DeadlineError)) return SAMPLE.deadline;
  if (status !== undefined && status.code !== 0) {
    if (NO_LEADER.test(status.message)) return SAMPLE.noLeader;
    return status.code === GATEWAY_TIMEOUT ? SAMPLE.deadline : SAMPLE.other;
  }
  if (networkCode(error) === SAMPLE.refused) return SAMPLE.refused;
  if (!(error instanceof FiredrillError) || error.code !== "KUBE_UNREACHABLE") return SAMPLE.other;
  const text = chain.map((each) => each.message).join(" ");
  if (DEADLINE_TEXT.test(text)) return SAMPLE.deadline;
  return REFUSED_TEXT.test(`${text} ${status?.message ?? ""}`) ? SAMPLE.refused : SAMPLE.other;
}

function causesOf(error: unknown): readonly Error[] {
  const chain: Error[] = [];
  for (let each: unknown = error; each instanceof Error && chain.length < 8; each = each.cause) chain.push(each);
  return chain;
}
