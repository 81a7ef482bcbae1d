/** The shape of an entry in the command table. */
import type { Command, CommandName, Risk } from "./command.ts";

export type CommandSource = "comment" | "label" | "cli" | "dispatch";

type CommandOf<Name extends CommandName> = Extract<Command, { readonly name: Name }>;
type FieldOf<Name extends CommandName> = Exclude<keyof CommandOf<Name>, "name">;

export interface ArgumentSpec<Field extends PropertyKey = string> {
  readonly field: Field;
  /** The argument's type. `nodes` is any number of selectors, `command` a command name, and `plan` an approval ID. */
  readonly kind: "command" | "node" | "nodes" | "plan" | "snapshot" | "stages" | "version";
  readonly required: boolean;
  readonly description: string;
}

export type FlagValue =
  /** A flag without a value. It sets its field to `sets`. The default is the opposite, or undefined if `optional`. */
  | { readonly kind: "switch"; readonly sets: boolean; readonly optional?: true }
  | { readonly kind: "choice"; readonly choices: readonly string[]; readonly fallback?: string }
  /** A comma-separated list. */
  | { readonly kind: "partitions"; readonly fallback: readonly string[] }
  | {
      readonly kind:
        | "cluster"
        | "hours"
        | "image"
        | "node"
        | "risks"
        | "roles"
        | "seconds"
        | "selector"
        | "text"
        | "version"
        | "workers";
    };

export interface FlagSpec<Field extends PropertyKey = string> {
  /** The flag's name without the leading dashes. */
  readonly name: string;
  readonly field: Field;
  readonly value: FlagValue;
  readonly description: string;
  /** A flag that can't be combined with this one. */
  readonly excludes?: string;
  readonly onlyWith?: { readonly flag: string; readonly value: string };
}

export interface CommandSpec<Name extends CommandName = CommandName, Field extends PropertyKey = string> {
  readonly name: Name;
  readonly aliases: readonly string[];
  readonly risk: Risk;
  /** The command reads the pull request's commit, so it accepts `@<commit>`. */
  readonly usesCommit: boolean;
  /** The command changes all nodes without selecting any, so it needs permission for both node roles. */
  readonly changesAllNodes?: boolean;
  /** The command can send a whole config, with the cluster's keys, to a machine in maintenance mode. */
  readonly installsMachines?: boolean;
  /** The command's nodes are already down, or go down together instead of one at a time. */
  readonly isRecovery?: boolean;
  /** When users must rerun the command to resume it, because `continue` would find no Kubernetes API or journal. */
  readonly resumesByRerun?: "always" | "until-etcd-runs";
  readonly sources: readonly CommandSource[];
  readonly args: readonly ArgumentSpec<Field>[];
  readonly flags: readonly FlagSpec<Field>[];
  /** A one-line description in lowercase, without a period. */
  readonly summary: string;
  readonly description: string;
  /** Example command lines without `/talos`, and what each does. */
  readonly examples: readonly { readonly line: string; readonly does: string }[];
}

export type CommandTable = { readonly [Name in CommandName]: CommandSpec<Name, FieldOf<Name>> };
