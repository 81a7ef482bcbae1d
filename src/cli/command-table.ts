/** All CLI commands and options. A command's module is loaded only when it runs. */

import { operationCommands } from "./operation-commands.ts";
import type { CliCommandSpec, OptionSpec } from "./terminal/command.ts";

export const globalOptions: readonly OptionSpec[] = [
  { flags: "--root <folder>", description: "repository root (default: nearest parent folder with a settings file)" },
  {
    flags: "--config <path>",
    description: "settings file, relative to the root (default: .github/talos-chatops.yaml)",
  },
  { flags: "--cluster <name>", description: "cluster name; required if the settings have several clusters" },
  { flags: "--talosconfig <file>", description: "Talos client config (default: $TALOSCONFIG or ~/.talos/config)" },
  { flags: "--context <name>", description: "talosconfig context (default: from the settings, else the active one)" },
  { flags: "--trust-branch", description: "let this branch's settings and files choose programs and hosts" },
  { flags: "--json", description: "print results and errors as JSON" },
  { flags: "--no-color", description: "disable colors, like NO_COLOR" },
  { flags: "--verbose", description: "print progress lines and stack traces" },
];

export const outputOption = { flags: "-o, --output <file>", description: "write to a file instead of stdout" };
const nodesDescription = "names, globs, all, controlplane, workers, <cluster>/<node> (default: all)";
export const templateOptions: readonly OptionSpec[] = [
  { flags: "-D, --define <name=value>", description: "set a variable; name:=value for JSON or YAML", repeatable: true },
  { flags: "-e, --env <name=value>", description: "set ENV.name; omit =value to use your shell's", repeatable: true },
];
const githubOptions: readonly OptionSpec[] = [
  { flags: "--repository <owner/name>", description: "GitHub repository (default: the remote origin)" },
  { flags: "--token-file <file>", description: "file with a GitHub token (default: $GITHUB_TOKEN, else gh's login)" },
];

