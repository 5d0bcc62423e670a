// Installs and configures Zensical.
import { execFileSync } from "node:child_process";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { NAVIGATION, type Navigation } from "./navigation.ts";
import { sitePath } from "./stage.ts";

/** Returns the program's path. */
export function installGenerator(root: string): string {
  const requirements = join(import.meta.dirname, "requirements.txt");
  const venv = join(root, "node_modules/.cache/site");
  const stamp = join(venv, "installed");
  // A virtual environment stops working when it is moved.
  const wanted = `${venv}\n${readFileSync(requirements, "utf8")}`;
  if (!existsSync(stamp) || readFileSync(stamp, "utf8") !== wanted) {
    process.stderr.write("Installing Zensical. This needs Python with venv (python3-venv).\n");
    execFileSync("python3", ["-m", "venv", "--clear", venv], { stdio: "inherit" });
    const flags = ["--quiet", "--no-compile", "--disable-pip-version-check"];
    execFileSync(join(venv, "bin/pip"), ["install", ...flags, "-r", requirements], {
      stdio: "inherit",
    });
    writeFileSync(stamp, wanted);
  }
  return join(venv, "bin/zensical");
}

function toNav(navigation: Navigation): readonly object[] {
  return Object.entries(navigation).map(([label, entry]) => ({
    [label]: typeof entry === "string" ? sitePath(entry) : toNav(entry),
  }));
}

export function configureGenerator(root: string): object {
  const { version, description, repository } = JSON.parse(
    readFileSync(join(root, "package.json"), "utf8"),
  ) as { version: string; description: string; repository?: string | { url: string } };
  const address = typeof repository === "object" ? repository.url : repository;
  const source = address?.replaceAll(/^git\+|\.git$/g, "") ?? "";
  return {
    site_name: "Firedrill",
    site_description: description,
    copyright: `Firedrill ${version}`,
    use_directory_urls: false,
    // With `repo_url`, each reader's browser would ask the repository's host for its stars.
    nav: [...toNav(NAVIGATION), ...(/^https?:/.test(source) ? [{ Repository: source }] : [])],
    extra_css: ["site.css"],
    theme: {
      custom_dir: "theme",
      font: false,
      icon: { logo: "lucide/flame" },
      palette: [
        { media: "(prefers-color-scheme: light)", scheme: "default" },
        { media: "(prefers-color-scheme: dark)", scheme: "slate" },
      ],
      features: [
        "navigation.tabs",
        "navigation.sections",
        "navigation.footer",
        "content.code.copy",
      ],
    },
    // The default list has Mermaid, which loads its script from another host.
    markdown_extensions: [
      "attr_list",
      "pymdownx.highlight",
      "pymdownx.superfences",
      { toc: { permalink: true, toc_depth: 3 } },
    ],
  };
}
