/** Prepares an observation for a report. Commands such as `status` and `reboot` haven't read a secret store. */

import pMap from "p-map";
import type { Cluster, Node } from "../desired/cluster/cluster.ts";
import type { RepositoryFiles } from "../desired/cluster/repository-files.ts";
import { hasConfigs } from "../desired/cluster/require-configs.ts";
import { openRenderContext } from "../desired/config/open-render-context.ts";
import { desireNodes, nodeConcurrency } from "../desired/layouts/desire-nodes.ts";
import { clusterAt } from "../desired/layouts/discover-nodes.ts";
import { identifyNodes } from "../desired/layouts/identify-nodes.ts";
import { parseLiveConfig } from "../diff/compare-node.ts";
import type { LiveNodes } from "../diff/live-nodes.ts";
import { createRedactor, type Redactor } from "../diff/redaction/create-redactor.ts";
import { ignoreUserError } from "../shared/errors.ts";
import type { MachineConfig } from "../talos/tree/machine-config.ts";
import { type EtcdState, isStopped } from "./etcd-state.ts";
import { findPrivateNames, type NamesInGit } from "./find-private-names.ts";
import type { NodeTarget } from "./intent.ts";
import type { ClusterObservation, KubernetesReading, NodeFacts, ObservedNode } from "./observation.ts";
import { publicTokens } from "./observe-cluster.ts";
import type { Abortable } from "./probes.ts";

interface RedactionSource {
  readonly cluster: Cluster;
  /** Decides which names are public. A pull request can't, because it may contain guesses at a secret. */
  readonly defaultBranch: RepositoryFiles;
  /** The rendered default branch, if the caller already has it. */
  readonly inGit?: NamesInGit;
  /** The desired images, whose schematic IDs stay readable. */
  readonly targets?: readonly NodeTarget[];
  readonly liveNodes: LiveNodes;
  readonly redactor: Redactor;
}

/**
 * Teaches the redactor the cluster's private names, and returns the observation with redacted reasons for each node's
 * unmet conditions and stopped etcd. If a node's config can't be read, its reasons are withheld.
 */
export async function redactObservation(
  observation: ClusterObservation,
  source: RedactionSource,
  abortable: Abortable,
): Promise<ClusterObservation> {
  const { cluster, liveNodes, redactor } = source;
  const tokens = publicTokens(observation, source.targets);
  for (const token of tokens) redactor.allow(token);

  // A repository without configs has no secret references either.
  const mayHaveReferences = hasConfigs(cluster);
  const readConfig = ({ node, reading }: ObservedNode) =>
    reading.kind === "read" && (mayHaveReferences || hasReasons(reading.facts))
      ? readLiveConfig(node, liveNodes, abortable).catch(ignoreUserError)
      : undefined;
  const [live, inGit] = await Promise.all([
    pMap(observation.nodes, readConfig, { concurrency: nodeConcurrency }),
    mayHaveReferences ? (source.inGit ?? readGit(source, abortable).catch(ignoreUserError)) : undefined,
  ]);

  const found = mayHaveReferences ? findPrivateNames(observation, live, inGit ?? { nodes: [], built: [] }) : undefined;
  if (found) {
    redactor.addVisible(observation.nodes.flatMap(({ node }) => [node.name, node.address]));
    redactor.learnNames(found.names);
  }

  const nodes = observation.nodes.map((node, index) => withRedactedReasons(node, live[index], { redactor, tokens }));
  const kubernetes = withRedactedProblem(observation.kubernetes, redactor);
  return { ...observation, nodes, kubernetes, suspectNames: found?.suspectNames };
}

function hasReasons({ unmetConditions, etcdState }: NodeFacts): boolean {
  return unmetConditions.length > 0 || (isStopped(etcdState) && etcdState.output !== undefined);
}

async function readLiveConfig(node: Node, liveNodes: LiveNodes, abortable: Abortable) {
  const reading = await liveNodes.read(node, abortable);
  return reading.kind === "read" ? parseLiveConfig(node, reading.live).config : undefined;
}

async function readGit({ cluster, defaultBranch }: RedactionSource, abortable: Abortable): Promise<NamesInGit> {
  const clusterInGit = await clusterAt(cluster, defaultBranch, abortable);
  const context = await openRenderContext(defaultBranch, abortable);
  const nodes = await identifyNodes(clusterInGit, context);
  return { nodes, built: await desireNodes(clusterInGit, nodes, context) };
}

function withRedactedProblem(reading: KubernetesReading, { liveText }: Redactor): KubernetesReading {
  if (reading.kind === "read") return reading;
  return { ...reading, problem: { ...reading.problem, message: liveText(reading.problem.message) } };
}

function withRedactedReasons(
  observed: ObservedNode,
  config: MachineConfig | undefined,
  { redactor, tokens }: { readonly redactor: Redactor; readonly tokens: readonly string[] },
): ObservedNode {
  const { node, reading } = observed;
  if (reading.kind !== "read" || !hasReasons(reading.facts)) return observed;

  // If the shared redactor learned all of the node's secrets, a pull request could guess a secret, and see from the
  // redacted output that the guess is right.
  const nodeRedactor = createRedactor();
  if (config) nodeRedactor.learn(config);
  for (const token of tokens) nodeRedactor.allow(token);

  const redact = (text: string) => (config ? nodeRedactor.liveText(redactor.liveText(text)) : "details withheld");
  const unmetConditions = reading.facts.unmetConditions.map(({ name, reason }) => ({ name, reason: redact(reason) }));
  const etcdState = withDetail(reading.facts.etcdState, redact);
  return { node, reading: { ...reading, facts: { ...reading.facts, unmetConditions, etcdState } } };
}

function withDetail(state: EtcdState, redact: (text: string) => string): EtcdState {
  if (!isStopped(state) || state.output === undefined) return state;
  return { ...state, detail: state.detail ?? redact(state.output.lines().join("\n")) };
}
