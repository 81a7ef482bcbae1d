import { describe, expect, it } from "vitest";
import { dispatchEvent, pullRequestEvent, pushEvent, scheduleEvent } from "../../simulators/github/event-payloads.ts";
import {
  type ActionScene,
  addLabel,
  drifted,
  everything,
  expectNoSecrets,
  node,
  openPull,
  settings,
  startActionScene,
} from "../support/action-scene.ts";
import { problemsOf } from "../support/dashboard.ts";

describe.concurrent("action on push and workflow_dispatch", () => {
  it("plans a push to the default branch with its own settings, on the commit's check run", async () => {
    const scene = await startActionScene();
    const before = scene.repository.branches.get("main") ?? "";
    scene.world.push(scene.repository, "main", { "README.md": "new\n" });
    const run = await scene.run(pushEvent(scene.from, { branch: "main", before }));
    expect(run).toMatchObject({ exitCode: 0, outputs: { changed: "false", nodes: "[]", reboot: "[]" } });
    const [check] = scene.repository.checkRuns.values();
    expect(check).toMatchObject({ headSha: scene.repository.branches.get("main"), conclusion: "success" });
    expectNoSecrets(scene, run);
  });

  it("shows the value that a push replaces, also in public", async () => {
    const scene = await startActionScene();
    Object.assign(scene.repository, { isPrivate: false });
    const before = scene.repository.branches.get("main") ?? "";
    const path = "talos/machineconfig.yaml.j2";
    const text = String(scene.repository.objects.files(before)[path]?.content);
    scene.world.push(scene.repository, "main", { [path]: text.replace('"8192"', '"16384"') });

    expectNoSecrets(scene, await scene.run(pushEvent(scene.from, { branch: "main", before })));
    expect([...scene.repository.checkRuns.values()][0]?.output.text).toMatch(/^-.*8192.*\n\+.*16384/m);
  });

  it.each<Record<string, string>>([{}, { command: "sync --dry-run" }])(
    "hides a value that only a node has, also in private: %o",
    async (inputs) => {
      const scene = await startActionScene({ drift: { "talos-m02": { edits: [['"8192"', "zebra"]] } } });
      Object.assign(scene.repository, { isPrivate: true });

      const run = await scene.run(dispatchEvent(scene.from), { inputs });
      expect(run.summary).toContain("<hidden live value>");
      expect(everything(scene, run)).not.toContain("zebra");
    },
  );

  it.each([
    { name: "offline", hasTalosconfig: false, shown: "force push" },
    { name: "live", hasTalosconfig: true, shown: "<hidden live value>" },
  ])("shows no value that a force push has removed, $name", async ({ hasTalosconfig, shown }) => {
    const scene = await startActionScene({ drift: { "talos-m02": { edits: [['"8192"', "zebra"]] } } });
    const clean = scene.repository.branches.get("main") ?? "";
    const path = "talos/machineconfig.yaml.j2";
    const text = String(scene.repository.objects.files(clean)[path]?.content);
    const before = scene.world.push(scene.repository, "main", { [path]: text.replace('"8192"', "zebra") });
    scene.world.forcePush(scene.repository, "main", clean, "alice");

    const run = await scene.run(pushEvent(scene.from, { branch: "main", before }), { hasTalosconfig });
    expect(run.summary).toContain(shown);
    expect(everything(scene, run)).not.toContain("zebra");
  });

  it("takes the settings from the default branch for other branches", async () => {
    const scene = await startActionScene();
    scene.world.push(scene.repository, "evil", { [settings]: "clusters: { stolen: {} }\n" });
    const run = await scene.run(pushEvent(scene.from, { branch: "evil", before: "" }));
    expect(JSON.parse(run.outputs["result"] ?? "")).toMatchObject({ plans: [{ cluster: "main" }], errors: [] });
  });

  it.each([
    { name: "the default branch", branch: "main" },
    { name: "a branch", branch: "mtu" },
    { name: "a repository without settings", branch: "main", files: { [settings]: null } },
  ])("gives a push to $name an offline diff, once", async ({ branch, files = {} }) => {
    const scene = await startActionScene();
    const before = scene.world.push(scene.repository, "main", files);
    scene.world.push(scene.repository, branch, { [node]: mtu1500(scene) });
    const push = () => scene.run(pushEvent(scene.from, { branch, before }), { hasTalosconfig: false });

    expect([(await push()).exitCode, (await push()).exitCode]).toEqual([0, 0]);
    expect([...scene.repository.checkRuns.values()]).toMatchObject([
      { headSha: scene.repository.branches.get(branch), output: { text: expect.stringMatching(/^\+.*mtu: 1500/m) } },
    ]);
  });

  it.each([
    { name: "another run's failure", earlier: { externalId: "live", conclusion: "failure" }, checks: 1 },
    { name: "a running diff", earlier: { externalId: "live", status: "in_progress", conclusion: null }, checks: 1 },
    { name: "a cancelled diff", earlier: { externalId: "live", conclusion: "cancelled" }, checks: 2 },
    { name: "its own failure", earlier: { conclusion: "failure" }, checks: 2 },
  ])("has $checks checks if an offline diff follows $name", async ({ earlier, checks }) => {
    const scene = await startActionScene();
    const before = scene.repository.branches.get("main") ?? "";
    scene.world.push(scene.repository, "main", { [node]: mtu1500(scene) });
    const push = () => scene.run(pushEvent(scene.from, { branch: "main", before }), { hasTalosconfig: false });
    await push();
    for (const check of scene.repository.checkRuns.values()) Object.assign(check, earlier);

    expect([(await push()).exitCode, scene.repository.checkRuns.size]).toEqual([0, checks]);
  });

  it("gives no check to an unrelated push, or to one that gets it as a pull request", async () => {
    const { from, repository, run, world } = await startActionScene();
    const before = repository.branches.get("main") ?? "";
    world.push(repository, "mtu", { [node]: mtu1500({ repository }) });
    world.openPullRequest({ base: repository, branch: "mtu", author: "alice" });
    world.push(repository, "main", { "README.md": "new\n" });

    for (const branch of ["mtu", "main"]) {
      expect(await run(pushEvent(from, { branch, before }), { hasTalosconfig: false })).toMatchObject({ exitCode: 0 });
    }
    expect(repository.checkRuns.size).toBe(0);
  });

  it("fails on changes with fail-on-changes", async () => {
    const scene = await startActionScene({ drift: drifted });
    const run = await scene.run(dispatchEvent(scene.from), { inputs: { "fail-on-changes": "true" } });
    expect(run.exitCode).toBe(1);
    const [check] = scene.repository.checkRuns.values();
    expect(check).toMatchObject({ conclusion: "failure" });
  });

  it("plans only the selected nodes", async () => {
    const scene = await startActionScene({ drift: drifted });
    const run = await scene.run(dispatchEvent(scene.from), { inputs: { nodes: "talos-m01, talos-m03" } });
    expect(run.outputs["changed"]).toBe("false");
    const names = JSON.parse(run.outputs["result"] ?? "").plans[0].nodes.map(({ name }: { name: string }) => name);
    expect(names).toEqual(["talos-m01", "talos-m03"]);
  });

  it.each<{ name: string; inputs: Record<string, string>; code: string }>([
    { name: "an unknown cluster", inputs: { cluster: "other" }, code: "cluster_unknown" },
    { name: "missing settings", inputs: { "config-path": "none.yaml" }, code: "settings_missing" },
    { name: "an invalid input", inputs: { mode: "apply" }, code: "input_invalid" },
  ])("ends with the reason code for $name", async ({ inputs, code }) => {
    const scene = await startActionScene();
    const run = await scene.run(dispatchEvent(scene.from), { inputs });
    expect(run.exitCode).toBe(1);
    expect(JSON.parse(run.outputs["result"] ?? "")).toMatchObject({ plans: [], errors: [{ error: { code } }] });
    expect(run.summary).toContain(code);
  });
});

