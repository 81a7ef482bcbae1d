/** Turns a command into the work for each node. */

import type { OperationCommand, RecoveryCommand } from "../chatops/command.ts";
import { isRecovery } from "../chatops/command-table.ts";
import type { Cluster, Node, RebootMode } from "../cluster/cluster.ts";
import type { DesiredNode } from "../config/desired-node.ts";
import { installerImage, isSchematicId, parseImageReference } from "../config/images/image-reference.ts";
import { formatTalosVersion, parseTalosVersion } from "../config/images/talos-version.ts";
import { schematicId } from "../config/schematic/schematic-id.ts";
import { encodeMachineConfig } from "../config/tree/machine-config.ts";
import type { NodeEvidence } from "../diff/digest-plan.ts";
import type { NodeDiff } from "../diff/node-diff.ts";
import { UserError } from "../errors.ts";
import type { DrainPolicy, OperationIntent } from "../health/intent.ts";
import type { ClusterObservation, NodeFacts } from "../health/observation.ts";
import { factsIn } from "../health/observe-cluster.ts";
import { applyConfig } from "../lifecycle/apply-config.ts";
import type { NodeWork } from "../lifecycle/node-work.ts";
import { rebootNode, shutdownNode } from "../lifecycle/reboot-or-shutdown.ts";
import { resetNode } from "../lifecycle/reset-node.ts";
import { rollbackNode } from "../lifecycle/rollback-node.ts";
import { type UpgradeTarget, upgradeNode } from "../lifecycle/upgrade-node.ts";
import type { ConfigChange } from "../lifecycle/verify-config.ts";
import type { BoundPlan } from "./bind-plan.ts";
import type { OperationSpec } from "./operation-spec.ts";

const tryRevertSeconds = 60;

export interface ChosenWork extends NodeWork {
  /** Why nothing can be planned for the node. */
  readonly blocked?: UserError;
}

export function chooseWorks(
  { command, cluster }: OperationSpec,
  chosen: readonly Node[],
  { diffs, evidence }: BoundPlan,
  observation: ClusterObservation,
): readonly ChosenWork[] {
  if (command.name === "sync" || isRecovery(command) || !("nodes" in command || "node" in command)) return [];
  return chosen.map((node) => {
    const { name } = node;
    const known = { facts: factsIn(observation, name), diff: diffs.get(name), evidence: evidence.get(name) };
    try {
      return chooseWork(command, node, cluster, known);
    } catch (error) {
      if (!(error instanceof UserError)) throw error;
      return blockedNode(node, error);
    }
  });
}

interface NodeInputs {
  readonly facts: NodeFacts | undefined;
  readonly diff: NodeDiff | undefined;
  readonly evidence: NodeEvidence | undefined;
}

type NodeCommand = Extract<
  Exclude<OperationCommand, RecoveryCommand | { readonly name: "sync" }>,
  { readonly nodes: unknown } | { readonly node: unknown }
>;

function chooseWork(command: NodeCommand, node: Node, cluster: Cluster, known: NodeInputs): NodeWork {
  const { facts, diff, evidence } = known;
  if (diff?.kind === "invalid") throw diff.error;
  if (diff?.kind === "unreachable") throw unread(node);
  const mode = chooseRebootMode(command, node, cluster);
  switch (command.name) {
    case "apply":
      return applyConfig(node, configChange(node, known), {
        mode: command.mode === "powercycle" ? "auto" : command.mode,
        rebootMode: mode,
        skipsDrain: chooseDrain(command, cluster)?.skip,
        revertAfterSeconds: command.revertAfterSeconds ?? tryRevertSeconds,
      });
    case "upgrade":
      if (facts === undefined) throw unread(node);
      return upgradeNode(node, upgradeTarget(node, command, cluster, facts, evidence), { ...command, mode, facts });
    case "reboot":
      return rebootNode(node, mode);
    case "rollback":
      return rollbackNode(node, facts);
    case "shutdown":
      return shutdownNode(node, { force: command.force });
    case "reset":
      return resetNode(node, command);
    default:
      return command satisfies never;
  }
}

function configChange(node: Node, known: NodeInputs): ConfigChange {
  const { diff, evidence } = known;
  if (evidence?.desired === undefined || evidence.live === undefined) throw unread(node);
  return {
    config: Buffer.from(encodeMachineConfig(evidence.desired.config, { secrets: "reveal" })),
    live: evidence.live.config,
    unchanged: diff?.kind === "unchanged",
    unsaved: diff?.kind === "unchanged" && known.facts?.stagedConfig === true,
    reboot: diff?.kind === "changed" ? diff.reboot : { kind: "none" as const },
    changes: diff?.kind === "changed" ? diff.documents.reduce((sum, { changes }) => sum + changes.length, 0) : 0,
  };
}

export function unread({ name }: Node): UserError {
  return new UserError(`Cannot plan for ${name}: the node cannot be read`, { code: "unreachable" });
}

