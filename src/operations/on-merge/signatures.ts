/**
 * Hashes the desired state with a key, and signs the receipt of a plan with it.
 * The key is that of the Talos CA, which every runner that can plan can read. Only if no node has it, it is `machine.token`.
 */
import { createHmac, timingSafeEqual } from "node:crypto";
import { parseLiveConfig } from "../../diff/compare-node.ts";
import { digestPlan, type NodeConfigs, secretValues } from "../../diff/digest-plan.ts";
import { scalarAt } from "../../talos/tree/config-node.ts";
import { rootDocument } from "../../talos/tree/machine-config.ts";
import type { JournalApproval } from "../state/operation-record.ts";

export interface Signer {
  /** See `JournalApproval.desired`. */
  readonly desired: string;
  sign(...fields: readonly unknown[]): string;
}

/**
 * Creates a signer with a key from the live configs, and hashes the desired state with it.
 *
 * @returns undefined if no control plane node with a CA key or a token was read
 */
export function openSigner(configs: readonly NodeConfigs[]): Signer | undefined {
  const nodes = configs.toSorted((a, b) => (a.name < b.name ? -1 : 1));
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
    const secrets = rendered?.config?.documents.map(({ root }) => secretValues(root));
    return [
      name,
      rendered?.node.role,
      rendered?.node.address,
      parts[`desired/${name}`],
      secrets,
      // Without a config, the image depends on the node, which may be off.
      rendered?.config && rendered.image,
      rendered?.schematic?.id,
    ];
  });
  return { desired: sign("desired", desired), sign };
}

/** Returns the value at this path from the first live config that has one. */
function findSecret(nodes: readonly NodeConfigs[], path: string): string | undefined {
  for (const { desired, live } of nodes) {
    const config = desired && live && parseLiveConfig(desired.node, live).config;
    const secret = config && scalarAt(rootDocument(config)?.root, path)?.text;
    if (secret) return secret;
  }
  return undefined;
}

interface PlanSubject {
  readonly cluster: string;
  readonly pullRequest: number;
  readonly headSha: string;
}

/**
 * Says that a plan has shown every change of a commit. A merge approves only a desired state that has one.
 *
 * It is signed, because a writer could cancel the real plan and post a harmless one. It names no text: the plan is in
 * the job summary, which nobody can edit.
 */
export interface Receipt {
  /** Unix milliseconds, in whole seconds like GitHub's times. */
  readonly at: number;
  /** The head of the default branch when the plan was made. */
  readonly base: string;
  /** The writes to Kubernetes objects that the plan lists. */
  readonly writeIds: readonly string[];
}

const receiptLine = /<!-- talos-chatops receipt (\d+) ([0-9a-f]+) ([0-9a-f]{64})(?: ([0-9a-f,]+))? -->\s*$/;

/** Writes a receipt for the signer's desired state, as a hidden line of Markdown. */
export function formatReceipt(given: Receipt, subject: PlanSubject, signer: Signer): string {
  const receipt = { ...given, at: Math.floor(given.at / 1000) * 1000 };
  const fields = [receipt.at, receipt.base, signatureOf(receipt, subject, signer), receipt.writeIds.join()];
  return `<!-- talos-chatops receipt ${fields.join(" ").trim()} -->`;
}

/** Reads the receipt that a text ends with. It `matches` if it is authentic, and for the signer's desired state. */
export function readReceipt(text: string, subject: PlanSubject, signer: Signer) {
  const [, at, base = "", signature, writeIds] = receiptLine.exec(text) ?? [];
  if (signature === undefined) return undefined;

  const receipt: Receipt = { at: Number(at), base, writeIds: writeIds?.split(",") ?? [] };
  const matches = timingSafeEqual(Buffer.from(signature), Buffer.from(signatureOf(receipt, subject, signer)));
  return { ...receipt, matches };
}

/** It depends on the commit, so that two pushes can't compare a guessed secret. */
function signatureOf({ at, base, writeIds }: Receipt, subject: PlanSubject, { desired, sign }: Signer): string {
  return sign("receipt", subject.cluster, subject.pullRequest, subject.headSha, desired, at, base, writeIds);
}

/** Binds an approval to the desired state of its plan, so that the sync workflow can resume the operation. */
export function withDesired(approval: JournalApproval, configs: readonly NodeConfigs[]): JournalApproval {
  return { ...approval, desired: openSigner(configs)?.desired };
}
