/** GitHub's side of `uninstall`. These clones have no talosconfig, so their cluster can't be read. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { parse } from "yaml";
import { startRun } from "../../../simulators/github/runs/run-lifecycle.ts";
import { storeEnvironment } from "../../support/action-scene.ts";
import { adminPermissions, cloneExample, textsOf } from "../../support/clone-for-setup.ts";
import { changedValues, githubState } from "../../support/whole-state.ts";

const chatops = ".github/workflows/talos-chatops.yaml";
const schedule = ".github/workflows/talos-schedule.yaml";
const owners = ".github/CODEOWNERS";
const withoutCluster = "--yes --skip-unreachable";
/** What `uninstall` names: it edits no settings that were there before, and turns no protection off. */
const named = ["github files .github/talos-chatops.yaml", "github forkApproval"];
const disabled = (...paths: readonly string[]) => paths.map((path) => `github disabledWorkflows ${path}`);

async function install({ isMerged = true } = {}) {
  const clone = await cloneExample();
  const { world, repository } = clone;
  world.setRole(repository, "bob", "write");
  const before = githubState(world.state, repository);
  await clone.setup("--reviewers bob --yes", storeEnvironment);
  if (isMerged) clone.merge();

  const left = () => changedValues(before, githubState(world.state, repository));
  const finish = async () => {
    await clone.uninstall(withoutCluster);
    clone.merge();
    return clone.uninstall(withoutCluster);
  };
  const append = (path: string, text: string) =>
    world.push(repository, "main", { [path]: `${textsOf(repository)[path] ?? ""}${text}` });
  const addSecret = (name: string) =>
    Object.assign(repository.environments.get("talos-main")?.secrets ?? {}, { [name]: "by hand" });
  return { ...clone, left, finish, append, addSecret };
}

test("the error for an unreadable cluster keeps the case of its name", async () => {
  const { uninstall, world, repository } = await cloneExample();
  const path = ".github/talos-chatops.yaml";
  world.push(repository, "main", { [path]: textsOf(repository)[path]?.replace("  main:", "  Lab:") ?? "" });
  await expect(uninstall()).rejects.toThrow("the cluster Lab can't be read");
});

test("one --context for several clusters is refused, because it could hide a running operation", async () => {
  const { uninstall, world, repository } = await cloneExample();
  const path = ".github/talos-chatops.yaml";
  const { main } = parse(textsOf(repository)[path] ?? "").clusters;
  const clusters = { main: { ...main, context: "main" }, lab: { ...main, context: "lab" } };
  world.push(repository, "main", { [path]: JSON.stringify({ clusters }) });
  await expect(uninstall(`--context main ${withoutCluster}`)).rejects.toThrow("Cannot use --context");
});

test("a cluster that can't be read stops it, and the hint removes the rest without calling the cluster clean", async () => {
  const { uninstall, writes, merge, left } = await install();
  const { length } = writes();
  const error = await uninstall().then(expect.unreachable, (thrown) => thrown);
  expect(writes()).toHaveLength(length);

  const flags = `${error.hint.split("talos-chatops uninstall ")[1]} --yes`;
  expect(await uninstall(flags)).toMatch(/not be checked:\s+1\. The cluster main/);
  merge();
  expect(await uninstall(flags)).toContain("not be checked:");
  expect(left()).toEqual([...disabled(chatops, schedule), ...named]);
});

test("it can be run again, whichever write has failed", async () => {
  const { uninstall, server, finish, left } = await install();
  const refuseWrite = (after: number) =>
    server.faults.add({ method: /DELETE|PUT|PATCH/, after, fault: { kind: "status", status: 400 } });

  // Each run gets one write further.
  let failures = 0;
  do refuseWrite(1);
  while (
    await uninstall(withoutCluster).then(
      () => false,
      () => ++failures < 20,
    )
  );
  server.faults.clear();

  expect(failures).toBeGreaterThanOrEqual(6);
  await finish();
  expect(left()).toEqual([...disabled(chatops, schedule), ...named]);
});

