/** From a repository without workflows to a plan comment, with nothing but what `setup` wrote. */

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { keepMainJobs } from "../../playground/example-workflow.ts";
import { commentEvent, type EventPayload, pullRequestEvent } from "../../simulators/github/event-payloads.ts";
import { runWorkflow } from "../../simulators/runner/run-workflow.ts";
import {
  type ActionScene,
  addLabel,
  calls,
  defaultInputs,
  drifted,
  main,
  openPull,
  post,
  settings,
  shows,
  startActionScene,
  storeEnvironment,
} from "../support/action-scene.ts";
import { cloneForSetup, textsOf } from "../support/clone-for-setup.ts";
import { runCli } from "../support/run-cli.ts";
import { severitiesIn } from "../support/shown-steps.ts";

async function trigger({ world, repository, from }: ActionScene, name: string, event: EventPayload, environment = {}) {
  const path = `.github/workflows/${name}.yaml`;
  const workflow = { path, text: keepMainJobs(textsOf(repository)[path] ?? ""), secrets: repository.secrets };
  const action = { main, post, defaults: defaultInputs() };
  const jobs = await runWorkflow(workflow, event, { ...from, world, actor: from.sender, action, environment });
  return jobs.map(({ job, state }) => `${job} ${state}`);
}

async function changeConfig(scene: ActionScene, environment = {}) {
  const issue = openPull(scene);
  const jobs = await trigger(
    scene,
    "talos-diff",
    pullRequestEvent(scene.from, { issue, action: "opened" }),
    environment,
  );
  return { issue, jobs, comment: issue.comments[0]?.body };
}

const justfile = `apply node:
    #!/bin/sh
    export IS_CONTROLLER=true
    export SCHEMATIC_ID=$(minijinja-cli talos/schematic.yaml.j2 | curl --data-binary @- https://factory.talos.dev/schematics | jq -r .id)
    minijinja-cli talos/machineconfig.yaml.j2 | talosctl apply-config -n {{ node }} -f /dev/stdin -p @<(minijinja-cli talos/nodes/{{ node }}.yaml.j2)
`;

/** Replaces the settings by a recipe. Only they know the value of IS_NVIDIA, so that goes too. */
function removeSettings({ world, repository }: ActionScene): void {
  const texts = Object.entries(textsOf(repository)).map(([path, text]) => [
    path,
    text.replace("ENV.IS_NVIDIA", "false"),
  ]);
  world.push(repository, "main", { ...Object.fromEntries(texts), justfile, [settings]: null });
}

test("with approval: a command that waits for its reviewer; then alone", async () => {
  const scene = await startActionScene({ drift: drifted, speed: 40 });
  const { world, repository, cluster } = scene;
  world.setRole(repository, "bob", "read");
  const { root, environment, write, merge, setup } = await cloneForSetup(scene);
  await write(".talos/config", cluster.talosconfig);
  const args = "setup --backups none --reviewers alice,bob --action tools/talos-chatops@main --yes".split(" ");
  const run = await runCli(args, {
    directory: root,
    environment: { ...environment, ...storeEnvironment, PATH: process.env["PATH"] ?? "" },
  });
  expect([run.code, severitiesIn(run.stdout)]).toEqual([0, expect.not.arrayContaining(["error"])]);
  const [, key = ""] =
    /"key":"(.+?)"/.exec(repository.environments.get("talos-main")?.secrets?.["TALOSCONFIG"] ?? "") ?? [];
  expect(cluster.talosconfig).not.toContain(key);
  const shown = JSON.stringify([run, scene.server.requests]);
  expect([key, ...scene.secrets].filter((secret) => shown.includes(secret))).toEqual([]);
  expect(repository.forkApproval).toBe("all_external_contributors");
  expect(repository.environments.get("talos-main")).toMatchObject({
    preventsSelfReview: true,
    allowedBranches: ["main"],
  });
  merge();

  const issue = openPull(scene, { change: addLabel });
  // A command must be newer than the commit that it refers to.
  for (const push of repository.activity) Object.assign(push, { timestamp: "2020-01-01T00:00:00Z" });
  const say = (body: string) =>
    trigger(
      scene,
      "talos-chatops",
      commentEvent(scene.from, { issue, comment: world.comment(issue, { author: "alice", body }) }),
    );
  expect(await say("/talos apply talos-m02 --allow network")).toEqual(["plan done", "operate waiting"]);

  await setup("--reviewers none --yes");
  merge();
  world.setRole(repository, "alice", "admin");
  await say("/talos reset talos-m02 --confirm talos-m02");
  expect(await say("/talos etcd snapshot")).toEqual(["plan done", "operate done"]);
  const refusal = issue.comments.find(({ body }) => body.includes("approval_unavailable"));
  expect(refusal?.body, "no other way of approval is offered").not.toContain("approvals:");
  expect(refusal?.body).toContain("/talos reset");
});

test("diffs only: setup finds the layout, and needs no secret", async () => {
  const scene = await startActionScene();
  removeSettings(scene);
  const { setup, merge } = await cloneForSetup(scene);
  expect(severitiesIn(await setup("--runner none --yes", storeEnvironment))).toEqual([]);
  expect(Object.keys(merge()).filter((path) => path.startsWith(".github"))).toEqual([
    settings,
    ".github/workflows/talos-diff.yaml",
  ]);
  expect(scene.repository.secrets).toEqual({});
  expect((await changeConfig(scene)).comment).toMatch(shows("mtu", 9000, 1400));
});

test("diffs only: a fork's new node is detected in the fork's own files", async () => {
  const scene = await startActionScene();
  const { world, repository } = scene;
  removeSettings(scene);
  const workflow = readFileSync("examples/workflows/diff-only.yaml", "utf8");
  world.push(repository, "main", { ".github/workflows/talos-diff.yaml": workflow });

  const change = () => "machine:\n  type: worker\n  network:\n    hostname: talos-w09\n";
  const issue = openPull(scene, {
    head: world.fork(repository, "mallory"),
    path: "talos/nodes/talos-w09.yaml.j2",
    change,
  });
  await trigger(scene, "talos-diff", pullRequestEvent(scene.from, { issue, action: "opened" }));
  expect(issue.comments[0]?.body).toMatch(/^## [^\n]*: 1 .*`talos-w09`/ms);
  expect(calls(scene)).toBe(0);
});

test("diffs only: one copied file is enough in a large repository, and reaches no node", async () => {
  const scene = await startActionScene();
  removeSettings(scene);
  const { root, write } = await cloneForSetup(scene);
  await write("talosconfig", scene.cluster.talosconfig);
  scene.world.push(scene.repository, "main", {
    ...Object.fromEntries(Array.from({ length: 250 }, (_, app) => [`kubernetes/apps/${app}.yaml`, `app: ${app}`])),
    ".github/workflows/talos-diff.yaml": readFileSync("examples/workflows/diff-only.yaml", "utf8"),
  });
  const { jobs, comment } = await changeConfig(scene, { TALOSCONFIG: join(root, "talosconfig") });
  expect(jobs).toEqual(["diff done"]);
  expect(comment).toMatch(shows("mtu", 9000, 1400));
  expect(calls(scene)).toBe(0);
  expect(scene.server.requests.length).toBeLessThan(50);

  const issue = openPull(scene, { branch: "app", path: "kubernetes/app.yaml", change: () => "app: new" });
  expect(await trigger(scene, "talos-diff", pullRequestEvent(scene.from, { issue, action: "opened" }))).toEqual(jobs);
  expect(issue.comments).toEqual([]);
});
