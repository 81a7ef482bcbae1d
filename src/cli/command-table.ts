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
  {
    flags: "--trust-branch",
    description: "allow this branch to run its own programs, delete backups and send credentials to its own hosts",
  },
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
      "Asks about the runner, reviewers, automatic sync, backups and notifications. After you confirm, it configures the repository, opens a pull request and runs doctor.",
    options: [
      {
        flags: "--runner <label>",
        description: "runner label, scale set name, tailscale, or none for diffs only (default: unchanged, or talos)",
      },
      {
        flags: "--reviewers <names>",
        description: "who approves: none, me, comment, or logins and teams (default: unchanged, or none)",
      },
      {
        flags: "--on-merge <action>",
        description: "what a merge does: sync automatically, ask for confirmation, or only plan (default: unchanged)",
        choices: ["plan", "ask", "sync"],
      },
      {
        flags: "--window <time>",
        description:
          "maintenance window for reboots: any, or a time such as 'sun 02:00-05:00 UTC' (default: unchanged)",
      },
      {
        flags: "--downtime <answer>",
        description: "whether a sync may reboot the only control plane node: yes or no (default: unchanged, or no)",
        choices: ["yes", "no"],
      },
      {
        flags: "--renovate <action>",
        description: "merge patch releases, propose them, or none for no rules (default: unchanged, or none)",
        choices: ["merge", "propose", "none"],
      },
      { flags: "--phone <service>", description: "also send notifications to ntfy, discord or slack (default: none)" },
      {
        flags: "--backups <place>",
        description:
          "where to store etcd backups: a bucket URL, artifact or none (default: artifact on the first setup)",
      },
      {
        flags: "--bot <app>",
        description: "the bot's GitHub App: new to register one, an existing App ID, or none (default: unchanged)",
      },
      {
        flags: "--bot-url <url>",
        description: "the bot's public URL for webhooks (default: no webhook; the bot polls GitHub)",
      },
      { flags: "--compose", description: "prepare a runner, and the bot if you have one, for Docker Compose" },
      {
        flags: "--action <owner/name@ref>",
        description: "the action that the workflows use (default: the same version as this CLI)",
      },
      { flags: "--no-secrets", description: "skip creating secrets, so that you can add them manually" },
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
    name: "shutdown-cluster",
    risk: "destroy",
    summary: "power off all nodes",
    description:
      "Stops the apps with volumes, then the workers, then the control plane. No budget, lock or failure stops it.\nExit code: 0 if every node is off, 1 if any may still be on, 2 for --dry-run.",
    options: [
      { flags: "--confirm <cluster>", description: "the cluster's name, to confirm the command" },
      { flags: "--dry-run", description: "show the plan without changing anything" },
      { flags: "-y, --yes", description: "skip the confirmation prompt; also needs --confirm" },
    ],
    examples: [
      { line: "shutdown-cluster --dry-run", does: "list the nodes in their order" },
      { line: "shutdown-cluster --yes --confirm main", does: "power off from a script" },
    ],
    load: () => import("./commands/shutdown-cluster.ts"),
  },
  {
    name: "uninstall",
    risk: "destroy",
    summary: "remove talos-chatops from the repository, the clusters and the nodes",
    description:
      "Lists the resources that talos-chatops created, and removes them after you confirm. Backups and your own resources are kept.",
    options: [
      { flags: "--skip-unreachable", description: "skip clusters that are unreachable" },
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
    description:
      "Converts the files and verifies that each node's rendered config is unchanged. Nothing is written if the verification fails.",
    args: [{ name: "[talconfig]", description: "path of talconfig.yaml (default: the only one in the repository)" }],
    options: [
      { flags: "--check", description: "verify the conversion without writing files" },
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
    summary: "renew the workflows' talosconfig and your local talosconfig",
    description:
      "Signs a certificate with the Talos CA from the repository's secrets, so it also works after the old certificate has expired.\nExit code: 0 on success, 1 for an error, 2 with --dry-run or if a manual step remains.",
    options: [
      ...githubOptions,
      { flags: "--dry-run", description: "show the steps without changing anything" },
      { flags: "-y, --yes", description: "skip the confirmation prompt" },
    ],
    examples: [
      { line: "renew", does: "replace the secret TALOSCONFIG in every environment" },
      { line: "renew --dry-run", does: "only test whether a node accepts a new certificate" },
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
      { flags: "--notify", description: "send a test notification to each configured target" },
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
      { flags: "--force", description: "overwrite existing paths and variables, even if they are still valid" },
      { flags: "--dry-run", description: "print the file or its diff instead of writing it" },
    ],
    examples: [
      { line: "init --dry-run", does: "print the settings without writing them" },
      { line: "init", does: "write .github/talos-chatops.yaml" },
    ],
    load: () => import("./commands/init.ts"),
  },
];
