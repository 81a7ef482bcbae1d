/**
 * Signs what a later run must be able to trust: a plan comment, which writers can edit.
 * The key is the nodes' `machine.token`. Every runner that can plan can read it, and a sync normally doesn't change it.
 */
import { createHmac } from "node:crypto";
import { scalarAt } from "../config/tree/config-node.ts";
import { rootDocument } from "../config/tree/machine-config.ts";
import { parseLiveConfig } from "../diff/compare-node.ts";
import { digestPlan, type NodeEvidence, secretValues } from "../diff/digest-plan.ts";
import type { PlanState, StoredApproval } from "../lifecycle/operation-record.ts";

export interface Signer {
  readonly state: PlanState;
  /** The node's entry in `state.live`. */
  liveHash(name: string): string;
  sign(...fields: readonly unknown[]): string;
}

/** @returns undefined if no node with a token was read */
export function openSigner(evidence: readonly NodeEvidence[]): Signer | undefined {
  const nodes = evidence.toSorted((a, b) => (a.name < b.name ? -1 : 1));
  const token = nodes.reduce<string | undefined>((found, node) => found ?? tokenOf(node), undefined);
  if (token === undefined) return undefined;
  const sign: Signer["sign"] = (...fields) =>
    createHmac("sha256", token)
      .update(JSON.stringify(["talos-chatops", ...fields]))
      .digest("hex");
  const { parts } = digestPlan({ revision: "", command: "", nodes });
  const desired = nodes.map(({ name, desired: one }) => {
    const secrets = one?.config.documents.map(({ root }) => secretValues(root));
    return [name, one?.node.role, one?.node.address, parts[`desired/${name}`], secrets, one?.image, one?.schematic?.id];
  });
  // Short, so that the hashes of a large cluster fit into a comment.
  const liveHash = (name: string) => {
    const live = nodes.find((node) => node.name === name)?.live;
    const saved = live?.persistentConfig && Buffer.from(live.persistentConfig).toString();
    return sign("live", name, parts[`live/${name}`], saved, live?.version, live?.schematicId).slice(0, 16);
  };
  return {
    state: { desired: sign("desired", desired), live: nodes.map(({ name }) => liveHash(name)) },
    liveHash,
    sign,
  };
}

function tokenOf({ desired, live }: NodeEvidence): string | undefined {
  const config = desired && live && parseLiveConfig(desired.node, live).config;
  return config && scalarAt(rootDocument(config)?.root, "machine.token")?.text;
}

interface CommentSubject {
  readonly cluster: string;
  readonly pullRequest: number;
}

interface ShownState extends PlanState {
  /** The writes to Kubernetes objects that the comment lists. */
  readonly writeIds?: readonly string[] | undefined;
}

const signatureLine =
  /\n<!-- talos-chatops signed ([0-9a-f]{64}) ([0-9a-f,]+) ([0-9a-f]{64})(?: ([0-9a-f,]+))? -->\s*$/;

/** Adds a hidden line that binds the comment's text to the state that it shows. */
export function signComment(
  parts: readonly string[],
  subject: CommentSubject,
  signer: Signer,
  writeIds: readonly string[] = [],
): readonly string[] {
  const state = { ...signer.state, writeIds };
  const fields = [state.desired, state.live.join(), commentSignature(parts, subject, state, signer), writeIds.join()];
  return parts.with(-1, `${parts.at(-1)}\n<!-- talos-chatops signed ${fields.join(" ").trim()} -->`);
}

export function verifyComment(
  parts: readonly string[],
  subject: CommentSubject,
  signer: Signer,
): ShownState | "unsigned" | "edited" {
  const last = parts.at(-1) ?? "";
  const [line, desired = "", live = "", signature, writeIds] = signatureLine.exec(last) ?? [];
  if (line === undefined) return "unsigned";
  const state = { desired, live: live.split(","), writeIds: writeIds?.split(",") };
  const shown = parts.with(-1, last.slice(0, -line.length));
  return signature === commentSignature(shown, subject, state, signer) ? state : "edited";
}

function commentSignature(parts: readonly string[], subject: CommentSubject, state: ShownState, { sign }: Signer) {
  // GitHub may change line endings and surrounding white space.
  const texts = parts.map((part) => part.replaceAll("\r\n", "\n").trim());
  return sign(
    "comment",
    subject.cluster,
    subject.pullRequest,
    state.desired,
    state.live,
    texts,
    ...(state.writeIds ?? []),
  );
}

export type SyncOrigin = Omit<StoredApproval, keyof PlanState>;

/** Binds an approval to the state that its plan compared. The lock signs it with the rest of the journal. */
export function approvalOf(origin: SyncOrigin, evidence: readonly NodeEvidence[]): StoredApproval | undefined {
  const state = openSigner(evidence)?.state;
  return state && { ...origin, ...state };
}
