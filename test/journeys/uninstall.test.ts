/** `setup`, an upgrade and `uninstall` leave GitHub, the cluster and the nodes as they were, apart from what it names. */

import { readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { scheduleEvent } from "../../simulators/github/event-payloads.ts";
import { formatInstallRecord } from "../../src/adapters/talos/reading/read-meta.ts";
import { factsOf } from "../../src/operations/execution/node-task.ts";
import { openPull, settings, storeEnvironment } from "../support/action-scene.ts";
import { connectNodes, nodeOf } from "../support/connect-nodes.ts";
import { runCli } from "../support/run-cli.ts";
import { listsIn, namesIn } from "../support/shown-steps.ts";
import { type FirstDay, startFirstDay } from "../support/start-first-day.ts";
import { changedValues, clusterState, githubState, homeState } from "../support/whole-state.ts";

const managedBy = { "app.kubernetes.io/managed-by": "talos-chatops" };
const disabled = ["chatops", "schedule"].map((name) => `github disabledWorkflows .github/workflows/talos-${name}.yaml`);
const snapshotKey = expect.stringMatching(/^home\/\.talos\/.*-snapshots-age1/);

const stateOf = ({ world, repository, cluster, root }: FirstDay) => [
  ...githubState(world.state, repository),
  ...clusterState(cluster),
  ...homeState(root),
];

const cli = ({ root, environment }: FirstDay, line: string) =>
  runCli([...line.split(" "), "--trust-branch"], {
    directory: root,
    environment: { ...environment, ...storeEnvironment, PATH: process.env["PATH"] ?? "" },
  });

/** Runs the command at the end of a line of a hint. */
async function follow(day: FirstDay, hint: string, command: string) {
  const [, line = ""] = new RegExp(`: talos-chatops (${command} .*)$`, "m").exec(hint) ?? [];
  return cli(day, `${line} --yes`);
}

const refusal = (day: FirstDay) => day.uninstall().then(expect.unreachable, (error) => error);

async function setUp(day: FirstDay, flags: string): Promise<void> {
  await day.setup(`${flags} --yes`, storeEnvironment);
  day.merge();
}

const namespaceOf = ({ cluster }: FirstDay) => cluster.kubernetes.get("namespaces", "talos-chatops");

test("after an upgrade from a comment, a drift issue and a backup, only what it names is left", async () => {
  const day = await startFirstDay();
  const { world, repository, cluster, from } = day;
  world.push(repository, "main", { ".github/CODEOWNERS": "* @alice\n/docs/ @carol\n" });
  const issue = openPull(day);
  const before = stateOf(day);

  await setUp(day, "--reviewers bob");
  await day.trigger(scheduleEvent(from, "17 5 * * *"));
  await day.trigger(scheduleEvent(from, "43 2 * * *"));
  expect(await day.say(issue, "/talos upgrade talos-m02")).toContain("operate done talos-main");
  const backups = [...repository.artifacts.keys()];
  expect(backups).not.toEqual([]);
  expect(changedValues(before, stateOf(day))).toEqual(
    expect.arrayContaining([
      "META talos-m02 14",
      "Lease talos-chatops/talos-chatops apiVersion",
      "github open 1 title",
    ]),
  );

  const installed = stateOf(day);
  await day.uninstall("--dry-run");
  await expect(day.uninstall("", {}, { answers: ["no"] })).rejects.toMatchObject({ code: "confirmation_missing" });
  expect(changedValues(installed, stateOf(day))).toEqual([]);

  const text = await day.uninstall();
  await expect(outline(text)).toMatchFileSnapshot("goldens/uninstall.txt");
  await expect.poll(() => namespaceOf(day)).toBeUndefined();

  day.merge();
  await day.uninstall();
  const left = changedValues(before, stateOf(day)).filter((name) => !name.startsWith("github artifacts"));
  expect(left).toEqual([...disabled, "github forkApproval", snapshotKey]);
  expect([...repository.artifacts.keys()]).toEqual(backups);
  expect(cluster.node("talos-m02").machine.booted.version).toBe("v1.11.5");

  // The settings now come from the history.
  rmSync(join(day.root, settings));
  const last = await cli(day, "uninstall --json");
  expect(JSON.parse(last.stdout)).toMatchObject({ changes: [], todo: [], unread: [] });
  expect(last.code).toBe(0);
});

/** Reduces the changes, the kept things and the tasks to the names in each step. */
function outline(text: string): string {
  const stable = text.replace(/http:\/\/[\d.:]+/g, "https://github.com").replace(/setup-[0-9a-f]{7}/g, "setup-1234567");
  const lists = listsIn(stable).map((steps) =>
    steps.map((step, index) => `${[`${index + 1}.`, ...namesIn(step)].join(" ")}\n`),
  );
  return lists.map((lines) => lines.join("")).join("\n");
}

test("with the bot, it names the Apps and Compose, and deletes each key after its App", async () => {
  const day = await startFirstDay({ isPrivate: true });
  const { world, repository } = day;
  const issue = openPull(day);
  const before = stateOf(day);
  const known = new Set(world.state.apps.keys());

  await setUp(day, "--reviewers none --bot new --compose --backups none");
  world.addLabel(issue, "talos/diff", "alice");

  const text = await day.uninstall();
  day.merge();
  await day.uninstall();

  const slugs = [...world.state.apps.keys()].filter((slug) => !known.has(slug)).sort();
  const keys = [".gitignore", "bot.env", "runner.env"].map(
    (name) => `home/.config/talos-chatops/acme/home-ops/${name}`,
  );
  expect(changedValues(before, stateOf(day))).toEqual([
    ...slugs.map((slug) => `github apps ${slug}`),
    ...disabled,
    ...keys,
  ]);
  expect(text).toMatch(/^ +TALOS_CHATOPS_KEYS=\S+ docker compose -f \S+compose\.yaml down -v$/m);
  for (const slug of slugs) expect(text).toContain(`/organizations/acme/settings/apps/${slug}/advanced`);

  for (const slug of slugs) world.state.apps.delete(slug);
  await day.uninstall();
  expect(changedValues(before, stateOf(day))).toEqual(disabled);
  expect(repository.variables).toEqual({});
});

test("it keeps the owner's things that have our names, and names each", async () => {
  const day = await startFirstDay();
  const { world, repository, cluster } = day;
  const { kubernetes } = cluster;
  kubernetes.createNamespace("talos-chatops");
  for (const name of ["talos-chatops", "talos-chatops-history"]) {
    kubernetes.apply({ apiVersion: "v1", kind: "ConfigMap", metadata: { name, namespace: "talos-chatops" } });
  }
  cluster.node("talos-m02").machine.writeMeta(0x0e, "another tool");
  repository.labels.set("talos-chatops", { id: 1, name: "talos-chatops", color: "000000" });
  repository.secrets["AKEYLESS_ACCESS_KEY"] = "the owner's";
  repository.forkApproval = "all_external_contributors";
  world.addEnvironment(repository, "talos-chatops", {
    branches: "custom",
    allowedBranches: ["main"],
    secrets: { AKEYLESS_ACCESS_ID: "the owner's" },
  });
  world.push(repository, "main", { [settings]: readFileSync(join(day.root, settings), "utf8") });
  world.push(repository, "talos-chatops/setup-0000000", { "notes.md": "mine" });
  world.openIssue(repository, { author: "carol", title: "Copied", body: "<!-- talos-chatops drift main -->" });
  const before = stateOf(day);

  await setUp(day, "--reviewers none --backups none");
  const stderr = expect.stringMatching(/warning: .*talos-chatops-history/);
  expect(await cli(day, "upgrade talos-m02 --yes")).toMatchObject({ code: 0, stderr });
  const text = await day.uninstall();
  day.merge();
  await day.uninstall();

  expect(changedValues(before, stateOf(day))).toEqual([...disabled, `github files ${settings}`, snapshotKey]);
  const [, kept = []] = listsIn(text);
  expect(kept.map((step) => namesIn(step)[0])).toEqual([
    "AKEYLESS_ACCESS_KEY",
    // The environment.
    "talos-chatops",
    "AKEYLESS_ACCESS_ID",
    // The label.
    "talos-chatops",
    "talos-chatops/setup-0000000",
    settings,
    "TALOSCONFIG",
  ]);
});

test("it refuses while the cluster is locked or an operation is unfinished, and each hint leads on", async () => {
  const day = await startFirstDay();
  const { kubernetes } = day.cluster;
  await setUp(day, "--reviewers none");
  const { length: writes } = day.writes();

  await cli(day, "lock");
  const locked = await refusal(day);
  expect(locked).toMatchObject({ code: "lock_held" });
  expect((await follow(day, locked.hint, "unlock")).code).toBe(0);

  // Someone takes the lock while the question is on the screen.
  const lease = {
    apiVersion: "coordination.k8s.io/v1",
    kind: "Lease",
    metadata: { name: "talos-chatops", namespace: "talos-chatops" },
  };
  const hold = (holderIdentity: string) =>
    kubernetes.apply({ ...lease, spec: { holderIdentity, renewTime: new Date().toISOString().replace("Z", "000Z") } });
  const onOutput = (text: string) => text.endsWith(": ") && hold("another run");
  await expect(day.uninstall("", {}, { answers: ["yes"], onOutput })).rejects.toMatchObject({ code: "lock_held" });
  hold("");

  day.cluster
    .node("talos-m02")
    .beforeCall(
      "Upgrade",
      1,
      () => void kubernetes.addFault({ kind: "error", code: 403, verbs: ["patch"], resources: ["nodes"] }),
    );
  expect((await cli(day, "upgrade talos-m02 --yes")).code).toBe(1);
  kubernetes.repair();
  const unfinished = await refusal(day);
  expect(unfinished).toMatchObject({
    code: "operation_refused",
    message: expect.stringContaining("talos-m02"),
  });
  expect(day.writes()).toHaveLength(writes);
  expect((await follow(day, unfinished.hint, "continue")).code).toBe(0);
  // Its plan says which version the node already runs, which would hide that the run had work to do.
  expect((await cli(day, "history")).stdout).toMatch(/continue: .*\n +talos-m02: [^\d\n]+\n/);

  const spec = { template: { spec: { restartPolicy: "Never", containers: [{ name: "check", image: "busybox" }] } } };
  kubernetes.apply({ apiVersion: "batch/v1", kind: "Job", metadata: { name: "check", labels: managedBy }, spec });
  kubernetes.apply({ apiVersion: "v1", kind: "Secret", metadata: { name: "mine", namespace: "talos-chatops" } });
  const [, kept] = listsIn(await day.uninstall());
  expect(kept).toContainEqual(expect.stringMatching(/talos-chatops .*main .*Secret mine/));
  expect(kubernetes.list("jobs").map(({ metadata }) => metadata.name)).toEqual(["check"]);
  expect(kubernetes.list("leases", "talos-chatops")).toEqual([]);
  expect(namespaceOf(day)?.metadata.annotations).toBeUndefined();
});

test("it says which node it couldn't read, and keeps the record of a staged upgrade", async () => {
  const day = await startFirstDay();
  const { machine } = day.cluster.node("talos-m02");
  const install = { version: "v1.11.5", imageHash: "", previous: { version: "v1.11.4" }, startedAt: 1 };
  const node = nodeOf(day.cluster, "talos-m02");
  const { bootId = "" } = factsOf(
    node,
    await (await connectNodes(day.cluster)).nodes.observe(node, { signal: new AbortController().signal }),
  );
  machine.writeMeta(0x0e, formatInstallRecord({ ...install, bootId, state: "installed" }));
  day.cluster.node("talos-m03").cutPower();

  const { code, stdout } = await cli(day, "uninstall --yes --json");
  expect(JSON.parse(stdout)).toMatchObject({
    kept: [{ title: expect.stringContaining("main/talos-m02") }],
    unread: [{ title: expect.stringContaining("main/talos-m03") }],
  });
  expect(code).toBe(2);
  expect(machine.disk.meta.has(0x0e)).toBe(true);
});
