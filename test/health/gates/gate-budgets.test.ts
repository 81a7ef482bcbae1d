import { describe, expect, test } from "vitest";
import { gateBudgets } from "../../../src/health/gates/gate-budgets.ts";
import type { DisruptionBudget, KubernetesPod } from "../../../src/health/observation.ts";
import { budgetFor, pod } from "../../support/fake-kubernetes.ts";
import { observedCluster } from "../../support/observed-cluster.ts";

const web = { app: "web" };
const budget = (changes: Partial<DisruptionBudget> = {}): DisruptionBudget => ({
  ...{ namespace: "media", name: "web", selector: { matchLabels: web, matchExpressions: [] } },
  ...{ disruptionsAllowed: 0, currentHealthy: 1, desiredHealthy: 1 },
  ...changes,
});

const judge = (
  pods: readonly KubernetesPod[],
  budgets: readonly DisruptionBudget[],
  others = ["talos-m01", "talos-w02"],
) => {
  const observation = observedCluster([...others, "talos-w01"], { kubernetes: { pods, budgets } });
  const worker = observation.nodes.at(-1);
  return worker === undefined ? [] : gateBudgets(observation, worker);
};

const one = pod("web-1", { labels: web });

describe("gateBudgets()", () => {
  test("names pod, budget and numbers", () => {
    expect(judge([one], [budget()])).toEqual([
      {
        code: "budget_blocks_drain",
        severity: "warning",
        message: "PodDisruptionBudget media/web blocks the drain of talos-w01: 1 healthy, 1 needed",
        evidence: ["media/web: 0 disruptions allowed, 1 healthy, 1 needed", "media/web-1 on talos-w01"],
        hint: "Add a replica, or allow one disruption in the budget. To delete the pod after the drain timeout, run `<command> --drain-delete app=web`, or set `operations.drainDelete`.",
        node: "talos-w01",
      },
    ]);
  });

  test.each<[string, readonly KubernetesPod[], readonly DisruptionBudget[], readonly string[]]>([
    ["no pod, no budget", [], [], []],
    [
      "a budget that allows one, and two pods",
      [one, pod("web-2", { labels: web })],
      [budget({ disruptionsAllowed: 1 })],
      [],
    ],
    ["a pod on another node", [pod("web-1", { labels: web, node: "talos-w02" })], [budget()], []],
    ["a budget of another namespace", [one], [budget({ namespace: "other" })], []],
    ["other labels", [pod("api-1", { labels: { app: "api" } })], [budget()], []],
    ["an empty selector", [one], [budget({ selector: { matchLabels: {}, matchExpressions: [] } })], ["warning"]],
    ["a DaemonSet's pod", [pod("web-1", { labels: web, owner: "DaemonSet" })], [budget()], []],
    ["a static pod", [pod("web-1", { labels: web, mirror: true })], [budget()], []],
    ["a pod that is going", [pod("web-1", { labels: web, deleting: true })], [budget()], []],
    ["a pod that has finished", [pod("web-1", { labels: web, phase: "Succeeded" })], [budget()], []],
    ["a pod that waits for a node", [pod("web-1", { labels: web, phase: "Pending", ready: false })], [budget()], []],
    [
      "a pod that is not ready, with enough others",
      [pod("web-1", { labels: web, ready: false })],
      [budget({ currentHealthy: 2, desiredHealthy: 2 })],
      [],
    ],
    [
      "a pod that is not ready, with too few others",
      [pod("web-1", { labels: web, ready: false })],
      [budget({ currentHealthy: 1, desiredHealthy: 2 })],
      ["warning"],
    ],
    [
      "a pod that is not ready, under a budget that needs none",
      [pod("web-1", { labels: web, ready: false })],
      [budget({ currentHealthy: 0, desiredHealthy: 0 })],
      ["warning"],
    ],
    ["two budgets for one pod", [one], [budget({ disruptionsAllowed: 1 }), budget({ name: "all" })], ["error"]],
  ])("%s", (_, pods, budgets, severities) => {
    expect(judge(pods, budgets).map(({ severity }) => severity)).toEqual(severities);
  });
});

describe("gateBudgets() with an operator's budget", () => {
  const instance = (role: string, changes: Partial<KubernetesPod> = {}, database = "pg") => {
    const labels = { "cnpg.io/cluster": database, "cnpg.io/instanceRole": role };
    return pod(role, { owner: "Cluster", labels, ...changes });
  };
  const withOldLabel = (role: string, changes = {}) => instance(role, { labels: { role }, ...changes });
  const primary = instance("primary");
  const elsewhere = { node: "talos-w02" };
  const manager = pod("manager", { owner: "InstanceManager", labels: { "longhorn.io/node": "talos-w01" } });
  const osd = pod("osd", { labels: { app: "rook-ceph-osd", host: "talos-w01" } });
  const otherOsd = pod("other", { labels: { app: "rook-ceph-osd" }, ...elsewhere });

  test.each<[string, KubernetesPod, readonly KubernetesPod[], readonly string[]]>([
    ["a primary with a replica", primary, [instance("replica", elsewhere)], []],
    ["a primary alone", primary, [], ["CloudNativePG"]],
    ["a primary whose replica is on the same node", primary, [instance("replica")], ["CloudNativePG"]],
    [
      "a primary whose replica is down",
      primary,
      [instance("replica", { ...elsewhere, ready: false })],
      ["CloudNativePG"],
    ],
    [
      "a primary with one of two replicas down, which CloudNativePG v1.30.0 waits for",
      primary,
      [instance("replica", elsewhere), instance("replica", { ...elsewhere, name: "second", ready: false })],
      ["CloudNativePG"],
    ],
    ["a primary and another database's replica", primary, [instance("replica", elsewhere, "other")], ["CloudNativePG"]],
    [
      "a primary and a replica in another namespace",
      primary,
      [instance("replica", { ...elsewhere, namespace: "other" })],
      ["CloudNativePG"],
    ],
    ["a primary with the older role label", withOldLabel("primary"), [withOldLabel("replica", elsewhere)], []],
    ["a replica", instance("replica"), [instance("replica", { ...elsewhere, name: "second" })], ["Add a replica"]],
    [
      "another operator's primary",
      { ...primary, owner: "StatefulSet" },
      [instance("replica", elsewhere)],
      ["Add a replica"],
    ],
    ["an instance manager", manager, [], []],
    ["an OSD while an app is down", osd, [otherOsd, pod("app", { ...elsewhere, ready: false })], []],
    ["an OSD while all are up", osd, [otherOsd], []],
    ["an OSD while another is down", osd, [{ ...otherOsd, ready: false }], ["Ceph"]],
  ])("%s", (_, guarded, others, advice) => {
    const hints = judge([guarded, ...others], [budgetFor("guard", guarded.labels)]).map(({ hint }) => hint);
    expect(hints).toEqual(advice.map((word) => expect.stringContaining(word)));
  });

  test.each([manager, osd])("doesn't expect the budget of $name to be lifted in a cluster of one node", (guarded) => {
    expect(judge([guarded], [budgetFor("guard", guarded.labels)], [])).toMatchObject([{ code: "budget_blocks_drain" }]);
  });
});
