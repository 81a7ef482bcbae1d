import { readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { parse } from "yaml";
import { unsealSecret } from "../../simulators/github/routes/settings.ts";
import { openWorkspace } from "../../src/adapters/workspace/open-workspace.ts";
import { detectSettings } from "../../src/init/detect-settings.ts";
import { calm, startTestGitHub } from "../support/github.ts";
import { adminPermissions, cloneForSetup } from "../support/setup-scene.ts";

const settings = ".github/talos-chatops.yaml";
const diff = ".github/workflows/talos-diff.yaml";
const chatops = ".github/workflows/talos-chatops.yaml";
const drift = ".github/workflows/talos-drift.yaml";
const example = await openWorkspace("examples/talos-v1.11");
const files = Object.fromEntries(
  await Promise.all((await example.list("")).map(async (path) => [path, await example.read(path)])),
);
const workflowsIn = (texts: object) => Object.keys(texts).filter((path) => path.startsWith(".github/workflows/"));

async function start(more: Record<string, string> = {}, options: { isPrivate?: boolean; defaultBranch?: string } = {}) {
  const github = await startTestGitHub();
  github.world.addUser("bob");
  const repository = github.world.addRepository("acme/lab", { files: { ...files, ...more }, ...options });
  return { ...github, repository, ...(await cloneForSetup({ ...github, repository })) };
}

describe("talos-chatops setup", () => {
  test("asks again after a wrong answer, and follows the answers", async () => {
    const { setup, repository, merge } = await start();
    const text = await setup("", {}, ["nonsense", "approval", "nas", "", "yes"]);
    expect(text).toContain("Use diff, approval or solo.");
    expect(text).toContain("a fork can add a workflow that uses your runner");
    expect(text).toMatch(
      /Left for you:.*label nas.*snapshots.recipients.*secret TALOSCONFIG.*AKEYLESS_ACCESS_KEY.*pull\/1/s,
    );
    expect(repository.environments.get("talos-main")).toMatchObject({
      reviewers: [{ login: "alice" }],
      preventsSelfReview: false,
    });
    expect(parse(merge()[diff] ?? "")).toMatchObject({
      on: { pull_request: { paths: [".minijinja.toml", "talos/**", settings] } },
      jobs: { live: { "runs-on": "nas" } },
    });
  });

  test.each([
    { line: "--mode solo", code: "confirmation_missing" },
    { line: "--mode solo", answers: ["", "no"], code: "confirmation_missing" },
    { line: "", answers: [], code: "confirmation_missing" },
    { line: "--yes --mode all", code: "input_invalid" },
    { line: "--yes --mode solo --runner a,b", code: "input_invalid" },
    { line: "--yes --mode approval --reviewers nobody", code: "input_invalid" },
    { line: "--yes --action tools/talos-chatops@unpushed", code: "input_invalid" },
    { line: "--yes --action OWNER/talos-chatops@main", code: "input_invalid" },
    { line: "--yes", more: { [diff]: "jobs: { other: {} }" }, code: "input_invalid" },
  ])("changes nothing: $line $answers", async ({ line, answers, more, code }) => {
    const { setup, writes, world } = await start(more);
    world.addRepository("OWNER/talos-chatops");
    await expect(setup(line, {}, answers)).rejects.toMatchObject({ code });
    expect(writes()).toEqual([]);
  });

  test("doesn't guess the value of a template's variable, and neither does the action", async () => {
    const { setup, world, repository, root, writes } = await start();
    world.push(repository, "main", { [settings]: null });
    rmSync(join(root, settings));
    await expect(setup("--yes")).rejects.toMatchObject({ code: "layout_unknown" });
    expect(writes()).toEqual([]);
    await expect(detectSettings(example, { nodesFrom: example, ...calm })).rejects.toMatchObject({
      code: "settings_missing",
    });
  });

  test("changes only what is out of date", async () => {
    const { setup, merge, writes, world, action, repository } = await start();
    await setup("--mode solo --yes --dry-run");
    expect(writes()).toEqual([]);
    await setup("--yes");
    await setup("--mode approval --runner nas --yes");
    expect(repository.issues.size).toBe(1);
    const { length } = writes();
    await setup("");
    const before = merge();
    expect(await setup("")).toContain("setup has nothing to change");
    expect(writes()).toHaveLength(length);
    const edited = `${before[drift]?.replace(/.*\n/, "")}# mine\n`;
    world.push(repository, "main", { [drift]: null, ".github/workflows/z.yaml": edited });
    const [old = "", commit] = [action.branches.get("main"), world.push(action, "main", { a: "" })];
    await setup("--yes");
    const after = merge();
    expect(workflowsIn(after).map((path) => after[path])).toEqual(
      [before[chatops], before[diff], edited].map((text) => text?.replaceAll(old, commit)),
    );
  });

  test("switches between the modes", async () => {
    const { setup, merge, repository } = await start({
      ".github/workflows/copied.yaml": readFileSync("examples/workflows/diff-only.yaml", "utf8"),
    });
    await setup("--mode solo --yes");
    expect(workflowsIn(merge())).toEqual([chatops, diff, drift]);
    expect(merge()[settings]).toMatch(/^# yaml-language-server.*approvals: \{ change: none, destroy: cli \}/s);
    expect(repository.environments.size).toBe(0);
    await setup("--mode approval --yes");
    expect(merge()[settings]).toContain("approvals: { change: environment, destroy: environment }");
    await setup("--mode diff --yes");
    expect(workflowsIn(merge())).toEqual([diff]);
  });

  test("adds the sync workflow for maintenance windows", async () => {
    const window = '    windows: [{ from: "02:00", to: "05:00", timezone: UTC }]\n';
    const { setup, merge } = await start({ [settings]: files[settings] + window });
    await setup("--mode approval --yes");
    expect(workflowsIn(merge())).toContain(".github/workflows/talos-sync.yaml");
  });

  test("uses the login of gh, and follows the settings and the default branch", async () => {
    const more = { [settings]: `${files[settings]}    onMerge: sync\nbot: { appId: 1, workflow: bot.yaml }\n` };
    const { setup, write, token, repository } = await start(more, { defaultBranch: "trunk" });
    await write("bin/gh", `#!/bin/sh\ntest "$*" = "auth token --hostname 127.0.0.1" && echo ${token()}\n`);
    expect(await setup("--mode approval --yes", { GITHUB_TOKEN: "" })).toContain(
      "Set up correctly on trunk: .github/workflows/bot.yaml",
    );
    const proposed = repository.objects.files(repository.issues.get(1)?.pull?.headSha ?? "");
    expect(parse(String(proposed[".github/workflows/talos-sync.yaml"]?.content)).on.push.branches).toEqual(["trunk"]);
    expect([...repository.labels.keys()]).toContain("talos/upgrade/all");
  });

  test("writes the files and prints the rest without a token", async () => {
    const { setup, server, root, action } = await start();
    const text = await setup("--mode approval --yes", { GITHUB_TOKEN: "" });
    expect(text).toMatch(
      /Left for you:.*all external contributors.*environment talos-main.*secret TALOSCONFIG.*open a pull request/s,
    );
    expect(readFileSync(join(root, chatops), "utf8")).toContain(`talos-chatops.yaml@${action.branches.get("main")}\n`);
    expect(server.requests).toEqual([]);
  });

  test("stores only the secrets that are needed and missing", async () => {
    const { setup, repository } = await start();
    Object.assign(repository.owner, { type: "Organization" });
    repository.organizationSecrets["AKEYLESS_ACCESS_ID"] = "shared";
    const variables = { AKEYLESS_ACCESS_ID: "id", AKEYLESS_ACCESS_KEY: "first", OP_CONNECT_TOKEN: "unrelated" };
    await setup("--mode solo --yes --no-secrets", variables);
    expect(repository.secrets).toEqual({});
    await setup("--yes", variables);
    await setup("--yes", { AKEYLESS_ACCESS_KEY: "second" });
    expect(repository.secrets).toEqual({ AKEYLESS_ACCESS_KEY: "first" });
  });

  test("stores the age key if a config uses SOPS", async () => {
    const base = "talos/machineconfig.yaml.j2";
    const { setup, repository } = await start({
      [base]: files[base].replace("ak://talos/", "ref+sops://talos/secrets.yaml#/"),
    });
    await setup("--mode solo --yes", { SOPS_AGE_KEY: "key" });
    expect(repository.secrets).toEqual({ SOPS_AGE_KEY: "key" });
  });

  test("stops before secrets and workflows if GitHub refuses the reviewers", async () => {
    const { setup, writes } = await start({}, { isPrivate: true });
    await expect(setup("--mode approval --yes", { AKEYLESS_ACCESS_KEY: "key" })).rejects.toMatchObject({
      code: "approval_unavailable",
    });
    expect(writes().map(({ path }) => path)).toEqual(["/repos/acme/lab/environments/talos-main"]);
  });

  test("names the scope that the token lacks, and does the rest in the next run", async () => {
    const { setup, token } = await start();
    const GITHUB_TOKEN = token({ ...adminPermissions, workflows: "read" });
    await expect(setup("--mode approval --yes", { GITHUB_TOKEN })).rejects.toMatchObject({
      hint: expect.stringContaining("-s workflow"),
    });
    expect((await setup("--mode approval --yes")).match(/done: .*/g)).toEqual(["done: Open a pull request"]);
  });
});

test("the cipher for secrets opens a box that libsodium sealed", () => {
  const sealed = "SYjM9Gm5tKts4rgi5zHkHc7b+1ix4TkCMnD6QybRDUWswCib40MWqYPyw19RC+JT9rK36hlQqrRaRlcJClyqwe/DlA==";
  expect(unsealSecret(sealed)).toBe("sealed by libsodium");
});
