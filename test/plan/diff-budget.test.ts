import { describe, expect, test } from "vitest";
import { chooseCluster } from "../../src/desired/cluster/choose-cluster.ts";
import { readSettings } from "../../src/desired/settings/read-settings.ts";
import { planChanges } from "../../src/plan/plan-changes.ts";
import { createDiffBudget, type Usage } from "../../src/shared/diff-budget.ts";
import { parseDocuments } from "../../src/talos/tree/parse-documents.ts";
import { memoryFiles } from "../support/memory-files.ts";

const settings = "clusters:\n  main:\n    config: { base: talos/base.yaml, patches: ['talos/{role}/{node}.yaml'] }\n";
const config = "version: v1alpha1\nmachine:\n  type: worker\n";

function repositoryWith(nodes: number, more: Readonly<Record<string, string>> = {}) {
  const patchOf = (index: number) => `machine: { network: { hostname: w${index} } }\n`;
  const patches = Array.from({ length: nodes }, (_, index) => [`talos/worker/w${index}.yaml`, patchOf(index)]);
  return { ".github/talos-chatops.yaml": settings, "talos/base.yaml": config, ...Object.fromEntries(patches), ...more };
}

async function diff(base: Record<string, string>, head: Record<string, string>) {
  const files = memoryFiles(head, "1".repeat(40));
  const cluster = chooseCluster(await readSettings(files), {});
  const request = { cluster, files, base: memoryFiles(base), selectors: ["all"], command: "diff all" };
  return (await planChanges(request, {}, { signal: new AbortController().signal })).plan;
}

/** A budget for a process that uses this much between two looks. */
function budgetAt({ cpuMs = 0, memoryBytes = 0 }: Partial<Usage>) {
  let looks = 0;
  return createDiffBudget(() => ({ cpuMs: cpuMs * ++looks, memoryBytes: memoryBytes * looks }));
}

/** A budget of which this much is used after the first look. */
function budgetAfter(cpuMs: number) {
  const readings = [0];
  return createDiffBudget(() => ({ cpuMs: readings.pop() ?? cpuMs, memoryBytes: 0 }));
}

describe("a diff's budget", () => {
  test.each([
    { what: "time", usage: { cpuMs: 50 } },
    { what: "memory", usage: { memoryBytes: 2 ** 21 } },
  ])("ends the whole diff if added nodes take too much $what, and names a file", async ({ usage }) => {
    const planning = budgetAt(usage)(() => diff(repositoryWith(1), repositoryWith(200)));

    await expect(planning).rejects.toMatchObject({ code: "diff_too_large", location: { file: expect.any(String) } });
  });

  test("also covers files that no node reads", async () => {
    const unread = Array.from({ length: 200 }, (_, index) => [`talos/other/p${index}.yaml`, `${config}# ${index}\n`]);
    const planning = budgetAt({ cpuMs: 50 })(() =>
      diff(repositoryWith(1), repositoryWith(1, Object.fromEntries(unread))),
    );

    await expect(planning).rejects.toMatchObject({ code: "diff_too_large" });
  });

  test("grows with the nodes of the base, but not with those that the head adds", async () => {
    const planOf = (baseNodes: number) =>
      budgetAt({ cpuMs: 15 })(() => diff(repositoryWith(baseNodes), repositoryWith(200)));

    expect((await planOf(200)).nodes).toHaveLength(200);
    await expect(planOf(1)).rejects.toMatchObject({ code: "diff_too_large" });
  });

  test("is shared by all clusters of a job", async () => {
    const withinBudget = budgetAfter(60_000);
    await withinBudget(async () => undefined);

    await expect(withinBudget(() => diff(repositoryWith(1), repositoryWith(1)))).rejects.toMatchObject({
      code: "diff_too_large",
    });
  });
});

test.each([
  { name: "[", text: `a: ${"[".repeat(200_000)}` },
  { name: "{", text: `a: ${"{".repeat(200_000)}` },
  { name: "-", text: "- ".repeat(100_000) },
  { name: "]", text: `a: ${"]".repeat(200_000)}` },
  { name: ",", text: `a: [${",".repeat(70_000)}]` },
  { name: "\\q", text: `a: "${"\\q".repeat(100_000)}"` },
])("parseDocuments() parses a flood of $name once, and doesn't build an error for each", ({ text }) => {
  const parsed = parseDocuments(text);

  expect(parsed.documents.flatMap(({ errors }) => errors).length).toBeOneOf([1, 2]);
  expect(parseDocuments(text)).toBe(parsed);
});
