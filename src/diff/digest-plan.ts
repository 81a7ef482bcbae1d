import { createHash, createHmac } from "node:crypto";
import type { DesiredState } from "../desired/config/desired-node.ts";
import type { ConfigNode } from "../talos/tree/config-node.ts";
import { documentKey } from "../talos/tree/machine-config.ts";
import { canonicalText } from "./compare-trees.ts";
import { pendingInstall } from "./install-record.ts";
import type { LiveNode } from "./live-nodes.ts";
import type { PlanDigest } from "./plan.ts";

/** The inputs of a node's diff. A side that couldn't be read is undefined. */
export interface NodeConfigs {
  readonly name: string;
  readonly desired?: DesiredState;
  readonly live?: LiveNode;
  /** The default branch's desired state. Only set for a pull request that a reviewer can approve by merging. */
  readonly base?: DesiredState;
}

export interface DigestInput {
  readonly revision: string;
  readonly command: string;
  readonly nodes: readonly NodeConfigs[];
  /** Additional parts, by name. */
  readonly more?: Readonly<Record<string, string>>;
}

/**
 * Hashes everything that an approval covers. Digests are public, and the config's author knows all but the secrets.
 * To prevent guessing, secrets are hashed with a key from the live config, and skipped for a node that wasn't read.
 */
export function digestPlan({ revision, command, nodes, more = {} }: DigestInput): PlanDigest {
  const parts = Object.fromEntries([
    ["revision", sha256(revision)],
    ["command", sha256(command)],
    ["nodes", sha256(JSON.stringify(nodes.map(({ name }) => name)))],
    ...nodes.flatMap((node) => nodeParts(node, revision)),
  ]);
  return extendDigest(parts, more);
}

/**
 * Returns a plan id based on the desired and live state. Unlike a digest, the id is unaffected by unrelated commits.
 *
 * @param others identifies anything else that the plan writes
 * @param proposal the commit of a pull request. Without it, equal ids of two commits could confirm a guessed secret.
 */
export function planIdOf(configs: readonly NodeConfigs[], others: readonly unknown[], proposal = ""): string {
  const nodes = configs.toSorted((a, b) => (a.name < b.name ? -1 : 1));
  const targets = nodes.map(({ desired, live }) => [desired?.node.address, sha256(live?.persistentConfig ?? "")]);
  const digest = digestPlan({ revision: proposal, command: "", nodes, more: { others: [targets, others].join() } });
  return digest.value.slice(0, 12);
}

/** Adds parts, given by name and text, to the parts of a digest. */
export function extendDigest(base: PlanDigest["parts"], more: Readonly<Record<string, string>>): PlanDigest {
  const parts = { ...base, ...Object.fromEntries(Object.entries(more).map(([name, text]) => [name, sha256(text)])) };
  return { value: sha256(JSON.stringify(parts)), parts };
}

function nodeParts({ name, desired, live }: NodeConfigs, revision: string): readonly (readonly [string, string])[] {
  const documents = desired?.config?.documents.map(({ root }) => canonicalText(root, "names")) ?? listVersions(desired);
  const image = [desired?.image, desired?.schematic?.id, live?.version, live?.schematicId];
  const pending = live && pendingInstall(live);
  if (pending !== undefined) image.push(pending.imageHash, pending.state);

  return [
    [`desired/${name}`, sha256(documents.join("\n"))],
    [`live/${name}`, sha256(live === undefined ? "" : live.config)],
    [
      `secrets/${name}`,
      desired === undefined || live === undefined ? sha256("") : secretsPart(desired, live, revision),
    ],
    [`image/${name}`, sha256(JSON.stringify(image))],
  ];
}

/** Lists the desired versions as comparable strings, for a node that has no config in Git. */
export function listVersions(desired: DesiredState | undefined): readonly string[] {
  return Object.entries(desired?.versions ?? {}).map(([name, setting]) => `${name} ${setting?.version}`);
}

/**
 * Hashes the node's secrets with a key from its live config.
 *
 * The prefix makes the key differ from the published hash of the live config. Without the revision and the name, one
 * commit or node could use a secret, another a guess, and the parts would match.
 */
function secretsPart(desired: DesiredState, live: LiveNode, revision: string): string {
  const key = createHash("sha256").update("talos-chatops secrets of a plan\n").update(live.config).digest();
  const secrets = desired.config?.documents.map(({ id, root }) => [documentKey(id), ...secretValues(root)]);
  return createHmac("sha256", key)
    .update(JSON.stringify([revision, desired.node.name, secrets]))
    .digest("hex");
}

/** Lists all secrets of a tree in plain text, in an order that doesn't depend on the order of its keys. */
export function secretValues(node: ConfigNode): readonly string[] {
  if (node.kind === "list") return node.items.flatMap(secretValues);
  if (node.kind === "map") {
    const entries = [...node.entries].sort(([a], [b]) => (a < b ? -1 : 1));
    return entries.flatMap(([, value]) => secretValues(value));
  }
  return typeof node.value === "object" && node.value !== null ? [node.value.reveal()] : [];
}

/** Returns the SHA-256 hash in hexadecimal. */
export function sha256(data: string | Uint8Array): string {
  return createHash("sha256").update(data).digest("hex");
}
