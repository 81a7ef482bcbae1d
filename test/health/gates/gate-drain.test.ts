import { describe, expect, test } from "vitest";
import { gateNode } from "../../../src/health/gates/gate-node.ts";
import type { DrainPolicy, NodeIntent } from "../../../src/health/intent.ts";
import type { KubernetesPod } from "../../../src/health/observation.ts";
import { pod } from "../../support/fake-kubernetes.ts";
import { codesOf, intent, kubernetesNode, nodeIntent, observedCluster } from "../../support/observed-cluster.ts";

const web = { app: "web" };
const budget = {
  ...{ namespace: "media", name: "web", selector: { matchLabels: web, matchExpressions: [] } },
  ...{ disruptionsAllowed: 0, currentHealthy: 1, desiredHealthy: 1 },
};
const guarded = pod("web", { labels: web });
const bare = pod("bare", { owner: undefined, labels: { app: "bare" } });
const cache = pod("cache", { hasEmptyDir: true });
const upgrade = { target: { version: "v1.13.8" } };

interface Drain {
  readonly pods: readonly KubernetesPod[];
  readonly drain?: DrainPolicy;
  readonly work?: Partial<NodeIntent>;
  readonly version?: string;
  readonly isOnlyNode?: boolean;
  readonly disruptionsAllowed?: number;
}

function judge({ pods, drain, work, version = "v1.13.8", isOnlyNode, disruptionsAllowed = 0 }: Drain) {
  const nodes = (isOnlyNode ? ["talos-w01"] : ["talos-w01", "talos-m01"]).map((name) => kubernetesNode(name));
  const observation = observedCluster(["talos-m01", "talos-w01"], {
    facts: { "talos-w01": { version } },
    kubernetes: { nodes, pods, budgets: [{ ...budget, disruptionsAllowed }] },
  });
  const planned = nodeIntent("talos-w01", work);
  const findings = gateNode(observation, planned.node, intent("reboot", [planned], { drain }));
  return findings.filter(({ code }) => code.includes("drain"));
}

describe("gateNode() before a drain", () => {
  const skipped = "info drain_skipped";
  const loses = "warning drain_loses_data";
  const skip = { skip: true };
  const deletion = { delete: ["app=web"] };

  test.each<[string, Drain, string[]]>([
    ["accepts a pod with a controller", { pods: [pod("other")] }, []],
    ["ignores the pods of other nodes", { pods: [{ ...bare, node: "talos-m01" }] }, []],
    ["ignores a pod that is going anyway", { pods: [{ ...bare, deleting: true }] }, []],
    ["warns of a budget", { pods: [guarded] }, ["warning budget_blocks_drain"]],
    ["ignores the budget of a pending pod", { pods: [{ ...guarded, phase: "Pending" }] }, []],
    ["refuses a drain of the only node", { pods: [guarded], isOnlyNode: true }, ["error budget_blocks_drain"]],
    ["drains the only node within its budget", { pods: [guarded], isOnlyNode: true, disruptionsAllowed: 1 }, []],
    ["names a pod that it may delete", { pods: [guarded], drain: deletion }, ["info drain_deletes_pods"]],
    ["deletes no pod with other labels", { pods: [pod("other")], drain: deletion }, []],
    ["deletes no excluded pod", { pods: [guarded], drain: { ...deletion, exclude: ["app"] } }, [skipped]],
    ["warns of a skipped drain, even without pods", { pods: [], drain: skip }, [skipped]],
    ["loses nothing to a skipped drain", { pods: [guarded, bare], drain: skip }, [skipped]],
    ["names an excluded pod", { pods: [bare], drain: { exclude: ["app=bare"] } }, [skipped]],
    ["leaves the drain of an upgrade to us", { pods: [bare], drain: skip, work: upgrade }, [skipped]],
    ["leaves the drain of a reboot to us on old Talos", { pods: [bare], drain: skip, version: "v1.12.6" }, [skipped]],
  ])("%s", (_, drain, findings) => {
    expect(codesOf(judge(drain))).toEqual(findings);
  });

  test.each<[string, Partial<Drain>]>([
    ["an upgrade from Talos 1.12", { work: upgrade, version: "v1.12.6" }],
    ["a shutdown", { work: { staysAway: true } }],
    ["a graceful reset", { work: { wipes: { partitions: [], graceful: true } } }],
  ])("says that Talos itself evicts the pods in %s", (_, drain) => {
    const findings = judge({ pods: [bare], drain: skip, ...drain });

    expect(codesOf(findings)).toEqual([skipped, loses]);
    expect(findings[0]?.evidence).toContainEqual(expect.stringContaining("Talos itself"));
  });

  test.each([
    { pods: [bare], what: "pods without a controller", evidence: "no controller, so not recreated: media/bare" },
    {
      pods: [cache],
      what: "temporary files in emptyDir volumes",
      evidence: "emptyDir is cleared, as in any rollout: media/cache",
    },
  ])("names the loss of $what", ({ pods, what, evidence }) => {
    expect(judge({ pods })).toMatchObject([
      { message: `The drain of talos-w01 deletes ${what}`, evidence: [evidence] },
    ]);
  });
});
