/** Others can write the history, so any entry may be forged. */
import { expect, test } from "vitest";
import { openWorkspace } from "../../src/adapters/workspace/open-workspace.ts";
import { chooseCluster } from "../../src/desired/cluster/choose-cluster.ts";
import { readSettings } from "../../src/desired/settings/read-settings.ts";
import { createRedactor } from "../../src/diff/redaction/create-redactor.ts";
import type { PastOperation } from "../../src/operations/state/history.ts";
import { composeOperations } from "../../src/report/dashboard/compose-sections.ts";
import { maxSectionLength } from "../../src/report/dashboard/render-dashboard.ts";

const cluster = chooseCluster(await readSettings(await openWorkspace("examples/talos-v1.11")), { name: "main" });
const repositoryUrl = "https://github.com/acme/lab";
const real: PastOperation = {
  id: "a",
  command: "reboot talos-m01",
  revision: "main",
  isResumed: false,
  requester: "alice",
  approvedBy: [],
  url: `${repositoryUrl}/actions/runs/7`,
  startedAt: 0,
  state: "succeeded",
  changes: [],
};

function showWith(forged: Partial<PastOperation>): string {
  const report = createRedactor().data({ operations: [{ ...real, command: "forged", ...forged }, real] });
  return composeOperations(report, { cluster, repositoryUrl, isPublished: false, now: 0 });
}

const long = "<&".repeat(500);

test.for<[string, Partial<PastOperation>]>([
  ["changes", { changes: Array(55).fill({ nodes: ["a"], summary: long, state: "done" }) }],
  ["texts", { command: "`".repeat(1000), revision: "`".repeat(1000), reason: long, approvedBy: [long, long] }],
])("composeOperations() loses no entry for one with very long %s", ([, forged]) => {
  const text = showWith(forged);
  expect(text).toContain(real.command);
  expect(text.length).toBeLessThan(maxSectionLength);
});

test.for([
  "https://evil.example/login",
  `${repositoryUrl}-evil/actions/runs/7`,
  `${repositoryUrl}/actions/runs/7/../../../../../evil/lab`,
])("composeOperations() links to a run of the repository, but not to %s", (url) => {
  expect(showWith({ url }).match(/(?<=\]\()[^)]+/g)).toEqual([real.url]);
});
