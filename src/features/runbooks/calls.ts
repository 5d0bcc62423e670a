// The programs that a block calls, also behind sudo, ssh, `sh -c` and `kubectl exec`.
import { posix } from "node:path";
import { unmaskMarks } from "./marks.ts";
import { parseShell } from "./shell.ts";

export interface Word {
  /** Without quotes; variables and placeholders stay as written. */
  readonly value: string;
  readonly offset: number;
}

export interface Call {
  /** Without its folder; empty for a line that only assigns. */
  readonly program: string;
  readonly args: readonly Word[];
  readonly assignments: readonly Word[];
}

export const SSH_VALUE_FLAG = /^-[46AaCfGgKkMNnqsTtVvXxYy]*[BbcDEeFIiJLlmOoPpQRSWw]$/;
/**
 * Programs that run their arguments: their flags that take a value, and how many operands come
 * before the command.
 */
const WRAPPERS = new Map<string, readonly [RegExp, number]>([
  ["sudo", [/^-[EHin]*[ugpCD]$|^--(?:user|group)$/, 0]],
  ["env", [/^-[uC]$/, 0]],
  ["timeout", [/^-[sk]$/, 1]],
  ["xargs", [/^-[InPLda]$/, 0]],
  ["sshpass", [/^-[pfd]$/, 0]],
  ["nsenter", [/^-t$|^--target$/, 0]],
  ["chroot", [/^--userspec$/, 1]],
  ["ssh", [SSH_VALUE_FLAG, 1]],
  ...["watch", "nice", "nohup", "exec", "eval", "command"].map(
    (name) => [name, [/^-n$/, 0]] as const,
  ),
]);
const NAMES_PROGRAMS =
  /^(?:echo|printf|grep|which|type|systemctl|service|journalctl|rsync|apt(?:-get)?|dnf|yum|kubeadm|etcd\w*)$/;
const MAX_DEPTH = 8;

export function findCalls(code: string, start = 0, depth = 0): readonly Call[] {
  if (depth > MAX_DEPTH) return [];
  const within = ({ value, offset }: Word): readonly Call[] => {
    const written = code.slice(offset - start);
    // Quoted text is read as written, since its value has lost the escaped line ends.
    const quoted = /^"((?:[^"\\]|\\\n)*)"(?!\S)/.exec(written)?.[1];
    return findCalls(quoted ?? value, offset + Number(/^["']/.test(written)), depth + 1);
  };
  return parseShell(code).flatMap((node) => {
    if (node.type !== "Command") return [];
    let words: readonly Word[] = [...node.prefix, node.name, ...node.args].flatMap((one) => {
      if (one?.type === "Word") return [{ value: unmaskMarks(one.value), offset: start + one.pos }];
      if (one?.type !== "Assignment") return [];
      const parts = one.value.type === "Word" ? [one.value] : one.value.elements;
      return [
        {
          value: unmaskMarks(`${one.name}=${parts.map(({ value }) => value).join(" ")}`),
          offset: start + one.pos,
        },
      ];
    });
    const calls: Call[] = [];
    while (words.length > 0 && calls.length < MAX_DEPTH) {
      const call = toCall(words);
      words = innerCommand(call);
      calls.push({ ...call, args: call.args.slice(0, call.args.length - words.length) });
      if (words[0] && /\s/.test(words[0].value) && !/^(?:env|sudo)$/.test(call.program))
        return [...calls, ...within(words[0])];
    }
    const input = node.redirects.find((one) => one.type === "HereDoc");
    const isScript = input !== undefined && /^(?:ssh|sh|bash)$/.test(calls.at(-1)?.program ?? "");
    return isScript
      ? [...calls, ...findCalls(input.body.text, start + input.body.pos, depth + 1)]
      : calls;
  });
}

function toCall(words: readonly Word[]): Call {
  const isAssignment = ({ value }: Word): boolean => /^\w+=/.test(value);
  const at = words.findIndex((word) => !isAssignment(word));
  const program = posix.basename(words[at]?.value ?? "");
  if (/^(?:|export|declare|local|readonly|alias)$/.test(program))
    return { program, args: [], assignments: words.filter(isAssignment) };
  return { program, args: words.slice(at + 1), assignments: words.slice(0, at) };
}

function innerCommand({ program, args }: Call): readonly Word[] {
  const after = (pattern: RegExp): readonly Word[] => {
    const at = args.findIndex(({ value }) => pattern.test(value));
    return at < 0 ? [] : args.slice(at + 1);
  };
  if (/^(?:kubectl|oc)$/.test(program)) return after(/^--$/);
  if (/^(?:sh|bash|su)$/.test(program)) return after(/^-[a-z]*c$/);
  if (/^(?:k3s|k0s|microk8s)$/.test(program) && args[0]?.value === "kubectl") return args;
  if (/^(?:docker|podman|nerdctl|crictl)$/.test(program))
    return skipFlags(after(/^exec$/), /^-[euw]$|^--(?:env|user|workdir)$/).slice(1);
  const wrapper = WRAPPERS.get(program);
  if (NAMES_PROGRAMS.test(program) || (program === "command" && args[0]?.value === "-v")) return [];
  if (wrapper === undefined) {
    // A team's own wrapper, such as `retry 3 ssh …`, must not hide a host.
    const at = args.findIndex(({ value }) => /^(?:ssh|scp|rsync)$/.test(value));
    return at < 0 ? [] : args.slice(at);
  }
  return skipFlags(skipFlags(args, wrapper[0]).slice(wrapper[1]), wrapper[0]);
}

export function skipFlags(words: readonly Word[], takesValue: RegExp): readonly Word[] {
  let at = 0;
  while (words[at]?.value.startsWith("-")) at += takesValue.test(words[at]?.value ?? "") ? 2 : 1;
  return words.slice(at);
}
