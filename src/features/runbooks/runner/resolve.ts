// Resolves a runbook's machines and values against the cluster and the victims of its faults.
import { createError } from "../../../core/errors.ts";
import type { RunbookSpec } from "../../../core/playbook.ts";
import { type Block, commandBlocks, type RunbookStep } from "../../../core/runbook/document.ts";
import {
  type Machines,
  PLAIN_VALUE,
  RUNNER,
  type ValueSource,
} from "../../../core/runbook/settings.ts";
import type { NewMachines } from "../../../core/target/target.ts";
import { type ClusterView, membersOn } from "../../../core/target/view.ts";
import { say } from "../../../text/say.ts";
import { type Json, ownField } from "../../../util/json.ts";
import type { ShownStep } from "../core/records/runbook.ts";
import { stepSettings } from "../core/steps.ts";
import { fillPlaceholders } from "../placeholders.ts";

export interface Scene {
  readonly view: ClusterView;
  readonly victims: readonly string[];
  /** Outputs of the faults' steps. */
  readonly outputs: readonly (Json | undefined)[];
}

interface Host {
  /** The member's name if it is one, else the machine's. */
  readonly name: string;
  readonly machine: string | null;
  readonly address: string | null;
}

const BY_MACHINE: ReadonlySet<ValueSource> = new Set(["machine", "machineAddress"]);

export function requireLoaded({ loaded, file }: RunbookSpec): NonNullable<RunbookSpec["loaded"]> {
  if (loaded === undefined) throw new Error(`${file} was not read with its playbook`);
  return loaded;
}

function findHosts({
  view,
  victims,
}: Scene): Readonly<
  Record<Exclude<Machines, "runner" | "named" | readonly string[]>, readonly Host[]>
> {
  const members = view.members.map(({ name, machine = null, peerUrl }) => ({
    name,
    machine,
    address: URL.canParse(peerUrl) ? new URL(peerUrl).hostname : null,
  }));
  const machines = (view.machines ?? []).map((each) => ({ ...each, machine: each.name }));
  const hit = members.filter(({ name }) => victims.includes(name));
  const roles = new Set(view.kube?.components.map(({ role }) => role));
  const isHit = ({ name }: Host): boolean =>
    [name, ...[...roles].map((role) => `${role}-${name}`)].some((each) => victims.includes(each));
  return {
    members,
    victims: hit.length > 0 ? hit : machines.filter(isHit),
    survivor: members.filter((each) => !hit.includes(each)).slice(0, 1),
    "control-planes": machines.filter(({ controlPlane }) => controlPlane),
  };
}

export function resolveMachines(
  spec: RunbookSpec,
  step: RunbookStep,
  scene: Scene,
): readonly string[] {
  const { on } = stepSettings(spec, step);
  if (on === undefined || on === RUNNER) return on === undefined ? [] : [RUNNER];
  const known = (scene.view.machines ?? []).map(({ name }) => name);
  const listNames = (): readonly string[] => {
    if (on === "named") return namedMachines(step, known);
    if (typeof on !== "string") return on;
    return findHosts(scene)[on].map(({ machine, name }) => machine ?? name);
  };
  const names = listNames();
  if (spec.by === "people" || (names.length > 0 && names.every((name) => known.includes(name))))
    return names;
  throw createError(
    "GUARD_REFUSED",
    say`step ${step.number} of the runbook runs on "${String(on)}", but Firedrill has no access to such a machine`,
    say`choose among: ${[RUNNER, ...known].join(", ")}`,
  );
}

/** The machines that a step's title names, or else the first. */
function namedMachines(
  { title, markedTitle = title }: RunbookStep,
  known: readonly string[],
): readonly string[] {
  const named = markedTitle
    .replace(/~~.*?~~/g, " ")
    .split(/[^\w.-]+|\.(?!\w)/)
    .filter((word) => known.includes(word));
  return named.length > 0 ? [...new Set(named)] : known.slice(0, 1);
}

/** The last of the machines that a step has made is the worker. */
export function withNewMachines(
  view: ClusterView,
  made: ReturnType<NewMachines["list"]>,
): ClusterView {
  const machines = made.map(
    ({ name, address }, index) =>
      ({
        name,
        address,
        controlPlane: index < made.length - 1,
        power: "running",
        boot: null,
        cuts: [],
      }) as const,
  );
  return made.length === 0 ? view : { ...view, machines };
}

/** Without a machine, values that differ by machine are left out. */
function resolveValues(
  spec: RunbookSpec,
  scene: Scene,
  machine: string | undefined,
): Readonly<Record<string, string>> {
  const { view, outputs } = scene;
  const { victims, survivor, members } = findHosts(scene);
  const here =
    members.find((each) => each.machine === machine) ??
    view.machines?.find(({ name }) => name === machine);
  const sources: Readonly<Record<ValueSource, readonly unknown[]>> = {
    victim: victims.length > 0 ? victims.map(({ name }) => name) : scene.victims,
    victimAddress: victims.map(({ address }) => address),
    survivor: survivor.map(({ name }) => name),
    survivorAddress: survivor.map(({ address }) => address),
    machine: [membersOn(view, machine ?? "")[0]?.name ?? machine],
    machineAddress: [here?.address],
    initialCluster: view.members.map(({ name, peerUrl }) => `${name}=${peerUrl}`),
    snapshot: outputs.map((output) => ownField(output, "snapshot")),
  };
  return Object.fromEntries(
    Object.entries(spec.values).flatMap(([name, value]) => {
      if (typeof value === "string") return [[name, value]];
      if (BY_MACHINE.has(value.from) && here === undefined) return [];
      const found = sources[value.from].filter((each) => typeof each === "string").join(",");
      if (PLAIN_VALUE.test(found)) return [[name, found]];
      throw createError(
        "GUARD_REFUSED",
        say`variable "${name}" takes its value from "${value.from}", which this fault doesn't provide`,
        say`set the variable's value in the playbook`,
      );
    }),
  );
}

export function blocksOn(
  spec: RunbookSpec,
  step: RunbookStep,
  scene: Scene,
  machine: string | undefined,
): readonly Block[] {
  const values = resolveValues(spec, scene, machine);
  return commandBlocks(step).map((block) => ({
    ...block,
    code: fillPlaceholders(block.code, values, requireLoaded(spec).assigned),
  }));
}

export function showSteps(spec: RunbookSpec, scene: Scene, isBlind: boolean): readonly ShownStep[] {
  const isNeutral = ([, value]: readonly [string, RunbookSpec["values"][string]]): boolean =>
    typeof value === "string" || value.from === "snapshot" || value.from === "initialCluster";
  const shown = isBlind
    ? { ...spec, values: Object.fromEntries(Object.entries(spec.values).filter(isNeutral)) }
    : spec;
  return requireLoaded(spec).runbook.steps.map((step) => {
    const on =
      isBlind || commandBlocks(step).length === 0 ? [] : resolveMachines(spec, step, scene);
    const values = resolveValues(shown, scene, on.length === 1 ? on[0] : undefined);
    const parts = step.parts.map((part) =>
      part.kind === "block"
        ? { ...part, code: fillPlaceholders(part.code, values, requireLoaded(spec).assigned) }
        : part,
    );
    const { markedTitle: title = step.title, ...rest } = step;
    return { ...rest, title, on, parts };
  });
}
