/** In a repository with live diffs, `talos plan` only passes for a Talos change once it has a live plan. */
import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { commentEvent, pullRequestEvent, pushEvent, workflowRunEvent } from "../../simulators/github/event-payloads.ts";
import { addLabel, openPull, settings, startActionScene } from "../support/action-scene.ts";
import { exampleFiles } from "../support/example-files.ts";

const commands = readFileSync("examples/workflows/chatops.yaml", "utf8");
const app = { path: "kubernetes/apps/web/helmrelease.yaml", change: () => "tag: 1.0.1\n" };
const offline = { hasTalosconfig: false };

async function startBranch(change: Parameters<typeof openPull>[1] = {}, workflow: string | null = commands) {
  const scene = await startActionScene();
  const { world, repository, from } = scene;
  if (workflow) world.push(repository, "main", { ".github/workflows/talos-chatops.yaml": workflow });
  const issue = openPull(scene, change);
  const checks = () => [...repository.checkRuns.values()];

  return {
    ...scene,
    issue,
    checks,
    conclusions: () => checks().map(({ conclusion }) => conclusion),
    runs: {
      push: () => scene.run(pushEvent(from, { branch: "change", before: "" }), offline),
      pull: () => scene.run(pullRequestEvent(from, { issue, action: "opened" }), offline),
      live: () => scene.run(workflowRunEvent(from, issue)),
    },
  };
}

