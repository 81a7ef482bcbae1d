/** Starts a simulated cluster that runs an older state of an example repository. */

import { type Clock, systemClock } from "../simulators/clock.ts";
import {
  type NodeOptions,
  type SimulatedCluster,
  startSimulatedCluster,
} from "../simulators/talos/start-simulated-cluster.ts";
import { createFileStore } from "../src/adapters/secret-stores/file.ts";
import { openWorkspace } from "../src/adapters/workspace/open-workspace.ts";
import { chooseCluster } from "../src/desired/cluster/choose-cluster.ts";
import type { Cluster } from "../src/desired/cluster/cluster.ts";
import type { RepositoryFiles } from "../src/desired/cluster/repository-files.ts";
import type { DesiredNode } from "../src/desired/config/desired-node.ts";
import { openRenderContext } from "../src/desired/config/open-render-context.ts";
import { desireNodes, resolveDesired } from "../src/desired/layouts/desire-nodes.ts";
import { identifyNodes } from "../src/desired/layouts/identify-nodes.ts";
import type { SecretStore } from "../src/desired/secrets/secret-store.ts";
import { readSettings } from "../src/desired/settings/read-settings.ts";
import { openSopsStore } from "../src/open-cluster.ts";
import { readInstallImage } from "../src/talos/images/read-install-image.ts";
import { encodeMachineConfig } from "../src/talos/tree/machine-config.ts";

/** How the cluster differs from the repository. */
export interface Drift {
  readonly version?: string;
  readonly schematic?: { readonly id: string; readonly text: string };
  /** Pairs of desired and live text. Each desired text must occur in the config. */
  readonly edits?: readonly (readonly [repository: string, cluster: string])[];
}

export interface ExampleOptions {
  readonly root: string;
  /** Folder with the values of the secret references. */
  readonly secrets: string;
  /** Scheme of the secret references. Default: `ak`. */
  readonly scheme?: string;
  readonly drift?: Readonly<Record<string, Drift>>;
  /** Starts all nodes as empty machines in maintenance mode. */
  readonly empty?: boolean;
  /** Speed of the simulated clock. Default: 1. */
  readonly speed?: number;
  /** Default: the system clock. */
  readonly clock?: Clock;
  readonly signal: AbortSignal;
}

export interface ExampleCluster {
  readonly cluster: Cluster;
  readonly files: RepositoryFiles;
  readonly stores: readonly SecretStore[];
  readonly simulated: SimulatedCluster;
}

/** Renders the configs, applies the drift and starts the nodes. */
export async function startExampleCluster(options: ExampleOptions): Promise<ExampleCluster> {
  const { speed = 1, clock = systemClock } = options;
  const { cluster, files, stores, nodes } = await describeExample(options);
  // No API server listens on the addresses in an example, so the endpoint stands in for a runner's route to each node.
  const kubernetes = { balancesLoad: true };
  const simulated = await startSimulatedCluster({ name: cluster.name, nodes, speed, clock, kubernetes });
  return { cluster: { ...cluster, maintenanceAddresses: simulated.maintenanceAddresses }, files, stores, simulated };
}

/** Reads a repository, and describes the machines that it is meant for. */
export async function describeExample(options: ExampleOptions) {
  const { root, secrets, scheme = "ak", drift = {}, signal } = options;
  const files = await openWorkspace(root);
  const cluster = chooseCluster(await readSettings(files, { signal }), {});
  const stores = [
    createFileStore({ directory: secrets, scheme }),
    openSopsStore(files, { SOPS_AGE_KEY_FILE: `${secrets}/age.txt` }),
  ];
  const desired = await desireAll(cluster, files, stores, signal);
  const nodes = desired.map((node) => ({
    ...simulate(node, drift[node.node.name] ?? {}),
    maintenance: options.empty ?? false,
  }));
  return { cluster, files, stores, nodes };
}

async function desireAll(
  cluster: Cluster,
  files: RepositoryFiles,
  stores: readonly SecretStore[],
  signal: AbortSignal,
) {
  const context = await openRenderContext(files, { signal });
  const built = await desireNodes(cluster, await identifyNodes(cluster, context), context, { concurrency: 4 });
  const desired = await resolveDesired(built, stores, signal);
  return desired.map((one) => {
    if (one.kind === "failed") throw one.error;
    return one.desired;
  });
}

function simulate({ node, config, schematic }: DesiredNode, drift: Drift): NodeOptions {
  const version = drift.version ?? readInstallImage(config)?.tag;
  const booted = drift.schematic ?? schematic;
  return {
    ...node,
    ...(version !== undefined && { version }),
    ...(booted && { schematic: booted }),
    config: applyEdits(encodeMachineConfig(config, { secrets: "reveal" }), drift.edits ?? [], node.name),
  };
}

function applyEdits(config: string, edits: NonNullable<Drift["edits"]>, node: string): string {
  return edits.reduce((text, [repository, cluster]) => {
    if (!text.includes(repository))
      throw new Error(`cannot simulate drift on ${node}, because its config doesn't contain: ${repository}`);
    return text.replace(repository, () => cluster);
  }, config);
}
