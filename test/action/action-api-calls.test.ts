/** A workflow's token has 1,000 API calls an hour, and Renovate opens pull requests by the dozen. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { pullRequestEvent } from "../../simulators/github/event-payloads.ts";
import type { FileTree } from "../../simulators/github/git-objects.ts";
import { runAction } from "../../simulators/runner/run-action.ts";
import { defaultInputs, main, settings } from "../support/action-scene.ts";
import { allPermissions, startTestGitHub } from "../support/github.ts";
import { nodeFile, orchard, orchardSettings, release } from "../support/orchard.ts";
import { temporaryFolder } from "../support/temporary-folder.ts";

type Edits = Readonly<Record<string, string | null>>;

const numbered = (count: number, fileOf: (index: number) => readonly [string, string]) =>
  Object.fromEntries(Array.from({ length: count }, (_, index) => fileOf(index)));

const apps = (count: number, version: string) =>
  numbered(count, (index) => [`kubernetes/apps/g${index % 50}/a${index}.yaml`, release(`${version}.${index}`)]);

const nodes = numbered(100, (index) => [`metal/nodes/n${index}.yaml`, nodeFile(`n${index}`)]);
const appUpdate = { "kubernetes/apps/web/helmrelease.yaml": release("2.1.0") };
const tuning = { "metal/tuning/sysctls.txt": 'vm.swappiness: "20"\n' };

async function openPull(files: FileTree, edits: Edits) {
  const { world, repository, server } = await startTestGitHub({ files });
  const from = { repository, apiUrl: server.url, sender: world.addUser("alice") };
  world.setRole(repository, "alice", "write");
  const push = (pushed: Edits) => world.push(repository, "change", pushed);
  push(edits);
  const issue = world.openPullRequest({ base: repository, branch: "change", author: "alice" });

  const run = async (more: Readonly<Record<string, string>> = {}) => {
    const token = world.addWorkflowToken(repository, allPermissions).value;
    const inputs = { ...defaultInputs(), "github-token": token, ...more };
    const event = pullRequestEvent(from, { issue, action: "synchronize" });
    const before = server.requests.length;
    const result = await runAction({ main, event, repository: "acme/home-ops", apiUrl: server.url, inputs });

    const checks = [...repository.checkRuns.values()].filter(({ headSha }) => headSha === issue.pull?.headSha);
    return {
      ...result,
      calls: server.requests.slice(before).filter(({ path }) => path !== "/rate_limit").length,
      checks: checks.map(({ name, conclusion }) => `${name}: ${conclusion}`),
      comments: issue.comments.map(({ body }) => body),
    };
  };
  return { world, server, issue, push, run };
}

describe.concurrent("an unrelated pull request", () => {
  const movedApp = { "kubernetes/apps/web/helmrelease.yaml": null, "kubernetes/apps/www/app.yaml": release("2.0.0") };

  it.each([
    {
      name: "without settings",
      files: orchard,
      cluster: "orchard",
      edits: { ...movedApp, ".mise.toml": `${orchard[".mise.toml"]}yq = "4"` },
    },
    {
      name: "in an unknown layout",
      files: { ...apps(5000, "1.0"), "a/patch.yaml": nodeFile("a") },
      edits: appUpdate,
      conclusion: "neutral",
    },
    { name: "with settings", files: { ...orchard, [settings]: orchardSettings("main") }, edits: apps(299, "1.1") },
  ])(
    "gets a check and no comment for five calls, $name",
    async ({ files, edits, cluster = "main", conclusion = "success" }) => {
      const result = await (await openPull(files, edits)).run();

      expect(result).toMatchObject({ exitCode: 0, comments: [], outputs: { changed: "false", nodes: "[]" } });
      expect(result.checks).toEqual([`talos plan / ${cluster}: ${conclusion}`]);
      expect(result.calls).toBeLessThanOrEqual(5);
    },
  );

  it.each([
    { name: "for five calls", refusedCalls: 0, calls: 5 },
    { name: "one by one if GraphQL refuses", refusedCalls: 1, calls: 8 },
  ])("gets the check of each cluster, $name", async ({ refusedCalls, calls }) => {
    const { server, run } = await openPull({ ...orchard, [settings]: orchardSettings("a", "b", "c") }, appUpdate);
    server.faults.add({ path: /graphql/, fault: { kind: "status", status: 403 }, after: 2, times: refusedCalls });

    const checks = ["a", "b", "c"].map((cluster) => `talos plan / ${cluster}: success`);
    expect(await run()).toMatchObject({ exitCode: 0, checks, calls });
  });

  it("corrects our earlier comment, and leaves a forged one alone", async () => {
    const { world, issue, push, run } = await openPull(orchard, { ...appUpdate, ...tuning });
    const forged = world.comment(issue, { author: "mallory", body: "<!-- talos-chatops plan%20other 1 -->\nHello" });
    expect((await run()).comments).toEqual([forged.body, expect.stringContaining("vm.swappiness")]);

    push({ "metal/tuning/sysctls.txt": orchard["metal/tuning/sysctls.txt"] });
    const { comments, checks } = await run();
    expect(comments).toEqual([forged.body, expect.stringContaining(`${issue.pull?.headSha.slice(0, 7)}`)]);
    expect(comments[1]).not.toContain("vm.swappiness");
    expect(checks).toEqual(["talos plan / orchard: success"]);
  });

  it.each<{ name: string; edits: Edits }>([
    { name: "more files than GitHub lists", edits: { ...apps(300, "1.1"), ...tuning } },
    { name: "a node's file that is renamed", edits: { "metal/nodes/fig.yaml": null, "fig.txt": nodeFile("fig") } },
  ])("is not one with $name", async ({ edits }) => {
    const { comments } = await (await openPull(orchard, edits)).run();
    expect(comments).toEqual([expect.stringMatching(/swappiness|fig/)]);
  });
});

describe.concurrent("an offline diff", () => {
  const large = { ...orchard, ...nodes, ...apps(5000, "1.0") };

  it.each([
    { name: "for 100 nodes among 5,000 files, without settings", files: large, clusters: 1 },
    { name: "for three clusters", files: { ...orchard, [settings]: orchardSettings("a", "b", "c") }, clusters: 3 },
  ])("takes at most 25 calls, $name", async ({ files, clusters }) => {
    const { run } = await openPull(files, tuning);
    const { comments, calls } = await run();

    expect(comments).toEqual(Array(clusters).fill(expect.stringContaining("vm.swappiness")));
    expect(calls).toBeLessThanOrEqual(25);
  });
});

it("a diff for each file counts as a change, and leaves out what only the folder `root` has", async () => {
  const patch = (disk: string) => `machine:\n  install:\n    disk: /dev/${disk}\n`;
  const root = await temporaryFolder();
  await writeFile(join(root, "patch.yaml"), patch("vdb"));
  await writeFile(join(root, "talenv.yaml"), "decrypted: true\n");
  const { run } = await openPull({ "patch.yaml": patch("vda") }, { "patch.yaml": patch("vdb") });

  const { exitCode, outputs } = await run({ root });

  expect([exitCode, outputs["changed"]]).toEqual([0, "true"]);
  expect(JSON.parse(outputs["result"] ?? "")).toMatchObject({ plans: [{ files: [{ path: "patch.yaml" }] }] });
});

it("a diff names a settings file with another extension, instead of detecting the layout", async () => {
  const misnamed = settings.replace(".yaml", ".yml");
  const { run } = await openPull({ ...orchard, [misnamed]: orchardSettings("main") }, tuning);

  const { exitCode, outputs } = await run();

  expect(exitCode).toBe(1);
  expect(JSON.parse(outputs["result"] ?? "")).toMatchObject({ errors: [{ error: { code: "settings_missing" } }] });
});
