// Decides whether a runbook command waits at an interactive prompt, runs another command, or ends.
// These rules cover local programs: shells, user and namespace switchers, and command wrappers.
import {
  commandOrPrompt,
  promptIf,
  type Rule,
  type Rules,
  readArguments,
  runsCommandOrShell,
  scriptOrPrompt,
  subcommands,
} from "./arguments.ts";

function wrapsCommand({ valueFlags = "", operands = 0 } = {}): Rule {
  return (args) => ({ command: readArguments(args, valueFlags, operands).command });
}

const shell: Rule = (args) => {
  const { has, command } = readArguments(
    args.map((word) => word.replace(/^\+/, "-")),
    "o O rcfile init-file",
    0,
  );
  if (has("c")) return { script: command[0] ?? "" };
  return promptIf(command.length === 0 || has("s"));
};

const sudo: Rule = (args) => {
  const { has, command } = readArguments(
    args,
    "u g p h C D R T U r t user group prompt host chdir chroot",
    0,
  );
  if (has("l e list edit")) return "ends";
  return has("i s login shell") ? commandOrPrompt(command) : { command };
};

const su: Rule = (args) => {
  const { value, operands, command } = readArguments(
    args,
    "c s g G w command session-command shell group supp-group whitelist-environment",
  );
  const script = value("c command session-command");
  return script === undefined ? shell([...operands.slice(1), ...command]) : { script };
};

export const LOCAL: Rules = {
  "sh bash zsh ksh mksh dash ash csh tcsh fish rbash pwsh": shell,
  "sudo doas dzdo pbrun": sudo,
  "su ksu sg newgrp script": su,
  runuser: (args) => (readArguments(args, "u user", 0).has("u user") ? sudo(args) : su(args)),
  "login sulogin": () => "prompt",
  "pkexec run0": runsCommandOrShell({ valueFlags: "u g D user group chdir" }),
  "chroot arch-chroot": runsCommandOrShell({ valueFlags: "userspec groups", operands: 1 }),
  "nsenter unshare": runsCommandOrShell({ valueFlags: "t S G R target setuid setgid" }),
  "systemd-nspawn": runsCommandOrShell({ valueFlags: "D M i u directory machine image user bind" }),
  "systemd-run": (args) => {
    const { has, command } = readArguments(args, "u p M E unit property machine uid", 0);
    return has("S shell") ? "prompt" : { command };
  },
  machinectl: subcommands("H M", {
    "shell login": (args) => commandOrPrompt(readArguments(args, "E uid", 1).command),
  }),
  ip: subcommands("", { netns: subcommands("", { exec: wrapsCommand({ operands: 1 }) }) }),
  "toolbox distrobox": (args) =>
    promptIf(args.length === 0 || (args[0] === "enter" && !args.includes("--"))),
  tmux: (args) => {
    const { has, operands } = readArguments(args, "s t n c f L S");
    const [action = "new", ...command] = operands;
    return /^(?:a|at|attach.*)$/.test(action) || (/^new(?:-session)?$/.test(action) && !has("d V"))
      ? commandOrPrompt(command)
      : "ends";
  },
  screen: runsCommandOrShell({ valueFlags: "S r x c p", noShellFlags: "m X l w v" }),
  "nix-shell": (args) => scriptOrPrompt(readArguments(args, "run command").value("run command")),
  "aws-vault": subcommands("", {
    exec: runsCommandOrShell({
      valueFlags: "d duration region",
      operands: 1,
      noShellFlags: "j json",
    }),
  }),
  kubie: subcommands("", { ctx: () => "prompt" }),
  eval: (args) => ({ script: args.join(" ") }),
  command: (args) => (/^-[vV]$/.test(args[0] ?? "") ? "ends" : wrapsCommand()(args)),
  env: wrapsCommand({ valueFlags: "u C unset chdir" }),
  timeout: wrapsCommand({ valueFlags: "s k signal kill-after", operands: 1 }),
  "flock taskset chrt gosu su-exec": wrapsCommand({ valueFlags: "w E", operands: 1 }),
  sshpass: wrapsCommand({ valueFlags: "p f d P" }),
  "nice ionice stdbuf": wrapsCommand({ valueFlags: "n c i o e" }),
  "exec time nohup setsid builtin busybox rlwrap winpty unbuffer ssh-agent torsocks proxychains proxychains4":
    wrapsCommand({ valueFlags: "a f" }),
  "k3s k0s microk8s": wrapsCommand(),
};
