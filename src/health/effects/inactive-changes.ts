/**
 * Tracks the config changes that were applied to a node, but aren't active yet. Talos keeps no record of them.
 *
 * For example, a sync adds a trusted root certificate during the boot B1, and records the field with the holder B1.
 * Reports list the change until the node has another boot, or until its config has the previous certificates again.
 */
import { createHmac } from "node:crypto";
import pMap from "p-map";
import * as z from "zod/mini";
import type { Node } from "../../desired/cluster/cluster.ts";
import { compareConfigs } from "../../diff/compare-configs.ts";
import { parseLiveConfig } from "../../diff/compare-node.ts";
import { valuesOf } from "../../diff/delayed-changes.ts";
import { describeStillInactive, joinInactive, listInactive } from "../../diff/describe-inactive.ts";
import type { InactiveChange } from "../../diff/inactive-schema.ts";
import type { LiveNode, LiveNodes } from "../../diff/live-nodes.ts";
import { ignoreUserError, UserError } from "../../shared/errors.ts";
import { shortList } from "../../shared/plain-text.ts";
import { scalarAt } from "../../talos/tree/config-node.ts";
import { type MachineConfig, rootDocument } from "../../talos/tree/machine-config.ts";
import type { GateFinding } from "../gate.ts";
import type { NodeFacts } from "../observation.ts";
import type { Abortable, EffectProbe, KubernetesProbe, NodeProbe } from "../probes.ts";
import { readResources } from "./mismatch.ts";

export interface InactiveSource {
  readonly nodes: NodeProbe & EffectProbe;
  readonly liveNodes: LiveNodes;
  readonly kubernetes: Pick<KubernetesProbe, "podsIn">;
}

type Subject = Pick<InactiveChange, "field" | "waitsFor" | "volume">;

/**
 * Builds the records for the changes from `live` to `desired` that applying the config doesn't activate.
 * @throws UserError if the node or Kubernetes can't be read
 */
export async function trackInactive(
  node: Node,
  { desired, live }: { readonly desired: MachineConfig; readonly live: LiveNode },
  source: InactiveSource,
  abortable: Abortable,
): Promise<readonly InactiveChange[]> {
  const { config } = parseLiveConfig(node, live);
  const documents = compareConfigs(desired, config);
  const subjects = listInactive(documents, { role: node.role, version: live.version }).map(
    ({ field, waitsFor, change }): Subject => {
      const volume = documents.find(({ changes }) => changes.includes(change))?.id.name;
      return { field, waitsFor, volume: waitsFor === "new-volume" ? volume : undefined };
    },
  );

  const distinct = new Map(subjects.map((subject) => [JSON.stringify(subject), subject]));
  const track = async (subject: Subject) => ({
    ...subject,
    address: node.address,
    activeValue: hashValue(config, subject),
    holders: await readHolders(subject, node, source, abortable),
  });
  return Promise.all([...distinct.values()].map(track));
}

/**
 * Returns each node's recorded changes that are still inactive. A change stays on the list if the node can't be read.
 * Only nodes with a record are read.
 * @param options.countsStaged keeps the changes of a config that is on disk, but isn't the active config yet
 */
export async function findStillInactive(
  recorded: readonly InactiveChange[],
  nodes: readonly Node[],
  source: InactiveSource,
  { signal, countsStaged }: Abortable & { readonly countsStaged?: boolean },
): Promise<ReadonlyMap<string, readonly InactiveChange[]>> {
  const byAddress = Map.groupBy(recorded, ({ address }) => address);

  const findOn = async (node: Node) => {
    const reading = await source.liveNodes.read(node, { signal });
    const live = reading.kind === "read" ? parseLiveConfig(node, reading.live) : undefined;
    const configs = live && [live.config, ...(countsStaged && live.persistent ? [live.persistent] : [])];

    const changes: InactiveChange[] = [];
    for (const change of byAddress.get(node.address) ?? []) {
      if (configs?.every((config) => isWithdrawn(change, config))) continue;
      if (await isStillHeld(change, node, source, { signal })) changes.push(change);
    }
    return [node.name, changes] as const;
  };
  const affected = nodes.filter(({ address }) => byAddress.has(address));
  return new Map(await pMap(affected, findOn, { concurrency: 8, signal }));
}

