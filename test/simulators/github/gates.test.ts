import { describe, expect, it } from "vitest";
import type { EnvironmentSettings } from "../../../simulators/github/world/runs.ts";
import { permissions, startEchoRunner } from "../start-echo-runner.ts";

const workflow = `
on: workflow_dispatch
jobs:
  operate:
    runs-on: [self-hosted]
    environment: talos-main
    steps:
      - uses: OWNER/action@0000000
`;

type Scene = Awaited<ReturnType<typeof startEchoRunner>>;

async function start(settings: (scene: Scene) => EnvironmentSettings) {
  const scene = await startEchoRunner({ files: { ".github/workflows/run.yaml": workflow } });
  const environment = scene.world.addEnvironment(scene.repository, "talos-main", settings(scene));
  const dispatch = async () => {
    const run = scene.repository.runs.get(await scene.dispatch());
    if (run === undefined) throw new Error("no run");
    await scene.runner.settled();
    return run;
  };
  return { ...scene, environment, dispatch };
}

describe("an environment's reviewers", () => {
  it("are listed while a run waits, and can review through the API", async () => {
    const scene = await start(({ world }) => ({ reviewers: [world.addTeam("acme", "infra", ["bob"])] }));
    const run = await scene.dispatch();
    const path = `/actions/runs/${run.id}/pending_deployments`;
    expect((await scene.ask("GET", path, { as: "bob" })).body).toMatchObject([
      {
        environment: { id: scene.environment.id, name: "talos-main" },
        wait_timer: 0,
        current_user_can_approve: true,
        reviewers: [{ type: "Team", reviewer: { slug: "infra" } }],
      },
    ]);
    const body = { environment_ids: [scene.environment.id], state: "approved", comment: "go" };
    expect(await scene.ask("POST", path, { as: "mallory", body })).toMatchObject({ status: 422 });
    expect(await scene.ask("POST", path, { as: "bob", body })).toMatchObject({
      status: 200,
      body: [{ task: "deploy" }],
    });
    await scene.runner.settled();
    expect(run.conclusion).toBe("success");
    expect(await scene.ask("POST", path, { as: "bob", body })).toMatchObject({ status: 422 });
  });

  it("can't be Apps", async () => {
    const scene = await start(({ world }) => ({ reviewers: [world.addUser("bob")] }));
    const run = await scene.dispatch();
    const token = scene.world.addWorkflowToken(scene.repository, permissions).value;
    const body = { environment_ids: [scene.environment.id], state: "approved", comment: "go" };
    const answer = await scene.ask("POST", `/actions/runs/${run.id}/pending_deployments`, { token, body });
    expect(answer.status).toBe(403);
    expect(run.status).toBe("waiting");
  });

  it("can't review their own run if self-review is prevented", async () => {
    const scene = await start(({ world }) => ({ reviewers: [world.addUser("alice")], preventsSelfReview: true }));
    const run = await scene.dispatch();
    expect(() => scene.world.review(run, "talos-main", "alice", "approved")).toThrow();
    expect(run.reviews).toEqual([]);
  });

  it("can be bypassed by an admin without a review, unless the environment forbids it", async () => {
    const scene = await start(({ world }) => ({ reviewers: [world.addUser("bob")] }));
    const run = await scene.dispatch();
    expect(() => scene.world.bypass(run, "talos-main", "mallory")).toThrow();
    scene.world.setRole(scene.repository, "root", "admin");
    scene.world.bypass(run, "talos-main", "root");
    await scene.runner.settled();
    expect([run.conclusion, run.reviews]).toEqual(["success", []]);
    const strict = await start(({ world }) => ({ reviewers: [world.addUser("bob")], adminsMayBypass: false }));
    const held = await strict.dispatch();
    strict.world.setRole(strict.repository, "root", "admin");
    expect(() => strict.world.bypass(held, "talos-main", "root")).toThrow();
  });
});

describe("an environment's branch policy", () => {
  it.each([
    { settings: { branches: "protected" }, ref: "change", conclusion: "failure" },
    { settings: { branches: "protected" }, ref: "main", conclusion: "success" },
    { settings: { branches: "custom", allowedBranches: ["change"] }, ref: "change", conclusion: "success" },
    { settings: { branches: "custom", allowedBranches: ["change"] }, ref: "main", conclusion: "failure" },
  ] as const)("ends a run on $ref with $conclusion ($settings)", async ({ settings, ref, conclusion }) => {
    const scene = await start(() => settings);
    scene.world.push(scene.repository, "change", { a: "1" });
    await scene.ask("POST", "/actions/workflows/run.yaml/dispatches", { body: { ref } });
    await scene.runner.settled();
    expect([...scene.repository.runs.values()]).toMatchObject([{ conclusion, status: "completed" }]);
  });
});

describe("an environment's wait timer", () => {
  it("holds a run until it expires", async () => {
    const scene = await start(() => ({ waitMinutes: 0.001 }));
    const run = await scene.dispatch();
    await scene.until(() => run.status === "completed");
    expect([run.conclusion, run.gates.map(({ state }) => state)]).toEqual(["success", ["approved"]]);
  });
});

describe("an environment", () => {
  it("is listed", async () => {
    const scene = await start(() => ({}));
    expect((await scene.ask("GET", "/environments")).body).toMatchObject({
      total_count: 1,
      environments: [{ name: "talos-main" }],
    });
  });
});
