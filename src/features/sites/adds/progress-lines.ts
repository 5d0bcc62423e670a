import type { ProgressSource } from "../../../report/progress/progress-source.ts";
import { say } from "../../../text/say.ts";
import { ROLE_TEXT } from "../measure/words.ts";

export const progressLines = [
  {
    lines: {
      "site.seen": ({ data }) => ({
        kind: "detail",
        text: say`${data.site}: ${ROLE_TEXT[data.role]}`,
      }),
      "site.answered": null,
      "site.checked": null,
      "site.continued": null,
      "site.lost": null,
      "site.remark": null,
    },
  },
] satisfies readonly ProgressSource[];
