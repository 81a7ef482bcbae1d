import * as fc from "fast-check";
import { expect, it } from "vitest";
import { configChanges, isRevert, revertedConfig, withChanges } from "../../src/diff/changed-values.ts";
import { compareConfigs } from "../../src/diff/compare-configs.ts";
import { encodeMachineConfig, parseMachineConfig } from "../../src/talos/tree/machine-config.ts";

const parse = (text: string) => parseMachineConfig(text, { file: "config.yaml" });

function configOf({ link, ...machine }: Record<string, unknown>) {
  const document = link ? [{ apiVersion: "v1alpha1", kind: "LinkConfig", name: "eth0", ...link }] : [];
  return parse(
    [{ version: "v1alpha1", machine: { type: "worker", ...machine } }, ...document]
      .map((one) => JSON.stringify(one))
      .join("\n---\n"),
  );
}

const some = (fields: Record<string, fc.Arbitrary<unknown>>) => fc.record(fields, { requiredKeys: [] });
const values = some({
  sysctls: some({ "vm.swappiness": fc.constantFrom("1", "2"), "vm.nr_hugepages": fc.constant("8") }),
  kubelet: some({
    clusterDNS: fc.constantFrom(["10.96.0.10"], ["1.1.1.1"]),
    extraConfig: some({ maxPods: fc.nat(2) }),
  }),
  link: some({ mtu: fc.constantFrom(1500, 9000), up: fc.constant(true) }),
});

it("revertedConfig() gives the previous config, without what else the commit changes", async () => {
  await fc.assert(
    fc.property(values, values, (before, after) => {
      const [previous, bad] = [configOf(before), configOf(after)];
      const failed = withChanges([], configChanges(previous, bad));

      const reverted = revertedConfig(bad, configOf({ ...before, nodeLabels: { rack: "a" } }), failed) ?? bad;
      expect(compareConfigs(parse(encodeMachineConfig(reverted, { secrets: "reveal" })), previous)).toEqual([]);
    }),
  );
});

it("revertedConfig() takes a part of a change back only if Git has exactly that config", () => {
  const kept = { link: { mtu: 9000 } };
  const bad = configOf({ ...kept, sysctls: { a: "1" } });
  const failed = withChanges([], configChanges(configOf({}), bad));

  expect(revertedConfig(bad, configOf(kept), failed)).toEqual(configOf(kept));
  expect(revertedConfig(bad, configOf({ ...kept, nodeLabels: { rack: "a" } }), failed)).toBeUndefined();
});

it.each([
  { failures: "ab", next: "ba", expected: true },
  { failures: "ab", next: "bc", expected: false },
  { failures: "ab", next: "ca", expected: false },
  { failures: "ab bc", next: "ca", expected: true },
  { failures: "ab bc", next: "cb", expected: true },
  { failures: "ab bc,ac", next: "cb", expected: false },
  { failures: "ab ba", next: "ab", expected: false },
])("isRevert() of $next after $failures is $expected", ({ failures, next, expected }) => {
  const changeOf = ([from = "", to = ""]: string) => ({ id: "field", from, to });
  const failed = failures
    .split(" ")
    .reduce<readonly string[]>((all, one) => withChanges(all, one.split(",").map(changeOf)), []);
  expect(isRevert(changeOf(next), failed)).toBe(expected);
});

it("withChanges() stores nothing that confirms a guess without the node's keys", () => {
  const store = (token: string) =>
    withChanges([], configChanges(configOf({ token }), configOf({ token, env: { KEY: "x" } })));
  expect(new Set([...store("one"), ...store("other")]).size).toBe(4);
});
