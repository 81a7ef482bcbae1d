/** What can go wrong during the demo's upgrade, and how a person repairs it. */
import { asObject } from "../../simulators/kubernetes/objects/json.ts";
import type { Accident } from "./scene.ts";

export const upgradeCommand = "/talos upgrade talos-m02";

export const accidents = {
  "node-down": {
    title: "A node doesn't come back",
    story: "talos-m02 stays down after its reboot. The upgrade times out and leaves the node cordoned.",
    cause({ node, shortenTimeouts }) {
      shortenTimeouts("installTimeout", "rebootTimeout");
      node.machine.faults.set({ kind: "never-returns" });
    },
    repairLabel: "Power it on and resume",
    repair({ node, shortenTimeouts }) {
      shortenTimeouts();
      node.repair("never-returns");
      return "/talos continue";
    },
  },
  rollback: {
    title: "An upgrade is rolled back",
    story:
      "The new version fails to boot, so Talos rolls back to the previous version. The upgrade fails, but the node is healthy.",
    cause: ({ node }) => node.machine.faults.set({ kind: "rolled-back" }),
    repairLabel: "Fix the node and try again",
    repair({ node }) {
      node.repair("rolled-back");
      return upgradeCommand;
    },
  },
  budget: {
    title: "A disruption budget blocks the drain",
    story:
      "A PodDisruptionBudget protects the only postgres pod, which runs on talos-m02. The drain times out, and the upgrade pauses before the reboot.",
    cause({ cluster: { kubernetes }, node, shortenTimeouts }) {
      shortenTimeouts("drainTimeout");
      kubernetes.apply(databaseOn(node.name));
      kubernetes.apply(budget(1));
      kubernetes.settle();
    },
    repairLabel: "Relax the budget and resume",
    repair({ cluster, shortenTimeouts }) {
      shortenTimeouts();
      cluster.kubernetes.apply(budget(0));
      return "/talos continue";
    },
  },
  "manual-change": {
    title: "A manual change invalidates the plan",
    story:
      "carol edits the config of talos-m02 after the plan is posted. The approval only applies to the original plan, so the upgrade doesn't start.",
    cause: ({ node }) => node.setConfig(new TextDecoder().decode(node.config).replace('"8192"', '"4096"')),
    repairLabel: "Request a new plan",
    repair: () => upgradeCommand,
  },
  "runner-killed": {
    title: "The runner is killed",
    story:
      "The workflow run is interrupted during the upgrade. The GitHub check fails, and alice and bob are notified. Another runner can resume the upgrade, because its progress is stored in the cluster.",
    cause: ({ node, jobs }) => node.beforeCall("Upgrade", 1, jobs.kill),
    repairLabel: "Let the lock expire and resume",
    repair({ cluster: { kubernetes } }) {
      const { spec } = kubernetes.get("leases", lease.metadata.name, lease.metadata.namespace) ?? { spec: {} };
      const renewTime = new Date(Date.now() - 120_000).toISOString().replace("Z", "000Z");
      kubernetes.apply({ ...lease, spec: { ...asObject(spec), renewTime } });
      return "/talos continue";
    },
  },
} satisfies Readonly<Record<string, Accident>>;

/** The accident that needs no upgrade and no repair: the pull request itself is wrong. */
export const badFlag = {
  name: "bad-flag",
  title: "An invalid flag crashes the API server",
  story:
    "The config passes validation, but the API server rejects the new flag. The sync stops at the first node and rolls it back automatically.",
} as const;

const lease = {
  apiVersion: "coordination.k8s.io/v1",
  kind: "Lease",
  metadata: { name: "talos-chatops", namespace: "talos-chatops" },
};

const labels = { app: "postgres" };

/** A database with one pod, which can run only on this node. */
export function databaseOn(node: string) {
  const spec = { nodeSelector: { "kubernetes.io/hostname": node }, containers: [{ name: "db", image: "postgres:18" }] };
  return {
    apiVersion: "apps/v1",
    kind: "Deployment",
    metadata: { name: "postgres" },
    spec: { selector: { matchLabels: labels }, template: { metadata: { labels }, spec } },
  };
}

/** The disruption budget of that database. */
export function budget(minAvailable: number) {
  const spec = { minAvailable, selector: { matchLabels: labels } };
  return { apiVersion: "policy/v1", kind: "PodDisruptionBudget", metadata: { name: "postgres" }, spec };
}
