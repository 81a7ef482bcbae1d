/** What a scenario is, what it can need from a cluster, and the checks that scenarios share. */
import assert from "node:assert/strict";
import { isDeepStrictEqual } from "node:util";
import { testPodPrefix } from "../../src/operations/ports/test-pod-control.ts";
import { atLeast } from "../../src/talos/images/talos-version.ts";
import type { Role } from "../../src/talos/role.ts";
import type { CliResult, Repository } from "./create-repository.ts";
import { documentsOf, type SuiteNode, type Throwaway, valueAt } from "./open-throwaway.ts";

export interface Scenario {
  readonly name: string;
  /** Default: nodes of both roles. */
  readonly role?: Role;
  readonly needs?: readonly (keyof typeof needs)[];
  /** @throws if the scenario fails */
  run(scene: ScenarioContext): Promise<void>;
}

export interface ScenarioContext {
  readonly cluster: Throwaway;
  readonly repository: Repository;
  /** The nodes that have the scenario's role and all that it needs. */
  readonly nodes: readonly SuiteNode[];
  /** The first of those. */
  readonly node: SuiteNode;
  /** A second Talos version. */
  readonly upgradeTo: string | undefined;
  /** A second patch version of the cluster's Kubernetes. */
  readonly kubernetesTo: string | undefined;
}

interface Need {
  /** Why a scenario isn't run if no node meets the need. */
  readonly reason: string;
  isMet(node: SuiteNode, upgradeTo: string | undefined): boolean;
}

/** Its service has the same name, and runs in every machine of `talosctl cluster create qemu`. */
export const extension = "qemu-guest-agent";

/** A limit that leaves no room for one of so many DaemonSets. A control plane node also has three static pods. */
export const tightPodLimits = {
  controlplane: { maxPods: 3, daemonSets: 1 },
  worker: { maxPods: 1, daemonSets: 2 },
};

export const needs = {
  machine: { reason: "Talos runs in a container", isMet: ({ original }) => original.platform !== "container" },
  "spare-disk": { reason: "the node has no second disk", isMet: ({ hasSpareDisk }) => hasSpareDisk },
  extension: {
    reason: `the node lacks the extension ${extension}`,
    isMet: ({ original }) => original.extensions.some(({ name }) => name.endsWith(extension)),
  },
  "second-version": {
    reason: "--upgrade-to names no second Talos version",
    isMet: ({ original }, upgradeTo) => upgradeTo !== undefined && upgradeTo !== original.version,
  },
  "separate-install": {
    reason: "before Talos 1.13, an install always reboots",
    isMet: ({ original }) => atLeast(original.version, "1.13"),
  },
  "authorizer-document": {
    reason: "the config has no KubeAuthorizerConfig for nodes, and Talos adds that authorizer to a classic config",
    isMet: ({ original }) =>
      documentsOf(original).some(
        (one) => valueAt(one, "kind") === "KubeAuthorizerConfig" && valueAt(one, "type") === "Node",
      ),
  },
  nameserver: { reason: "no nameserver of the node answers", isMet: ({ lacksNameserver }) => !lacksNameserver },
  peers: { reason: "no other node has pods", isMet: ({ hasPeers }) => hasPeers },
  ipv4: { reason: "the node has an IPv6 address", isMet: ({ address }) => !address.includes(":") },
  "daemon-sets": {
    reason: "the node runs too few DaemonSets",
    isMet: ({ role, daemonSets }) => daemonSets >= tightPodLimits[role].daemonSets,
  },
} satisfies Record<string, Need>;

/** Joins the names of nodes for a command. */
export const namesOf = (nodes: readonly SuiteNode[]) => nodes.map(({ name }) => name).join(",");

export function assertSucceeded({ exitCode, state, reason, error }: CliResult): void {
  const cause = (reason ?? error)?.message ?? state;
  assert(exitCode === 0 && state === "succeeded", `the command didn't succeed: ${cause}`);
}

/** Checks over new connections that every node has its original config, both active and on disk. */
export async function assertOriginalConfigs(cluster: Throwaway): Promise<void> {
  for (const node of cluster.nodes) {
    const { config, persistentConfig = config } = await cluster.read(node);
    // An assertion that compares the configs would print their secrets.
    const isOriginal = (bytes: Uint8Array) =>
      isDeepStrictEqual(documentsOf({ config: bytes }), documentsOf(node.original));
    assert(isOriginal(config), `${node.name} doesn't run its old config`);
    assert(isOriginal(persistentConfig), `${node.name} doesn't have its old config on disk`);
  }
}

/** Checks that neither a test pod nor the Job that owns it is left. */
export async function assertNoTestPods(cluster: Throwaway): Promise<void> {
  const pods = await cluster.objects({ apiVersion: "v1", kind: "Pod" });
  const jobs = await cluster.objects({ apiVersion: "batch/v1", kind: "Job" });
  const names = [...pods, ...jobs].map((object) => String(valueAt(object, "metadata.name")));
  const left = names.find((name) => name.startsWith(testPodPrefix));
  assert(left === undefined, `${left} is still there`);
}
