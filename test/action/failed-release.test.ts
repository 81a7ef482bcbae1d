/** Every view that offers a failed change says what failed, where and how, and recommends the revert first. */

import { describe, expect, it } from "vitest";
import { describePlan } from "../../src/action/plan-phase/describe-plan.ts";
import { compareStates } from "../../src/operations/on-merge/compare-states.ts";
import { type OperationPlan, prepareOperation } from "../../src/operations/operate.ts";
import { recordedCommand } from "../../src/operations/recorded-command.ts";
import { describeFailedChanges } from "../../src/operations/rules/describe-failed-changes.ts";
import { renderDrift } from "../../src/report/notice/describe-drift.ts";
import { buildPlanView } from "../../src/report/operation/operation-plan.ts";
import { renderTerminalOperation } from "../../src/report/operation/render-terminal.ts";
import { renderComment } from "../../src/report/plan/render-comment.ts";
import { UserError } from "../../src/shared/errors.ts";
import { startAction } from "../fuzz/outages/start-action.ts";
import { planSync } from "../fuzz/outages/subjects.ts";

import { type MergeScene, mergeScene } from "../support/world/merge-scene.ts";

const release = { talos: "v1.13.9" };
const warningsOf = ({ findings }: OperationPlan) => findings.filter(({ code }) => code === "change_failed_before");

function breakRelease({ work }: MergeScene["world"]): void {
  work.lacks = ({ runs }, skill) => skill === "agent" && runs.version === release.talos;
}

it("a failed release comes before each offer on GitHub", async () => {
  const action = await startAction("sync");
  const { change, files, github, webhook } = action.services;
  const { world, repository } = github;
  world.setRole(repository, "alice", "admin");
  world.push(repository, "main", files, { author: "alice" });
  await planSync(action);

  breakRelease(action.cluster);
  world.push(repository, "main", change("old", release), { author: "alice" });
  expect((await (await planSync(action))()).outputs.get("outcome")).toBe("failed");
  await action.time.pass(5_000);
  const unrelated = change("old", release)["talos/base.yaml"].replace("  token:", "  certSANs: [new.test]\n$&");
  world.push(repository, "main", { "talos/base.yaml": unrelated }, { author: "alice" });
  await planSync(action);

  const failure = String.raw`rollout of Talos v1\.13\.9 failed on m\d, which was rolled back.*was rolled back to v1\.13\.8`;
  const before = (offer: string) =>
    expect.stringMatching(new RegExp(`${failure}.*/actions/runs/\\d+.*Revert the failed change.*${offer}`, "s"));
  const comments = [...repository.issues.values()].flatMap((issue) => issue.comments.map(({ body }) => body));
  expect(comments).toContainEqual(before("/talos sync"));
  expect(webhook.requests.at(-1)?.text).toEqual(before("To retry"));
  expect([...repository.checkRuns.values()].map(({ output }) => output.summary)).toContainEqual(before("See"));
});

describe("the plan after a failure", () => {
  async function failOn(fault: (scene: MergeScene) => void) {
    const scene = await mergeScene({ settings: "    approvals: { change: none }\n" });
    fault(scene);
    scene.push(release);
    await scene.run();
    scene.push({ sysctl: 2 });
    return scene;
  }

  it("only warns if it sets the release that has failed", async () => {
    const scene = await failOn(({ world }) => breakRelease(world));
    const hintsOf = async (line: string) => warningsOf(await scene.plan(line)).map(({ hint }) => hint);

    expect(await hintsOf("sync")).toEqual([expect.stringMatching(/^Revert/)]);
    expect(await hintsOf("upgrade m3")).toEqual([expect.stringMatching(/^Revert/)]);
    expect(await hintsOf("upgrade m3 --version v1.13.9")).toEqual([expect.stringMatching(/^Choose another/)]);
    expect(await hintsOf("upgrade m3 --version v1.13.10")).toEqual([]);
    expect(await hintsOf("apply m3")).toEqual([]);

    const plan = await scene.plan("sync");
    const view = buildPlanView(plan, { commandText: "sync", requester: "", risk: "change", next: { kind: "starts" } });
    expect(renderTerminalOperation(view, { width: 200, color: false })).toMatch(/^.*\n\nwarning: An earlier rollout/);

    const forecast = plan.redactor.data({ ...describePlan(plan, { command: "sync" }), onMerge: "plan" as const });
    expect(renderComment(plan.safe, { forecast }).join()).toMatch(/failed on w1.*Revert.*To apply this plan/s);
    expect(forecast.warnings.map(({ code }) => code)).not.toContain("change_failed_before");

    scene.push({ talos: "v1.13.8" });
    expect(await hintsOf("sync")).toEqual([]);
  });

  it("isn't offered on GitHub if the record of failures can't be read", async () => {
    const scene = await failOn(({ world }) => breakRelease(world));
    const context = scene.contextOf(scene.process());
    const { access } = context.ports;
    const readMerges = () => Promise.reject(new UserError("The API didn't answer", { code: "unreachable" }));
    const ports = { ...context.ports, access: { ...access, lock: { read: access.lock.read, readMerges } } };
    const request = { command: recordedCommand({ command: "sync" }), commandText: "sync", requester: "alice" };
    const files = context.history.filesAt(scene.head);
    const spec = { ...request, cluster: scene.cluster, files, readPullRequest: async () => undefined };

    await expect(prepareOperation(spec, ports, context)).rejects.toMatchObject({ code: "unreachable" });
  });

  it("has no text from a node in a drift report that anyone can read", async () => {
    const scene = await failOn(({ world }) => breakRelease(world));
    const plan = await scene.plan("sync");
    const { failures } = compareStates(plan, scene.world.merges.applied);
    const failedChanges = describeFailedChanges(failures, { redactor: plan.redactor, omitsNodeText: true });

    const report = renderDrift({ nodes: ["m1"], people: [], failedChanges }, {});
    expect(report).toMatch(/Talos v1.13.9 failed on w1.*Revert.*\/talos sync/s);
    expect(report).not.toContain("DaemonSet");
  });

  it("doesn't recommend the revert if the node failed before its change", async () => {
    const scene = await failOn(({ world }) => {
      for (const node of world.nodes) node.fault = "install-fails";
    });
    expect(warningsOf(await scene.plan("sync"))).toMatchObject([{ hint: expect.stringMatching(/^Only retry/) }]);
  });

  it("links to the sync's check if the operation couldn't record its failure", async () => {
    const scene = await failOn(({ world }) => breakRelease(world));
    Object.assign(scene.world.merges.applied ?? {}, { failures: [], failedAt: undefined });
    for (const check of scene.pushes[0]?.checks ?? []) Object.assign(check, { url: "https://github.test/runs/1" });
    await scene.run();

    expect(warningsOf(await scene.plan("sync"))).toMatchObject([
      { message: expect.stringContaining("Talos v1.13.9"), url: "https://github.test/runs/1" },
    ]);
  });

  it("says what it knows about a failure that an earlier release has recorded", async () => {
    const scene = await failOn(({ world }) => breakRelease(world));
    for (const failure of scene.world.merges.applied?.failures ?? []) Object.assign(failure, { report: undefined });

    expect(warningsOf(await scene.plan("sync"))).toMatchObject([
      { message: "An earlier rollout of Talos v1.13.9 didn't finish", hint: expect.stringMatching(/^Revert.*history/) },
    ]);
  });
});
