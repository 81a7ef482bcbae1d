/** Errors that a person can fix. Any other error is a bug, and its text never leaves the log. */

/** `line` and `column` start at 1. */
export interface SourceLocation {
  readonly file: string;
  readonly line?: number;
  readonly column?: number;
}

/** Stable reason codes: part of the result JSON, so a code is never renamed. */
export type ErrorCode =
  | "approval_missing"
  | "approval_unavailable"
  | "branch_outdated"
  | "canary_failed"
  | "canary_not_reverted"
  | "cancelled"
  | "cluster_unknown"
  | "command_invalid"
  | "comment_changed"
  | "config_invalid"
  | "config_rejected"
  | "configs_missing"
  | "version_invalid"
  | "confirmation_missing"
  | "credential_invalid"
  | "drain_blocked"
  | "factory_failed"
  | "file_missing"
  | "file_too_large"
  | "fork_refused"
  | "format_newer"
  | "gate_refused"
  | "github_failed"
  | "head_moved"
  | "helmfile_failed"
  | "helmfile_invalid"
  | "input_invalid"
  | "issues_disabled"
  | "job_failed"
  | "kubernetes_failed"
  | "kubernetes_unreachable"
  | "layout_unknown"
  | "lock_held"
  | "node_busy"
  | "node_failed"
  | "node_rolled_back"
  | "rollback_failed"
  | "node_timeout"
  | "node_unknown"
  | "nothing_to_continue"
  | "nothing_to_decide"
  | "operation_refused"
  | "operation_unsupported"
  | "patch_failed"
  | "permission_denied"
  | "plan_changed"
  | "plan_unseen"
  | "ref_refused"
  | "request_expired"
  | "request_unknown"
  | "rerun_refused"
  | "schematic_invalid"
  | "secret_missing"
  | "notification_failed"
  | "runner_lost"
  | "secret_store_failed"
  | "secret_store_unreachable"
  | "self_approval"
  | "settings_invalid"
  | "settings_missing"
  | "several_operations"
  | "snapshot_invalid"
  | "snapshot_key_invalid"
  | "snapshot_refused"
  | "snapshot_store_failed"
  | "snapshot_unknown"
  | "stage_timeout"
  | "talosconfig_invalid"
  | "template_invalid"
  | "template_limit"
  | "diff_too_large"
  | "template_unsupported"
  | "timeout"
  | "too_many_requests"
  | "unreachable"
  | "waiting"
  | "already_decided"
  | "workflow_outdated";

/** What is wrong, and what a person can do about it. Every type that has a message for people extends it. */
export interface Problem {
  /** What has failed, then why, without a full stop. */
  readonly message: string;
  /** The next step, as a sentence. */
  readonly hint?: string;
}

/** A problem that a file may have caused. */
export interface FileProblem extends Problem {
  readonly location?: SourceLocation;
}

/** A remark that is reported instead of thrown. */
export interface Note extends FileProblem {
  /** Stable reason code, snake_case. */
  readonly code: string;
  readonly severity: "info" | "warning" | "error";
  readonly subject?: NoteSubject;
}

export type Product = "Talos" | "Kubernetes";

/** What a report has to know about a note, besides its code. No code reads that from the message. */
export type NoteSubject =
  | { readonly kind: "version"; readonly product: Product; readonly to?: string }
  | { readonly kind: "foreign-installer" }
  /** The message has keys from a node, and maybe the name of one of its documents. */
  | { readonly kind: "live-setting"; readonly name?: string };

export interface UserErrorOptions {
  readonly code: ErrorCode;
  /** The next step, as a sentence. */
  readonly hint?: string;
  readonly location?: SourceLocation;
  /** Log lines of a node. Unlike the message, they can contain secrets until they are redacted. */
  readonly log?: string;
  /** The start of the message, if it quotes no server: `Cannot cordon talos-m02`. It stays readable when the rest is redacted. */
  readonly lead?: string;
  /** An external service is unavailable, so the same call may succeed later. */
  readonly isOutage?: boolean;
  readonly cause?: unknown;
}

