/** Repairs simulated machines on which no API server runs, through the example workflows and the built bundles. */

import { describe, expect, it } from "vitest";
import { startChatops } from "../support/start-chatops.ts";

const names = ["talos-m01", "talos-m02", "talos-m03"] as const;
const badLabel = ["  nodeLabels:\n", "  nodeLabels:\n        test: breaks-kube-apiserver\n"] as const;
/** The damage itself breaks this rule. */
const violations = ["control-planes-down"] as const;

describe.concurrent("while the Kubernetes API is down", { timeout: 600_000 }, () => {
  it("/talos sync repairs it", async () => {
    const scene = await startChatops({
      violations,
      drift: Object.fromEntries(names.map((name) => [name, { edits: [badLabel] }])),
    });
    await expect.poll(() => scene.cluster.kubernetes.canWrite).toBe(false);

    const { jobs, comments } = await scene.answer(scene.say("/talos sync"));
    expect(jobs.at(-1)?.step?.outputs, comments.join("\n")).toMatchObject({ outcome: "succeeded" });
    expect(scene.cluster.kubernetes.canWrite).toBe(true);
  });
});