test("setup turns the workflows on again, and says so if that has to wait for its merge", async () => {
  const { setup, merge, finish, repository } = await install();
  const setUp = () => setup("--reviewers bob --yes", storeEnvironment);
  await finish();

  expect(await setUp()).toContain("setup again after");
  merge();
  expect(await setUp()).not.toContain("setup again after");
  expect([...repository.disabledWorkflows]).toEqual([]);
});

test("it names the alerts that may be firing, because nothing resolves them afterwards", async () => {
  const { uninstall, world, repository } = await install();
  const path = ".github/talos-chatops.yaml";
  const target = "  main:\n    notifications: [{ type: alertmanager, service: observability/alertmanager }]\n";
  world.push(repository, "main", { [path]: textsOf(repository)[path]?.replace("  main:\n", target) ?? "" });

  expect(await uninstall(withoutCluster)).toMatch(/will keep:.*Alertmanager of main/s);
});

test("it closes a pull request of setup that nobody has merged", async () => {
  const { uninstall, left } = await install({ isMerged: false });
  await uninstall(withoutCluster);
  expect(left()).toEqual(["github forkApproval"]);
});

test("a workflow with an owner's job stays on, and keeps its secrets and their protection until the merge", async () => {
  const { uninstall, repository, append, merge, finish, left } = await install();
  append(schedule, "\n  mine: { runs-on: ubuntu-24.04, steps: [{ run: date }] }\n");
  append(owners, "/docs/ @bob\n");

  await uninstall(withoutCluster);
  expect([...repository.disabledWorkflows]).toEqual([chatops]);
  expect(repository.environments.get("talos-chatops")?.secrets).toHaveProperty("AKEYLESS_ACCESS_KEY");
  expect(repository.rulesets).toHaveLength(1);
  expect(Object.keys(parse(merge()[schedule] ?? "").jobs)).toEqual(["mine"]);
  expect(textsOf(repository)[owners]).toContain("/.github/ @bob @alice");

  await finish();
  expect(textsOf(repository)[owners]).toBe("/docs/ @bob\n");
  expect(left()).toEqual([
    ...disabled(chatops),
    `github files ${owners}`,
    named[0],
    `github files ${schedule}`,
    named[1],
  ]);
});

test.each(["TALOSCONFIG", "TALOS_SNAPSHOT_KEY", "VAULT_TOKEN"])(
  "an owner's %s stays, with its environment and the protection",
  async (name) => {
    const { repository, addSecret, finish } = await install();
    addSecret(name);

    expect(await finish()).toContain(`The secret ${name} in talos-main`);
    expect([...repository.environments.values()]).toMatchObject([
      { name: "talos-main", reviewers: [{ login: "bob" }] },
    ]);
    expect(repository.environments.get("talos-main")?.secrets).toEqual({ [name]: "by hand" });
    expect(repository.rulesets).toHaveLength(1);
    expect(textsOf(repository)[owners]).toContain("/.github/ @bob @alice");
  },
);

test.each([
  { name: "TALOSCONFIG", rulesets: 1 },
  { name: "DEPLOY_KEY", rulesets: 0 },
])("$name in an environment that nothing names leaves $rulesets ruleset", async ({ name, rulesets }) => {
  const { world, repository, finish } = await install();
  world.addEnvironment(repository, "mine", {
    branches: "custom",
    allowedBranches: ["main"],
    secrets: { [name]: "key" },
  });

  await finish();
  expect(repository.rulesets).toHaveLength(rulesets);
  expect(repository.environments.get("mine")?.secrets).toEqual({ [name]: "key" });
});

test("it says that a secret which stays is unguarded, if the code owners were never merged", async () => {
  const { uninstall, addSecret } = await install({ isMerged: false });
  addSecret("VAULT_TOKEN");

  expect(await uninstall(withoutCluster)).toMatch(/Next steps:.*Delete the remaining/s);
});

