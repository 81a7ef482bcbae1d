/** Parsed commands. They are the same for comments, labels, dispatches and the CLI. */
import type { ConsentName } from "../shared/consents.ts";

/**
 * A command's risk level, which permissions and approvals depend on. `approval` is for `approve` and `reject`, which
 * require permission for the command being approved.
 */
export type Risk = "none" | "approval" | "read" | "change" | "destroy";

/**
 * `default` uses kexec where Talos can. `powercycle` goes through the firmware.
 * See Talos v1.13.9, internal/app/machined/pkg/runtime/v1alpha1/v1alpha1_sequencer_tasks.go (`KexecPrepare`).
 */
export const rebootModes = ["default", "powercycle"] as const;
export type RebootMode = (typeof rebootModes)[number];

/** The stages of `bootstrap`, in execution order. */
export const stageNames = [
  "talos",
  "kubernetes",
  "kubeconfig",
  "wait",
  "namespaces",
  "resources",
  "crds",
  "apps",
  "flux",
] as const;
export type StageName = (typeof stageNames)[number];

export interface WriteFlags {
  readonly dryRun: boolean;
  readonly acceptDowntime: boolean;
  /** The risks accepted with `--allow`, sorted and without duplicates. */
  readonly allow?: readonly ConsentName[];
  readonly withoutLock: boolean;
  readonly noDrain?: boolean;
  /** Label selectors for pods that the drain skips. `drainDelete` selects pods to delete if eviction stays blocked. */
  readonly drainExclude?: readonly string[];
  readonly drainDelete?: readonly string[];
  /** Selectors for the workers to skip. */
  readonly exclude?: readonly string[];
}

export type ReadCommand =
  | { readonly name: "help"; readonly topic?: CommandName }
  | { readonly name: "whoami" }
  | { readonly name: "status"; readonly nodes: readonly string[] }
  | { readonly name: "health" }
  | { readonly name: "history"; readonly nodes: readonly string[] }
  | { readonly name: "diff"; readonly nodes: readonly string[] }
  | { readonly name: "render"; readonly node: string }
  | { readonly name: "schematic"; readonly node: string }
  | { readonly name: "etcd status" }
  | { readonly name: "etcd snapshots" }
  | DownloadCommand;

export interface DownloadCommand {
  readonly name: "download-image";
  readonly node?: string;
  readonly version?: string;
  readonly arch?: "amd64" | "arm64";
}

export type CredentialCommand =
  | { readonly name: "kubeconfig" }
  | {
      readonly name: "talosconfig";
      readonly roles?: readonly string[];
      readonly hours?: number;
    };

/** A command that runs under the cluster lock, after approval. Except in `sync`, `nodes` is never empty. */
export type OperationCommand = WriteFlags &
  (
    | {
        readonly name: "apply";
        readonly nodes: readonly string[];
        readonly mode: "auto" | "powercycle" | "no-reboot" | "staged" | "try";
        /** The value of `--for`: the time until Talos rolls back the config in `try` mode. */
        readonly revertAfterSeconds?: number;
      }
    | { readonly name: "reboot"; readonly nodes: readonly string[]; readonly mode?: RebootMode }
    | {
        readonly name: "upgrade";
        readonly nodes: readonly string[];
        readonly version?: string;
        readonly image?: string;
        readonly stage: boolean;
        readonly mode?: RebootMode;
      }
    | { readonly name: "upgrade-k8s"; readonly version?: string }
    | {
        readonly name: "sync";
        /** Empty for all nodes. */
        readonly nodes: readonly string[];
        readonly canary?: string;
        readonly now: boolean;
        readonly mode?: RebootMode;
      }
    | { readonly name: "rollback"; readonly node: string }
    | { readonly name: "etcd snapshot" }
    | { readonly name: "etcd defrag" }
    /** An empty list means all stages. `confirm` is the cluster's name. */
    | { readonly name: "bootstrap"; readonly stages: readonly StageName[]; readonly confirm?: string }
    /** With `confirm`, a join may overwrite a disk that has partitions, and counts as destructive. */
    | { readonly name: "join"; readonly node: string; readonly confirm?: string }
    | { readonly name: "replace"; readonly node: string; readonly confirm?: string }
    | { readonly name: "restore"; readonly snapshot: string; readonly confirm?: string }
    | { readonly name: "reset-cluster"; readonly confirm?: string }
    | {
        readonly name: "reset";
        readonly node: string;
        readonly partitions: readonly string[];
        readonly graceful: boolean;
        readonly reboot: boolean;
        /** The node's name, repeated as confirmation. */
        readonly confirm?: string;
      }
    | { readonly name: "shutdown"; readonly node: string; readonly force: boolean; readonly confirm?: string }
  );

export type OperationName = OperationCommand["name"];

export type OperationCommandOf<Name extends OperationName> = Extract<OperationCommand, { readonly name: Name }>;

export type LockCommand =
  | { readonly name: "lock"; readonly reason?: string }
  | { readonly name: "unlock" }
  | { readonly name: "continue" }
  | { readonly name: "abort" };

/** `plan` is a prefix of the plan's digest. */
export type ApprovalCommand =
  | { readonly name: "approve"; readonly plan: string }
  | { readonly name: "reject"; readonly plan?: string; readonly reason?: string };

export interface CommandScope {
  readonly cluster?: string;
  /** The SHA prefix from `@3f9a1c2`. The command is refused unless the head commit matches. */
  readonly commit?: string;
  /** The ID from `@plan-5e1d07c3a9b4`. The command is refused unless its plan has this ID. */
  readonly planId?: string;
}

export type Command = (ReadCommand | OperationCommand | CredentialCommand | LockCommand | ApprovalCommand) &
  CommandScope;

export type DestroyCommand = Extract<Command, { readonly confirm?: string }>;

export type CommandName = Command["name"];
