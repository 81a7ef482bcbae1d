/**
 * Decides whether a change is to blame if its node still waits for time sync after the timeout.
 *
 * Talos starts neither etcd nor the kubelet without the time, whatever its version. So the change is only blamed if a
 * time server answers some node. Otherwise the servers may be down, and a rollback would wait for them too.
 * See Talos v1.13.9, etcd.go and kubelet.go in internal/app/machined/pkg/system/services.
 */

import type { Node } from "../../../desired/cluster/cluster.ts";
import { parseLiveConfig } from "../../../diff/compare-node.ts";
import { valuesAt } from "../../../diff/dangers/watched-value.ts";
import { findSymptoms } from "../../../health/node-conditions.ts";
import { readTimeServers } from "../../../health/node-probes/egress.ts";
import { type Symptom, waitsForTime } from "../../../health/node-symptoms.ts";
import { ignoreUserError } from "../../../shared/errors.ts";
import { defaultTimeServer } from "../../../talos/time-servers.ts";
import type { Execution } from "../../execution/execution.ts";
import { poll } from "../../execution/poll.ts";
import { findUnhealthy, UnhealthyNodeError } from "../../execution/unhealthy-node.ts";
import { chooseReferenceNodes, quickSeconds } from "../../rules/attribute-regressions.ts";
import { hasSentConfig } from "../../state/node-attempt.ts";
import { unhealthyHint } from "../../steps/unhealthy.ts";
import { findPreviousConfig } from "./previous-config.ts";

/** Returns an error that only pauses the operation, if an outage of the time servers can explain the given error. */
export async function findTimeOutage(error: unknown, execution: Execution): Promise<UnhealthyNodeError | undefined> {
  const unhealthy = findUnhealthy(error);
  if (unhealthy === undefined || execution.signal.aborted) return undefined;

  const { node, symptoms, code } = unhealthy;
  if (!symptoms.some(waitsForTime) || !symptoms.every(mayFollowFromTime)) return undefined;

  const references = chooseReferences(node, execution);
  // With wrong nameservers, no time server answers the node, and only another node could tell that from an outage.
  if (references.length === 0 && (await hasNewNameservers(node, execution))) return undefined;

  const isAvailable = await isTimeAvailable(node, references, execution);
  // The outage may have ended just now.
  if (isAvailable && !(await getsTimeSoon(node, execution))) return undefined;

  const text = isAvailable
    ? "it only got the time after the timeout"
    : "it is waiting for time sync, and no time server responds";
  const symptom: Symptom = { kind: "elsewhere", text, waitsFor: ["time"] };
  const hint = isAvailable ? "Run `continue`." : unhealthyHint(symptom);
  return new UnhealthyNodeError(`Cannot verify ${node.name}: ${text}`, { code, hint, node, symptoms: [symptom] });
}

/** Checks for something that hasn't started. A crash loop, a lost extension or a new name has another cause. */
function mayFollowFromTime({ kind, isFinal, waitsFor }: Symptom): boolean {
  if (kind === "machine") return waitsFor !== undefined;
  return !isFinal && ["node", "service", "static-pod"].includes(kind);
}

function chooseReferences(node: Node, { nodes, intent, journal }: Execution): readonly Node[] {
  const present = nodes.filter(({ name }) => !intent.absent?.includes(name));
  return chooseReferenceNodes(node, present, journal.nodes());
}

async function hasNewNameservers(node: Node, execution: Execution): Promise<boolean> {
  const places = ["machine.network.nameservers.*", "ResolverConfig:nameservers.*.address"];
  const { current, previous } = await readValues(node, places, execution);
  return current.join() !== previous.join();
}

/** Checks whether the node, or a reference node, gets an answer from a server that the node uses or may have used. */
async function isTimeAvailable(node: Node, references: readonly Node[], execution: Execution): Promise<boolean> {
  const { journal, ports, signal } = execution;

  // A new config may name wrong servers. Without a new config, it says nothing that other servers work.
  const hasNewConfig = hasSentConfig(journal.entry(node.name));
  const lists = await Promise.all([
    readServers(node, execution),
    ...(hasNewConfig ? [readReplacedServers(node, execution)] : []),
    ...(hasNewConfig ? references.map((reference) => readServers(reference, execution)) : []),
  ]);
  // A PTP device is the clock of one machine, so its answer says nothing about the network.
  const servers = [...new Set(lists.flat())].filter((server) => !server.startsWith("/dev/"));

  const ask = (asking: Node) =>
    servers.map((server) => ports.components.reachesTimeServer(asking, server, { signal }).catch(ignoreUserError));
  return (await Promise.all([node, ...references].flatMap(ask))).includes(true);
}

async function readServers(node: Node, { ports, signal }: Execution): Promise<readonly string[]> {
  const settings = await readTimeServers({ node, nodes: ports.components, signal }).catch(ignoreUserError);
  return settings?.servers ?? [];
}

/** Lists the servers of the previous config, if the new config has others. A single node has no other reference. */
async function readReplacedServers(node: Node, execution: Execution): Promise<readonly string[]> {
  const { current, previous } = await readValues(node, ["machine.time.servers.*"], execution);
  const orDefault = (servers: readonly string[]) => (servers.length > 0 ? servers : [defaultTimeServer]);
  return orDefault(previous).filter((server) => !orDefault(current).includes(server));
}

/** Reads values from the node's config, and from the one before its change. Both are empty if the node can't be read. */
async function readValues(node: Node, places: readonly string[], execution: Execution) {
  const reading = await execution.ports.liveNodes.read(node, execution);
  if (reading.kind !== "read") return { current: [], previous: [] };

  const { live } = reading;
  const valuesIn = (config: Uint8Array) =>
    valuesAt(parseLiveConfig(node, { ...live, config }).config, ...places).map(({ text }) => text);
  const previous = findPreviousConfig(node.name, live, execution) ?? live.config;
  return { current: valuesIn(live.config), previous: valuesIn(previous) };
}

async function getsTimeSoon(node: Node, execution: Execution): Promise<boolean> {
  const hasTime = async () => {
    const reading = await execution.ports.probes.nodes.observe(node, execution);
    const isSynced = reading.kind === "read" && !findSymptoms({ node, reading }, undefined).some(waitsForTime);
    return isSynced || undefined;
  };
  return (await poll(hasTime, execution, quickSeconds)) ?? false;
}
