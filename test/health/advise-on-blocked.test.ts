import { describe, expect, test } from "vitest";
import { formatCommand } from "../../src/chatops/format-command.ts";
import { parseCommand } from "../../src/chatops/parse-command.ts";
import { adviseOnBlocked } from "../../src/health/advise-on-blocked.ts";
import { budgetFor, pod } from "../support/fake-kubernetes.ts";

const db = pod("db", { labels: { app: "db", tier: "data", "pod-template-hash": "5d4f" } });
const queue = pod("mq", { labels: { app: "mq" }, claims: [] });
const manager = pod("manager", { owner: "InstanceManager", labels: { app: "manager" } });
const replicated = { ...budgetFor("guard", {}), currentHealthy: 2, desiredHealthy: 2 };

describe("adviseOnBlocked()", () => {
  test.each([
    { name: "the budget's labels", blocked: [db], budget: db.labels, selectors: ["app=db,tier=data"] },
    { name: "no more labels than the budget", blocked: [db], budget: { app: "db" }, selectors: ["app=db"] },
    { name: "the pod's labels if the budget has none", blocked: [db], selectors: ["app=db,tier=data"] },
    { name: "each workload", blocked: [queue, db], selectors: ["app=mq", "app=db,tier=data"] },
  ])("selects $name, with flags that can be copied", ({ blocked, budget = {}, selectors }) => {
    const budgets = [budgetFor("guard", budget)];
    const hint = adviseOnBlocked(blocked, { pods: [db, queue, manager], budgets });
    const line = `reboot m1 ${/`<command> (--drain-delete .*?)`/.exec(hint)?.[1]}`;
    const parsed = parseCommand(`/talos ${line}`);

    expect(parsed).toMatchObject({ command: { drainDelete: selectors } });
    expect(parsed.kind === "command" && formatCommand(parsed.command)).toBe(line);
  });

  test.each([
    { name: "an OSD", facts: { labels: { app: "rook-ceph-osd" } } },
    { name: "an operator's pod", facts: { owner: "InstanceManager" } },
    { name: "a member of a StatefulSet", facts: { owner: "StatefulSet" } },
    { name: "a pod with a host path", facts: { hasHostPath: true } },
    { name: "a pod with a volume", facts: { claims: ["media/db"] } },
  ])("offers no way past the budget of $name, except for the storage rule's consent", ({ facts }) => {
    const pods = [queue, { ...db, ...facts }];
    expect(adviseOnBlocked(pods, { pods, budgets: [replicated] })).not.toMatch(/--(?!allow last-copy)|drainDelete/);
  });

  test.each([
    { key: "app", isOffered: true },
    { key: "spilo-role", isOffered: false },
  ])("offers to delete the only database that a budget selects by $key: $isOffered", ({ key, isOffered }) => {
    const labels = { [key]: "main" };
    const pods = [pod("db", { labels, claims: ["media/db"] })];
    expect(adviseOnBlocked(pods, { pods, budgets: [budgetFor("guard", labels)] }).includes("--drain-delete")).toBe(
      isOffered,
    );
  });

  test("doesn't advise to relax the budget of a degraded database", () => {
    const pods = [{ ...db, claims: ["media/db"] }];
    const budgets = [{ ...budgetFor("guard", {}), currentHealthy: 2, lacksPods: true }];
    expect(adviseOnBlocked(pods, { pods, budgets })).toMatch(/^Wait [^.]*\.$/);
  });

  test("only drops the exclusion that keeps a volume on the node", () => {
    const pods = [{ ...db, claims: ["media/db"] }, queue, manager];
    const hint = adviseOnBlocked([manager], { pods, budgets: [replicated], exclude: ["tier", "app=mq"] });
    expect(hint).toContain("`<command> without --drain-exclude tier`");
  });

  test("asks for a label if the pod has none", () => {
    expect(adviseOnBlocked([pod("bare")], { pods: [], budgets: [] })).toContain("give media/bare a label");
  });
});
