import { describe, expect, it } from "vitest";
import { checkDefaultBranch } from "../../../src/action/command/check-default-branch.ts";
import { clusterSettings, startRequestScene } from "../../support/request-scene.ts";

const patch = "talos/nodes/talos-m02.yaml.j2";

/** A sync of an open pull request began a minute ago, long after the last push to the default branch. */
async function startSync() {
  const scene = await startRequestScene();
  const { world, repository, issue } = scene;
  const operation = { command: "sync", revision: scene.sha, startedAt: 0 };
  const head = () => repository.branches.get("main") ?? expect.unreachable();
  const push = (files: Record<string, string | null>) => world.push(repository, "main", files);
  const begin = (change: Partial<typeof operation> = {}) => {
    const timestamp = new Date(Date.now() - 3_600_000).toISOString();
    for (const activity of repository.activity) Object.assign(activity, { timestamp });
    Object.assign(operation, { startedAt: Date.now() - 60_000 }, change);
  };
  push({ "talos/earlier.yaml": "1" });
  operation.revision = world.push(repository, "change", { "talos/earlier.yaml": "1" });
  begin();

  return {
    ...scene,
    ...{ head, push, begin },
    merge: () => world.mergePullRequest(issue, "alice", "squash"),
    revert: () => push({ [patch]: null }),
    async check() {
      const opened = scene.run().repository;
      const [cluster = expect.fail("no cluster")] = (await opened.settingsAt(head())).clusters;
      return checkDefaultBranch(operation, { cluster, sha: head() }, opened);
    },
  };
}

type Scene = Awaited<ReturnType<typeof startSync>>;
type Steps = (scene: Scene) => unknown;

describe("checkDefaultBranch()", () => {
  it.each<[string, Steps]>([
    ["a pull request that is still open", () => undefined],
    ["a raised timeout", ({ settle }) => settle(`${clusterSettings}    operations: { rebootTimeout: 30m }\n`)],
    ["an unrelated commit", ({ push }) => push({ "apps/a.yaml": "1", "talos/README.md": "1" })],
    ["the merge of the operation's pull request", ({ merge }) => merge()],
    ["a revert during a reboot", (s) => [s.begin({ command: "reboot all" }), s.merge(), s.revert()]],
    ["an operation from the CLI without a push", ({ begin }) => begin({ revision: "working-tree" })],
  ])("finds no change for %s", async (_, steps) => {
    const scene = await startSync();
    steps(scene);
    expect(await scene.check()).toEqual({ kind: "unchanged" });
  });

  it.each<[string, Steps]>([
    ["a revert of the synced default branch", (s) => [s.merge(), s.begin({ revision: s.head() }), s.revert()]],
    ["a pull request that was merged and reverted", (s) => [s.merge(), s.revert()]],
    ["a revert behind later pushes", (s) => [s.merge(), s.revert(), s.push({ "talos/README.md": "1" })]],
    ["a push during an operation from the CLI", (s) => [s.begin({ revision: "working-tree" }), s.merge()]],
    ["a push during an operation at an unpushed commit", (s) => [s.begin({ revision: "a".repeat(40) }), s.merge()]],
  ])("finds %s", async (_, steps) => {
    const scene = await startSync();
    steps(scene);
    expect(await scene.check()).toMatchObject({ kind: "changed" });
  });

  it("reports GitHub's reason if the pushes can't be read", async () => {
    const { server, check } = await startSync();
    server.faults.add({ path: /\/activity/, fault: { kind: "status", status: 403 } });
    expect(await check()).toEqual({ kind: "unknown", reason: expect.stringContaining("pushes") });
  });

  it("doesn't rule out a revert that is older than the pushes that GitHub lists", async () => {
    const { merge, revert, push, check } = await startSync();
    merge();
    revert();
    for (let count = 0; count < 50; count++) push({ "apps/a.yaml": String(count) });
    expect(await check()).toMatchObject({ kind: "unknown" });
  });
});
