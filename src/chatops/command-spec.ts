/** The shape of an entry in the command table. */
import type { Command, CommandName, Risk } from "./command.ts";

export type CommandSource = "comment" | "label" | "cli" | "dispatch";

type CommandOf<Name extends CommandName> = Extract<Command, { readonly name: Name }>;
type FieldOf<Name extends CommandName> = Exclude<keyof CommandOf<Name>, "name">;

export interface ArgumentSpec<Field extends PropertyKey = string> {
  readonly field: Field;
  /** `nodes`: any number of selectors. `command`: a command's name. `plan`: a digest prefix. */
  readonly kind: "command" | "node" | "nodes" | "plan" | "snapshot" | "stages" | "version";
  readonly required: boolean;
  readonly description: string;
}

export type FlagValue =
  /** Takes no value. The field is `sets` with the flag, and the opposite without it, unless it is `optional`. */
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
  /** Without the dashes. */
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
  /** Reads the pull request's commit, so it accepts `@<commit>`. */
  readonly usesCommit: boolean;
  /** Selects no nodes but changes all of them, so it needs permission for both roles. */
  readonly changesAllNodes?: boolean;
  /** Can send a whole config, with the cluster's keys, to a machine in maintenance mode. */
  readonly installsMachines?: boolean;
  /** Its nodes are down already or go down together, instead of one at a time. */
  readonly isRecovery?: boolean;
  /** When it is resumed by running it again, because `continue` would find no Kubernetes API or no journal. */
  readonly resumesByRerun?: "always" | "until-etcd-runs";
  readonly sources: readonly CommandSource[];
  readonly args: readonly ArgumentSpec<Field>[];
  readonly flags: readonly FlagSpec<Field>[];
  /** One line, lower case, without a full stop. */
  readonly summary: string;
  readonly description: string;
  /** Whole commands without `/talos`. */
  readonly examples: readonly { readonly line: string; readonly does: string }[];
}

export type CommandTable = { readonly [Name in CommandName]: CommandSpec<Name, FieldOf<Name>> };
