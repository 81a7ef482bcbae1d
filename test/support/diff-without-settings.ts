import { expect } from "vitest";
import { pairClusters } from "../../src/desired/settings/pair-clusters.ts";
import { planChanges } from "../../src/plan/plan-changes.ts";
import { checkRunOutput } from "../../src/report/plan/check-run-output.ts";
import { collectNotes } from "../../src/report/plan/collect-notes.ts";
import { renderComment } from "../../src/report/plan/render-comment.ts";
import { isBroken, saysMoreThanGit, summarizePlan } from "../../src/report/plan/summarize-plan.ts";
import { formatPath } from "../../src/talos/tree/config-node.ts";
import { memoryFiles } from "./memory-files.ts";

export type Files = Readonly<Record<string, string>>;

const { signal } = new AbortController();
const selectors = ["all"];

/** Diffs two revisions as the action and the CLI do, and sums up each cluster's plan. */
export async function diffAll(baseTexts: Files, headTexts: Files) {
  const [base, files] = [memoryFiles(baseTexts, "a".repeat(40)), memoryFiles(headTexts, "b".repeat(40))];
  const pairs = await pairClusters({ base, head: files }, { selectors, signal });

  const plans = pairs.map((pair) =>
    planChanges({ ...pair, files, base, selectors, command: "diff all" }, {}, { signal }),
  );
  return (await Promise.all(plans)).map(({ safe }) => ({
    cluster: safe.cluster,
    conclusion: checkRunOutput(safe, {}).conclusion,
    headline: summarizePlan(safe).headline,
    isBroken: isBroken(safe),
    getsComment: saysMoreThanGit(safe),
    comment: renderComment(safe, {}).join(),
    notes: collectNotes(safe).map(({ note }) => `${note.severity}: ${note.message}`),
    files: safe.files?.map(({ path }) => path),
    nodes: safe.nodes.map((node) => {
      if (node.kind !== "changed") return `${node.name} ${node.kind}`;
      const paths = node.documents.flatMap(({ changes }) => changes.map(({ path }) => formatPath(path)));
      return [node.name, node.presence ?? [], paths.filter(Boolean)].flat().join(" ");
    }),
  }));
}

/** Diffs two revisions that have one cluster, or no known layout. */
export async function diff(base: Files, head: Files) {
  const [only, ...others] = await diffAll(base, head);
  expect(others).toEqual([]);
  if (only === undefined) throw new Error("there is no plan");
  return only;
}

/** Replaces a text in one file, which must have it. */
export function edit(files: Files, path: string, from: string, to: string): Files {
  expect(files[path]).toContain(from);
  return { ...files, [path]: files[path]?.replace(from, to) ?? "" };
}