/** Reports the changes that are still inactive. Nodes that wait for the same event share a finding. */
export function gateStillInactive(byNode: ReadonlyMap<string, readonly InactiveChange[]>): readonly GateFinding[] {
  const notes = [...byNode].map(([name, changes]) => [name, describeStillInactive(changes)] as const);
  return joinInactive(notes).map((note) => {
    const names = notes.filter(([, own]) => own.some(({ message }) => message === note.message)).map(([name]) => name);
    return { ...note, message: `${note.message} (on ${shortList(names, 4)})`, evidence: [] };
  });
}

/** Checks whether the config no longer asks for the change: it was reverted, or has moved to the schematic. */
function isWithdrawn(change: InactiveChange, config: MachineConfig): boolean {
  if (change.waitsFor === "schematic" && valuesOf(config, change.field).length === 0) return true;
  return hashValue(config, change) === change.activeValue;
}

/** Hashes a field's value with the node's token as the key, because an inline manifest can contain a short secret. */
function hashValue(config: MachineConfig, { field, volume }: Subject): string {
  const key = scalarAt(rootDocument(config)?.root, "machine.token")?.text ?? "";
  const documents = config.documents.filter(({ id }) => volume === undefined || id.name === volume);
  const values = valuesOf({ documents }, field);
  return createHmac("sha256", key).update(JSON.stringify(values)).digest("hex").slice(0, 16);
}

/** Checks whether anything that had the old value is still there. Without an answer, it is assumed to be. */
export async function isStillHeld(change: InactiveChange, node: Node, source: InactiveSource, abortable: Abortable) {
  const current = await readHolders(change, node, source, abortable).catch(ignoreUserError);
  return change.holders.some((holder) => current?.includes(holder) ?? true);
}

/** Identifies what the change's event replaces. @throws UserError if that can't be read */
async function readHolders(
  { waitsFor, volume = "STATE" }: Subject,
  node: Node,
  source: InactiveSource,
  { signal }: Abortable,
): Promise<readonly string[]> {
  // The objects from the manifests have no such identity. The operation that updates them removes the record.
  if (waitsFor === "manifests") return ["objects"];

  const facts = await readFacts(node, source, { signal });
  const system = `${facts.version} ${facts.schematicId}`;
  switch (waitsFor) {
    case "reboot":
    case "restart":
      return [`${facts.bootId}`];
    case "dns-restart": {
      const pods = await source.kubernetes.podsIn(["kube-system"], { signal });
      const coreDns = pods.filter((pod) => pod.node === facts.kubernetesName && pod.labels["k8s-app"] === "kube-dns");
      return coreDns.map(({ uid }) => `${facts.bootId} ${uid}`);
    }
    case "upgrade":
      return [system];
    case "schematic":
      // Only systemd-boot reports an entry. With GRUB, any upgrade rewrites the kernel arguments.
      return [facts.entry === undefined ? system : `${facts.schematicId}`];
    case "first-install":
    case "new-volume":
      return [await readPartitionId(volume, { nodes: source.nodes, node, signal })];
  }
}

async function readFacts(node: Node, { nodes }: InactiveSource, abortable: Abortable): Promise<NodeFacts> {
  const reading = await nodes.observe(node, abortable);
  if (reading.kind === "read" && reading.facts.bootId !== undefined) return reading.facts;
  throw new UserError(`${node.name} is unreachable or still booting`, { code: "unreachable" });
}

/**
 * Reads the UUID of a volume's partition, or of its file system if it takes a whole disk. User, raw and swap volumes
 * have a prefix. See Talos v1.13.9, pkg/machinery/resources/block/volume_status.go.
 */
async function readPartitionId(name: string, source: Parameters<typeof readResources>[0]): Promise<string> {
  const schema = z.object({ partitionUUID: z.optional(z.string()), uuid: z.optional(z.string()) });
  const volumes = await readResources(source, "runtime/VolumeStatuses.block.talos.dev", schema);
  const spec = volumes.find(({ id }) => id.replace(/^[urs]-/, "") === name)?.spec;
  return spec?.partitionUUID || spec?.uuid || "";
}
