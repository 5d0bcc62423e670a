import type { ObserveRun } from "../../../runner/run/observer.ts";
import { describeWatched } from "../runner/describe-watched.ts";

export const runObservers: readonly ObserveRun[] = [
  () => ({
    start: ({ journal }) => ({
      onPlaced: ({ watched }, placement) => {
        for (const workload of watched ?? [])
          journal.append({ type: "workload.watched", data: describeWatched(workload, placement) });
      },
    }),
  }),
];
