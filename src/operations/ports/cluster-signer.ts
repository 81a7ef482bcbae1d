/** The port that signs records that are stored where others can write. It needs no node and no secret store. */

export interface Statement {
  /** A signature for one purpose is invalid for the others. */
  readonly purpose: "bad-changes" | "journal" | "merges" | "snapshot";
  readonly fields: readonly (string | number)[];
  /** The claimed signing time, in Unix milliseconds. The credential must not have expired by that time. */
  readonly at: number;
}

export interface ClusterSigner {
  sign(statement: Statement): string;
  /** Checks that a credential of this cluster, with a role that fits the purpose, has signed the statement. */
  verify(statement: Statement, signature: string): boolean;
}
