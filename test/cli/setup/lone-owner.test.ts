/** `setup` and `doctor` for a person who works alone, with Renovate and a scale set. */
import { expect, test } from "vitest";
import { parse } from "yaml";
import { exampleFiles as files } from "../../support/example-files.ts";
import { homeOpsFiles, runnerRelease } from "../../support/home-ops-files.ts";
import { base, owners, settings, setUp } from "./protected-repository.ts";

const renovate = { ".renovaterc.json5": "{}" };
const unattended = "--reviewers none --on-merge sync";
const rulesIn = (texts: Record<string, string>) => parse(texts[settings] ?? "").clusters.main.permissions;

test.each(["none", "me"])("--reviewers %s gets no rule and no code owners", async (reviewers) => {
  const { repository, text, doctor, output } = await setUp({}, `--reviewers ${reviewers}`);

  expect(output).toMatch(/^Security .*push.*bot/m);
  expect([repository.rulesets, text]).toEqual([[], ""]);
  expect(await doctor()).not.toContain("branch_unprotected");
});

test.each([
  { reviewers: "none", environments: ["talos-chatops"] },
  { reviewers: "me", environments: ["talos-chatops", "talos-main"] },
])("--reviewers $reviewers takes back what a reviewer needed, after asking", async ({ reviewers, environments }) => {
  const { repository, setup, merge, mergeAlone } = await setUp({ [owners]: "* @alice\n" });
  await expect(setup(`--reviewers ${reviewers} --no-secrets`, {}, ["", "", "", "", "no"])).rejects.toThrow(
    "not confirmed",
  );
  expect(mergeAlone(base)).toThrow("code owner");

  await setup(`--reviewers ${reviewers} --yes`);
  expect(merge()[owners]).toBe("* @alice\n");
  await setup("--yes");
  expect(repository.rulesets).toEqual([]);
  expect([...repository.environments.keys()].sort()).toEqual(environments);
  expect(await setup("--yes")).toContain("nothing to change");
  expect(mergeAlone(base)).not.toThrow();
});

test("a rule that the owner has extended stays, and doctor finds that it blocks Renovate", async () => {
  const { repository, setup, merge, doctor, text } = await setUp(renovate);
  repository.rulesets[0]?.rules.push({ type: "required_linear_history" });

  expect(await setup(`${unattended} --yes`)).toContain("(bot_cannot_merge)");
  expect(merge()[owners]).toBe(text);
  expect(await doctor()).toMatch(/Renovate [^(]*cluster main[^(]*\(bot_cannot_merge\)/);

  repository.rulesets.pop();
  expect(await doctor()).not.toContain("bot_cannot_merge");
});

test("setup writes no permissions, and says who controls the nodes", async () => {
  const { output, merge, repository } = await setUp(renovate, unattended);
  const [pullRequest] = repository.issues.values();

  expect(rulesIn(merge())).toBeUndefined();
  expect(output).toMatch(/^Security .*push.*bot/m);
  expect(pullRequest?.body).toContain("reboot unattended at any time");
  expect(pullRequest?.body).toContain("including bots");
});

test("the owner's permissions stay, with a warning that they don't limit pushes", async () => {
  const own = { [settings]: `${files[settings]}    permissions: [{ role: admin }]\n` };
  const { output, merge } = await setUp(own, unattended);

  expect(rulesIn(merge())).toEqual([{ role: "admin" }]);
  expect(output).toContain("(permissions_bypassed)");
});

const release = homeOpsFiles[runnerRelease].replace("acme/home-ops", "acme/lab");

test.each([
  { name: "the repository", text: release, runner: "home-ops-runner" },
  { name: "the organization", text: release.replace("acme/lab", "acme"), runner: "home-ops-runner" },
  { name: "its own name", text: `${release}    runnerScaleSetName: nodes\n`, runner: "nodes" },
  { name: "another repository", text: release.replace("acme/lab", "acme/other"), runner: "talos" },
])("a scale set with $name leads to the runner $runner", async ({ text, runner }) => {
  const { output, merge } = await setUp({ [runnerRelease]: text }, "--reviewers none");

  expect(parse(merge()[".github/workflows/talos-chatops.yaml"] ?? "").jobs.plan["runs-on"]).toBe(runner);
  expect(output.includes("Start a runner")).toBe(runner === "talos");
});

test("an owner's permission that would stop the scheduled sync is found, and setup allows it", async () => {
  const { world, repository, merge, setup, doctor } = await setUp({}, unattended);
  const path = ".github/workflows/talos-chatops.yaml";
  world.push(repository, "main", { [path]: merge()[path]?.replace("checks: write", "$&\n      packages: read") ?? "" });
  expect(await doctor()).toContain("packages: read (schedule_outdated)");

  expect(await setup("--yes")).not.toContain("schedule_outdated");
});
