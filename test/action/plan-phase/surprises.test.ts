/** Without a reviewer, a command starts at once unless its plan has a surprise. */

import { describe, expect, it } from "vitest";
import { startAction } from "../../fuzz/outages/start-action.ts";
import { startWorkflow } from "../../fuzz/outages/subjects.ts";
import { copyCommand } from "../../support/shown-commands.ts";
import { pod } from "../../support/world/world.ts";

type Edit = readonly [from: string, to: string];
const talos = (from: string, to: string): Edit => [`:${from}\n`, `:${to}\n`];
const update = talos("v1.13.8", "v1.13.9");
const sysctl = (from: number, to: number): Edit => [`count: "${from}"`, `count: "${to}"`];
const addName = (name: string): Edit => ["certSANs: [", `certSANs: [${name}, `];

const settingsPath = ".github/talos-chatops.yaml";
const configPath = "talos/base.yaml";
const withFields = (config: string) =>
  config.replace("cluster:", '  certSANs: [old.test]\n  sysctls:\n    vm.max_map_count: "1"\ncluster:');

async function startCluster(settings: object = { approvals: { change: "none" } }) {
  const action = await startAction("plan");
  const { cluster, services, time } = action;
  const { world, repository } = services.github;
  const alice = world.addUser("alice");
  world.setRole(repository, "alice", "admin");
  world.addEnvironment(repository, "talos-main", { reviewers: [alice] });

  const main = { ...JSON.parse(services.files[settingsPath]).clusters.main, ...settings };
  let config = withFields(services.files[configPath]);
  const clusters = "after" in main ? { main, staging: { ...main, context: "staging", after: undefined } } : { main };
  const files = { ...services.files, [configPath]: config, [settingsPath]: JSON.stringify({ clusters }) };
  world.push(repository, "main", files, { author: "alice" });
  for (const node of cluster.nodes) node.config = Buffer.from(withFields(services.live.config));

  const open = (...[from, to]: Edit) => {
    const branch = `change-${repository.issues.size}`;
    const changed = config.replaceAll(from, to);
    world.push(repository, branch, { [configPath]: changed });
    const issue = world.openPullRequest({ base: repository, branch, author: "alice" });
    const merge = (method: "merge" | "squash" | "rebase" = "squash") => {
      world.mergePullRequest(issue, "alice", method);
      config = changed;
      return issue;
    };
    return { issue, merge };
  };

  /** Plans a comment, or else *Run workflow*. `operate` is undefined if nothing was scheduled. */
  const plan = async (line: string, issue?: ReturnType<typeof open>["issue"]) => {
    await time.pass(5_000);
    const body = line.startsWith("/talos") ? line : `/talos ${line}`;
    const comment = issue && world.comment(issue, { author: "alice", body });
    const place = comment && { id: String(comment.id), pullRequest: issue.number, commentId: comment.id };
    const event = { author: { id: alice.id, login: "alice" }, lines: [body], ...place };
    const task = { kind: "command", event } as const;
    const { variables } = startWorkflow(action, issue ? "issue_comment" : "workflow_dispatch");

    const { outputs } = await action.runJob(task, variables);
    const [operation] = JSON.parse(JSON.parse(`"${outputs.get("operations") || "[]"}"`));
    const inputs = { INPUT_OPERATION: JSON.stringify(operation), "INPUT_PLAN-DIGEST": operation?.digest };
    const operate = async () =>
      (await action.runJob(task, { ...variables, ...inputs, INPUT_PHASE: "operate" })).outputs.get("outcome");
    const reply = issue?.comments.at(-1)?.body ?? "";
    return { reply, starts: operation !== undefined, operate };
  };

  const run = async (...args: Parameters<typeof plan>) => {
    const { reply, starts, operate } = await plan(...args);
    expect(starts, reply).toBe(true);
    return operate();
  };
  const editByHand = (name: string, [from, to]: Edit) => {
    cluster.at(name).config = Buffer.from(String(cluster.at(name).config).replace(from, to));
  };
  const addBarePod = (node: string, name: string) => {
    cluster.at(node).pods = [...cluster.at(node).pods, { ...pod(node, name), owner: undefined }];
  };
  return { cluster, open, plan, run, editByHand, addBarePod };
}

