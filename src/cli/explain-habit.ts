/**
 * Hints for users who type a command or option of talosctl, kubectl or flux out of habit.
 *
 * We don't accept these words as aliases, because most of our commands do more. For example, `apply` also renders the
 * config, and `upgrade` checks the cluster.
 */

import type { CliCommandSpec } from "./terminal/command.ts";

type Habits = readonly (readonly [words: readonly string[], hint: string])[];

const commands: Habits = [
  [["version"], "Run `talos-chatops --version`. For the versions of the nodes, run `talos-chatops status`."],
  [
    ["apply-config"],
    "Run `talos-chatops apply <node>`. For a machine in maintenance mode, use `join <node>`, or `replace <node>` after a disk swap.",
  ],
  [["patch", "edit", "machineconfig"], "Change the files in Git, then run `talos-chatops apply <node>`."],
  [["gen", "build"], "To print a node's config, run `talos-chatops render <node>`."],
  [["reconcile"], "To make the nodes match the repository, run `talos-chatops sync`."],
  [["get", "describe", "list", "ls", "nodes"], "Run `talos-chatops status`. For other resources, use talosctl."],
  [["etcd members", "etcd alarm"], "Run `talos-chatops etcd status`."],
  [["etcd remove-member", "etcd leave"], "Read `talos-chatops replace --help`, or `reset --help` if the node is up."],
  [["check"], "Run `talos-chatops health` for the cluster, or `talos-chatops doctor` for the setup."],
  [["events"], "For past operations, run `talos-chatops history`. For a node's events, use talosctl."],
  [["install"], "To set up a repository, run `talos-chatops setup`."],
  [["suspend"], "To block new operations, run `talos-chatops lock`."],
  [["resume"], "Run `talos-chatops continue` to resume an operation, or `talos-chatops unlock` to release a lock."],
  [["config"], "Choose a talosconfig with --talosconfig and --context. To edit one, use talosctl."],
  [
    ["cordon", "uncordon", "drain"],
    "Use kubectl. Commands such as `reboot` drain and uncordon the node automatically.",
  ],
  [["logs", "dmesg", "dashboard", "service", "services", "containers", "top"], "Use talosctl to inspect a node."],
];

const options: Habits = [
  [["-o", "--output"], "For JSON, use --json. There is no other output format."],
  [["-e", "--endpoints"], "The endpoints come from the talosconfig. Choose one with --talosconfig or --context."],
  [["--file", "--filename", "-p", "--patch", "--config-patch"], "Configs come from the repository. Edit its files."],
  [
    ["-f"],
    "Remove this option. Configs come from the repository. If a check blocks the command, the error shows how to override it.",
  ],
  [["-A", "--all"], "To select every node, pass `all` as the node argument."],
  [["--image"], "Only `upgrade` takes an image. For other commands, change the version in the repository."],
  [
    ["-i", "--insecure"],
    "For a machine in maintenance mode, run `talos-chatops join <node>`, or `replace <node>` after a disk swap.",
  ],
  [["--to"], "Pass the version as an argument, such as `talos-chatops upgrade-k8s v1.35.3`."],
  [["--force"], "Remove this option. If a check blocks the command, the error shows how to override it."],
  [
    ["--wait", "-w", "--watch"],
    "Remove this option. A command that changes nodes always waits, and shows its progress.",
  ],
  [["-m"], "Use --mode."],
  [["-v", "--debug"], "Use --verbose for more output, or --version for the version."],
];

/** The options that people put before the command, as in `talosctl -n node-1 reboot`. Each takes a value. */
export const leadingOptions = ["-n", "--nodes", "-e", "--endpoints", "-o", "--output"];

/** Returns the hint for a command that we don't have, if another tool has it. */
export function explainCommand(name: string): string | undefined {
  return lookUp(commands, name);
}

/** Returns the hint for an option that the command doesn't have. The word may have a value: `-ojson`, `--nodes=a`. */
export function explainOption(word: string, command: CliCommandSpec | undefined): string | undefined {
  const option = /^(--[^=]+|-.)/.exec(word)?.[0] ?? word;
  const isOwnSwitch = command?.options?.some(({ flags }) => flags.split(", ").includes(option));
  if (isOwnSwitch) return `Write ${option} without a value.`;

  if (command && ["-n", "--nodes", "--node"].includes(option)) return explainNodes(command);
  return lookUp(options, option);
}

function explainNodes({ name, args = [] }: CliCommandSpec): string {
  const takesNodes = args.some((arg) => arg.name.includes("node"));
  if (!takesNodes) return `Remove this option: ${name} doesn't take a node.`;
  return `Pass the node as an argument: \`talos-chatops ${name} <node>\`.`;
}

function lookUp(habits: Habits, word: string): string | undefined {
  return habits.find(([words]) => words.includes(word))?.[1];
}
