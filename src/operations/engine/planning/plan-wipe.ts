/** Chooses which of a node's partitions to wipe. */
import type { Cluster, Node } from "../../../desired/cluster/cluster.ts";
import { hasConfigs } from "../../../desired/cluster/require-configs.ts";
import type { MachineProbe, NodeVolume } from "../../../health/bare-machine.ts";
import type { GateFinding } from "../../../health/gate.ts";
import type { Abortable } from "../../../health/probes.ts";
import { UserError } from "../../../shared/errors.ts";

export interface PlannedWipe {
  readonly node: Node;
  readonly partitions: readonly string[];
  /** The folders that are known to survive the wipe. */
  readonly keptFolders: readonly string[];
  readonly findings: readonly GateFinding[];
}

/**
 * The directories in /var that can have their own partition since Talos 1.14.
 * See Talos v1.14.0-rc.1, hack/release.toml.
 */
const partsOfEphemeral = ["ETCD", "CRI", "KUBELET", "LOG"];

/**
 * Reads a node's volumes, and chooses the partitions to wipe. An unreadable node is reported as a finding.
 *
 * @param wanted partition labels, or `"etcd"` for whichever partition holds etcd's data
 */
export async function planWipe(
  node: Node,
  wanted: readonly string[] | "etcd",
  machines: MachineProbe,
  abortable: Abortable,
): Promise<PlannedWipe> {
  try {
    const volumes = await machines.volumes(node, abortable);
    const present = volumes.filter(({ hasDevice }) => hasDevice).map(({ label }) => label);
    const etcd = hasPartition(volumes, "ETCD") ? "ETCD" : "EPHEMERAL";

    const partitions = wanted === "etcd" ? [etcd] : withImpliedPartitions(wanted, volumes);
    const missing = partitions.filter((label) => !present.includes(label));
    const findings = missing.map((label) => unknownPartition(node, label, present));
    return { node, partitions, keptFolders: listKeptFolders(volumes, partitions), findings };
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    return { node, partitions: wanted === "etcd" ? [] : wanted, keptFolders: [], findings: [unreadable(node, error)] };
  }
}

/**
 * Lists the mount points of the user volumes and existing volumes that aren't wiped. None counts if STATE is wiped,
 * because a volume's encryption key can depend on that partition.
 * See Talos v1.13.9, pkg/machinery/constants/constants.go (`UserVolumeMountPoint`).
 */
function listKeptFolders(volumes: readonly NodeVolume[], wiped: readonly string[]): readonly string[] {
  if (wiped.includes("STATE")) return [];

  return volumes
    .filter(({ label, hasDevice, isDirectory }) => /^[ue]-/.test(label) && hasDevice && !isDirectory)
    .filter(({ label }) => !wiped.includes(label))
    .map(({ label }) => `/var/mnt/${label.slice(2)}`);
}

function hasPartition(volumes: readonly NodeVolume[], label: string): boolean {
  return volumes.some((volume) => volume.label === label && !volume.isDirectory);
}

/**
 * Adds the separate partitions that have to be wiped together with EPHEMERAL.
 *
 * ETCD is always added, because old etcd data keeps a node from joining. If the config in STATE is wiped too, the node
 * must also lose its kubelet's keys and its pods. Those that are only directories are left out, even if they were
 * requested, because they are wiped with EPHEMERAL.
 * A node with etcd data doesn't ask to join. See Talos v1.13.9, internal/app/machined/pkg/system/services/etcd.go.
 */
function withImpliedPartitions(labels: readonly string[], volumes: readonly NodeVolume[]): readonly string[] {
  if (!labels.includes("EPHEMERAL")) return labels;

  const implied = labels.includes("STATE") ? partsOfEphemeral : ["ETCD"];
  const all = new Set([...labels, ...implied]);
  return [...all].filter((label) => !partsOfEphemeral.includes(label) || hasPartition(volumes, label));
}

function unknownPartition({ name }: Node, label: string, present: readonly string[]): GateFinding {
  const message = `${name} has no partition ${label}`;
  const evidence = [`${name} has ${present.join(", ") || "none"}`];
  const hint = "Check its volumes with `talosctl get volumestatus`. A directory is wiped only with EPHEMERAL.";
  return { code: "partition_unknown", severity: "error", message, evidence, hint, node: name };
}

function unreadable({ name }: Node, cause: UserError): GateFinding {
  const message = `Cannot read the partitions of ${name}`;
  const hint = "Try again when the node is reachable.";
  return { code: "node_unreachable", severity: "error", message, evidence: [cause.message], hint, node: name };
}

/** Warns that no command can install a wiped node again, if Git has only versions. */
export function gateReinstall(cluster: Cluster): readonly GateFinding[] {
  if (hasConfigs(cluster)) return [];

  const message = "The repository contains only versions, so talos-chatops can't reapply the config to a wiped node";
  const hint = "Check that the tool that builds your configs can install the node.";
  return [{ code: "config_owner", severity: "warning", message, evidence: [], hint }];
}