describe("a change", () => {
  it.each(["merge", "squash", "rebase"] as const)(
    "is the pull request's own after a %s, but a later one isn't",
    async (method) => {
      const { open, plan } = await startCluster();
      const issue = open(...sysctl(1, 2)).merge(method);
      expect((await plan("sync", issue)).starts).toBe(true);

      open(...update).merge();
      const { reply, starts } = await plan("sync", issue);
      expect(starts).toBe(false);
      expect(reply).toMatch(/not run.*This changes the version of Talos.*unexpected_change.*@plan-.*\| Node/s);
      expect((await plan(copyCommand(reply, "sync"), issue)).starts).toBe(true);
    },
  );

  it("isn't its own if a later merge has replaced the value", async () => {
    const { open, plan } = await startCluster();
    const issue = open(...update).merge();
    open(...talos("v1.13.9", "v1.13.10")).merge();
    expect((await plan("upgrade m2", issue)).reply).toContain("unexpected_change");
  });

  it("of Talos starts at once despite earlier merges, which a sync asks about", async () => {
    const { open, plan } = await startCluster();
    open(...sysctl(1, 2)).merge();
    open(...talos("v1.13.8", "v1.13.7")).merge();
    const { issue } = open(...talos("v1.13.7", "v1.13.9"));

    expect((await plan("upgrade m2", issue)).starts).toBe(true);
    expect((await plan("sync", issue)).reply).toMatch(/not run.*max\\?_map\\?_count/s);
  });

  it("of a list asks if the list also has the item of an earlier merge", async () => {
    const { open, plan, run } = await startCluster();
    await run("sync", open(...sysctl(1, 2)).merge());
    open(...addName("earlier.test")).merge();
    const { issue } = open(...addName("own.test"));
    expect((await plan("apply m1", issue)).reply).toMatch(/This changes machine.certSANs on m1/);
  });

  it("of an image asks if the image also has the registry of an earlier merge", async () => {
    const { open, plan, run } = await startCluster();
    await run("sync", open(...sysctl(1, 2)).merge());
    open("registry.k8s.io/kube-apiserver", "mirror.test/kube-apiserver").merge();
    expect((await plan("sync", open(":v1.34.1", ":v1.34.2").issue)).reply).toMatch(/not run.*apiServer.image/s);
  });

  it("from Git asks without a pull request, unless the command states it", async () => {
    const { open, plan } = await startCluster();
    const kubernetes = open(":v1.34.1", ":v1.34.2").merge();
    const other = open(...update).merge();

    expect((await plan("upgrade m2")).starts).toBe(false);
    expect((await plan("upgrade m2 --version v1.13.9")).starts).toBe(true);
    expect((await plan("upgrade-k8s", other)).reply).toContain("This changes the version of Kubernetes");
    expect((await plan("upgrade-k8s", kubernetes)).starts).toBe(true);
    expect((await plan("upgrade-k8s v1.34.2", other)).starts).toBe(true);
  });
});

describe("a manual change", () => {
  it.each([
    { settings: undefined, state: "not run" },
    { settings: {}, state: "needs approval" },
  ])("is found before a node has a record: $state", async ({ settings, state }) => {
    const { open, plan, editByHand } = await startCluster(settings);
    editByHand("m2", sysctl(1, 7));
    const { reply } = await plan("sync", open(...sysctl(1, 2)).merge());
    expect(reply).toMatch(new RegExp(`${state}.*may overwrite a manual change to [^\n]* on m2\\*`, "s"));
  });

  it("asks if it has undone the pull request", async () => {
    const { open, plan, run, editByHand } = await startCluster();
    const issue = open(...sysctl(1, 2)).merge();
    await run("sync", issue);
    editByHand("m2", sysctl(2, 1));
    expect((await plan("sync", issue)).reply).toMatch(/not run.*This overwrites a manual change/s);
  });

  it("asks if a new version would also replace an image's registry", async () => {
    const { open, plan, run, editByHand } = await startCluster();
    await run("sync", open(...sysctl(1, 2)).merge());
    editByHand("m2", ["registry.k8s.io/kube-apiserver", "mirror.test/kube-apiserver"]);
    expect((await plan("sync", open(":v1.34.1", ":v1.34.2").issue)).reply).toContain("overwrites a manual change");
  });

  it("doesn't ask once it was committed, or if another tool has upgraded the node", async () => {
    const { cluster, open, plan, run, editByHand } = await startCluster();
    await run("sync", open(...sysctl(1, 2)).merge());
    for (const { node } of cluster.nodes) editByHand(node.name, sysctl(2, 7));
    open(...sysctl(2, 7)).merge();
    expect((await plan("sync", open(...sysctl(7, 8)).merge())).starts).toBe(true);

    await run("upgrade m2 --version v1.13.9");
    expect((await plan("upgrade m2", open(...talos("v1.13.8", "v1.13.10")).issue)).reply).not.toContain("manual");
  });
});

