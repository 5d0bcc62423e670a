// Adds `firedrill run --web`, which serves a page that follows the run live.
import type { RunExtension } from "../../../cli/run/run-extension.ts";

export const runExtensions: readonly RunExtension[] = [
  {
    optionsAfter: {
      operator: [
        {
          flag: "web",
          description:
            "serve a live page on this machine, to share on a call; see docs/guides/live-page.md",
        },
      ],
    },
    groups: { Output: ["web"] },
    watch: async (io, options, language) => {
      if (!options.on("web")) return null;
      const { openLivePage } = await import("../app/live-page.ts");
      return openLivePage(io, {
        language,
        operator: options.text("operator") ?? io.user,
        isBlind: options.on("blind"),
      });
    },
  },
];