describe.concurrent("action on schedule", () => {
  it("reports drift once, and then its end", async () => {
    const scene = await startActionScene({ drift: drifted });
    const permissions = { contents: "read", issues: "write" } as const;
    const look = () => scene.run(scheduleEvent(scene.from), { permissions, inputs: { check: "false" } });
    const first = await look();
    expect(first).toMatchObject({ exitCode: 0, outputs: { changed: "true" } });
    await look();
    expect(problemsOf(scene)).toEqual([{ state: "open", body: expect.stringContaining("talos-m0") }]);
    expect(scene.repository.issues.size).toBe(1);
    scene.world.push(scene.repository, "main", { [node]: mtu1500(scene) });
    const clean = await look();
    expect(clean.outputs["changed"]).toBe("false");
    expect(problemsOf(scene)).toMatchObject([{ state: "ended" }]);
    expectNoSecrets(scene, clean);
  });

  it("reports drift for a node that has the repository's config, but doesn't run it", async () => {
    const scene = await startActionScene();
    const sysctl = (text: string) => text.replace(/^( +)sysctls:\n( +)/m, '$&net.no_such: "1"\n$2');
    const base = "talos/machineconfig.yaml.j2";
    const files = scene.repository.objects.files(scene.repository.branches.get("main") ?? "");
    scene.world.push(scene.repository, "main", { [base]: sysctl(files[base]?.content.toString() ?? "") });
    for (const one of scene.cluster.nodes) one.setConfig(sysctl(Buffer.from(one.config ?? []).toString()));

    const permissions = { contents: "read", issues: "write" } as const;
    const run = await scene.run(scheduleEvent(scene.from), { permissions, inputs: { check: "false" } });

    const [issue] = problemsOf(scene);
    expect(issue?.body).toMatch(/talos-m01, talos-m02, talos-m03/);
    const [plan] = JSON.parse(run.outputs["result"] ?? "").plans;
    expect(plan.nodes).toMatchObject(Array(3).fill({ changeCount: 0, notes: [{ code: "config_not_in_effect" }] }));
    expect(run.summary).toContain("KernelParamSpecController");
    expectNoSecrets(scene, run);
  });

  it("doesn't offer a sync that would take away the nodes' key, and links to the guide instead", async () => {
    const scene = await startActionScene();
    const rotate = (text: string) => text.replace(/(?<=secretboxEncryptionSecret: ).*/, btoa("n".repeat(32)));
    for (const one of scene.cluster.nodes) one.setConfig(rotate(Buffer.from(one.config ?? []).toString()));
    const environment = { GITHUB_ACTION_REPOSITORY: "tools/talos-chatops", GITHUB_ACTION_REF: "v1" };

    await scene.run(scheduleEvent(scene.from), { environment });
    const pull = openPull(scene, { change: addLabel });
    await scene.run(pullRequestEvent(scene.from, { issue: pull, action: "opened" }), { environment });
    const command = await scene.run(dispatchEvent(scene.from), { environment, inputs: { command: "sync" } });

    const texts = [problemsOf(scene)[0]?.body, pull.comments[0]?.body, command.summary];
    expect(texts).toEqual(Array(3).fill(expect.stringContaining("/blob/v1/docs/guides/rotate-keys.md)")));
    expect(texts.join()).not.toMatch(/--allow|\/talos sync(?![^`]* --dry-run`|` on)/);
    expect(scene.cluster.writes()).toEqual([]);
  });

  it("reports a silent node once, and no drift", async () => {
    const scene = await startActionScene();
    await scene.cluster.node("talos-m03").stop();
    const run = await scene.run(scheduleEvent(scene.from), { inputs: { "fail-on-unreachable": "true" } });
    expect(run.exitCode).toBe(1);
    expect(problemsOf(scene)).toMatchObject([
      { body: expect.stringContaining("<!-- talos-chatops issue talos-m03 -->") },
    ]);
  });

  it("fails without a talosconfig", async () => {
    const scene = await startActionScene();
    const run = await scene.run(scheduleEvent(scene.from), { hasTalosconfig: false });
    expect(run.exitCode).toBe(1);
    expect(JSON.parse(run.outputs["result"] ?? "")).toMatchObject({
      errors: [{ error: { code: "talosconfig_invalid" } }],
    });
  });
});

function mtu1500({ repository }: Pick<ActionScene, "repository">): string {
  const files = repository.objects.files(repository.branches.get("main") ?? "");
  return files[node]?.content.toString("utf8").replace("mtu: 9000", "mtu: 1500") ?? "";
}
