/** Talos hides the file names of a secret `InlineDataVolumeConfig`, so we show a name only if Git has it. */
import { expect, test } from "vitest";
import { compareConfigs } from "../../../src/diff/compare-configs.ts";
import { forecastReboot } from "../../../src/diff/forecast-reboot.ts";
import { leavesOf } from "../../../src/diff/leaves-of.ts";
import { createRedactor } from "../../../src/diff/redaction/create-redactor.ts";
import { encodeYaml } from "../../../src/talos/tree/encode-yaml.ts";
import { parseMachineConfig } from "../../../src/talos/tree/machine-config.ts";
import { node, plan } from "../../support/plans.ts";

function volumeWith(...names: string[]) {
  const files = Object.fromEntries(names.map((name) => [name, { contents: "text" }]));
  const volume = { apiVersion: "v1alpha1", kind: "InlineDataVolumeConfig", name: "a", secret: true, files };
  return parseMachineConfig(JSON.stringify(volume), { file: "volume.yaml" });
}

test("tree() hides the file names of a config that isn't from Git", () => {
  const redactor = createRedactor();

  const trees = volumeWith("plum.key", "pear.key").documents.map(({ root, id }) => redactor.tree(root, id));

  const text = trees.map((tree) => encodeYaml(tree, { secret: () => "" })).join();
  expect(text).not.toMatch(/plum|pear/);
  expect(text.match(/contents/g)).toHaveLength(2);
});

test("leavesOf() leaves the file names out of the names that messages show", () => {
  const names = [...leavesOf(volumeWith("plum.key").documents, () => "").values()].map(({ name }) => name);

  expect(names).toContain("InlineDataVolumeConfig files");
  expect(names.join()).not.toContain("plum");
});

test.each([
  { change: "a file", head: volumeWith("kept.ini"), shown: ["kept.ini", "removed.ini"] },
  { change: "the volume", head: { documents: [] }, shown: ["removed.ini"] },
])("plan() hides a file name that only the node has, if a pull request removes $change", ({ head, shown }) => {
  const redactor = createRedactor();
  redactor.addSource(volumeWith("kept.ini", "removed.ini"), "trusted");
  redactor.addSource(head, "proposed");
  const documents = compareConfigs(head, volumeWith("kept.ini", "removed.ini", "plum.key"));
  const reboot = forecastReboot(documents, "v1.15.0");

  const safe = redactor.plan(plan([{ kind: "changed", node: node("a"), documents, reboot, notes: [] }]));

  const text = JSON.stringify(safe, (_, value) => (value instanceof Map ? [...value] : value));
  expect(text).not.toContain("plum");
  for (const name of shown) expect(text).toContain(name);
});
