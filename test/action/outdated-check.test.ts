/** The check `talos plan` only passes while it shows what a merge would do. */
import { describe, expect, it } from "vitest";
import { pullRequestEvent, pushEvent } from "../../simulators/github/event-payloads.ts";
import type { Issue } from "../../simulators/github/state.ts";
import { runAction } from "../../simulators/runner/run-action.ts";
import { defaultInputs, main, settings } from "../support/action-scene.ts";
import { exampleFiles } from "../support/example-files.ts";
import { allPermissions, startTestGitHub } from "../support/github.ts";

type Files = Record<string, string>;

const blocked = "action_required";
const template = "talos/machineconfig.yaml.j2";
const edit = (path: string, from: string, to: string) => ({ [path]: exampleFiles[path]?.replace(from, to) ?? "" });
const mtu = (node: string) => edit(`talos/nodes/${node}.yaml.j2`, "mtu: 9000", "mtu: 1400");
const app = (tag: number) => ({ [`kubernetes/apps/a${tag}.yaml`]: `tag: ${tag}\n` });
const nestedApp = (tag: number) => ({ [`talos/apps/a${tag}.yaml`]: `tag: ${tag}\n` });
const tunable = (value: number) => ({ "talos/tunables.txt": `    vm.swappiness: "${value}"\n` });
const includeTunables = edit(template, "  time:\n", '{% include "tunables.txt" %}\n\n  time:\n');

async function start() {
  const { world, repository, server } = await startTestGitHub({ files: { ...exampleFiles, ...tunable(11) } });
  const from = { repository, apiUrl: server.url, sender: world.addUser("alice") };
  world.setRole(repository, "alice", "write");

  const run = (event: ReturnType<typeof pushEvent>, permissions = allPermissions) => {
    const inputs = { ...defaultInputs(), "github-token": world.addWorkflowToken(repository, permissions).value };
    return runAction({ main, event, repository: "acme/home-ops", apiUrl: server.url, inputs });
  };
  return {
    world,
    repository,
    server,
    open(files: Files, head = repository) {
      const branch = `change-${repository.issues.size}`;
      world.push(head, branch, files);
      return world.openPullRequest({ base: repository, head, branch, author: "alice" });
    },
    diff: (issue: Issue, permissions = allPermissions) =>
      run(pullRequestEvent(from, { issue, action: "opened" }), permissions),
    push(branch: string, files: Files) {
      const before = repository.branches.get(branch) ?? "";
      world.push(repository, branch, files);
      return run(pushEvent(from, { branch, before }));
    },
    conclusionOf: ({ pull }: Issue) =>
      [...repository.checkRuns.values()].findLast(({ headSha }) => headSha === pull?.headSha)?.conclusion,
  };
}

describe.concurrent("after a push to the default branch", () => {
  const variable = edit(settings, 'IS_NVIDIA: "true"', 'IS_NVIDIA: ""');

  it.each([
    { name: "two Talos changes", pull: mtu("talos-m01"), pushed: mtu("talos-m02"), after: [blocked, blocked] },
    { name: "a file that is now included", pull: tunable(99), pushed: includeTunables, after: [blocked, blocked] },
    { name: "a new variable", pull: mtu("talos-m01"), pushed: variable, after: [blocked, "success"] },
    { name: "an app's update", pull: app(1), pushed: mtu("talos-m02"), after: ["success", "success"] },
    { name: "apps below the template", pull: nestedApp(1), pushed: nestedApp(2), after: ["success", "success"] },
    { name: "a merged app", pull: mtu("talos-m01"), pushed: app(1), after: ["success", "success"] },
  ])("the old check and a new diff end with $after for $name", async ({ pull, pushed, after }) => {
    const { open, diff, push, conclusionOf } = await start();
    const issue = open(pull);
    await diff(issue);

    expect(await push("main", pushed)).toMatchObject({ exitCode: 0 });
    const old = conclusionOf(issue);
    expect(await diff(issue)).toMatchObject({ exitCode: 0 });

    expect([old, conclusionOf(issue)]).toEqual(after);
  });

  it("a branch that lacks a new value in a SOPS file is blocked", async () => {
    const { open, diff, push, conclusionOf } = await start();
    const label = edit(template, "  time:\n", "  env: { A: ref+sops://keys/a.sops.yaml#/a }\n  time:\n");
    await push("main", { ...label, "keys/a.sops.yaml": "a: ENC[1]\n" });
    const issue = open(mtu("talos-m01"));
    await diff(issue);

    await push("main", { "keys/a.sops.yaml": "a: ENC[2]\n" });
    expect(conclusionOf(issue)).toBe(blocked);
  });

  it("app updates take no calls of their own, and a fork that is behind is blocked", async () => {
    const { world, repository, server, open, diff, push, conclusionOf } = await start();
    for (let tag = 0; tag < 40; tag++) open(app(tag));
    const fork = open(mtu("talos-m01"), world.fork(repository, "mallory"));

    await push("main", mtu("talos-m02"));

    expect(server.requests.length).toBeLessThanOrEqual(25);
    expect(conclusionOf(fork)).toBe(blocked);
    expect(await diff(fork, { contents: "read", pull_requests: "read" })).toMatchObject({ exitCode: 1 });
  });
});

it("a push that takes back the only Talos change withdraws the plan", async () => {
  const { open, diff, push } = await start();
  const issue = open({ ...mtu("talos-m01"), ...app(1) });
  await diff(issue);

  await push(issue.pull?.headRef ?? "", edit("talos/nodes/talos-m01.yaml.j2", "", ""));

  expect(issue.comments.map(({ body }) => body)).toEqual([expect.stringContaining("No changes for Talos")]);
});