test.each([
  { isMerged: false, warns: true },
  { isMerged: true, warns: false },
])("without valid settings, it still judges a secret that stays (merged: $isMerged)", async ({ isMerged, warns }) => {
  const { uninstall, addSecret, append } = await install({ isMerged });
  addSecret("VAULT_TOKEN");
  append(".github/talos-chatops.yaml", "unknown: 1\n");

  expect((await uninstall(withoutCluster)).includes("Delete the remaining")).toBe(warns);
});

test("it overwrites what a writer has pushed to its pull request", async () => {
  const { uninstall, world, repository, merge } = await install();
  await uninstall(withoutCluster);
  const branch = [...repository.branches.keys()].find((name) => name.includes("/uninstall-")) ?? "";
  world.push(repository, branch, { ".github/workflows/planted.yaml": "on: push" }, { author: "bob" });

  await uninstall(withoutCluster);
  expect(Object.keys(merge()).filter((path) => path.includes("workflows/"))).toEqual([]);
});

test("a secret stays if an owner's workflow uses it", async () => {
  const { repository, append, finish } = await install();
  const steps = [{ run: `echo \${{ secrets.akeyless_access_id }}` }];
  append(
    ".github/workflows/mine.yaml",
    JSON.stringify({ on: "push", jobs: { mine: { environment: "talos-chatops", steps } } }),
  );

  expect(await finish()).toContain(".github/workflows/mine.yaml can use it");
  expect([...repository.environments.keys()]).toEqual(["talos-chatops"]);
  expect(Object.keys(repository.environments.get("talos-chatops")?.secrets ?? {})).toEqual(["AKEYLESS_ACCESS_ID"]);
});

test("it keeps a ruleset that the owner has extended, and names a required check that would block every merge", async () => {
  const { uninstall, repository } = await install();
  const parameters = {
    strict_required_status_checks_policy: false,
    required_status_checks: [{ context: "talos plan / main" }, { context: "lint" }],
  };
  repository.rulesets[0]?.rules.push({ type: "required_status_checks", parameters });

  const text = await uninstall(withoutCluster);
  expect(text.match(/(?<=Stop requiring the check ").*(?=")/g)).toEqual(["talos plan / main"]);
  expect(repository.rulesets).toHaveLength(1);
});

test("without the receipt, it deletes no environment, secret, ruleset or label", async () => {
  const { uninstall, repository, writes } = await install();
  delete repository.variables["TALOS_CHATOPS_CREATED"];

  await uninstall(withoutCluster);
  expect(writes().filter(({ method, path }) => method === "DELETE" && !path.includes("/git/refs/"))).toEqual([]);
});

test("it refuses while a run is in progress, and if the token can't read a part", async () => {
  const { uninstall, world, repository, token, writes } = await install();
  const { length } = writes();
  for (const permission of ["actions_variables", "environments", "secrets"]) {
    const { [permission]: _, ...lesser } = adminPermissions;
    await expect(uninstall(withoutCluster, { GITHUB_TOKEN: token(lesser) })).rejects.toMatchObject({
      code: "github_failed",
    });
  }

  const head = { ref: "refs/heads/main", sha: repository.branches.get("main") ?? "" };
  const run = startRun(world.state, repository, {
    path: chatops,
    event: "push",
    actor: repository.owner,
    inputs: {},
    ...head,
  });
  run.status = "in_progress";
  await expect(uninstall(withoutCluster)).rejects.toMatchObject({ code: "lock_held" });
  expect(writes()).toHaveLength(length);
});

test("without a token, it removes the workflows from the working tree, and says that GitHub wasn't checked", async () => {
  const { setup, uninstall, root } = await cloneExample();
  await setup("--reviewers none --yes", { GITHUB_TOKEN: "" });
  expect(existsSync(join(root, chatops))).toBe(true);

  expect(await uninstall(withoutCluster, { GITHUB_TOKEN: "" })).toMatch(/not be checked:\s+1\. GitHub/);
  expect(existsSync(join(root, chatops))).toBe(false);
});
