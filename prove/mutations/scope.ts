/** The files that hold the safety rules, by area. */
export const SCOPE: Readonly<Record<string, readonly string[]>> = {
  verdicts: [
    "src/measure/fold/{fold,outcome,limitations,lapsed-timer,findings,left-broken}.ts",
    "src/measure/{checkers,credit,harms,judges}/*.ts",
    "src/features/*/measure/assess-{runbooks,backups,workloads}.ts",
    "src/features/applications/measure/{stores/judge-store,release/void-untested}.ts",
    "src/features/*/adds/{judges,event-readers}.ts",
    "src/measure/{objectives,requests,rpo,loss,restored-age,ledgers,healing}.ts",
    "src/core/outcome.ts",
    "src/features/backups/core/age.ts",
    "src/features/backups/core/{verdict,contents}.ts",
  ],
  guards: [
    "src/runner/guards/*.ts",
    "src/core/etcd/links.ts",
    "src/features/sites/runner/guards.ts",
    "src/targets/cluster/operations/require-trace.ts",
    "src/targets/profile/auto-repair.ts",
    "src/features/runbooks/runner/plan.ts",
    "src/features/applications/{probes/stores/store-services,runner/stores/own-workloads}.ts",
    "src/core/step-kinds.ts",
    "src/app/target/target-spec.ts",
    "src/runner/plan/digest.ts",
  ],
  undo: [
    "src/runner/undo/*.ts",
    "src/features/*/adds/{recovery-hooks,aftermath-checks}.ts",
    "src/runner/hold-until-recovered.ts",
  ],
  predictions: ["src/features/predictions/trial.ts"],
  sites: [
    "src/features/sites/runner/{referee,track-cuts,track-roles,writers,progress}.ts",
    "src/features/sites/measure/*.ts",
  ],
  runbook: [
    "src/features/runbooks/runner/{follow,runbook-step,health}.ts",
    "src/features/runbooks/measure/{facts,fold}.ts",
  ],
  seal: ["src/features/rebuild/new-nodes/seal.ts"],
};