describe("a pod without a controller", () => {
  it("asks, and an ID only confirms the pods that its plan showed", async () => {
    const { cluster, open, plan, addBarePod } = await startCluster();
    const { issue } = open(...update);
    expect(copyCommand((await plan("reboot m2 --dry-run", issue)).reply, "reboot")).toBe("/talos reboot m2");

    addBarePod("m2", "import");
    const offer = copyCommand((await plan("reboot m2", issue)).reply, "reboot");
    expect(copyCommand((await plan("reboot m2 --dry-run", issue)).reply, "reboot")).toBe(offer);

    addBarePod("m2", "later");
    const outdated = await plan(offer, issue);
    expect(outdated.reply).toContain("plan_outdated");

    const confirmed = await plan(copyCommand(outdated.reply, "reboot"), issue);
    addBarePod("m2", "queued");
    expect(await confirmed.operate()).toBe("refused");
    expect(cluster.reboots).toEqual([]);

    const newPlan = issue.comments.findLast(({ body }) => body.includes("the plan has changed"))?.body ?? "";
    const last = await plan(copyCommand(newPlan, "reboot"), issue);
    cluster.at("m2").pods = cluster.at("m2").pods.filter(({ name }) => !name.startsWith("import"));
    expect(await last.operate()).toBe("succeeded");
  });

  it("only holds `continue` if it is new", async () => {
    const { cluster, open, plan, run, addBarePod } = await startCluster();
    const { issue } = open(...update);
    for (const name of ["m1", "m2", "m3"]) {
      addBarePod(name, `old-${name}`);
      cluster.at(name).fault = "install-fails";
    }
    expect(await run(copyCommand((await plan("upgrade all", issue)).reply, "upgrade"), issue)).toBe("failed");
    for (const node of cluster.nodes) node.fault = undefined;
    expect((await plan("continue", issue)).starts).toBe(true);

    addBarePod("m1", "new");
    const { reply, starts } = await plan("continue", issue);
    expect(starts).toBe(false);
    expect(await run(copyCommand(reply, "continue @plan-"), issue)).toBe("succeeded");
  });
});

it("a skipped cluster order is only confirmed by the ID of a plan that showed it", async () => {
  const { open, plan } = await startCluster({ approvals: { change: "none" }, onMerge: "sync", after: "staging" });
  const { issue, merge } = open(...update);
  const offer = copyCommand((await plan("upgrade main/m2", issue)).reply, "upgrade");
  expect((await plan(offer, issue)).starts).toBe(true);

  // The changes stay the same, but now staging has a say.
  merge();
  const outdated = await plan(offer, issue);
  expect(outdated.starts).toBe(false);
  expect(outdated.reply).toMatch(/plan_outdated.*main is waiting for staging/s);
  expect((await plan(copyCommand(outdated.reply, "upgrade"), issue)).starts).toBe(true);
});

it("`continue` asks after each change on the default branch, also on a pull request at the operation's commit", async () => {
  const { cluster, open, plan, run } = await startCluster();
  const { issue } = open(...update);
  cluster.at("m2").fault = "install-fails";
  expect(await run("upgrade m2", issue)).toBe("failed");

  open(...update).merge();
  open(...sysctl(1, 2)).merge();
  const { reply } = await plan("continue", issue);
  expect(reply).toMatch(/not run.*resume_outdated/s);
  expect((await plan(copyCommand(reply, "continue"), issue)).starts).toBe(true);

  open(...talos("v1.13.9", "v1.13.8")).merge();
  expect((await plan(copyCommand(reply, "continue"), issue)).reply).toMatch(/plan_outdated.*`\/talos continue @plan-/s);
});
