/**
 * A merge with an outcome gets no further sync or notice. A branch's workflow can create check runs and edit comments
 * in our name, so an outcome counts only if the talosconfig has signed it.
 */
import type { Merge } from "../../on-merge/merge-ports.ts";
import type { ClusterSigner, Statement } from "../../operations/ports/cluster-signer.ts";

interface OutcomeSubject extends Pick<Merge, "number" | "headSha"> {
  readonly cluster: string;
}

export const outcomeLine = /\n<!-- talos-chatops closed (\d+) ([\w+/=.]+) -->\s*$/;

/** Returns the hidden last line for a text that records a merge's outcome. */
export function signOutcome(subject: OutcomeSubject, signer: ClusterSigner): string {
  const at = Date.now();
  return `\n<!-- talos-chatops closed ${at} ${signer.sign(statementOf(subject, at))} -->`;
}

/** Tells whether the text ends with a line that `signOutcome` made for this merge. */
export function hasSignedOutcome(text: string, subject: OutcomeSubject, signer: ClusterSigner): boolean {
  const [, at, signature] = outcomeLine.exec(text) ?? [];
  return signature !== undefined && signer.verify(statementOf(subject, Number(at)), signature);
}

function statementOf({ cluster, number, headSha }: OutcomeSubject, at: number): Statement {
  return { purpose: "outcome", at, fields: [cluster, number, headSha] };
}
