/** Connects the operate journey to simulated machines through the real adapters. It also works from another process. */

import { setTimeout } from "node:timers/promises";
import { connectKubernetes } from "../../src/adapters/kubernetes/connect-kubernetes.ts";
import type { Timers } from "../../src/adapters/kubernetes/lock/lease-clock.ts";
import { openSnapshots } from "../../src/adapters/snapshots/open-snapshots.ts";
import { connectTalos, type TalosConnection } from "../../src/adapters/talos/connect-talos.ts";
import { formatCommand } from "../../src/chatops/format-command.ts";
import { parseCommand } from "../../src/chatops/parse-command.ts";
import type { Cluster, Node } from "../../src/desired/cluster/cluster.ts";
import { readSettings } from "../../src/desired/settings/read-settings.ts";
import { trackInstallResults } from "../../src/operations/execution/track-install-results.ts";
import type { OperatePorts, OperationSpec } from "../../src/operations/operate.ts";
import type { OperationProgress } from "../../src/operations/state/operation.ts";
import { memoryFiles } from "./memory-files.ts";

/** The machines' addresses, as serializable data. */
export interface OperatorOptions {
  readonly talosconfig: string;
  readonly nodes: readonly Node[];
  /** `host:port` of the Kubernetes API servers. */
  readonly servers: readonly string[];
  /** Folder for snapshots. */
  readonly snapshots: string;
  /** The desired state of every node. */
  readonly desired?: string;
  /** One more line of the cluster's settings (default: no stabilization time). */
  readonly settings?: string;
}

export interface Operator {
  readonly cluster: Cluster;
  readonly ports: OperatePorts;
  request(line: string): OperationSpec;
  close(): void;
}

export async function openOperator(
  place: OperatorOptions,
  identity: string,
  {
    onOperation = () => undefined,
    timers,
  }: { readonly onOperation?: (progress: OperationProgress) => void; readonly timers?: Timers } = {},
): Promise<Operator> {
  const { nodes, servers, snapshots, desired = "machine: {}\n" } = place;
  const files = memoryFiles({ "talos/base.yaml": desired });
  const cluster = await readCluster(place);
  const talos = await connectTalos({ talosconfig: { text: place.talosconfig }, now: () => new Date() });
  const kubernetes = connectKubernetes({
    kubeconfig: () => readKubeconfig(talos, nodes),
    servers,
    lockNamespace: cluster.operations.lockNamespace,
    signer: talos.signer,
    now: () => new Date(),
    ...(timers && { timers }),
  });
  const close = () => {
    kubernetes.close();
    talos.close();
  };
  const store = await openSnapshots(
    { name: "main", snapshots: { directory: snapshots, recipients: [], beforeControlPlanes: true } },
    { root: snapshots, temporaryFolder: snapshots, environment: {}, signer: talos.signer },
  );
  const { saveInstallResult, ...readers } = trackInstallResults(talos, kubernetes.lock);
  const ports: OperatePorts = {
    access: {
      ...readers,
      machines: talos.machines,
      kubernetes: kubernetes.probe,
      lock: kubernetes.lock,
      stores: [],
      helmVersions: async () => undefined,
      kustomize: async () => undefined,
      registry: { architecturesOf: async () => [], hasImage: async () => true },
      storedSnapshots: store,
      close,
    },
    write: {
      openHelmfile: () => Promise.reject(new Error("helmfile isn't installed")),
      nodes: talos.control,
      kubernetes: kubernetes.control,
      lock: kubernetes.lock,
      snapshots: store,
      saveInstallResult,
    },
    holder: { name: identity, identity },
    runner: { inCluster: false },
    clock: {
      now: () => Date.now(),
      sleep: async (ms, signal) => {
        await setTimeout(ms, undefined, { signal }).catch(() => signal.throwIfAborted());
      },
    },
    onOperation,
  };
  const request = (line: string): OperationSpec => {
    const parsed = parseCommand(line);
    if (parsed.kind !== "command" || !("dryRun" in parsed.command)) throw new Error(`${line} isn't an operation`);
    const { command } = parsed;
    return { cluster, files, command, commandText: formatCommand(command), requester: identity };
  };
  return { cluster, ports, request, close };
}

/** Uses the first control plane node that answers. */
async function readKubeconfig(talos: TalosConnection, nodes: readonly Node[]): Promise<string> {
  const failures: unknown[] = [];
  for (const node of nodes.filter(({ role }) => role === "controlplane")) {
    try {
      return await talos.kubeconfig(node, { signal: AbortSignal.timeout(60_000) });
    } catch (error) {
      failures.push(error);
    }
  }
  throw failures[0];
}

async function readCluster({
  nodes,
  settings = "operations: { stabilization: 0s }",
}: OperatorOptions): Promise<Cluster> {
  const entries = nodes.map(({ name, address, role }) => `      ${name}: { address: ${address}, role: ${role} }\n`);
  const text = `clusters:\n  main:\n    config:\n      base: talos/base.yaml\n    ${settings}\n    nodes:\n${entries.join("")}`;
  const [cluster] = (await readSettings(memoryFiles({ ".github/talos-chatops.yaml": text }))).clusters;
  if (cluster === undefined) throw new Error("the settings have no cluster");
  return cluster;
}
