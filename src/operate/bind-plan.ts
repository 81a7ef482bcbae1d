/** Computes what an approval is bound to: the commit, command and nodes, and the diff if the operation uses it. */
import type { OperationCommand } from "../chatops/command.ts";
import type { Node } from "../cluster/cluster.ts";
import { digestPlan, extendDigest, type NodeEvidence } from "../diff/digest-plan.ts";
import type { NodeDiff } from "../diff/node-diff.ts";
import type { Plan } from "../diff/plan.ts";
import { planChanges } from "../plan.ts";
import { createRedactor, type Redactor } from "../redaction/create-redactor.ts";
import type { SafeNodeDiff, SafePlan } from "../redaction/redacted.ts";
import type { OperationSpec, PreparePorts } from "./operation-spec.ts";

export interface BoundPlan {
  readonly safe: SafePlan;
  readonly digest: Plan["digest"];
  readonly redactor: Redactor;
  /** By node name. Empty if the operation doesn't use the desired config. */
  readonly diffs: ReadonlyMap<string, NodeDiff>;
  readonly evidence: ReadonlyMap<string, NodeEvidence>;
}

export function appliesConfig({ name }: OperationCommand): boolean {
  return name === "apply" || name === "sync";
}

export function usesDesiredConfig(command: OperationCommand): boolean {
  if (appliesConfig(command)) return true;
  return command.name === "upgrade" && command.version === undefined && command.image === undefined;
}

export async function planFromRepository(
  { cluster, files, earlier, command, commandText, diff }: OperationSpec,
  selectors: readonly string[],
  { access, runner: _, ...ports }: PreparePorts,
  signal: AbortSignal,
): Promise<BoundPlan> {
  const { liveNodes, stores } = access;
  // The operation still needs the connections. The entry point closes them.
  const openAccess = async () => ({ liveNodes, stores, close: () => undefined });
  const request = { cluster, files, ...(earlier && { earlier }), selectors, command: commandText };
  const { plan, safe, evidence, redactor } = diff ?? (await planChanges(request, { ...ports, openAccess }, { signal }));
  return {
    safe: { ...safe, nodes: safe.nodes.map((node) => limitTo(command, withoutGatedNotes(node), redactor)) },
    digest: plan.digest,
    redactor,
    diffs: new Map(plan.nodes.map((diff) => [diff.node.name, diff])),
    evidence: new Map(evidence.map((one) => [one.name, one])),
  };
}

/** Binds an approval to more parts, given by name and text. */
export function bindParts(bound: BoundPlan, parts: readonly (readonly [string, string])[]): BoundPlan {
  const digest = extendDigest(bound.digest.parts, Object.fromEntries(parts));
  for (const hash of [digest.value, ...Object.values(digest.parts)]) bound.redactor.allow(hash);
  return { ...bound, digest, safe: { ...bound.safe, digest: digest.value, digestParts: digest.parts } };
}

export function bind(
  { cluster, files, commandText: command }: OperationSpec,
  chosen: readonly (Pick<Node, "name"> & Partial<Node>)[],
): BoundPlan {
  const redactor = createRedactor();
  redactor.addVisible([cluster.name, command, ...chosen.map(({ name }) => name)]);

  const { revision } = files;
  const places = Object.fromEntries(chosen.map(({ name, role, address }) => [`place/${name}`, `${role} ${address}`]));
  const digest = digestPlan({ revision, command, nodes: chosen.map(({ name }) => ({ name })), more: places });
  const plan: Plan = { cluster: cluster.name, revision, command, mode: "live", nodes: [], digest, notes: [] };
  return { safe: redactor.plan(plan), digest, redactor, diffs: new Map(), evidence: new Map() };
}

const gatedNotes = [
  "change_not_active",
  "dangerous_change",
  "secureboot_installer_lost",
  "staged_upgrade",
  "version_downgrade",
];

/** The gates report these, and know what the command allows and does. */
function withoutGatedNotes(node: SafeNodeDiff): SafeNodeDiff {
  return { ...node, notes: node.notes.filter(({ code }) => !gatedNotes.includes(code)) };
}

/** These notes assume a single step. The gates of `sync` check each of its steps instead. */
const plannedBySync = ["kubernetes_change", "version_path_refused", "version_skips_minor"];

/** Shows only what the command does. A note names what it leaves undone. */
function limitTo({ name }: OperationCommand, node: SafeNodeDiff, { text }: Redactor): SafeNodeDiff {
  if (node.kind !== "changed" && node.kind !== "unchanged") return node;
  const withNote = (code: string, message: string) => {
    const hint = text("Run `sync` to change both Talos and the config.");
    return [...node.notes, { code, severity: "info" as const, message: text(message), hint }];
  };
  if (name === "sync") return { ...node, notes: node.notes.filter(({ code }) => !plannedBySync.includes(code)) };
  if (name === "apply" && node.image && node.image.upgrade !== "none") {
    const message = "apply doesn't upgrade Talos, so the version or schematic will still differ from the repository";
    return { ...node, image: { ...node.image, upgrade: "none" }, notes: withNote("image_not_installed", message) };
  }
  if (name !== "upgrade" || node.kind !== "changed") return node;
  const { documents: _, reboot: __, ...rest } = node;
  const message = "upgrade doesn't apply the config, so it will still differ from the repository";
  return { ...rest, kind: "unchanged", notes: withNote("config_not_applied", message) };
}
