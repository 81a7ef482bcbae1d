/** All commands. The parser, help, permissions, CLI, completion and docs/reference/commands.md come from this table. */

import type { Command, CommandName, CredentialCommand, Risk } from "./command.ts";
import type { CommandSpec, CommandTable, FlagSpec } from "./command-spec.ts";
import { approvalCommands, lockCommands } from "./control-commands.ts";
import { credentialCommands } from "./credential-commands.ts";
import { maintenanceCommands } from "./maintenance-commands.ts";
import { readCommands } from "./read-commands.ts";

const entries: CommandTable = {
  ...readCommands,
  ...maintenanceCommands,
  ...credentialCommands,
  ...lockCommands,
  ...approvalCommands,
};

/** All commands, in the order of `/talos help`. */
export const commandTable: readonly CommandSpec[] = Object.values(entries);

export const commandNames: readonly CommandName[] = commandTable.map(({ name }) => name);

export const clusterFlag: FlagSpec = {
  name: "cluster",
  field: "cluster",
  value: { kind: "cluster" },
  description: "cluster name (default: the only cluster, or the one in <cluster>/<node>)",
};

/** Lists a command's flags, including `--cluster`, which every command accepts. */
export function flagsOf({ flags }: CommandSpec): readonly FlagSpec[] {
  return [...flags, clusterFlag];
}

/** Checks for `--allow` or a drain selector. They can be repeated, because several hints may each add one. */
export function isRepeatable(flag: FlagSpec | undefined): boolean {
  return flag?.value.kind === "risks" || flag?.value.kind === "selector";
}

/** Finds a command by its name or an alias. */
export function findCommand(name: string): CommandSpec | undefined {
  return commandTable.find((spec) => namesOf(spec).includes(name));
}

/** Finds the command of a line in canonical form, such as `etcd snapshot --cluster main`. */
export function findCommandOfLine(line: string): CommandSpec | undefined {
  return commandTable.find(({ name }) => line === name || line.startsWith(`${name} `));
}

/** Lists a command's name and aliases. */
export function namesOf({ name, aliases }: CommandSpec): readonly string[] {
  return [name, ...aliases];
}

const risks: ReadonlyMap<string, Risk> = new Map(commandTable.map(({ name, risk }) => [name, risk]));

/** Returns a command's risk. `--dry-run` makes it `read`. Otherwise `--confirm` makes it `destroy`. */
export function riskOf(command: Command | { readonly name: CommandName }): Risk {
  if ("dryRun" in command && command.dryRun) return "read";
  if ("confirm" in command && command.confirm !== undefined) return "destroy";
  return risks.get(command.name) ?? "destroy";
}

/** Checks whether the `approvals` setting applies. `lock` and `abort` are exempt, because they only stop changes. */
export function isApprovable(command: Command): boolean {
  const risk = riskOf(command);
  return (risk === "change" || risk === "destroy") && command.name !== "lock" && command.name !== "abort";
}

/** Checks whether the command has the flag `--allow`. */
export function takesConsents({ name }: Pick<Command, "name">): boolean {
  return findCommand(name)?.flags.some((flag) => flag.name === "allow") ?? false;
}

/** Checks whether a command issues credentials. */
export function isCredentialCommand(command: Command): command is Command & CredentialCommand {
  return command.name in credentialCommands;
}

/** Checks whether the command can send a whole config, with the cluster's keys, to a machine in maintenance mode. */
export function installsMachines({ name }: Command): boolean {
  return entries[name].installsMachines === true;
}

/** Lists a command's node selectors. The list is empty if it names no node. */
export function selectorsOf(command: Command): readonly string[] {
  if ("nodes" in command) return command.nodes;
  return "node" in command && command.node !== undefined ? [command.node] : [];
}

/** Returns the name that a user must type to confirm a destructive command: the node's, or else the cluster's. */
export function nameToConfirm(command: Command, cluster: string): string {
  const node = "node" in command ? command.node : undefined;
  return node?.slice(node.indexOf("/") + 1) ?? cluster;
}

/** Checks whether a command is a sync of every node of its cluster. */
export function syncsAll(command: Command): boolean {
  return command.name === "sync" && !command.exclude?.length && command.nodes.every((one) => /(^|\/)all$/.test(one));
}
