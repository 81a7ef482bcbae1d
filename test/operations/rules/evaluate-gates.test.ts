import { describe, expect, it } from "vitest";
import { toOperations } from "../../../src/desired/cluster/operation-settings.ts";
import type { GateCode } from "../../../src/health/gate.ts";
import type { ClusterObservation } from "../../../src/health/observation.ts";
import { evaluateGates, toGateResult } from "../../../src/operations/rules/evaluate-gates.ts";
import type { ConsentName } from "../../../src/shared/consents.ts";
import { intent, nodeIntent, observedCluster, silent, silentKubernetes } from "../../support/observed-cluster.ts";

const names = ["c-m1", "c-m2", "c-m3", "c-w1"];
const noKubelet = { services: [{ id: "kubelet", state: "Failed", healthy: false }] };
const facts = { "c-m2": noKubelet };
const damaged = observedCluster(names, { facts });
const memberDown = observedCluster(names, { readings: { "c-m3": silent } });
const both = observedCluster(names, { facts, readings: { "c-m3": silent } });
const brokenWorker = observedCluster(names, { facts: { "c-w1": noKubelet } });
const allow = ["unhealthy-nodes"] as const;

interface Case {
  readonly work: "change" | "repair" | "revert";
  readonly when: string;
  readonly cluster: ClusterObservation;
  readonly reboots?: boolean;
  readonly allow?: readonly ConsentName[];
}

function judge({ work, cluster, reboots = false, allow }: Case) {
  const planned = nodeIntent("c-m2", { disrupts: reboots, drains: reboots, isAutomaticRevert: work === "revert" });
  const sync = { ...intent("sync", [planned], { allow }), repairs: work === "repair" ? ["c-m2"] : [] };
  const settings = toOperations(undefined);
  return evaluateGates(planned.node, {
    cluster,
    intent: sync,
    settings,
    underWay: [],
    formerPodHosts: undefined,
    entries: [],
  }).kind;
}

describe("evaluateGates()", () => {
  it.each<Case>([
    { work: "change", when: "of a member that the quorum needs", cluster: memberDown },
    { work: "repair", when: "of a member that the quorum needs", cluster: both },
    { work: "repair", when: "that reboots such a member, despite consent", cluster: both, reboots: true, allow },
    { work: "revert", when: "that reboots such a member", cluster: both, reboots: true },
    { work: "change", when: "of a node that has broken since the plan", cluster: damaged },
    { work: "change", when: "while another node is damaged", cluster: brokenWorker },
    { work: "repair", when: "of a recovered node while another is damaged", cluster: brokenWorker },
    {
      work: "repair",
      when: "if only the runner has lost Kubernetes",
      cluster: { ...damaged, kubernetes: silentKubernetes },
      reboots: true,
    },
  ])("holds a $work $when", (one) => {
    expect(judge(one)).toBe("wait");
  });

  it.each<Case>([
    { work: "change", when: "of a member that the quorum needs, with consent", cluster: memberDown, allow },
    { work: "repair", when: "of a member that the quorum needs, with consent", cluster: both, allow },
    { work: "revert", when: "of a member that the quorum needs, without consent", cluster: both },
    { work: "repair", when: "that reboots a member that etcd can spare", cluster: damaged, reboots: true },
  ])("allows a $work $when", (one) => {
    expect(judge(one)).toBe("go");
  });
});

it("toGateResult() refuses if any error won't go away by itself", () => {
  const error = (code: GateCode) => ({ code, severity: "error", message: "", evidence: [] }) as const;
  expect(toGateResult([error("etcd_lag"), error("version_path")]).kind).toBe("refuse");
});

it("toGateResult() gives the hint for an etcd alarm, and not for the lost quorum that it causes", () => {
  const error = (code: GateCode) => ({ code, severity: "error", message: "", evidence: [], hint: code }) as const;
  expect(toGateResult([error("etcd_quorum"), error("etcd_alarm")])).toMatchObject({ reason: { hint: "etcd_alarm" } });
});
