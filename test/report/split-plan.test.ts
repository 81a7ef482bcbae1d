import * as fc from "fast-check";
import { expect, it } from "vitest";
import { compareConfigs } from "../../src/diff/compare-configs.ts";
import { markPending } from "../../src/diff/mark-pending.ts";
import { createRedactor } from "../../src/diff/redaction/create-redactor.ts";
import type { SafePlan } from "../../src/diff/redaction/redacted.ts";
import { groupChanges } from "../../src/report/changes/group-changes.ts";
import { splitPlan } from "../../src/report/plan/split-plan.ts";
import { parseMachineConfig } from "../../src/talos/tree/machine-config.ts";
import { plan } from "../support/plans.ts";

const node = { name: "w1", role: "worker", address: "192.0.2.1" } as const;
const image = { liveVersion: "v1.13.8", upgrade: "none", reasons: [] } as const;
const desire = (machine: object) => ({
  node,
  notes: [],
  config: parseMachineConfig(JSON.stringify({ version: "v1alpha1", machine }), { file: "w1.yaml" }),
});

const linesOf = (part?: SafePlan) =>
  (part ? groupChanges(part) : [])
    .flatMap(({ documents }) => documents.flatMap(({ hunks }) => hunks.flatMap(({ lines }) => lines)))
    .flatMap(({ sign, text }) => (sign === " " ? [] : sign + text.trim()));

function split(live: object, base: object, head: object) {
  const documents = compareConfigs(desire(head).config, desire(live).config);
  const diff = { kind: "changed", node, image, documents, reboot: { kind: "none" }, notes: [] } as const;
  const safe = createRedactor().plan(plan([markPending(diff, desire(head), desire(base))]));
  const { own, pending } = splitPlan(safe);
  return { all: linesOf(safe), own: linesOf(own), pending: linesOf(pending) };
}

it("splitPlan() separates neighboring lines", () => {
  const labels = (a: string, b: string) => ({ nodeLabels: { a, b } });
  expect(split(labels("old", "old"), labels("old", "new"), labels("new", "new"))).toMatchObject({
    own: ["-a: old", "+a: new"],
    pending: ["-b: old", "+b: new"],
  });
});

it("splitPlan() doesn't call a SOPS value pending, because its reference hides an edit", () => {
  const desired = { nodeLabels: { a: "ref+sops://secrets.yaml#/a" } };
  expect(split({ nodeLabels: { a: "old" } }, desired, desired).pending).toEqual([]);
});

it("splitPlan() loses no line, and finds nothing pending if the nodes match the default branch", async () => {
  const word = fc.constantFrom("a", "b", "c", "d");
  const [map, list] = [fc.dictionary(word, word, { maxKeys: 3 }), fc.array(word, { maxLength: 4 })];
  const machine = fc.record({
    nodeLabels: map,
    certSANs: list,
    kubelet: fc.record({ extraArgs: map, clusterDNS: list }),
  });
  await fc.assert(
    fc.property(machine, machine, machine, (live, base, head) => {
      const { all, own, pending } = split(live, base, head);
      expect(new Set([...own, ...pending])).toEqual(new Set(all));
      expect(split(base, base, head).pending).toEqual([]);
      expect(split(live, head, head).own).toEqual([]);
    }),
  );
});
