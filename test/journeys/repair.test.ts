/** Repairs simulated machines on which no API server runs, through the example workflows and the built bundles. */

import { describe, expect, it, vi } from "vitest";
import { runsAllCases } from "../support/all-cases.ts";
import { bundles } from "../support/bundles.ts";
import { startChatops } from "../support/chatops-scene.ts";
import { statesIn } from "../support/comment-facts.ts";
import { beforeUpdate, openRenovatePull } from "../support/renovate-scene.ts";
import { startWhole } from "../support/whole-scene.ts";

const names = ["talos-m01", "talos-m02", "talos-m03"] as const;
const badLabel = ["  nodeLabels:\n", "  nodeLabels:\n        test: breaks-kube-apiserver\n"] as const;
/** The damage itself breaks this rule. */
const violations = ["control-planes-down"] as const;
const patience = { timeout: 60_000 };

describe.concurrent("while the Kubernetes API is down", { timeout: 600_000 }, () => {
  it("/talos sync repairs it", async () => {
    const scene = await startChatops({
      violations,
      drift: Object.fromEntries(names.map((name) => [name, { edits: [badLabel] }])),
    });
    await vi.waitUntil(() => !scene.cluster.kubernetes.canWrite, patience);

    const { jobs, comments } = await scene.answer(scene.say("/talos sync"));
    expect(jobs.at(-1)?.step?.outputs, comments.join("\n")).toMatchObject({ outcome: "succeeded" });
    expect(scene.cluster.kubernetes.canWrite).toBe(true);
  });

  // The same fault, from another source.
  it.runIf(runsAllCases)("a merge repairs it, even with reboots", async () => {
    const drift = names.map((name) => [
      name,
      { ...beforeUpdate[name], edits: [...beforeUpdate[name].edits, badLabel] },
    ]);
    const scene = await startWhole({
      violations,
      drift: Object.fromEntries(drift),
      speed: 200,
      settings: (text) => `${text}    onMerge: sync\n`,
    });
    await vi.waitUntil(() => !scene.cluster.kubernetes.canWrite, patience);
    const addBadLabel = (text: string) => text.replace("  nodeLabels:\n", "$&    test: breaks-kube-apiserver\n");
    const pull = await openRenovatePull(scene, bundles, addBadLabel);

    await pull.plan();
    // If something blocked it, the plan would offer a dry run instead.
    expect(pull.issue.comments.at(-1)?.body).toContain("`/talos sync`");
    expect(pull.issue.comments.at(-1)?.body).not.toContain("⏳");
    await pull.merge("squash");
    expect(statesIn(pull.issue.comments.at(-1)?.body), pull.issue.comments.at(-1)?.body).toEqual(["done 3/3"]);
    expect(scene.cluster.kubernetes.canWrite).toBe(true);
  });
});
