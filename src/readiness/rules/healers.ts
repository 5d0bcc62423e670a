import { messageText } from "../../text/say.ts";
import { formatDuration } from "../../util/duration.ts";
import { defineRule } from "../rule.ts";

export const healers = defineRule({
  id: "healers",
  severity: "low",
  needs: ["healers"],
  source: "https://cluster-api.sigs.k8s.io/tasks/automated-machine-management/healthchecking",
  judge: ({ healers: all }, say) =>
    all.map((healer) => {
      const [name, pause] = [messageText(healer.name), messageText(healer.pause)];
      return {
        subject: name,
        what: say.acts(name, healer.actsAfterMs === null ? null : formatDuration(healer.actsAfterMs)),
        fix: `${pause.slice(0, 1).toUpperCase()}${pause.slice(1)}.`,
      };
    }),
});
