import { readFileSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { join, resolve } from "node:path";
import { generateX25519Identity, identityToRecipient } from "age-encryption";
import { describe, expect, onTestFinished, test } from "vitest";
import { startExampleCluster } from "../../../playground/example-cluster.ts";
import { protectDefaultBranch } from "../../../src/adapters/github/branch-rules.ts";
import { eventNeeds, permissionNeeds } from "../../../src/shared/app-needs.ts";
import { callCli } from "../../support/call-cli.ts";
import { exampleRepository } from "../../support/example-repository.ts";
import { calm, startTestGitHub } from "../../support/github.ts";
import { temporaryFolder } from "../../support/temporary-folder.ts";

const pin = "0123456789abcdef0123456789abcdef01234567";
const workflow = readFileSync("examples/workflows/bot.yaml", "utf8").replace(/@0{40}/g, `@${pin}`);
const permissions = Object.fromEntries(permissionNeeds.map(({ name, access }) => [name, access]));

/** A correctly configured repository and App. */
async function startSetUp() {
  const { world, server, repository, connect } = await startTestGitHub();
  const app = world.addApp({
    slug: "talos-bot",
    permissions,
    events: eventNeeds.map(({ name }) => name),
  });
  world.install(app, repository);
  app.webhookUrl = "https://bot.example.invalid/api/github/webhooks";
  world.addEnvironment(repository, "talos-main", {
    reviewers: [world.addUser("ann"), world.addUser("bob")],
    preventsSelfReview: true,
    adminsMayBypass: false,
    branches: "custom",
    allowedBranches: ["main"],
  });
  world.addEnvironment(repository, "talos-chatops", { branches: "custom", allowedBranches: ["main"] });
  for (const login of ["ann", "bob"]) world.setRole(repository, login, "write");
  await protectDefaultBranch(connect({ administration: "write" }), calm);
  const settings = (appId: number) =>
    `clusters:\n  main:\n    environment: talos-main\n    config: { base: talos/base.yaml }\n    nodes: { m01: { address: 10.0.0.1, role: controlplane } }\nbot: { appId: ${appId} }\n`;
  const push = (files: Record<string, string | null>) => world.push(repository, "main", files);
  push({
    ".github/talos-chatops.yaml": settings(app.id),
    ".github/CODEOWNERS": "* @ann @bob\n",
    ".github/workflows/talos-chatops.yaml": workflow,
  });
  const root = await temporaryFolder();
  const key = join(root, "app.pem");
  await writeFile(key, app.privateKey);
  const base = { GITHUB_API_URL: server.url };
  const byApp = { ...base, APP_ID: String(app.id), PRIVATE_KEY_PATH: key };
  const doctor = async (environment: Record<string, string>, ...args: readonly string[]) => {
    const given = ["doctor", "--root", root, "--repository", "acme/home-ops", "--offline", "--json", ...args];
    const run = await callCli(given, { environment });
    const result = JSON.parse(run.stdout);
    const codes: readonly string[] = (result.findings ?? []).map(
      ({ area, severity, code }: { area: string; severity: string; code: string }) => `${area}: ${severity} ${code}`,
    );
    return { ...run, result, codes };
  };
  return { world, repository, app, push, settings, base, byApp, doctor };
}

describe("talos-chatops doctor", () => {
  test.each(["http://github.example.com", "github.example.com"])("sends no token to %s", async (address) => {
    const environment = { GITHUB_API_URL: address, GITHUB_TOKEN: "ghp_token" };
    const { code, stdout, stderr } = await callCli(["doctor", "--repository", "acme/home-ops", "--json"], {
      environment,
    });
    expect(code).not.toBe(0);
    expect(`${stdout}${stderr}`).toContain("GITHUB_API_URL");
    expect(`${stdout}${stderr}`).not.toContain("ghp_token");
  });

  test("checks the repository and the App with only the App's key", async () => {
    const { byApp, doctor } = await startSetUp();
    const { codes, stderr, result } = await doctor(byApp);
    expect(codes).toEqual([
      "settings: ok settings_valid",
      "settings: warning snapshot_unencrypted",
      "settings: warning backup_missing",
      "workflow: ok workflow_ok",
      "workflow: unknown defaults_unknown",
      "environment: ok approval_environment",
      "environment: ok branches_limited",
      "environment: ok branches_limited",
      "credentials: unknown exempt_unknown",
      "credentials: ok rule_stops",
      "credentials: ok owners_named",
      "credentials: ok mergers_are_admins",
      "credentials: unknown secrets_unknown",
      "runners: unknown runners_unknown",
      "runners: unknown forks_unknown",
      "app: ok installation_found",
      "app: ok app_ok",
      "app: ok webhook_ok",
      "app: unknown bot_unknown",
      // there is no talosconfig on this machine
      "talosconfig: error talosconfig_invalid",
    ]);
    expect(stderr).toBe("");
    expect(result).toMatchObject({ version: 1, kind: "doctor", repository: "acme/home-ops", ok: false });
  });

  test("requires no events without a webhook, and doesn't claim that the bot is running", async () => {
    const { app, byApp, doctor } = await startSetUp();
    Object.assign(app, { isWebhookActive: false, events: [] });

    const { codes, stdout } = await doctor(byApp);
    const ofApp = codes.filter((line) => line.startsWith("app:"));
    expect(ofApp).toEqual(["app: ok installation_found", "app: ok app_ok", "app: unknown bot_unknown"]);
    expect(stdout).toContain("/talos help");
  });

  test("shows each problem with its fix, and no secret", async () => {
    const { push, settings, app, byApp, doctor, world, repository } = await startSetUp();
    push({
      ".github/talos-chatops.yaml": settings(app.id + 1),
      ".github/workflows/talos-chatops.yaml": workflow.replace(`@${pin}`, "@v1").replace("request {0}", "{0}"),
      ".github/workflows/read.yaml": `on: issue_comment\npermissions: {}\njobs: { a: { runs-on: x, steps: [{ uses: acme/talos-chatops@${pin} }] } }\n`,
    });
    world.addEnvironment(repository, "talos-main", { branches: "all" });
    const { codes, code, stdout, result } = await doctor(byApp);
    expect(code).toBe(1);
    expect(codes.filter((line) => line.includes("error"))).toEqual([
      "workflow: error run_name_missing",
      "workflow: error workflow_conflict",
      "workflow: error uses_unpinned",
      "environment: error reviewers_missing",
      "environment: error branches_open",
      "app: error app_mismatch",
      "talosconfig: error talosconfig_invalid",
    ]);
    const errors: readonly { severity: string; hint?: string }[] = result.findings;
    for (const { hint } of errors.filter(({ severity }) => severity === "error")) expect(hint).toMatch(/\S/);
    expect(stdout).not.toContain(app.webhookSecret);
    expect(stdout).not.toMatch(/PRIVATE KEY|ghs_/);
  });

  test("reads a token from a file, and skips the App without its key", async () => {
    const { world, repository, base, doctor } = await startSetUp();
    const token = world.addWorkflowToken(repository, { contents: "read", actions: "read", administration: "read" });
    const file = join(await temporaryFolder({ token: `${token.value}\n` }), "token");
    for (const { codes, stdout } of [
      await doctor({ ...base, GITHUB_TOKEN: token.value }),
      await doctor(base, "--token-file", file),
    ]) {
      expect(codes).toEqual(expect.arrayContaining(["workflow: ok workflow_ok", "app: unknown app_skipped"]));
      expect(codes).toContain("runners: warning runner_missing");
      expect(stdout).not.toContain(token.value);
    }
  });

  test("looks for a cluster's own runner, and for the schedule that `after` needs", async () => {
    const { world, repository, app, base, doctor, push, settings } = await startSetUp();
    const edge =
      "  edge: { config: { base: base.yaml }, nodes: { e1: }, onMerge: ask, after: main, runner: at-edge }\n";
    const text = settings(app.id).replace("  main:\n", `${edge}$&    onMerge: ask\n`);
    push({ ".github/talos-chatops.yaml": text });
    const token = world.addWorkflowToken(repository, { contents: "read", actions: "read", administration: "read" });

    const { codes, stdout } = await doctor({ ...base, GITHUB_TOKEN: token.value });
    expect(codes).toContain("workflow: warning schedule_outdated");
    expect(stdout).toContain("at-edge");
  });

  const reviews = {
    required_approving_review_count: 0,
    require_code_owner_reviews: true,
    require_last_push_approval: false,
    dismiss_stale_reviews: true,
  };

  test.each([
    { protection: { reviews }, finding: /^ok Only admins/ },
    { protection: { reviews, exempt: [{ id: 9, login: "carol", type: "User" }] }, finding: /^warning .*admins: carol/ },
    { protection: { reviews, allowsForcePushes: true }, finding: /^error .*is missing a ban on force pushes, so/ },
    { protection: {}, finding: /^error .*is missing review by code owners, the dismissal of stale approvals, so/ },
    { protection: undefined, finding: /^error No ruleset.*setup\.$/ },
    { protection: { reviews }, scopes: {}, finding: /^error No ruleset.*can't read it/ },
  ])("judges classic branch protection: $finding", async ({ protection, scopes, finding }) => {
    const { world, repository, base, doctor } = await startSetUp();
    Object.assign(repository, { protection, rulesets: [] });
    const token = world.addWorkflowToken(repository, { contents: "read", ...(scopes ?? { administration: "read" }) });

    const { result } = await doctor({ ...base, GITHUB_TOKEN: token.value });
    const { severity, message, hint } = result.findings.find(({ code }: { code: string }) => /^branch_/.test(code));
    expect(`${severity} ${message} ${hint}`).toMatch(finding);
  });

  test("warns of artifacts that writers can delete, and that none is left", async () => {
    const { world, repository, push, settings, app, base, doctor } = await startSetUp();
    const snapshots = `    snapshots: { artifact: true, recipients: [${await identityToRecipient(await generateX25519Identity())}] }\n`;
    push({ ".github/talos-chatops.yaml": settings(app.id).replace("bot:", `${snapshots}bot:`) });
    const { root } = await exampleRepository("talos-v1.11");
    const { simulated } = await startExampleCluster({
      root,
      secrets: resolve("examples/secrets"),
      signal: calm.signal,
    });
    onTestFinished(() => simulated.stop());
    const TALOSCONFIG = join(await temporaryFolder({ talosconfig: simulated.talosconfig }), "talosconfig");
    const GITHUB_TOKEN = world.addWorkflowToken(repository, { contents: "read", actions: "read" }).value;

    const { codes } = await doctor({ ...base, GITHUB_TOKEN, TALOSCONFIG });
    expect(codes).toEqual(
      expect.arrayContaining(["settings: warning backup_deletable", "settings: warning backup_empty"]),
    );
    expect((await doctor({ ...base, GITHUB_TOKEN })).codes).toContain("settings: unknown backup_unknown");
  });

  test("skips GitHub without a token", async () => {
    const { base, doctor } = await startSetUp();
    const { codes } = await doctor(base);
    expect(codes).toContain("workflow: unknown github_skipped");
  });

  test("says that the App is not installed", async () => {
    const { world, base, doctor } = await startSetUp();
    const stranger = world.addApp({ slug: "stranger", permissions: { checks: "write" } });
    const PRIVATE_KEY = Buffer.from(stranger.privateKey).toString("base64");
    const { codes, result } = await doctor({ ...base, APP_ID: String(stranger.id), PRIVATE_KEY });
    expect(codes).toEqual(expect.arrayContaining(["app: error installation_missing", "app: error app_permission"]));
    expect(result.ok).toBe(false);
  });

  test.each<{ args: string[]; environment: Record<string, string>; code: string }>([
    { args: ["--token-file", "/nonexistent"], environment: {}, code: "input_invalid" },
    { args: [], environment: { APP_ID: "7", PRIVATE_KEY: "hunter2" }, code: "credential_invalid" },
    { args: ["--repository", "home-ops"], environment: {}, code: "input_invalid" },
  ])("refuses $args with $environment", async ({ args, environment, code }) => {
    const { stdout, code: exit } = await callCli(["doctor", "--json", ...args], { environment });
    expect(exit).toBe(1);
    expect(JSON.parse(stdout).error.code).toBe(code);
    expect(stdout).not.toContain("hunter2");
  });
});

describe("talos-chatops doctor, at the nodes", () => {
  test("checks the talosconfig and names unreachable nodes", async () => {
    const { root } = await exampleRepository("talos-v1.11");
    const { simulated } = await startExampleCluster({
      root,
      secrets: resolve("examples/secrets"),
      signal: new AbortController().signal,
    });
    onTestFinished(() => simulated.stop());
    const talosconfig = join(root, "..", "talosconfig");
    const sign = (days: number) =>
      writeFile(talosconfig, simulated.createTalosconfig({ notAfter: new Date(Date.now() + days * 86_400_000) }));
    await sign(200);
    const doctor = (...args: readonly string[]) =>
      callCli(["doctor", "--root", root, "--talosconfig", talosconfig, ...args]);
    const healthy = await doctor();
    expect(healthy.stderr).toBe("");
    expect(healthy.stdout).toMatch(/no errors, 1 unknown/);
    expect(healthy.stdout).toMatch(/ok +All 3 nodes of the cluster main are reachable/);
    expect(healthy.code).toBe(0);
    await simulated.node("talos-m03").setFault({ kind: "refuse" });
    await sign(20);
    const worse = await doctor();
    expect(worse.stdout).toMatch(/\(node_unreachable\)[\s\S]*fix:/);
    expect(worse.stdout).toMatch(/\(certificate_soon\)/);
    expect(worse.code).toBe(0);
    expect((await doctor("--strict")).code).toBe(1);
    expect((await doctor("--offline")).stdout).not.toContain("reachable");
    expect(simulated.writes()).toEqual([]);
  });
});