/** Reports a problem that a person can fix. The message says what failed, then why. It never contains a secret. */
export class UserError extends Error {
  override readonly name = "UserError";
  readonly code: ErrorCode;
  readonly hint: string | undefined;
  readonly log: string | undefined;
  readonly lead: string | undefined;
  readonly location: SourceLocation | undefined;
  readonly isOutage: boolean;

  constructor(message: string, options: UserErrorOptions) {
    super(message, options.cause === undefined ? undefined : { cause: options.cause });
    this.code = options.code;
    this.log = options.log;
    this.lead = options.lead;
    this.hint = options.hint;
    this.location = options.location;
    this.isOutage = options.isOutage ?? false;
  }
}

/** How long an operation retries an unavailable service. It must survive an outage of three minutes. */
export const outageSeconds = 240;

/** Checks whether an error only means that an external service is unavailable. */
export function isOutage(error: unknown): error is UserError & { readonly isOutage: true } {
  return error instanceof UserError && error.isOutage;
}

/** The reason of an abort signal after an exception that no code has caught. That exception is its `cause`. */
export class UnhandledError extends Error {}

/** Creates the error for a call that has failed. Only `why` may quote the other system. */
export function failedCall(lead: string, why: string, options: UserErrorOptions): UserError {
  return new UserError(`${lead}: ${why}`, { ...options, lead });
}

/** A store has answered, but refuses one file or no longer has it. Its other files may be readable. */
export class UnreadableFileError extends UserError {
  constructor({ message, code, hint }: UserError) {
    super(message, { code, hint });
  }
}

/** An interrupted upload has blocked a snapshot's name, so only a snapshot with a new name can be stored. */
export class NameTakenError extends UserError {
  constructor(message: string, options: UserErrorOptions) {
    super(message, { ...options, isOutage: true });
  }
}

/** A store has no room for another snapshot. */
export class StoreFullError extends UserError {
  constructor(message: string, hint = "Free up space, or lower `snapshots.keep` in the settings. Then try again.") {
    super(message, { code: "snapshot_store_failed", hint });
  }
}

/** Turns a `UserError` into undefined, as the handler of a `catch`. Any other error is thrown again. */
export function ignoreUserError(error: unknown): undefined {
  if (!(error instanceof UserError)) throw error;
}

/** Returns a `catch` handler that turns a `UserError` with one of the codes into undefined, and throws any other error. */
export function ignoreCodes(...codes: readonly ErrorCode[]): (error: unknown) => undefined {
  return (error) => {
    if (!(error instanceof UserError) || !codes.includes(error.code)) throw error;
  };
}

/** Turns an error from Kubernetes into undefined, as the handler of a `catch`. */
export function ignoreKubernetesError(error: unknown): undefined {
  if (!(error instanceof UserError) || !error.code.startsWith("kubernetes_")) throw error;
}

/** Checks whether an error comes from a revision's files, and not from a bug, an outage or a failed call to GitHub. */
export function isAboutFiles(error: unknown): error is UserError {
  return error instanceof UserError && !error.isOutage && error.code !== "github_failed";
}

/** Formats a location as `file:line:column`, as editors and compilers write it. */
export function formatLocation(location: SourceLocation): string {
  return [location.file, location.line, location.column].filter((part) => part !== undefined).join(":");
}

/** For `catch`: turns the error for a missing file into undefined, and throws any other. */
export function ignoreMissing(error: unknown): undefined {
  if (systemErrorCode(error) !== "ENOENT") throw error;
}

/** Returns the code that Node or OpenSSL gave an error, such as `ENOENT`. Empty if it has none. */
export function systemErrorCode(error: unknown): string {
  return error instanceof Error && "code" in error && typeof error.code === "string" ? error.code : "";
}
