import { expect, it } from "vitest";
import { describePlan } from "../../src/action/plan-phase/describe-plan.ts";
import { compareConfigs } from "../../src/diff/compare-configs.ts";
import { markPending } from "../../src/diff/mark-pending.ts";
import { createRedactor } from "../../src/diff/redaction/create-redactor.ts";
import type { SyncForecast } from "../../src/report/plan/compose-forecast.ts";
import { renderComment } from "../../src/report/plan/render-comment.ts";
import { parseMachineConfig } from "../../src/talos/tree/machine-config.ts";
import { node, plan } from "../support/plans.ts";
import { upgrade } from "../support/world/lacking.ts";
import { Longhorn } from "../support/world/longhorn.ts";
import { operateScene } from "../support/world/operate-scene.ts";
import { expectGolden } from "./expect-golden.ts";

const worker = node("w1", { role: "worker" });
const desire = (machine: object) => ({
  node: worker,
  notes: [],
  config: parseMachineConfig(JSON.stringify({ version: "v1alpha1", machine }), { file: "w1.yaml" }),
});

const live = desire({ sysctls: { a: "1" }, env: { B: "1" } });
const head = desire({ sysctls: { a: "2" }, env: { B: "2" } });
const idle: SyncForecast = { command: "sync", onMerge: "plan", blockers: [], delays: [] };

/** The pull request changes what differs between `base` and `head`. The rest is pending. */
function commentOf(forecast: Partial<SyncForecast>, { base = live, isBehind = false } = {}): string {
  const documents = compareConfigs(head.config, live.config);
  const reboot = { kind: "automatic", paths: ["machine.env.B"] } as const;
  const diff = markPending({ kind: "changed", node: worker, documents, reboot, notes: [] }, head, base);

  const redactor = createRedactor();
  const context = { forecast: redactor.data({ ...idle, ...forecast }), isBehind };
  return renderComment(redactor.plan(plan([diff])), context).join("");
}

it("renderComment() says what a merge starts, and keeps pending changes apart", () => {
  const forecast = { onMerge: "sync", work: { nodes: ["w1"], reboots: 1 }, delays: ["A window is closed"] } as const;
  const base = desire({ sysctls: { a: "1" }, env: { B: "2" } });

  expectGolden("forecast-pending.md", commentOf(forecast, { base }));
});

it("renderComment() names a reviewer only if there is one, and below the diff", () => {
  const base = desire({ sysctls: { a: "1" }, env: { B: "2" } });
  const [above, below] = commentOf({ onMerge: "sync", approver: "a reviewer of prod" }, { base }).split('+a: "2"');

  expect(above).not.toContain("review");
  expect(above).toContain("Merging requests approval");
  expect(below).toMatch(/unless a reviewer of prod approves.*still pending after the merge.*separate approval/);
  expect(commentOf({ onMerge: "sync" }, { base })).not.toMatch(/review|approv/);
  expect(commentOf({ onMerge: "sync", approver: "a reviewer of prod" })).not.toContain("pending");
});

it("renderComment() names the reboots of a sync only if the heading has another number", () => {
  expect(commentOf({ work: { nodes: ["w1"], reboots: 1 } })).toContain("The sync will update only `w1`.\n");
  expect(commentOf({ work: { nodes: ["w1"], reboots: 2 } })).toContain("The sync will update only `w1` (2 reboots).");
});

it("renderComment() names another upgrader first, and promises no sync", () => {
  const message = "tuppr also upgrades Talos on w1";
  const conflicts = [{ code: "upgrader_conflict", severity: "warning", message, evidence: [] }] as const;
  const comment = commentOf({ onMerge: "sync", conflicts });

  expect(comment.split("\n\n")[1]).toContain(message);
  expect(comment).toContain("disable the other upgrader first**, then comment `/talos sync`");
});

it("renderComment() shows the sync's warnings about storage, with their hints", async () => {
  const { world, prepare } = await operateScene(upgrade);
  Object.assign(new Longhorn(world), { numberOfReplicas: 1, replicaNodes: ["m1"] });
  const comment = commentOf(describePlan(await prepare("sync"), { command: "sync" }));

  expect(comment).toMatch(/only replica of 1 volume.*`node-drain-policy`.*media\/photos/s);
  expect(comment).not.toContain("would have to wait");
});

it.each<{ name: string; forecast: Partial<SyncForecast>; isBehind?: boolean; line: string }>([
  {
    name: "nothing about obstacles if there are none",
    forecast: { work: { nodes: ["w1", "w2"], reboots: 0 } },
    line: "Merging won't change any nodes. **To apply this plan, comment `/talos sync`**. The sync will update `w1`, then `w2` (no reboot).\n",
  },
  {
    name: "what blocks it",
    forecast: { blockers: ["A lock"] },
    line: "⛔ **Blocked when this plan was made:** A lock.",
  },
  { name: "that the branch is behind", forecast: {}, isBehind: true, line: "This branch is behind the default branch" },
])("renderComment() says $name", ({ forecast, isBehind, line }) => {
  expect(commentOf(forecast, { isBehind })).toContain(line);
});

it("renderComment() merges the warnings of many nodes, even if their hint lists them all", () => {
  const hint = "Run `/talos sync --exclude w1,w2,w3`.";
  const warnings = ["w1", "w2", "w3"].map(
    (node) =>
      ({
        code: "node_not_ready",
        severity: "warning",
        message: `${node} is not ready`,
        evidence: [],
        hint,
        node,
      }) as const,
  );
  expect(commentOf({ warnings }).match(/node_not_ready/g)).toHaveLength(1);
});
