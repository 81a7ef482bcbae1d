/** Errors that a user can fix. Any other error is a bug, and its text appears only in the log. */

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
  | "install_failed"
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

/** A problem and how to fix it. Every type with a user-facing message extends this interface. */
export interface Problem {
  /** What failed and why, without a final period. */
  readonly message: string;
  /** The next step, as a sentence. */
  readonly hint?: string;
}

/** A problem that a file may have caused. */
export interface FileProblem extends Problem {
  readonly location?: SourceLocation;
}

/** A finding that is included in a report instead of being thrown. */
export interface Note extends FileProblem {
  /** Stable reason code, snake_case. */
  readonly code: string;
  readonly severity: "info" | "warning" | "error";
  readonly subject?: NoteSubject;
}

export type Product = "Talos" | "Kubernetes";

/** Structured details of a note, so that reports never have to parse its message. */
export type NoteSubject =
  | { readonly kind: "version"; readonly product: Product; readonly to?: string }
  | { readonly kind: "foreign-installer" }
  /** The message contains keys from a node's live config, and possibly the `name` of a document. */
  | { readonly kind: "live-setting"; readonly name?: string };

export interface UserErrorOptions {
  readonly code: ErrorCode;
  /** The next step, as a sentence. */
  readonly hint?: string;
  readonly location?: SourceLocation;
  /** Log lines of a node. Unlike the message, they can contain secrets until they are redacted. */
  readonly log?: string;
  /** The start of the message that quotes no server, such as `Cannot cordon talos-m02`. It survives redaction. */
  readonly lead?: string;
  /** An external service is unavailable, so the same call may succeed later. */
  readonly isOutage?: boolean;
  readonly cause?: unknown;
}

/** Reports a problem that a user can fix. The message says what failed and why, and never contains a secret. */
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

/** How long an operation retries an unavailable service. Operations must survive a three-minute outage. */
export const outageSeconds = 240;

/** Checks whether an error only means that an external service is unavailable. */
export function isOutage(error: unknown): error is UserError & { readonly isOutage: true } {
  return error instanceof UserError && error.isOutage;
}

/** The abort reason after an uncaught exception, which is stored in `cause`. */
export class UnhandledError extends Error {}

/** Creates the error for a call that has failed. Only `why` may quote the other system. */
export function failedCall(lead: string, why: string, options: UserErrorOptions): UserError {
  return new UserError(`${lead}: ${why}`, { ...options, lead });
}

/** A store is reachable, but one file is forbidden or missing. Other files may still be readable. */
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

/** A `catch` handler that ignores a `UserError` and rethrows any other error. */
export function ignoreUserError(error: unknown): undefined {
  if (!(error instanceof UserError)) throw error;
}

/**
 * Returns a `catch` handler that turns a `UserError` with one of the codes into undefined, and throws any other error.
 */
export function ignoreCodes(...codes: readonly ErrorCode[]): (error: unknown) => undefined {
  return (error) => {
    if (!(error instanceof UserError) || !codes.includes(error.code)) throw error;
  };
}

/** A `catch` handler that ignores Kubernetes errors and rethrows any other error. */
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

/** A `catch` handler that ignores a missing file and rethrows any other error. */
export function ignoreMissing(error: unknown): undefined {
  if (systemErrorCode(error) !== "ENOENT") throw error;
}

/** Returns the code that Node or OpenSSL gave an error, such as `ENOENT`. Empty if it has none. */
export function systemErrorCode(error: unknown): string {
  return error instanceof Error && "code" in error && typeof error.code === "string" ? error.code : "";
}
