// Writes the text of a drafted suite, its kind configuration and its CI job.

import { readFileSync } from "node:fs";
import { parseDocument } from "yaml";
import type { DeploySource, DeploySpec, ImageMap } from "../../../core/application/deploy.ts";
import { packageFile } from "../../../util/files/package-files.ts";
import { splitPairs } from "../deploy/chart.ts";
import { toYaml, writeComment } from "./part.ts";

export interface SuitePlan extends Pick<DeploySpec, "images" | "seal"> {
  /** Their paths start at the suite's folder. */
  readonly sources: readonly DeploySource[];
  readonly config: string;
  readonly hasStandIns: boolean;
  readonly replaceImages: ImageMap;
  readonly isGuessed: boolean;
  /** The deployed images that may be the team's, and have no build. */
  readonly unmapped: readonly string[];
}

export function writeSuite(plan: SuitePlan): string {
  const { sources, replaceImages, images, seal } = plan;
  const pairs = Object.entries(replaceImages).map(
    ([name, image]) =>
      `  ${toYaml({ [name]: image }).trim()}${plan.isGuessed ? " # guessed" : ""}\n`,
  );
  const unmapped = plan.unmapped.map(
    (name) => `  ${writeComment(toYaml({ [name]: "YOUR-BUILD:dev" }).trim())}`,
  );
  const allowHosts = seal?.allowedHosts ?? [];
  const target = [
    toYaml({ type: "kind", config: plan.config }),
    writeComment(
      "Pods reach nothing outside the cluster. List exceptions in allowHosts, as HOST:PORT.",
    ),
    allowHosts.length > 0 ? toYaml({ allowHosts }) : "# allowHosts: []\n",
    toYaml({
      ...(plan.hasStandIns && { standIns: ["stand-ins"] }),
      deploy: sources.map(describeSource),
      ...(images.length > 0 && { loadImages: images }),
    }),
    writeComment("The image that you built runs wherever the manifests have the name on its left."),
    `${pairs.length === 0 ? "# " : ""}replaceImages:\n`,
    ...pairs,
    ...unmapped,
  ];
  return `# Drafted by firedrill init. Check the lines that say "guessed", here and in the files beside it.
apiVersion: firedrill.dev/v2
kind: Suite
metadata:
  name: application
  title: Do requests to our application fail when its pods are disrupted?
spec:
  target:
${target.join("").replaceAll(/^(?=.)/gm, "    ")}  # For all drills, and for an upgrade. Name a page that needs your data, such as paths: web=/cart
  set: { workloads: all, paths: "" }
  playbooks:
    - application/rolling-restart
    - application/pod-crash
    - application/worker-loss
    - application/worker-drain
`;
}

function describeSource({ path, namespace, release, values, set }: DeploySource): object {
  const pairs = splitPairs(set).map((pair) => {
    const [name = "", ...value] = pair.split("=");
    return [name, value.join("=").replaceAll(/\\(.)/gs, "$1")] as const;
  });
  return {
    path,
    ...(namespace !== null && { namespace }),
    ...(release !== null && { release }),
    ...(values.length > 0 && { values }),
    ...(pairs.length > 0 && { set: Object.fromEntries(pairs) }),
  };
}

/** The layout "application", with these labels on its workers. A label of no given value differs on each. */
export function writeKindConfig(
  labels: readonly { readonly key: string; readonly values: readonly string[] }[],
): string {
  const layout = parseDocument(
    readFileSync(packageFile("kind-configs/application.yaml"), "utf8"),
  ).toJS();
  const nodes = (layout.nodes as readonly { readonly role: string }[]).map((node, index) => {
    const own = labels.map(({ key, values }) => [key, values[0] ?? `node-${index}`]);
    return node.role === "worker" ? { ...node, labels: Object.fromEntries(own) } : node;
  });
  const comment =
    'The layout "application", with the labels that your pods ask for. Their values are guessed.';
  return `${writeComment(comment)}${toYaml({ ...layout, nodes })}`;
}

export interface JobPlan {
  /** Shell commands that must run first. */
  readonly commands: readonly string[];
  readonly suite: string;
  readonly config: string;
}

export function writeGithubJob({ commands, suite, config }: JobPlan): string {
  const steps = [
    { uses: "actions/checkout@v7" },
    ...commands.map((run) => ({ run })),
    { uses: "OWNER/firedrill@VERSION", with: { playbooks: suite, config } },
  ];
  return `${writeComment("Drafted by firedrill init. Replace OWNER/firedrill@VERSION, and check the guessed build.")}${toYaml(
    {
      name: "Drill the application",
      on: { pull_request: {} },
      permissions: { contents: "read" },
      jobs: { drill: { "runs-on": "ubuntu-24.04", "timeout-minutes": 30, steps } },
    },
  )}`;
}

export function writeGitlabJob({ commands, suite, config }: JobPlan): string {
  const inputs = { playbooks: suite, config, build: commands.join(" && ") };
  const comment =
    "Drafted by firedrill init. Include it in .gitlab-ci.yml, replace OWNER and VERSION, and check the guessed build.";
  return `${writeComment(comment)}${toYaml({
    include: [
      { project: "OWNER/firedrill", ref: "VERSION", file: "templates/firedrill.yml", inputs },
    ],
  })}`;
}
