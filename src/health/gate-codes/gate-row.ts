/** The lines in the summary of `health`, in their order. */
export const areas = ["nodes", "etcd", "Kubernetes", "checks", "access"] as const;
export type Area = (typeof areas)[number];

/** An entry of docs/reference/gates.md. Its texts are Markdown, with links relative to that page. */
export interface GateCase {
  /** The severity as shown in the docs. The gate itself sets the actual severity of each finding. */
  readonly severity: `${"error" | "warning" | "info"}${string}`;
  /** Completes "Fails when". */
  readonly when: string;
  readonly fix: string;
}

/** What reports and the reference say about one gate code. */
export interface GateRow extends GateCase {
  /**
   * A warning with this code says that something can be lost or left broken, or that the plan isn't what its author
   * expects. False if the operation waits instead, or if the warning is always true of an installation.
   *
   * The message and each line of evidence identify the risk, so they must not contain times or counts.
   */
  readonly isSurprise: boolean;
  /** The lines of the `health` summary that a finding affects. May be empty if `health` never reports the code. */
  readonly areas: readonly Area[];
  /** The finding is advice for whoever reads the plan. The report omits it after the operation succeeds or fails. */
  readonly isAdvice?: boolean;
  /** An error with this code is about the repository's files, so it fails the check of a pull request. */
  readonly isInRepository?: true;
  /** Further entries in the reference, if the code has several causes. */
  readonly otherCases?: readonly GateCase[];
}
