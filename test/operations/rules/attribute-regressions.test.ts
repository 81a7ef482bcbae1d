import { describe, expect, it } from "vitest";
import { toOperations } from "../../../src/desired/cluster/operation-settings.ts";
import { registries } from "../../../src/health/node-probes/egress.ts";
import { podNetwork, podStart } from "../../../src/health/node-probes/new-pod.ts";
import { daemonSets } from "../../../src/health/node-probes/pods.ts";
import { attributeRegressions } from "../../../src/operations/rules/attribute-regressions.ts";
import { keepsCordon } from "../../../src/operations/rules/keep-cordon.ts";

const changedAt = 1000;
const works = { state: "works" } as const;
const fails = { state: "fails" } as const;

describe("attributeRegressions()", () => {
  it.each([
    ["ability", "a DaemonSet that has failed on a witness for days", daemonSets, [{ ...fails, since: 0 }]],
    ["elsewhere", "a DaemonSet that has just failed on a witness", daemonSets, [{ ...fails, since: changedAt }]],
    ["ability", "a registry that a witness reaches", registries, [works]],
    ["elsewhere", "a registry that one of two witnesses has lost", registries, [works, fails]],
    ["elsewhere", "a registry without a witness", registries, []],
    ["ability", "a test pod that starts on one of two witnesses", podStart, [works, fails]],
    ["elsewhere", "the pod network without a witness", podNetwork, []],
  ] as const)("says %s for %s", (kind, _, probe, referenceNodes) => {
    const ability = { key: "one", subject: "one", probe };
    const onReferenceNodes = referenceNodes.map((outcome) => ({ ...ability, ...outcome }));
    const comparison = { onReferenceNodes, changedAt, hasRebooted: true, settings: toOperations(undefined) };

    expect(attributeRegressions([{ ...ability, ...fails }], comparison)).toMatchObject([{ kind }]);
  });
});

describe("keepsCordon() if no new pod starts", () => {
  it.each([
    { kind: "ability", hasWaited: true, keeps: true },
    { kind: "elsewhere", hasWaited: false, keeps: true },
    { kind: "elsewhere", hasWaited: true, keeps: false },
  ] as const)("is $keeps for $kind (has waited: $hasWaited)", ({ kind, hasWaited, keeps }) => {
    expect(keepsCordon({ kind, probe: podStart, text: "", seconds: 1 }, { waiting: [], hasWaited })).toBe(keeps);
  });
});