describe.concurrent("with live diffs", () => {
  it.each(["push", "pull"] as const)("the %s run blocks the merge, but doesn't fail", async (name) => {
    const { runs, checks } = await startBranch();

    expect(await runs[name]()).toMatchObject({ exitCode: 0 });

    const output = { title: expect.stringContaining("/talos diff"), summary: expect.stringContaining("`/talos diff`") };
    expect(checks()).toMatchObject([{ name: "talos plan / main", conclusion: "action_required", output }]);
  });

  it.each([
    ["push", "pull", "live"],
    ["pull", "live", "push"],
    ["live", "push", "pull"],
  ] as const)("the order %s, %s, %s leaves only the live result", async (...order) => {
    const { runs, checks } = await startBranch();

    for (const name of order) await runs[name]();

    const live = checks().find(({ externalId }) => externalId === "live-plan");
    expect(checks()).toMatchObject(checks().map(() => ({ conclusion: "success", output: live?.output })));
  });

  it("runs at the same time leave no blocking check", async () => {
    const { runs, conclusions } = await startBranch();

    await Promise.all([runs.live(), runs.pull(), runs.push()]);

    expect(new Set(conclusions())).toEqual(new Set(["success"]));
  });

  it("`/talos diff` gets the check to pass", async () => {
    const { runs, run, world, from, issue, conclusions } = await startBranch();
    await runs.pull();

    await run(commentEvent(from, { issue, comment: world.comment(issue, { author: "alice", body: "/talos diff" }) }));

    expect(conclusions()).toEqual(["success", "success"]);
  });

  it("a live diff that reaches no node keeps waiting, but only if the change affects the cluster", async () => {
    const conclude = async (change: Parameters<typeof startBranch>[0]) => {
      const { runs, run, from, issue, cluster, conclusions } = await startBranch(change);
      const talosconfig = cluster.talosconfig.replace(/(127\.\d+\.\d+\.\d+):\d+/g, "$1:1");
      await runs.pull();
      await run(workflowRunEvent(from, issue), { inputs: { talosconfig } });
      return conclusions();
    };

    expect(await conclude({})).toEqual(["action_required", "action_required"]);
    expect(await conclude({ change: (text) => `# A comment\n${text}` })).toEqual(["success", "neutral"]);
  });

  it.each([
    { name: "only changes that node", change: { change: addLabel }, conclusion: "action_required" },
    { name: "changes another node", change: { path: "talos/nodes/talos-m01.yaml.j2" }, conclusion: "neutral" },
    {
      name: "changes every node",
      change: { path: "talos/machineconfig.yaml.j2", change: (text: string) => text.replace('"1024"', '"2048"') },
      conclusion: "neutral",
    },
    { name: "changes no config", change: { change: (text: string) => `# A comment\n${text}` }, conclusion: "neutral" },
  ])("while a node is down, a branch that $name ends with $conclusion", async ({ change, conclusion }) => {
    const { runs, cluster, conclusions } = await startBranch(change);
    await cluster.nodes.find(({ name }) => name === "talos-m02")?.stop();
    await runs.pull();

    await runs.live();

    expect(conclusions().at(-1)).toBe(conclusion);
  });

  it("a live diff that reaches no node doesn't pass after one that has failed", async () => {
    const { runs, run, from, issue, cluster, conclusions } = await startBranch();
    const talosconfig = cluster.talosconfig.replace(/(127\.\d+\.\d+\.\d+):\d+/g, "$1:1");
    await runs.live();
    await run(workflowRunEvent(from, issue), { environment: { AKEYLESS_ACCESS_KEY: "wrong-key-123456" } });

    await run(workflowRunEvent(from, issue), { inputs: { talosconfig } });

    expect(conclusions()).toEqual(["success", "failure", "failure"]);
  });

  it("an older live plan doesn't hide that the latest one has failed", async () => {
    const { runs, run, from, issue, conclusions } = await startBranch();
    await runs.live();
    await run(workflowRunEvent(from, issue), { environment: { AKEYLESS_ACCESS_KEY: "wrong-key-123456" } });

    await runs.pull();

    expect(conclusions()).toEqual(["success", "failure", "failure"]);
  });

  it("an older live plan doesn't pass a branch that is behind, but the plan after an update does", async () => {
    const { runs, world, repository, issue, checks } = await startBranch();
    const comment = { "talos/nodes/talos-m01.yaml.j2": `${exampleFiles["talos/nodes/talos-m01.yaml.j2"]}# A note\n` };
    await runs.live();
    world.push(repository, "main", comment);

    await runs.pull();
    expect(checks().at(-1)?.conclusion).toBe("action_required");

    world.push(repository, "change", comment);
    await runs.live();
    expect(checks().at(-1)).toMatchObject({ conclusion: "success", headSha: issue.pull?.headSha });
  });

  it("a commit in the merge queue passes, because it can't get a live plan", async () => {
    const { run, from, repository, issue, conclusions } = await startBranch();
    const branch = "gh-readonly-queue/main/pr-1-abc";
    repository.branches.set(branch, issue.pull?.headSha ?? "");

    await run(pushEvent(from, { branch, before: "" }), offline);

    expect(conclusions()).toEqual(["success"]);
  });

  it("a cluster's name that looks like a secret changes nothing", async () => {
    const name = "c7f3a9c1e5b2d4f608a1c3e5";
    const { runs, world, repository, conclusions } = await startBranch(
      {},
      commands.replace("mode: sync", `cluster: ${name}`),
    );
    const text = String(repository.objects.files(repository.branches.get("main") ?? "")[settings]?.content);
    world.push(repository, "main", { [settings]: text.replace("  main:\n", `  ${name}:\n`) });

    await runs.pull();

    expect(conclusions()).toEqual(["action_required"]);
  });

  it("an app update passes without a live plan", async () => {
    const { runs, conclusions } = await startBranch(app);
    await runs.push();
    await runs.pull();
    expect(conclusions()).toEqual(["success"]);
  });

  it("an invalid config fails", async () => {
    const { runs, conclusions } = await startBranch({ change: (text) => `${text}\n{% if %}\n` });
    await runs.pull();
    expect(conclusions()).toEqual(["failure"]);
  });

  it("a second pull request, whose base has the change, doesn't pass the commit", async () => {
    const { runs, world, repository, issue, conclusions } = await startBranch();
    repository.branches.set("base", issue.pull?.headSha ?? "");
    world.push(repository, "change", { [app.path]: app.change() });
    Object.assign(issue.pull ?? {}, { baseRef: "base" });

    await runs.pull();

    expect(conclusions()).toEqual(["action_required"]);
  });

  it("the job fails instead if Dependabot's token can't post the check", async () => {
    const { run, world, from, issue } = await startBranch();
    const sender = world.addUser("dependabot[bot]", { type: "Bot" });
    const event = pullRequestEvent({ ...from, sender }, { issue, action: "opened" });
    const permissions = { contents: "read", pull_requests: "read", checks: "read" } as const;

    const { exitCode, log } = await run(event, {
      ...offline,
      permissions,
      environment: { GITHUB_ACTOR: sender.login },
    });

    expect([exitCode, log.includes("read-only")]).toEqual([1, true]);
  });

  it("a fork's offline diff passes after `/talos diff`", async () => {
    const scene = await startBranch();
    const { run, world, repository, from, conclusions } = scene;
    const issue = openPull(scene, { head: world.fork(repository, "mallory"), branch: "fix" });

    await run(commentEvent(from, { issue, comment: world.comment(issue, { author: "alice", body: "/talos diff" }) }));

    expect(conclusions()).toEqual(["success"]);
  });
});

describe.concurrent("an offline diff passes", () => {
  it.each([
    { name: "without live diffs", workflow: null },
    { name: "if the live diffs post no check", workflow: commands.replace("mode: sync", "check: false") },
    { name: "if the live diffs are for one node", workflow: commands.replace("mode: sync", "nodes: talos-m01") },
    { name: "if the live diffs are for another cluster", workflow: commands.replace("mode: sync", "cluster: lab") },
  ])("$name", async ({ workflow }) => {
    const { runs, conclusions } = await startBranch({}, workflow);
    await runs.pull();
    expect(conclusions()).toEqual(["success"]);
  });

  it("in the pull request that enables live diffs", async () => {
    const { runs, world, repository, conclusions } = await startBranch({}, null);
    const text = repository.objects.files(repository.branches.get("main") ?? "")[settings]?.content;
    world.push(repository, "change", { ".github/workflows/talos-chatops.yaml": commands, [settings]: `${text}\n` });
    await runs.pull();
    expect(conclusions()).toEqual(["success"]);
  });
});
