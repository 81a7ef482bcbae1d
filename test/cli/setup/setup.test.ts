import { readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { identityToRecipient } from "age-encryption";
import { describe, expect, test } from "vitest";
import { parse } from "yaml";
import packageJson from "../../../package.json" with { type: "json" };
import { unsealSecret } from "../../../simulators/github/routes/settings.ts";
import type { Repository } from "../../../simulators/github/state.ts";
import { adminPermissions, cloneExample as start } from "../../support/clone-for-setup.ts";
import { exampleFiles as files } from "../../support/example-files.ts";
import { listsIn } from "../../support/shown-steps.ts";
import { temporaryFolder } from "../../support/temporary-folder.ts";

const settings = ".github/talos-chatops.yaml";
const diff = ".github/workflows/talos-diff.yaml";
const chatops = ".github/workflows/talos-chatops.yaml";
const schedule = ".github/workflows/talos-schedule.yaml";
const workflowsIn = (texts: object) => Object.keys(texts).filter((path) => path.startsWith(".github/workflows/"));
const secretsOf = ({ environments }: Repository) => environments.get("talos-chatops")?.secrets;

describe("talos-chatops setup", () => {
  test("asks again after a wrong answer, and follows the answers", async () => {
    const { setup, repository, merge } = await start();
    const text = await setup("", {}, ["nas", "me!", "me", "yes", "", "", "", "", "", "", "diff", "yes"]);
    expect(text).toContain("ann,acme/platform");
    expect(text).toMatch(/fork.* your runner/);
    expect(text).toMatch(/Next steps:.*label nas.*secret TALOSCONFIG.*AKEYLESS_ACCESS_KEY.*pull\/1/s);
    expect(repository.environments.get("talos-main")).toMatchObject({
      reviewers: [{ login: "alice" }],
      preventsSelfReview: false,
    });
    expect(parse(merge()[diff] ?? "")).toMatchObject({
      on: { pull_request: { paths: [".minijinja.toml", "talos/**", settings, diff] } },
    });
    expect(parse(merge()[chatops] ?? "").jobs.plan["runs-on"]).toBe("nas");
    expect(parse(merge()[settings] ?? "").clusters.main).toMatchObject({
      onMerge: "sync",
      snapshots: { artifact: true },
    });

    const pushed = workflowsIn(merge()).flatMap((path) => merge()[path]?.split("\n") ?? []);
    const [summary = "", shown = ""] = text.split("Type yes");
    expect(summary.slice(summary.indexOf("Repository  ")).split("\n").length).toBeLessThanOrEqual(40);
    expect(shown).toContain("+    onMerge: sync");
    expect(pushed.filter((line) => !shown.includes(line))).toEqual([]);
  });

  test.each([
    { line: "--reviewers none", code: "confirmation_missing" },
    {
      line: "--reviewers none --no-secrets",
      answers: ["", "", "", "", "", "diff", "no"],
      code: "confirmation_missing",
    },
    { line: "", answers: [], code: "confirmation_missing" },
    { line: "--yes --runner tailscale --compose", code: "input_invalid" },
    { line: "--yes --window sunday", code: "input_invalid" },
    { line: "--yes --on-merge always", code: "input_invalid" },
    { line: "--yes --reviewers none --runner a,b", code: "input_invalid" },
    { line: "--yes --reviewers nobody", code: "input_invalid" },
    { line: "--yes --action tools/talos-chatops@unpushed", code: "input_invalid" },
    { line: "--yes --action OWNER/talos-chatops@main", code: "input_invalid" },
    { line: "--yes", more: { [diff]: "jobs: {" }, code: "input_invalid" },
  ])("changes nothing: $line $answers", async ({ line, answers, more, code }) => {
    const { setup, writes, world } = await start(more);
    world.addRepository("OWNER/talos-chatops");
    await expect(setup(line, {}, answers)).rejects.toMatchObject({ code });
    expect(writes()).toEqual([]);
  });

  test("doesn't guess the value of a template's variable", async () => {
    const { setup, world, repository, root, writes } = await start();
    world.push(repository, "main", { [settings]: null });
    rmSync(join(root, settings));
    await expect(setup("--yes")).rejects.toMatchObject({ code: "layout_unknown" });
    expect(writes()).toEqual([]);
  });

  test("warns of another controller that upgrades nodes, unless it sets up only diffs", async () => {
    const { setup } = await start({ "apps/plan.yaml": "apiVersion: upgrade.cattle.io/v1\nkind: Plan\n" });
    expect(await setup("--reviewers none --yes --dry-run")).toContain("system-upgrade-controller");
    expect(await setup("--runner none --yes --dry-run")).not.toContain("system-upgrade-controller");
  });

  test("leaves a workflow of yours that has the usual name, and takes another name", async () => {
    const yours = "on: push\njobs: { diff: { runs-on: ubuntu-24.04, steps: [{ run: just diff }] } }\n";
    const { setup, merge } = await start({ [diff]: yours });
    await setup("--runner none --yes");

    expect(merge()).toMatchObject({ [diff]: yours, ".github/workflows/talos-chatops-diff.yaml": expect.any(String) });
    expect(await setup("")).toContain("nothing to change");
  });

  test("gives each of several clusters the context with its name or its folder's", async () => {
    const clusterIn = (folder: string) => ({
      config: { base: `talos/${folder}/base.yaml` },
      nodes: { [folder]: { role: "worker", address: `${folder}.lan` } },
    });
    const clusters = { home: clusterIn("main"), lab: clusterIn("test"), edge: clusterIn("edge") };
    const { setup, merge, write } = await start({ [settings]: JSON.stringify({ clusters }) });
    const context = { endpoints: ["127.0.0.1:9"], crt: btoa("-----BEGIN "), key: btoa("-----BEGIN ") };
    await write(".talos/config", JSON.stringify({ contexts: { talos: context, main: context, lab: context } }));
    await setup("--yes");

    const { home, lab, edge } = parse(merge()[settings] ?? "").clusters;
    expect([home.context, lab.context, edge.context]).toEqual(["main", "lab", undefined]);
  });

  test("changes only what is out of date", async () => {
    const { setup, merge, writes, world, action, repository } = await start();
    await setup("--reviewers none --yes --dry-run");
    expect(writes()).toEqual([]);
    await setup("--runner none --yes");
    await setup("--reviewers me --runner nas --yes");
    expect(repository.issues.size).toBe(1);
    const before = merge();
    const { length } = writes();
    expect(await setup("")).toContain("nothing to change");
    expect(writes()).toHaveLength(length);
    const edited = `${before[schedule]}# mine\n`;
    world.push(repository, "main", { [schedule]: null, ".github/workflows/z.yaml": edited });
    const [old = "", commit] = [action.branches.get("main"), world.push(action, "main", { a: "" })];
    await setup("--yes");
    const after = merge();
    expect(workflowsIn(after).map((path) => after[path])).toEqual(
      [before[chatops], before[diff], edited].map((text) => text?.replaceAll(old, commit)),
    );
  });

  test("follows changed answers, and deletes the environments that they no longer need", async () => {
    const copied = ".github/workflows/copied.yaml";
    const { setup, merge, repository } = await start({
      [copied]: readFileSync("examples/workflows/diff-only.yaml", "utf8"),
    });
    await setup("--reviewers none --yes");
    expect(workflowsIn(merge())).toEqual([copied, chatops, schedule]);
    expect(merge()[copied]).not.toContain('"**"');
    expect(merge()[settings]).toMatch(/^# yaml-language-server.*approvals: \{ change: none, destroy: cli \}/s);
    expect([...repository.environments.keys()]).toEqual(["talos-chatops"]);
    await setup("--reviewers me --yes");
    expect(merge()[settings]).toContain("approvals: { change: environment, destroy: environment }");
    await setup("--runner none --yes");
    expect(workflowsIn(merge())).toEqual([copied]);
    await setup("--yes");
    expect([...repository.environments.keys()]).toEqual([]);
    expect(workflowsIn(merge())).toEqual([copied]);
  });

  test.each([
    { line: "--backups none", more: "", crons: ["17 5 * * *"] },
    { line: "--on-merge sync --bot 7", more: "", crons: ["17 5 * * *", "43 2 * * *", "7 4 * * *"] },
    {
      line: "--on-merge sync",
      more: '    windows: [{ from: "02:00", to: "05:00", timezone: UTC }]\n',
      crons: ["17 5 * * *", "43 2 * * *", "7 18,20,22,0,2 * * *"],
    },
    {
      line: "--on-merge sync",
      more: "    checks: [{ apiVersion: v1, kind: Storage, expr: status.healthy }]\n",
      crons: ["17 5 * * *", "43 2 * * *", "7 4,9,14,18,23 * * *"],
    },
  ])("writes no job twice, and only the jobs, schedules and secrets in use: $line", async ({ line, more, crons }) => {
    const { setup, merge } = await start({ [settings]: files[settings] + more });
    await setup(`--reviewers me --yes ${line}`);

    const texts = merge();
    const workflows = workflowsIn(texts).map((path) => parse(texts[path] ?? ""));
    expect(workflows.flatMap(({ on }) => on.schedule ?? [])).toMatchObject(crons.map((cron) => ({ cron })));
    expect(workflows.flatMap(({ jobs }) => Object.keys(jobs))).toEqual([
      ...["admit", "plan", "watch", "operate", "close", "diff", "drift"],
      ...(crons.length === 1 ? ["report"] : ["snapshot", "report", "sync", "wait"]),
    ]);
    expect([...new Set(texts[schedule]?.match(/(?<=secrets\.)\w+|id-token/g))]).toEqual([
      "TALOSCONFIG",
      "AKEYLESS_ACCESS_ID",
      "AKEYLESS_ACCESS_KEY",
    ]);
  });

  test("warns that writers can delete the default backups", async () => {
    const { setup } = await start();
    expect(await setup("--reviewers none --yes")).toMatch(/^Backups .*delete/m);
  });

  test("sets up backups in a bucket", async () => {
    const { setup, merge } = await start();
    const url = "https://lab.s3.eu-west-1.amazonaws.com";
    const text = await setup(`--reviewers none --backups ${url} --yes`);

    expect(text).toContain("S3_SECRET_ACCESS_KEY");
    expect(text).not.toContain("(backup_");
    expect(parse(merge()[settings] ?? "").clusters.main.snapshots.s3).toEqual({ url, region: "eu-west-1" });
    expect(merge()[schedule]).toContain("S3_ACCESS_KEY_ID");
  });

  test("creates a snapshot key for a public repository even without backups, and shows it to nobody", async () => {
    const { setup, merge, server } = await start();
    const text = await setup("--reviewers none --backups none --yes");

    const [, path = ""] = /Next steps:.*\s(\S+-snapshots-\S+)/s.exec(text) ?? [];
    const identity = readFileSync(path, "utf8").trim();
    expect(statSync(path).mode & 0o777).toBe(0o600);
    expect(merge()[settings]).toContain(await identityToRecipient(identity));
    expect(text + JSON.stringify(server.requests)).not.toContain(identity);
    expect(text).toContain("(backup_missing)");
  });

  test("updates the schedule when doctor finds new maintenance windows", async () => {
    const { setup, doctor, merge, world, repository } = await start();
    await setup("--reviewers none --yes");
    const windows = '    windows: [{ from: "02:00", to: "05:00", timezone: UTC }]\n';
    world.push(repository, "main", { [settings]: merge()[settings] + windows });

    expect(await doctor()).toContain("schedule_outdated");
    expect(await setup("--yes")).not.toContain("schedule_outdated");
  });

  test("moves only the pin of a workflow without a version, and waits for the diff under its name", async () => {
    const own = "name: Mine\non: pull_request\njobs:\n  a:\n    runs-on: ubuntu-latest\n    steps:\n      - uses: ";
    const { setup, merge, action } = await start({ [diff]: `${own}tools/talos-chatops@v0 # old\n` });

    expect(await setup("--reviewers none --yes")).toContain("only the pinned");
    expect(merge()[diff]).toBe(`${own}tools/talos-chatops@${action.branches.get("main")} # main\n`);
    expect(parse(merge()[chatops] ?? "").on.workflow_run.workflows).toEqual(["Mine"]);
  });

  test("moves the pin of a step that is written on one line", async () => {
    const own = (pin: string) =>
      `on: push\njobs:\n  a:\n    steps:\n      - { uses: tools/talos-chatops@${pin}, with: { mode: plan } }\n`;
    const { setup, merge, action } = await start({ ".github/workflows/own.yaml": own("v0") });

    await setup("--runner none --yes");
    expect(merge()[".github/workflows/own.yaml"]).toBe(own(action.branches.get("main") ?? ""));
  });

  test("refuses to add a job beside a renamed one", async () => {
    const renamed = readFileSync("examples/workflows/chatops.yaml", "utf8").replace("  operate:", "  change:");
    const { setup, writes } = await start({ [chatops]: renamed });

    await expect(setup("--yes")).rejects.toThrow(/job operate .* to change/);
    expect(writes()).toEqual([]);
  });

  test("needs no bot for approval by comment", async () => {
    const { setup, merge } = await start({}, { isPrivate: true });
    expect(await setup("--reviewers comment --yes")).not.toContain("the bot");

    const { bot, clusters } = parse(merge()[settings] ?? "");
    expect([bot, clusters.main.approvals.change]).toEqual([undefined, "comment"]);
  });

  test("names the release after the pin, so that Renovate proposes only releases", async () => {
    const { setup, merge, world, action } = await start();
    const commit = action.branches.get("main") ?? "";
    action.branches.set(`v${packageJson.version}`, commit);
    world.push(action, "main", { "later.txt": "" });

    await setup(`--action tools/talos-chatops@${commit} --yes`);
    expect(merge()[diff]).toContain(`@${commit} # v${packageJson.version}\n`);
  });

  test("refuses a workflow from a newer talos-chatops", async () => {
    const newer = readFileSync("examples/workflows/diff-only.yaml", "utf8").replace(/(?<=VERSION: )\d+/, "999");
    const { setup, writes } = await start({ [diff]: newer });

    await expect(setup("--yes")).rejects.toMatchObject({ code: "workflow_outdated" });
    expect(writes()).toEqual([]);
  });

  test("moves the jobs to another runner, except those that the owner has put elsewhere", async () => {
    const { setup, merge, world, repository } = await start();
    await setup("--reviewers none --yes");
    world.push(repository, "main", { [chatops]: merge()[chatops]?.replace("|| 'talos' }}", "|| 'big' }}") ?? "" });
    const list = "runs-on:\n      group: talos\n      labels:\n        - talos";
    world.push(repository, "main", { [schedule]: merge()[schedule]?.replace("runs-on: talos", list) ?? "" });

    await setup("--runner nas --yes");
    const { plan, operate } = parse(merge()[chatops] ?? "").jobs;
    expect([plan["runs-on"], operate["runs-on"]]).toEqual(["nas", expect.stringContaining("'big'")]);
    const { drift, snapshot } = parse(merge()[schedule] ?? "").jobs;
    expect([drift["runs-on"], snapshot["runs-on"]]).toEqual([{ group: "talos", labels: ["nas"] }, "nas"]);
  });

  test("says that it ignores a local edit of the settings", async () => {
    const { setup, write } = await start();
    await write(settings, `${files[settings]}    onMerge: sync\n`);
    expect(await setup("--reviewers none --dry-run")).toContain("your copy differs");
  });

  test.each([
    { line: "--reviewers none", severity: "warning", secrets: { AKEYLESS_ACCESS_KEY: "key" } },
    { line: "--reviewers comment --bot 7", severity: "error", secrets: {} },
  ])(
    "says before and after $line that GitHub Free makes every writer an admin",
    async ({ line, severity, secrets }) => {
      const { setup, repository } = await start({}, { isPrivate: true });
      repository.plan = "free";

      const text = await setup(`${line} --yes`, { AKEYLESS_ACCESS_KEY: "key" });
      expect(text).toMatch(new RegExp(`is a cluster admin.*setup will:.*${severity} +Everyone with write access`, "s"));
      expect(repository.secrets).toEqual(secrets);
    },
  );

  test("deletes its secret in the repository once the environments of a better plan have it", async () => {
    const { setup, merge, world, repository } = await start({}, { isPrivate: true });
    const secrets = { AKEYLESS_ACCESS_KEY: "key" };
    world.setRole(repository, "bob", "write");
    repository.plan = "free";
    await setup("--reviewers none --yes", secrets);
    merge();

    repository.plan = "enterprise";
    expect(await setup("--reviewers bob --yes", secrets)).toContain("again to delete");
    expect(repository.secrets).toEqual(secrets);

    merge();
    await setup("--reviewers bob --yes");
    expect(repository.secrets).toEqual({});
    expect(repository.environments.get("talos-chatops")?.secrets).toEqual(secrets);
  });

  test("keeps its secret in the repository until the environments have it", async () => {
    const { setup, merge, repository } = await start({}, { isPrivate: true });
    const secrets = { AKEYLESS_ACCESS_KEY: "key" };
    repository.plan = "free";
    await setup("--reviewers none --yes", secrets);
    merge();
    repository.plan = "team";
    await setup("--reviewers none --yes");
    merge();

    await setup("--reviewers none --yes");
    expect(repository.secrets).toEqual(secrets);
    await setup("--reviewers none --yes", secrets);
    expect(repository.secrets).toEqual({});
  });

  test("stores no secret in an environment that another branch can use", async () => {
    const { setup, world, repository, writes } = await start();
    world.addEnvironment(repository, "talos-chatops", { branches: "custom", allowedBranches: ["main", "fix/*"] });

    await expect(setup("--reviewers none --yes")).rejects.toMatchObject({ code: "input_invalid" });
    expect(writes()).toEqual([]);
  });

  test.each<[string, (repository: Repository) => unknown]>([
    ["branch_unprotected", ({ rulesets }) => rulesets.pop()],
    [
      "branch_unprotected",
      ({ rulesets }) => rulesets[0]?.bypass_actors.push({ actor_type: "RepositoryRole", actor_id: 4 }),
    ],
    [
      "branch_unprotected",
      ({ rulesets }) =>
        Object.assign(rulesets[0]?.rules.at(-1)?.parameters ?? {}, { dismiss_stale_reviews_on_push: false }),
    ],
    [
      "branch_unprotected",
      ({ rulesets }) =>
        Object.assign(rulesets[0]?.rules.at(-1)?.parameters ?? {}, { require_code_owner_review: false }),
    ],
    ["secrets_exposed", ({ secrets }) => Object.assign(secrets, { TALOSCONFIG: "old" })],
    [
      "secrets_exposed",
      ({ organizationSecrets }) => Object.assign(organizationSecrets, { AKEYLESS_ACCESS_KEY: "old" }),
    ],
    ["environment_missing", ({ environments }) => environments.delete("talos-chatops")],
    [
      "branches_open",
      ({ environments }) => Object.assign(environments.get("talos-chatops") ?? {}, { branches: "all" }),
    ],
    ["workflow_disabled", ({ disabledWorkflows }) => disabledWorkflows.add(schedule)],
  ])("leaves a repository where doctor finds %s only after it is weakened", async (code, weaken) => {
    const { setup, doctor, merge, world, repository } = await start();
    Object.assign(repository.owner, { type: "Organization" });
    world.setRole(repository, "bob", "write");
    expect(await setup("--reviewers bob --yes")).not.toContain(code);
    merge();

    weaken(repository);
    expect(await doctor()).toMatch(new RegExp(`^  error .*(\\n {11}.*)*\\(${code}\\)`, "m"));
  });

  test("uses the login of gh, and follows the settings and the default branch", async () => {
    const more = { [settings]: `${files[settings]}    onMerge: sync\nbot: { appId: 1, workflow: bot.yaml }\n` };
    const { setup, write, token, repository, root } = await start(more, { defaultBranch: "trunk" });
    const programs = await temporaryFolder();
    const gh = `#!/bin/sh\ntest "$*" = "auth token --hostname 127.0.0.1" && echo ${token()}\n`;
    writeFileSync(`${programs}/gh`, gh, { mode: 0o755 });
    await write("bin/gh", "#!/bin/sh\necho from-the-checkout\n");
    expect(await setup("--reviewers me --yes", { GITHUB_TOKEN: "", PATH: `${root}/bin:${programs}` })).toContain(
      "add .github/workflows/bot.yaml",
    );
    const proposed = repository.objects.files(repository.issues.get(1)?.pull?.headSha ?? "");
    expect(parse(String(proposed[".github/workflows/bot.yaml"]?.content)).on.push.branches).toEqual(["trunk"]);
    expect([...repository.labels.keys()]).toContain("talos/upgrade/all");
  });

  test("writes the files and prints the rest without a token", async () => {
    const { setup, server, root, action } = await start();
    const text = await setup("--reviewers me --yes", { GITHUB_TOKEN: "" });
    expect(text).toMatch(
      /Next steps:.*all external contributors.*environment talos-main.*secret TALOSCONFIG.*open \w+ pull request/s,
    );
    expect(readFileSync(join(root, chatops), "utf8")).toContain(
      `talos-chatops@${action.branches.get("main")} # main\n`,
    );
    expect(server.requests).toEqual([]);
  });

  test("shows GitHub's reason for a refusal that it tolerates", async () => {
    const { setup, server } = await start();
    server.faults.add({ path: /\/environments\/talos-main$/, fault: { kind: "status", status: 403 }, times: 100 });
    expect(await setup("--reviewers me --dry-run")).toMatch(/GET \S+\/environments\/talos-main returned 403/);
  });

  test("stores only the secrets that are needed and missing", async () => {
    const { setup, repository } = await start();
    const variables = { AKEYLESS_ACCESS_ID: "id", AKEYLESS_ACCESS_KEY: "first", OP_CONNECT_TOKEN: "unrelated" };
    await setup("--reviewers none --yes --no-secrets", variables);
    expect(secretsOf(repository)).toBeUndefined();
    await setup("--yes", variables);
    await setup("--yes", { AKEYLESS_ACCESS_KEY: "second" });
    expect(secretsOf(repository)).toEqual({ AKEYLESS_ACCESS_ID: "id", AKEYLESS_ACCESS_KEY: "first" });
  });

  test("stops before secrets and workflows if GitHub refuses the reviewers", async () => {
    const { setup, writes } = await start({}, { isPrivate: true });
    await expect(setup("--reviewers me --yes", { AKEYLESS_ACCESS_KEY: "key" })).rejects.toMatchObject({
      code: "approval_unavailable",
    });
    const paths = writes().map(({ path }) => path);
    expect(paths.filter((path) => !path.includes("/variables"))).toEqual(["/repos/acme/lab/environments/talos-main"]);
  });

  test("stops before secrets and workflows if GitHub drops a reviewer without access", async () => {
    const { setup, world, writes } = await start();
    world.addUser("mallory");
    await expect(setup("--reviewers alice,mallory --yes")).rejects.toMatchObject({
      code: "input_invalid",
      hint: expect.stringContaining("Give mallory access"),
    });
    expect(writes().at(-1)?.path).toBe("/repos/acme/lab/environments/talos-main");
  });

  test("reports GitHub's reason for a refusal, and does the rest in the next run", async () => {
    const { setup, token } = await start();
    const GITHUB_TOKEN = token({ ...adminPermissions, workflows: "read" });
    await expect(setup("--reviewers me --yes", { GITHUB_TOKEN })).rejects.toMatchObject({
      message: expect.stringMatching(/POST \S+ returned 403: .*workflows/),
      hint: undefined,
    });
    expect(listsIn(await setup("--reviewers me --yes"))[0]).toEqual([
      expect.stringContaining("encryption key"),
      expect.stringMatching(/Open .*pull request/),
    ]);
  });
});

test("the cipher for secrets opens a box that libsodium sealed", () => {
  const sealed = "SYjM9Gm5tKts4rgi5zHkHc7b+1ix4TkCMnD6QybRDUWswCib40MWqYPyw19RC+JT9rK36hlQqrRaRlcJClyqwe/DlA==";
  expect(unsealSecret(sealed)).toBe("sealed by libsodium");
});
