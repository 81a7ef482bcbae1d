/**
 * Signs what a later run must be able to trust: a plan comment, which writers can edit.
 * The key is that of the Talos CA, which every runner that can plan can read. Only if no node has it, it is `machine.token`.
 */
import { createHmac, timingSafeEqual } from "node:crypto";
import { scalarAt } from "../config/tree/config-node.ts";
import { rootDocument } from "../config/tree/machine-config.ts";
import { parseLiveConfig } from "../diff/compare-node.ts";
import { digestPlan, type NodeEvidence, secretValues } from "../diff/digest-plan.ts";
import type { JournalApproval, PlanState } from "../operations/state/operation-record.ts";

export interface Signer {
  readonly state: PlanState;
  sign(...fields: readonly unknown[]): string;
}

/**
 * Creates a signer with a key from the live configs, and hashes the desired state with it.
 *
 * @returns undefined if no control plane node with a CA key or a token was read
 */
export function openSigner(evidence: readonly NodeEvidence[]): Signer | undefined {
  const nodes = evidence.toSorted((a, b) => (a.name < b.name ? -1 : 1));
  // Whoever owns a worker can make it report any key.
  const controlPlanes = nodes.filter(({ desired }) => desired?.node.role === "controlplane");
  const key = findSecret(controlPlanes, "machine.ca.key") ?? findSecret(controlPlanes, "machine.token");
  if (key === undefined) return undefined;

  const sign: Signer["sign"] = (...fields) =>
    createHmac("sha256", key)
      .update(JSON.stringify(["talos-chatops", ...fields]))
      .digest("hex");

  const { parts } = digestPlan({ revision: "", command: "", nodes });
  const desired = nodes.map(({ name, desired: rendered }) => {
    const secrets = rendered?.config.documents.map(({ root }) => secretValues(root));
    return [
      name,
      rendered?.node.role,
      rendered?.node.address,
      parts[`desired/${name}`],
      secrets,
      rendered?.image,
      rendered?.schematic?.id,
    ];
  });
  return { state: { desired: sign("desired", desired) }, sign };
}

/** Returns the value at this path from the first live config that has one. */
function findSecret(nodes: readonly NodeEvidence[], path: string): string | undefined {
  for (const { desired, live } of nodes) {
    const config = desired && live && parseLiveConfig(desired.node, live).config;
    const secret = config && scalarAt(rootDocument(config)?.root, path)?.text;
    if (secret) return secret;
  }
  return undefined;
}

interface CommentSubject {
  readonly cluster: string;
  readonly pullRequest: number;
  readonly headSha: string;
}

export interface ShownPlan {
  /** See `hashForCommit`. */
  readonly desired: string;
  /** The head of the default branch when the plan was made. */
  readonly base: string;
  /** The writes to Kubernetes objects that the comment lists. */
  readonly writeIds: readonly string[];
}

const signatureLine = /\n<!-- talos-chatops signed ([0-9a-f]{64}) ([0-9a-f]+) ([0-9a-f]{64})(?: ([0-9a-f,]+))? -->\s*$/;

/** Hashes the desired state for a comment. It depends on the commit, so that two pushes can't compare a guessed secret. */
export function hashForCommit({ headSha }: Pick<CommentSubject, "headSha">, { sign, state }: Signer): string {
  return sign("shown", headSha, state.desired);
}

/** Adds a hidden line that binds the comment's text to the state that it shows. */
export function signComment(
  parts: readonly string[],
  subject: CommentSubject,
  signer: Signer,
  { base, writeIds }: Omit<ShownPlan, "desired">,
): readonly string[] {
  const shown = { desired: hashForCommit(subject, signer), base, writeIds };
  const fields = [shown.desired, base, commentSignature(parts, subject, shown, signer), writeIds.join()];
  return parts.with(-1, `${parts.at(-1)}\n<!-- talos-chatops signed ${fields.join(" ").trim()} -->`);
}

/** Verifies the hidden line that `signComment` added, and returns what the comment showed. */
export function verifyComment(
  parts: readonly string[],
  subject: CommentSubject,
  signer: Signer,
): ShownPlan | "unsigned" | "edited" {
  const last = parts.at(-1) ?? "";
  const [line, desired = "", base = "", signature = "", writeIds] = signatureLine.exec(last) ?? [];
  if (line === undefined) return "unsigned";

  const shown = { desired, base, writeIds: writeIds?.split(",") ?? [] };
  const texts = parts.with(-1, last.slice(0, -line.length));
  const expected = commentSignature(texts, subject, shown, signer);
  return timingSafeEqual(Buffer.from(signature), Buffer.from(expected)) ? shown : "edited";
}

function commentSignature(parts: readonly string[], subject: CommentSubject, shown: ShownPlan, { sign }: Signer) {
  const { cluster, pullRequest, headSha } = subject;
  // GitHub may change line endings and surrounding white space.
  const texts = parts.map((part) => part.replaceAll("\r\n", "\n").trim());
  return sign("comment", cluster, pullRequest, headSha, shown.desired, shown.base, shown.writeIds, texts);
}

export type SyncOrigin = Omit<JournalApproval, keyof PlanState>;

/** Binds an approval to the state that its plan compared. The lock signs it with the rest of the journal. */
export function approvalOf(origin: SyncOrigin, evidence: readonly NodeEvidence[]): JournalApproval | undefined {
  const state = openSigner(evidence)?.state;
  return state && { ...origin, ...state };
}
