import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { parse } from "yaml";
import { exampleValues } from "../../../scripts/docs/example-workflows.ts";
import { judgeWorkflow } from "../../../scripts/judge-workflow.ts";
import { renderWorkflow, type WorkflowValues } from "../../../src/cli/setup/workflows/render-workflow.ts";
import { updateWorkflow } from "../../../src/cli/setup/workflows/update-workflow.ts";

const base: WorkflowValues = { ...exampleValues, secrets: ["TALOSCONFIG"], usesOidc: false, canRestore: false };
const update = (existing: string, rendered: string) => updateWorkflow(existing, rendered).text;
const daily = [{ cron: "7 4 * * *" }];
const forWindow = [{ cron: "7 18,20,22,0,2 * * *", timezone: "Europe/Berlin" }];
const forChecks = [{ cron: "7 4,16 * * *" }];
const purposes = fc.constantFrom("diff", "commands", "schedule", "sync");
const variants = fc
  .record({
    hasBot: fc.boolean(),
    hasBackups: fc.boolean(),
    syncs: fc.constantFrom(daily, forChecks, forWindow),
    tailscale: fc.constantFrom(undefined, { pingAddress: "fd00::1" }),
  })
  .map((values): WorkflowValues => ({ ...base, ...values }));

describe("updateWorkflow()", () => {
  test("turns an unedited workflow into the one for the new settings, and then changes nothing", async () => {
    await fc.assert(
      fc.property(purposes, variants, variants, (purpose, before, after) => {
        const desired = renderWorkflow(purpose, after);
        const updated = update(renderWorkflow(purpose, before), desired);

        expect(parse(updated)).toEqual(parse(desired));
        expect(update(updated, desired)).toBe(updated);
      }),
      { numRuns: 40 },
    );
  });

  test.each([
    { purpose: "schedule", jobs: ["plan", "wait", "operate", "close"] },
    { purpose: "commands", jobs: ["report"] },
  ] as const)("removes our jobs that belong to another workflow from $purpose", ({ purpose, jobs }) => {
    const desired = renderWorkflow(purpose, base);
    const misplaced = jobs.map((job) => `\n  ${job}:\n    steps:\n      - uses: ${base.action}\n`);
    const outdated = desired.replace(/(?<=VERSION: )\d+/, "4") + misplaced.join("");

    expect(parse(update(outdated, desired))).toEqual(parse(desired));
  });

  test.each(["commands", "schedule"] as const)("adds and removes the step for 1Password in %s", (purpose) => {
    const [without, withOp] = [renderWorkflow(purpose, base), renderWorkflow(purpose, { ...base, installsOp: true })];
    expect([update(without, withOp), update(withOp, without)]).toEqual([withOp, without]);
  });

  test("adds a new secret and its permission", () => {
    const desired = renderWorkflow("commands", exampleValues);
    expect(update(renderWorkflow("commands", base), desired)).toBe(desired);
  });

  test.each([
    { name: "a runner group", from: "runs-on: talos", to: "runs-on: {group: lab}" },
    { name: "an own runner for admit", from: "runs-on: ubuntu-24.04", to: "runs-on: [self-hosted, small]" },
    { name: "a time limit", from: "timeout-minutes: 360", to: "timeout-minutes: 720" },
    { name: "a path and an exclusion", from: 'chatops.yaml"]', to: 'chatops.yaml", "more/**", "!talos/*.md"]' },
    { name: "paths-ignore", from: / {4}paths: .*/g, to: '    paths-ignore: ["docs/**"]' },
    { name: "a secret with another name", from: "secrets.TALOSCONFIG", to: "secrets.LAB" },
    { name: "another secret", from: "TALOSCONFIG }}", to: "TALOSCONFIG }}\n        env:\n          VAULT: mine" },
    { name: "another environment", from: "name: talos-chatops", to: "name: lab" },
    { name: "another input", from: "mode: sync", to: "mode: sync\n          config-path: lab.yaml" },
    { name: "a permission", from: "checks: write", to: "checks: write\n      packages: read" },
    { name: "a step", from: "    steps:\n", to: "    steps:\n      # Install it.\n      - run: brew install sops\n" },
    { name: "a job", from: "jobs:\n", to: "jobs:\n  snapshot:\n    steps:\n      - run: echo\n\n" },
    { name: "a job to wait for", from: "needs: plan\n", to: "needs: [plan, freeze]\n" },
    { name: "a branch", from: '["main"]', to: '["main", "next"]' },
    { name: "an anchor", from: /uses: (.*)([\s\S]*?)uses: .*([\s\S]*)/g, to: "uses: &action $1$2uses: *action$3" },
    { name: "Windows line endings", from: "\n", to: "\r\n" },
    { name: "a comment", from: "    needs: plan\n", to: "    # Ask Ann first.\n    needs: plan\n" },
  ])("keeps $name, and repairs the wiring of an older version", ({ from, to }) => {
    const desired = renderWorkflow("commands", base);
    const edited = desired.replaceAll(from, to);
    const older = edited
      .replace(/(?<=VERSION: )\d+/, "0")
      .replace(/.*plan-digest.*\r?\n/, "")
      .replace("actions: write", "actions: read");

    expect(edited).not.toBe(desired);
    expect(update(edited, desired)).toBe(edited);
    expect(update(older, desired)).toBe(edited);
  });

  test("keeps an edited condition until the version changes, and then names it", () => {
    const desired = renderWorkflow("commands", base);
    const edited = desired.replace(/(?<=watch:\n.*\n +if: )[^:]*\)/, "vars.WATCH");

    expect(update(edited, desired)).toBe(edited);
    expect(updateWorkflow(edited.replace(/(?<=VERSION: )\d+/, "0"), desired)).toEqual({
      text: desired,
      replaced: [{ path: "jobs.watch.if", was: '"vars.WATCH"' }],
    });
  });

  test("gives a new job the owner's runner group", () => {
    const before = renderWorkflow("schedule", { ...base, hasBackups: false });
    const edited = before.replace("runs-on: talos", "runs-on: { group: lab }");
    const { snapshot, report } = parse(update(edited, renderWorkflow("schedule", base))).jobs;

    expect([snapshot["runs-on"], report["runs-on"]]).toEqual([{ group: "lab" }, "ubuntu-24.04"]);
  });

  test.each([
    { purpose: "schedule", own: "17 1 * * 0", syncs: daily, crons: ["43 2 * * *", "17 1 * * 0"] },
    { purpose: "sync", own: "0 3 * * *", syncs: daily, crons: ["0 3 * * *"] },
    { purpose: "sync", own: "0 3 * * *", syncs: forChecks, crons: ["7 4,16 * * *", "0 3 * * *"] },
  ] as const)("keeps the schedule $own, with a sync that is due $syncs", ({ purpose, own, syncs, crons }) => {
    const edited = renderWorkflow(purpose, base).replace(/(?<=cron: ")[^"]+/, own);
    const updated = update(edited, renderWorkflow(purpose, { ...base, syncs }));

    expect(parse(updated).on.schedule).toEqual(crons.map((cron) => ({ cron })));
  });
});

test("GitHub's language service accepts every kind of workflow", async () => {
  const flags = fc.record({ hasEnvironments: fc.boolean(), usesOidc: fc.boolean(), canRestore: fc.boolean() });
  const runners = fc.constantFrom("talos", "1.10", "true");

  await fc.assert(
    fc.property(purposes, variants, flags, runners, async (purpose, values, more, runner) => {
      const text = renderWorkflow(purpose, { ...values, ...more, runner });
      expect(await judgeWorkflow(".github/workflows/talos.yaml", text)).toEqual([]);
    }),
    { numRuns: 40 },
  );
});
