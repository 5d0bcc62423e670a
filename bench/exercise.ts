// The time from `go` to the fault, in an exercise on a staging cluster. It is compared with the
// baseline plus 2 s.
import { dirname, join } from "node:path";
import { readExercise } from "../src/features/exercises/journal/exercise-journal.ts";
import { readJournal } from "../src/journal/journal.ts";
import { pause, tempCli } from "../test/e2e/support/cli.ts";
import { whyNoKubernetes } from "../test/e2e/support/kube-lab.ts";
import { compare, type Group, type Point } from "./compare.ts";

const BASELINE_MS = 3000;
const SUITE = `apiVersion: firedrill.dev/v1
kind: Suite
metadata: { name: short, title: Two drills }
spec: { playbooks: [workloads/pod-loss, workloads/node-drain] }
`;

export const exerciseGroup: Group = {
  name: "exercise",
  unable: whyNoKubernetes,
  run: async (progress) => {
    await using lab = tempCli();
    await using cli = tempCli();
    const options = { cwd: cli.dir, env: { KUBECONFIG: join(lab.dir, "config") } };
    const succeed = async (ending: ReturnType<typeof cli.run>): Promise<void> => {
      const { code, stdout, stderr } = await ending;
      if (code !== 0) throw new Error(stdout + stderr);
    };
    await succeed(
      lab.run([
        "up",
        "--with",
        "kubernetes",
        "--members",
        "1",
        "--kubeconfig",
        options.env.KUBECONFIG,
      ]),
    );
    await succeed(
      cli.run(
        [
          "target",
          "add",
          "lab",
          "--context",
          "firedrill-lab",
          "--no-ssh",
          "--environment",
          "staging",
        ],
        options,
      ),
    );
    const goToFault = async (): Promise<Point> => {
      await succeed(
        cli.run(
          ["plan", "--target", "cluster:lab", "--out", "plan.json", cli.file("suite.yaml", SUITE)],
          options,
        ),
      );
      const { child, ended } = cli.start(["run", "--plan", "plan.json", "--step"], options);
      for (const answer of ["2 skip", "1 go"])
        while (
          child.exitCode === null &&
          (await cli.run(["answer", ...answer.split(" ")], options)).code !== 0
        )
          await pause(2000);
      await succeed(ended);
      const { events } = readJournal(join(cli.newestRun(), "events.jsonl"));
      const [id = ""] = events.flatMap(({ type, data }) =>
        type === "run.started" ? (data.exercise?.id ?? []) : [],
      );
      const go = readExercise(join(dirname(cli.newestRun()), id)).events.findLast(
        ({ type }) => type === "drill.answered",
      );
      return {
        ms:
          Date.parse(events.find(({ type }) => type === "step.injected")?.ts ?? "") -
          Date.parse(go?.ts ?? ""),
      };
    };
    const what = {
      group: "exercise",
      name: "go to the fault",
      ours: "pod-kill on simulated nodes",
      peer: "its baseline plus 2 s",
    };
    return [
      await compare(
        what,
        { warmUp: 0, kept: 3 },
        goToFault,
        () => ({ ms: BASELINE_MS + 2000 }),
        progress,
      ),
    ];
  },
};