export const cliCommandTable: readonly CliCommandSpec[] = [
  {
    name: "setup",
    summary: "set up a repository: settings, workflows, environment and secrets",
    description:
      "Asks for the runner, who approves, when the nodes change, and who is told. After you confirm, it opens a pull request and runs doctor.",
    options: [
      {
        flags: "--runner <label>",
        description:
          "runner label, scale set name, tailscale, or none for diffs only (default: the one that you have, else talos)",
      },
      {
        flags: "--reviewers <names>",
        description: "who approves: none, me, comment, or logins and teams (default: the current ones, else none)",
      },
      {
        flags: "--on-merge <action>",
        description: "sync lets the nodes follow the default branch; or ask, plan (default: the current one)",
        choices: ["plan", "ask", "sync"],
      },
      {
        flags: "--window <time>",
        description: "when a sync may reboot nodes: any, or as in 'sun 02:00-05:00 UTC' (default: the current windows)",
      },
      {
        flags: "--downtime <answer>",
        description: "yes lets a sync reboot the only control plane node (default: the current answer, else no)",
        choices: ["yes", "no"],
      },
      {
        flags: "--renovate <action>",
        description: "merge patch releases, propose them, or none for no rules (default: the current one, else none)",
        choices: ["merge", "propose", "none"],
      },
      { flags: "--phone <service>", description: "add ntfy, discord or slack for messages (default: none)" },
      {
        flags: "--backups <place>",
        description: "a bucket's URL, artifact or none (default: artifact at the first setup)",
      },
      { flags: "--bot <app>", description: "new to register an App, an App's ID, or none (default: the current one)" },
      { flags: "--bot-url <url>", description: "the bot's public URL for webhooks (default: it only polls GitHub)" },
      { flags: "--compose", description: "prepare a runner, and the bot if you have one, for Docker Compose" },
      { flags: "--action <owner/name@ref>", description: "the talos-chatops that workflows use (default: this one)" },
      { flags: "--no-secrets", description: "create no secrets, because you add them yourself" },
      ...githubOptions,
      { flags: "--dry-run", description: "show the steps and the diff, without changing anything" },
      { flags: "-y, --yes", description: "accept the defaults, and don't ask for confirmation" },
    ],
    examples: [
      { line: "setup", does: "answer a few questions" },
      { line: "setup --reviewers ann,bob --yes", does: "without questions" },
    ],
    load: () => import("./commands/setup.ts"),
  },
  {
    name: "uninstall",
    risk: "destroy",
    summary: "remove talos-chatops from the repository, the clusters and the nodes",
    description:
      "Shows what setup and operations have left, and removes it after you confirm. Keeps backups, and all that it didn't create.",
    options: [
      { flags: "--skip-unreachable", description: "go on without the clusters that can't be read" },
      ...githubOptions,
      { flags: "--dry-run", description: "show the steps without changing anything" },
      { flags: "-y, --yes", description: "don't ask for confirmation" },
    ],
    examples: [
      { line: "uninstall --dry-run", does: "see what it would remove and keep" },
      { line: "uninstall", does: "remove it" },
    ],
    load: () => import("./commands/uninstall.ts"),
  },
  {
    name: "migrate",
    summary: "convert talhelper or single-document configs for Talos 1.14",
    description: "Converts the files, and proves that each node keeps its config. Writes nothing if the proof fails.",
    args: [{ name: "[talconfig]", description: "path of talconfig.yaml (default: the only one in the repository)" }],
    options: [
      { flags: "--check", description: "run only the proof, and write nothing" },
      { flags: "--offline", description: "don't compare with the live nodes" },
      { flags: "--pull-request", description: "convert the default branch on GitHub, and open a pull request" },
      { flags: "--env-file <file>", description: "talhelper's variables (default: talenv*.yaml)", repeatable: true },
      { flags: "--secret-file <file>", description: "talhelper's secrets bundle (default: talsecret*.yaml)" },
      ...githubOptions,
    ],
    examples: [
      { line: "migrate --check", does: "see whether everything can be converted" },
      { line: "migrate", does: "write the new files to the working tree" },
    ],
    load: () => import("./commands/migrate.ts"),
  },
  {
    name: "render",
    summary: "print a node's desired machine config",
    description: "Renders the node's templates, applies its patches and resolves its secrets. Secrets are redacted.",
    args: [{ name: "<node>", description: "a node's name, or <cluster>/<node>" }],
    options: [
      { flags: "--show-secrets", description: "print secrets in plain text" },
      { flags: "--keep-references", description: "leave references such as ak://… as written; needs no secret store" },
      outputOption,
    ],
    examples: [
      { line: "render talos-m01", does: "the config, with secrets redacted" },
      { line: "render talos-m01 --keep-references", does: "the same without reading a secret store" },
      { line: "render talos-m01 --show-secrets -o talos-m01.yaml", does: "a file for talosctl apply-config" },
    ],
    load: () => import("./commands/render.ts"),
  },
  {
    name: "diff",
    aliases: ["plan"],
    summary: "compare the desired configs with the live nodes",
    description:
      "Read-only. Ignores key order, comments and different spellings of a value.\nExit code: 0 if nothing differs, 2 if something does, 1 for an error.",
    args: [{ name: "[nodes...]", description: nodesDescription }],
    options: [{ flags: "--base <folder|revision>", description: "compare offline with a folder or Git revision" }],
    examples: [
      { line: "diff", does: "all nodes" },
      { line: "diff workers talos-m01", does: "some nodes" },
      { line: "diff --base main", does: "the working tree against the branch main" },
      { line: "diff --json | jq .nodes", does: "for a script" },
    ],
    load: () => import("./commands/diff.ts"),
  },
  {
    name: "status",
    summary: "show the version and state of each node",
    description:
      "Shows each node's live and desired version, schematic, state and etcd role, and who holds the cluster lock.\nExit code: 0 if the nodes are healthy, 2 if one isn't, 1 for an error.",
    args: [{ name: "[nodes...]", description: nodesDescription }],
    examples: [
      { line: "status", does: "every node" },
      { line: "status workers", does: "only the workers" },
    ],
    load: async () => ({ run: (await import("./commands/inspect.ts")).runStatus }),
  },
  {
    name: "health",
    summary: "check whether the cluster is ready for changes",
    description:
      "Checks nodes, etcd, Kubernetes, disruption budgets, the talosconfig and your own health checks.\nExit code: 0 if the cluster is ready, 2 if it isn't, 1 for an error.",
    examples: [
      { line: "health", does: "run all checks" },
      { line: "health --json | jq .findings", does: "for a script" },
    ],
    load: async () => ({ run: (await import("./commands/inspect.ts")).runHealth }),
  },
  {
    name: "etcd status",
    summary: "show etcd's members, leader, alarms and lag",
    description:
      "Queries each control plane node and reports members that disagree.\nExit code: 0 if etcd is healthy, 2 if it isn't, 1 for an error.",
    examples: [{ line: "etcd status", does: "every member" }],
    load: async () => ({ run: (await import("./commands/inspect.ts")).runEtcdStatus }),
  },
  {
    name: "validate",
    summary: "check settings, templates and configs offline",
    description: "Renders and checks every node.\nExit code: 0 if there are no errors, 1 otherwise.",
    args: [{ name: "[nodes...]", description: nodesDescription }],
    options: [{ flags: "--strict", description: "count warnings as errors" }],
    examples: [
      { line: "validate", does: "all nodes of all clusters" },
      { line: "validate --root examples/talos-v1.13 --strict", does: "another repository; fail on warnings" },
    ],
    load: () => import("./commands/validate.ts"),
  },
  {
    name: "schematic",
    summary: "print a node's schematic id and installer image",
    description: "Computes a schematic's Image Factory id. --compare lists the differences and exits with 2 if any.",
    args: [{ name: "<node|file>", description: "a node's name, or a schematic file or template" }],
    options: [{ flags: "--compare <node|file>", description: "another schematic to compare with" }, ...templateOptions],
    examples: [
      { line: "schematic talos-m01", does: "id and image" },
      { line: "schematic talos-m01 --compare talos-m02", does: "why two nodes have different images" },
      { line: "schematic talos/schematic.yaml.j2 -e IS_NVIDIA=true", does: "a template's id" },
    ],
    load: () => import("./commands/schematic.ts"),
  },
  {
    name: "redact",
    summary: "print a machine config, a log or any text with its secrets redacted",
    description: "Redacts a machine config by field, and other text by pattern.",
    args: [{ name: "[file]", description: "the file to redact (default: stdin)" }],
    examples: [
      { line: "redact controlplane.yaml", does: "a config to show to others" },
      { line: "redact < machined.log", does: "a log" },
    ],
    load: () => import("./commands/redact.ts"),
  },
  ...operationCommands,
  {
    name: "renew",
    summary: "renew the talosconfig of the workflows, and your own",
    description:
      "Signs a certificate with the Talos CA from the repository's secrets, so it also works after the expiry.\nExit code: 0 on success, 1 for an error, 2 with --dry-run or if a step is left for you.",
    options: [
      ...githubOptions,
      { flags: "--dry-run", description: "show the steps without changing anything" },
      { flags: "-y, --yes", description: "skip the confirmation prompt" },
    ],
    examples: [
      { line: "renew", does: "replace the secret TALOSCONFIG in every environment" },
      { line: "renew --dry-run", does: "only try whether a node accepts a new certificate" },
    ],
    load: () => import("./commands/renew.ts"),
  },
  {
    name: "doctor",
    summary: "check the setup: settings, workflow, environments, runners, App, talosconfig",
    description:
      "Read-only. Checks everything that pull request commands need, and shows how to fix each problem.\nExit code: 0 if there are no errors, 1 otherwise.",
    options: [
      ...githubOptions,
      { flags: "--offline", description: "don't contact the nodes" },
      { flags: "--strict", description: "count warnings as errors" },
      { flags: "--notify", description: "send a test message to each target under notifications" },
    ],
    examples: [
      { line: "doctor", does: "run every check that your credentials allow" },
      { line: "doctor --repository acme/home-ops --offline", does: "check only GitHub and the talosconfig" },
      { line: `doctor --json | jq '.findings[] | select(.severity == "error")'`, does: "for a script" },
    ],
    load: () => import("./commands/doctor.ts"),
  },
  {
    name: "completion",
    summary: "print a shell completion script",
    description: "Completes commands, flags, their values and node names.",
    args: [{ name: "<shell>", description: "bash, zsh or fish", choices: ["bash", "zsh", "fish"] }],
    options: [
      { flags: "--nodes <line>", description: "print the node names for a command line; the scripts call this" },
    ],
    examples: [
      { line: "completion bash", does: "source the output in ~/.bashrc" },
      { line: "completion zsh", does: "save the output as _talos-chatops in your fpath" },
    ],
    load: async () => (await import("./commands/completion.ts")).completionOf(cliCommandTable, globalOptions),
  },
  {
    name: "init",
    summary: "write the settings file, or update it after your files have moved",
    description:
      "Reads the recipes of just, Task, Make and mise without running them. Then renders every node and lists what is missing.\nIf it can't build the configs, it writes only the versions, and reads the nodes from your talosconfig's cluster.",
    options: [
      { flags: "--force", description: "in existing settings, also replace paths and variables that still fit" },
      { flags: "--dry-run", description: "print the file or its diff instead of writing it" },
    ],
    examples: [
      { line: "init --dry-run", does: "print the settings without writing them" },
      { line: "init", does: "write .github/talos-chatops.yaml" },
    ],
    load: () => import("./commands/init.ts"),
  },
];
