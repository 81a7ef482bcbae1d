/** Reads what talos-chatops has left in each cluster. */

import { realClock } from "../../adapters/clock/real-clock.ts";
import type { Cluster, Node } from "../../desired/cluster/cluster.ts";
import { identifyNodes, isNode } from "../../desired/layouts/identify-nodes.ts";
import type { KubernetesNode, NodeReading } from "../../health/observation.ts";
import { openUninstallAccess } from "../../open-cluster.ts";
import { watchLock } from "../../operations/engine/watch-lock.ts";
import type { LockState } from "../../operations/ports/cluster-lock.ts";
import type { FoundLeftovers } from "../../operations/ports/leftovers.ts";
import { UserError } from "../../shared/errors.ts";
import type { SetupStep } from "../setup/setup-step.ts";
import type { CommandCall } from "../terminal/command.ts";
import { clusterOptions, openContext, withContextOption } from "../terminal/open-repository.ts";
import { formatCommandLine } from "./format-command-line.ts";
import type { UninstallState } from "./uninstall-state.ts";

export type UninstallAccess = Awaited<ReturnType<typeof openUninstallAccess>>;

export interface OpenedCluster {
  readonly cluster: Cluster;
  readonly access: UninstallAccess;
  readonly lock: LockState;
  readonly leftovers: FoundLeftovers;
  readonly kubernetesNodes: readonly KubernetesNode[];
  readonly nodes: readonly { readonly node: Node; readonly reading: NodeReading }[];
  /** The names of the nodes whose role or address is unknown. */
  readonly unidentified: readonly string[];
}

export interface OpenedClusters {
  readonly clusters: readonly OpenedCluster[];
  /** The clusters that were skipped. */
  readonly unread: readonly SetupStep[];
  close(): void;
}

/**
 * Connects to every cluster in the settings and reads its state. The caller must call `close`.
 *
 * @throws UserError if a cluster can't be read, because an operation may be running there. `--skip-unreachable` skips
 * such a cluster instead.
 */
export async function openClusters(call: CommandCall, state: UninstallState): Promise<OpenedClusters> {
  const { settings } = state;
  const clusters: OpenedCluster[] = [];
  const unread: SetupStep[] = [];
  const close = () => {
    for (const { access } of clusters) access.close();
  };

  if (settings === undefined) {
    const manual =
      "If you have changed a cluster with the CLI, put its settings into this clone, and run uninstall again.";
    return { clusters, unread: [{ title: "The clusters: no settings file was found", manual }], close };
  }
  if (settings instanceof UserError) return { clusters, unread: [skipOrThrow(call, "The clusters", settings)], close };
  if (settings.clusters.length > 1 && call.options.text("context")) {
    throw new UserError("Cannot use --context, because the settings have several clusters", {
      code: "input_invalid",
      hint: "Run uninstall again without --context, so that each cluster uses its own.",
    });
  }

  try {
    for (const cluster of settings.clusters) {
      try {
        clusters.push(await openOne(call, state, cluster));
      } catch (error) {
        unread.push(skipOrThrow(call, `The cluster ${cluster.name}`, error));
      }
    }
  } catch (error) {
    close();
    throw error;
  }
  return { clusters, unread, close };
}

/** Lists the Nodes in Kubernetes. @throws UserError `kubernetes_unreachable` */
export async function readKubernetesNodes({ kubernetes }: UninstallAccess, { signal }: CommandCall) {
  const reading = await kubernetes.observe({ signal, podsOn: [] });
  if (reading.kind === "read") return reading.facts.nodes;
  throw new UserError(`Cannot list the Nodes: ${reading.problem.message}`, { code: "kubernetes_unreachable" });
}

async function openOne(call: CommandCall, state: UninstallState, configured: Cluster): Promise<OpenedCluster> {
  const { signal, output } = call;
  const cluster = withContextOption(configured, call);
  const repository = { root: state.local.root, files: state.clusterFiles };
  const identified = await identifyNodes(cluster, await openContext(call, cluster, repository));
  const nodes = identified.filter(isNode);
  const unidentified = identified.filter((node) => "error" in node).map(({ name }) => name);

  const access = await openUninstallAccess(cluster, nodes, clusterOptions(call, repository));
  try {
    const lock = await watchLock(access.lock, { clock: realClock, signal, say: output.say });
    const leftovers = await access.leftovers.find(call);
    const kubernetesNodes = await readKubernetesNodes(access, call);
    const observed = await Promise.all(
      nodes.map(async (node) => ({ node, reading: await access.nodes.observe(node, call) })),
    );
    return { cluster, access, lock, leftovers, kubernetesNodes, nodes: observed, unidentified };
  } catch (error) {
    access.close();
    throw error;
  }
}

/** Returns the report entry for an unreadable cluster. Throws unless `--skip-unreachable` is given. */
function skipOrThrow(call: CommandCall, subject: string, error: unknown): SetupStep {
  if (!(error instanceof UserError)) throw error;
  if (call.options.flag("skipUnreachable")) {
    const manual = "If the cluster still exists, run uninstall again when it is reachable.";
    return { title: subject, details: [`${error.message}.`], manual };
  }

  const command = formatCommandLine(call, "uninstall", "--skip-unreachable");
  throw new UserError(
    `Nothing was changed: ${subject.replace(/^The/, "the")} can't be read, so an operation may be running. ${error.message}`,
    {
      code: error.code,
      location: error.location,
      hint: `${error.hint ?? ""} If the cluster no longer exists, remove everything else with: ${command}`.trim(),
      cause: error,
    },
  );
}
