/** Refuses a plan whose journal could outgrow the Lease, so that no operation stops halfway for that reason. */

import { sha256 } from "../../../diff/digest-plan.ts";
import { listReadyApps, withEvicted } from "../../../health/apps/evicted-apps.ts";
import type { GateFinding } from "../../../health/gate.ts";
import type { NodeIntent, OperationIntent } from "../../../health/intent.ts";
import { podsOn } from "../../../health/kubernetes-objects.ts";
import { hashWorkloads, isApp } from "../../../health/node-probes/pods.ts";
import type { KubernetesPod, NodeFacts } from "../../../health/observation.ts";
import { factsIn } from "../../../health/observe-cluster.ts";
import { maxJournalBytes, maxPlainBytes, maxUnpackedBytes, packJournal } from "../../../shared/pack-journal.ts";
import { bootedSystem } from "../../state/booted-system.ts";
import { type NodeEvent, newEntry, transition } from "../../state/node-lifecycle.ts";
import { keptConfigs, type NodeRecord, shortHash, shortParts } from "../../state/operation-record.ts";
import type { ExecutablePlan } from "../planning/executable-plan.ts";
import { encodeNetwork } from "../rollout/previous-networks.ts";
import { listNetworkTasks } from "./gate-network.ts";

type JournalPlan = Pick<
  ExecutablePlan,
  "prepared" | "rollouts" | "rounds" | "nodesToRevert" | "acceptedFailures" | "acceptedHolds"
> & {
  readonly intent: Pick<OperationIntent, "nodes">;
};

/** The space reserved for the approval, the signature and failure reasons. */
const reserveBytes = 16 * 1024;

/** Placeholders for a node's probe targets and changed fields, which are nearly the same on all nodes. */
const typicalHashes = Array.from({ length: 16 }, (_, index) => sha256(`ability ${index}`).slice(0, 40));

/** Reports an error if the plan's journal could exceed the size limit. */
export function gateJournalSize(plan: JournalPlan): readonly GateFinding[] {
  const json = JSON.stringify(worstCaseJournal(plan, packNetworks(plan)));
  if (json.length <= maxPlainBytes) return [];

  const usedShare = Math.max(
    (packJournal(json).length + reserveBytes) / maxJournalBytes,
    (json.length + reserveBytes) / maxUnpackedBytes,
  );
  if (usedShare <= 1) return [];

  const count = plan.intent.nodes.length;
  const message = `The progress of an operation on ${count} nodes may be too large to store in the lock's Lease`;
  const evidence = [`the progress can grow to ${Math.ceil(usedShare * 100)} % of the size limit`];
  const hint = `Select up to ${Math.floor((0.9 * count) / usedShare)} nodes at a time, with a glob or a group.`;
  return [{ code: "journal_too_large", severity: "error", message, evidence, hint }];
}

/** Builds a synthetic journal that is as large as the real journal can become. */
function worstCaseJournal(
  { prepared, intent, rounds = [], acceptedFailures, acceptedHolds }: JournalPlan,
  previousNetworks: string | undefined,
) {
  const readings = new Map(prepared.observation.nodes.map(({ node, reading }) => [node.name, reading]));
  const nodes = intent.nodes.map((planned, index): NodeRecord => {
    const reading = readings.get(planned.node.name);
    const facts = reading?.kind === "read" ? reading.facts : undefined;
    const pods = podsOn(facts?.kubernetesName ?? planned.node.name, prepared.observation.kubernetes);
    const entry = worstCaseEntry(planned, facts, pods, rounds.length);
    // With n nodes done, at most n + 1 are in progress, so only half of the nodes have a baseline at once.
    return index % 2 === 0 ? entry : transition(entry, { kind: "checks-passed" });
  });
  const formerPodHosts = nodes.map(({ name }) => name);
  const evictedApps = listEvicted({ prepared, intent });
  return {
    evictedApps,
    acceptedFailures,
    acceptedHolds,
    command: prepared.safe.command,
    digestParts: shortParts(prepared.digest.parts),
    rounds,
    nodes,
    formerPodHosts,
    networkChangedNodes: formerPodHosts,
    previousNetworks,
  };
}

/** Returns a text that is as long as the encrypted network settings, and compresses no better. */
function packNetworks(plan: JournalPlan): string | undefined {
  const changed = new Set(listNetworkTasks(plan).map(({ intent }) => intent.node.name));
  const networks = plan.prepared.configs.flatMap(({ name, live }) =>
    live && changed.has(name) ? [[name, encodeNetwork(name, live.config)]] : [],
  );
  return networks.length === 0 ? undefined : packJournal(JSON.stringify(networks));
}

/** Estimates the evicted apps for the largest batch. Only one batch has evicted apps at a time. */
function listEvicted({ prepared: { observation, batches }, intent }: JournalPlan) {
  const largestBatch = Math.max(1, ...(batches?.list ?? []).map(({ nodes }) => nodes.length));
  const drained = intent.nodes.filter(({ disrupts }) => disrupts).slice(-largestBatch);
  const apps = drained.flatMap(({ node: { name } }) => {
    const kubernetesName = factsIn(observation, name)?.kubernetesName ?? name;
    const pods = podsOn(kubernetesName, observation.kubernetes);
    return listReadyApps({ name, kubernetesName }, pods, observation.kubernetes, Number.POSITIVE_INFINITY);
  });
  return withEvicted([], apps);
}

/** Fills a node's entry with values that compress no better than the real ones. */
function worstCaseEntry(
  { node, target }: NodeIntent,
  facts: NodeFacts | undefined,
  pods: readonly KubernetesPod[],
  rounds: number,
): NodeRecord {
  const { name } = node;
  const hash = (purpose: string) => sha256(`${purpose} ${name}`);
  // 28 bits are three days in milliseconds, or eight years in seconds.
  const time = (purpose: string) => Number.parseInt(hash(purpose).slice(0, 7), 16);
  const system = facts ? bootedSystem(facts) : "";
  // Each round of a sync sends a config, and a revert sends one more.
  const configs = Math.min(rounds + 1, keptConfigs);
  const sent = Array.from({ length: configs }, (_, index) => hash(`config ${index}`));

  const start = { bootTime: time("boot"), system, lastSave: hash("save").slice(0, 8) };
  const at = time("disrupted");
  const config = sent[0] ?? "";
  const shortBaseline = { config: shortHash(config), system, symptoms: [], passedChecks: true };
  const probeTargets = { keys: [...typicalHashes, hashWorkloads(pods.filter(isApp))], at };
  const before = {
    ...shortBaseline,
    config,
    probeTargets,
    kubernetesName: facts?.kubernetesName,
    extensions: facts?.extensions.map((extension) => extension.name),
  };

  const events: readonly NodeEvent[] = [
    { kind: "begin", before, changedFields: typicalHashes.map((text) => text.slice(0, 6)) },
    { kind: "write", step: "reboot", at, first: { start, image: target?.image, cordon: "removed" } },
    ...sent.map((one) => ({ kind: "write", step: "apply", at, sends: shortHash(one) }) as const),
    {
      kind: "complete",
      hasWorked: true,
      verified: { boot: hash("boot id").slice(-8), passedPodProbes: typicalHashes.slice(0, 2) },
      revertible: { before: shortBaseline, system, hasRebooted: true },
    },
  ];
  return events.reduce(transition, newEntry(name, "nodes"));
}
