// Hosts and clusters that a block names itself. This catches mistakes; a script can always hide
// where it connects.

import type { Block } from "../../core/runbook/document.ts";
import { type Call, findCalls, SSH_VALUE_FLAG, skipFlags, type Word } from "./calls.ts";
import { locate } from "./shell.ts";

type Kind = "ssh" | "context" | "kubeconfig" | "server" | "endpoints";
type Named = readonly [Kind, Word | undefined];

interface OtherTarget {
  readonly line: number;
  readonly kind: Kind;
  /** For SSH, the host without its user. */
  readonly destination: string;
}

const KINDS = new Map<string, Kind>([
  ["--context", "context"],
  ["--kube-context", "context"],
  ["--kubecontext", "context"],
  ["use-context", "context"],
  ["HELM_KUBECONTEXT", "context"],
  ["--kubeconfig", "kubeconfig"],
  ["KUBECONFIG", "kubeconfig"],
  ["--server", "server"],
  ["--kube-apiserver", "server"],
  ["--endpoints", "endpoints"],
  ["ETCDCTL_ENDPOINTS", "endpoints"],
]);
const KUBECTL_KINDS = new Map<string, Kind>([
  ...KINDS,
  ["-s", "server"],
  ["--cluster", "context"],
  ["use", "context"],
]);

export function findOtherTargets(block: Block): readonly OtherTarget[] {
  if (block.interpreter !== undefined) return [];
  const calls = findCalls(block.code);
  // An alias or a variable may hold a command, or its flags.
  const stored = calls.flatMap(({ assignments }) =>
    assignments.flatMap(({ value, offset }) =>
      /^\w+=[^$`]\S*[ =]/.test(value)
        ? findCalls(value.replace(/^\w+=/, "").replace(/^-/, ": -"), offset)
        : [],
    ),
  );
  return [...calls, ...stored]
    .flatMap((call) => [...namedByOperands(call), ...namedByOptions(call)])
    .flatMap(([kind, word]) => {
      if (word === undefined) return [];
      const { line } = locate(block, word.offset);
      const values = kind === "endpoints" || kind === "ssh" ? word.value.split(",") : [word.value];
      return values.map((value) => ({
        line,
        kind,
        destination: kind === "ssh" ? hostName(value) : value.replace(/\/\/[^/]*@/, "//"),
      }));
    })
    .toSorted((a, b) => a.line - b.line);
}

function hostName(address: string): string {
  const host = address.replace(/^\w+:\/\//, "").replace(/^[^@/]*@/, "");
  return (
    /^\[(.*?)\]/.exec(host)?.[1] ??
    (/^[\da-f]*:[\da-f]*:[\da-f:]+$|^\$\{\w+:/i.test(host) ? host : host.replace(/[:/].*/, ""))
  );
}

function namedByOperands({ program, args }: Call): readonly Named[] {
  if (program === "kubectx") return [["context", args.find(({ value }) => !/^-./.test(value))]];
  if (!/^(?:ssh|sftp|scp|rsync)$/.test(program)) return [];
  const jumps =
    program === "rsync" ? [] : args.filter((_, index) => args[index - 1]?.value === "-J");
  const isCopy = program === "scp" || program === "rsync";
  const hosts = isCopy
    ? args.filter(({ value }) => /^[^-/][^/=]*:/.test(value))
    : skipFlags(args, SSH_VALUE_FLAG).slice(0, 1);
  const overrides = args.flatMap((word) => {
    const value = /^(?:-o)?(?:HostName|ProxyJump)[= ](.+)/i.exec(word.value)?.[1];
    return value === undefined ? [] : [{ ...word, value }];
  });
  return [...new Set([...overrides, ...jumps, ...hosts])].map((host) => ["ssh", host]);
}

function namedByOptions({ program, args, assignments }: Call): readonly Named[] {
  if (/^(?:echo|printf|grep|diff|sed|unset|printenv)$/.test(program)) return [];
  const kinds = /^(?:kubectl|oc|k)$/.test(program) ? KUBECTL_KINDS : KINDS;
  const words = [...assignments, ...args];
  return words.flatMap(({ value, offset }, index): Named[] => {
    const [name = "", ...rest] = value.replace(/^-s(?=http)/, "-s=").split("=");
    const kind = kinds.get(name);
    return kind === undefined
      ? []
      : [[kind, rest.length > 0 ? { value: rest.join("="), offset } : words[index + 1]]];
  });
}
