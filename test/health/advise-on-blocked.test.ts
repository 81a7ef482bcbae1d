import { describe, expect, test } from "vitest";
import { formatCommand } from "../../src/chatops/format-command.ts";
import { parseCommand } from "../../src/chatops/parse-command.ts";
import { adviseOnBlocked } from "../../src/health/advise-on-blocked.ts";
import { budgetFor, pod } from "../support/fake-kubernetes.ts";

const db = pod("db", { labels: { app: "db", tier: "data", "pod-template-hash": "5d4f" }, claims: ["media/db"] });
const queue = pod("mq", { labels: { app: "mq" }, claims: [] });
const manager = pod("manager", { owner: "InstanceManager", labels: { app: "manager" } });

describe("adviseOnBlocked()", () => {
  test.each([
    { name: "the budget's labels", blocked: [db], budget: db.labels, selectors: ["app=db,tier=data"] },
    { name: "no more labels than the budget", blocked: [db], budget: { app: "db" }, selectors: ["app=db"] },
    { name: "the pod's labels if the budget has none", blocked: [db], selectors: ["app=db,tier=data"] },
    { name: "each workload", blocked: [queue, manager], selectors: ["app=mq", "app=manager"] },
    { name: "the excluded pod that keeps a volume", blocked: [manager], exclude: ["tier"], selectors: ["tier"] },
    { name: "no excluded pod without a volume", blocked: [manager], exclude: ["app=mq"], selectors: ["app=manager"] },
  ])("selects $name, with flags that can be copied", ({ blocked, budget = {}, exclude, selectors }) => {
    const budgets = [budgetFor("guard", budget)];
    const hint = adviseOnBlocked(blocked, { pods: [db, queue, manager], budgets, exclude });
    const line = `reboot m1 ${/`<command> (--drain-delete .*?)( without .*)?`/.exec(hint)?.[1]}`;
    const parsed = parseCommand(`/talos ${line}`);

    expect(parsed).toMatchObject({ command: { drainDelete: selectors } });
    expect(parsed.kind === "command" && formatCommand(parsed.command)).toBe(line);
  });

  test("asks for a label if the pod has none", () => {
    expect(adviseOnBlocked([pod("bare")], { pods: [], budgets: [] })).toContain("give media/bare a label");
  });
});
