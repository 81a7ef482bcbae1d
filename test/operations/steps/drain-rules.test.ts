import { describe, expect, test } from "vitest";
import type { LeavingPod } from "../../../src/operations/execution/drain-pods.ts";
import { decideAfterTimeout, nextToLeave } from "../../../src/operations/steps/drain-rules.ts";
import { budgetFor, pod } from "../../support/fake-kubernetes.ts";

function blocked(app: string, owner = "StatefulSet"): LeavingPod {
  return { pod: pod(app, { labels: { app }, owner }), state: "blocked", tries: 1, nextAt: 0 };
}

const db = blocked("db");
const manager = blocked("manager", "InstanceManager");
const terminating: LeavingPod = { ...db, pod: { ...db.pod, deleting: true } };

describe("decideAfterTimeout()", () => {
  test.each<[string, LeavingPod[], string[], string, LeavingPod[]]>([
    ["deletes nothing without a selector", [db], [], "give-up", [db]],
    ["deletes a selected pod", [db], ["app=db"], "delete", [db]],
    ["deletes nothing if another pod blocks too", [db, blocked("mq")], ["app=db"], "give-up", [blocked("mq")]],
    ["deletes a pod whose volume keeps another blocked", [db, manager], ["app=db"], "delete", [db]],
    ["spares an instance manager while volumes are in use", [db, manager], ["app"], "delete", [db]],
    ["spares an instance manager while a pod terminates", [terminating, manager], ["app"], "give-up", []],
    ["deletes a selected instance manager last", [manager], ["app"], "delete", [manager]],
    ["deletes no terminating pod", [terminating], ["app"], "give-up", []],
    ["deletes no pod twice", [{ ...db, wasDeleted: true }], ["app"], "give-up", [{ ...db, wasDeleted: true }]],
  ])("%s", (_, leaving, selectors, kind, pods) => {
    expect(Object.values(decideAfterTimeout(nextToLeave(leaving, []), selectors))).toEqual([kind, pods]);
  });
});

describe("nextToLeave()", () => {
  test("evicts a CloudNativePG primary together with its own replicas only", () => {
    const leaving = (name: string, owner: string, ownerName: string): LeavingPod => {
      return { ...db, pod: pod(name, { owner, ownerName, labels: { role: name } }) };
    };
    const instances = [leaving("primary", "Cluster", "pg"), leaving("replica", "Cluster", "pg")];
    const others = [leaving("other-database", "Cluster", "other"), leaving("namesake", "StatefulSet", "pg")];

    expect(nextToLeave([...instances, ...others], [budgetFor("pg", { role: "primary" })])).toEqual(instances);
  });
});
