/** What can go wrong during the demo's upgrade, and how a person repairs it. */
import { asObject } from "../../simulators/kubernetes/objects/json.ts";
import type { Accident } from "./scene.ts";

export const upgradeCommand = "/talos upgrade talos-m02";

export const accidents = {
  "node-down": {
    title: "A node doesn't come back",
    story: "talos-m02 stays down after its reboot. The operation stops at its time limit and leaves the node cordoned.",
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
      "The new version doesn't boot, so Talos starts the old one. The node is healthy, but the upgrade has failed.",
    cause: ({ node }) => node.machine.faults.set({ kind: "rolled-back" }),
    repairLabel: "Fix the node and try again",
    repair({ node }) {
      node.repair("rolled-back");
      return upgradeCommand;
    },
  },
  budget: {
    title: "A disruption budget blocks the drain",
    story: "The only postgres pod runs on talos-m02. The drain names its budget, waits, and stops without a reboot.",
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
    title: "Someone changed the node by hand",
    story: "carol edits talos-m02 after the plan is posted. The approval covers only that plan, so nothing runs.",
    cause: ({ node }) => node.setConfig(new TextDecoder().decode(node.config).replace('"8192"', '"4096"')),
    repairLabel: "Request the new plan",
    repair: () => upgradeCommand,
  },
  "runner-killed": {
    title: "The runner is killed",
    story:
      "The runner dies during the upgrade. The GitHub check fails, and a comment tells alice and bob. Another runner can resume, because the operation's progress is stored in the cluster.",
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
  title: "Merge a bad flag",
  story:
    "The config is valid, but the API server exits on the new flag. Only the first node gets it, and then goes back.",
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