/** The command's flag wins over the node's setting, and that wins over the cluster's. */
export function chooseRebootMode(command: OperationCommand, node: Node, { nodes, operations }: Cluster): RebootMode {
  if ("mode" in command && (command.mode === "default" || command.mode === "powercycle")) return command.mode;
  return nodes.find(({ name }) => name === node.name)?.rebootMode ?? operations.rebootMode;
}

/** Combines the command's flags with the settings. Undefined for a full drain. */
export function chooseDrain(
  { noDrain, drainExclude }: OperationCommand,
  { operations }: Cluster,
): DrainPolicy | undefined {
  if (noDrain || operations.drain === false) return { skip: true };

  const exclude = [operations.drainExclude ?? [], drainExclude ?? []].flat();
  return exclude.length === 0 ? undefined : { exclude };
}

/** Stands in for a node that can't be planned. Its finding refuses the operation. */
export function blockedNode(node: Node, error: UserError): ChosenWork {
  const fail = async () => {
    throw new UserError(error.message, { code: "gate_refused" });
  };
  const intent = { node, disrupts: false, drains: false, leavesEtcd: false };
  return { intent, summary: error.message, unchanged: false, status: fail, run: fail, blocked: error };
}

/** Uses `--image`, else `--version` with the node's schematic, else the image in the desired config. */
function upgradeTarget(
  { name }: Node,
  { version, image }: { readonly version?: string; readonly image?: string },
  cluster: Pick<Cluster, "factory">,
  facts: NodeFacts,
  evidence: NodeEvidence | undefined,
): UpgradeTarget {
  const given = image ?? (version === undefined ? undefined : ownImage(version, cluster.factory, facts));
  if (given !== undefined) return targetOf(given, `The image for ${name}`, facts.schematic, facts.schematicId);
  const target = evidence?.desired && desiredUpgrade(evidence.desired);
  if (target === undefined) {
    throw new UserError(`Cannot upgrade ${name}: its config has no install image`, {
      code: "config_invalid",
      hint: "Set machine.install.image, or add a version: --version v1.13.9.",
    });
  }
  return target;
}

/** Undefined if the config has no install image. */
export function desiredUpgrade({ node, image, schematic }: DesiredNode): UpgradeTarget | undefined {
  if (image === undefined) return undefined;
  return targetOf(image, `The install image of ${node.name}`, schematic?.text, schematic?.id);
}

/** Keeps the node's schematic, and so its extensions. */
function ownImage(version: string, factory: string, { platform, secureBoot, schematicId: booted }: NodeFacts): string {
  const parsed = parseTalosVersion(version);
  if (parsed === undefined) {
    throw new UserError("Cannot upgrade: invalid version", { code: "input_invalid", hint: "Write it as v1.13.9." });
  }
  const schematic = booted ?? plainSchematic();
  return installerImage({ factory, schematic, platform, secureBoot, version: formatTalosVersion(parsed) });
}

/** Talos without extensions. */
function plainSchematic(): string {
  const identity = schematicId("customization: {}\n", { file: "schematic" });
  if (identity.kind === "needs-factory") throw new Error("the empty schematic has an id");
  return identity.id;
}

function targetOf(image: string, what: string, text: string | undefined, textId: string | undefined): UpgradeTarget {
  const reference = parseImageReference(image);
  const version = parseTalosVersion(reference?.tag ?? "");
  if (reference === undefined || version === undefined) {
    throw new UserError(`${what} has no Talos version in its tag`, {
      code: "config_invalid",
      hint: "Add a tag such as v1.13.9. A digest can follow it.",
    });
  }
  const schematic = reference.installer?.schematic;
  const id = schematic !== undefined && isSchematicId(schematic) ? schematic : undefined;
  return {
    image,
    version: formatTalosVersion(version),
    ...(id !== undefined && { schematicId: id }),
    ...(id !== undefined && id === textId && text !== undefined && { schematic: text }),
  };
}

/** What the approver sees, but neither the command nor the diff contains. Sorted, because the etcd leader can move. */
export function extraParts(
  { command, cluster }: OperationSpec,
  { nodes, repairs = [] }: OperationIntent,
  saving: readonly { readonly node: Node }[],
) {
  const drain = chooseDrain(command, cluster);
  const cycled = nodes.filter(({ node }) => chooseRebootMode(command, node, cluster) === "powercycle");
  return [
    ...cycled.map(({ node }) => [`reboot/${node.name}`, "powercycle"] as const),
    ...repairs.map((name) => [`repair/${name}`, "damaged"] as const),
    ...nodes.flatMap(({ node, wipes }) => (wipes ? [[`wipe/${node.name}`, wipes.partitions.join()] as const] : [])),
    ...(drain ? [["drain", JSON.stringify(drain)] as const] : []),
    ...saving.map(({ node }) => [`disk/${node.name}`, "replaced"] as const),
  ].sort();
}
