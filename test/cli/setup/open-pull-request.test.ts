/** What `setup` does while its pull request isn't merged. */
import { describe, expect, test } from "vitest";
import type { Repository } from "../../../simulators/github/state.ts";
import { removeAnswers } from "../../../src/cli/setup/answers.ts";
import { cloneExample, textsOf } from "../../support/clone-for-setup.ts";
import { exampleFiles as files } from "../../support/example-files.ts";
import { owners, settings, setUp } from "./protected-repository.ts";

const chatops = ".github/workflows/talos-chatops.yaml";
const key = { AKEYLESS_ACCESS_KEY: "key" };
const openPulls = ({ issues }: Repository) => [...issues.values()].filter(({ state }) => state === "open");
const environmentsOf = ({ environments }: Repository) => [...environments.keys()].sort();

test.each([
  { line: "--on-merge sync", pulls: 1 },
  { line: "--on-merge plan", pulls: 0 },
])("setup $line neither reads nor keeps what a writer has pushed to its pull request", async ({ line, pulls }) => {
  const { world, repository, setup, merge } = await setUp();
  await setup("--on-merge sync --yes");
  const branch = openPulls(repository)[0]?.pull?.headRef ?? "";
  const texts = textsOf(repository, branch);
  const planted = {
    [chatops]: `${texts[chatops]}# planted\n`,
    [settings]: texts[settings]?.replace("environment: talos-main", "environment: planted") ?? "",
    "talos/new.yaml": "planted",
  };
  world.push(repository, branch, planted, { author: "carol" });

  expect(await setup(`${line} --yes`, key)).not.toContain("planted");
  expect(environmentsOf(repository)).toEqual(["talos-chatops", "talos-main"]);
  expect(openPulls(repository)).toHaveLength(pulls);
  expect(JSON.stringify(merge())).not.toContain("planted");
});

test("a second run before the first merge proposes the same reviewers, code owners and snapshot key", async () => {
  const unnamed = files[settings].replace(/^ +environment: talos-main.*\n/m, "");
  const { world, repository, setup, merge } = await cloneExample({ [owners]: "* @alice\n", [settings]: unnamed });
  world.setRole(repository, "bob", "write");
  await setup("--reviewers bob --yes");
  const first = textsOf(repository, openPulls(repository)[0]?.pull?.headRef);

  await setup("--yes", key);
  expect(merge()).toEqual(first);
  expect(repository.rulesets).toHaveLength(1);
});

test.each(["the same", "another"])(
  "a second run in %s clone keeps the approval by comment, and its ruleset",
  async (clone) => {
    const unnamed = files[settings].replace(/^ +environment: talos-main.*\n/m, "");
    const { repository, root, setup, merge } = await cloneExample({ [settings]: unnamed });
    await setup("--reviewers comment --yes");
    if (clone === "another") await removeAnswers(root);
    const first = textsOf(repository, openPulls(repository)[0]?.pull?.headRef);

    await setup("--yes", key);
    expect(repository.rulesets).toHaveLength(1);
    expect(merge()).toEqual(first);
  },
);

describe("a second run", () => {
  const flags = "--runner tailscale --on-merge sync --window 02:00-05:00 --backups none --phone ntfy --renovate merge";

  test("remembers each answer, and changes only the one that you give again", async () => {
    const { repository, setup, merge } = await cloneExample();
    await setup(`${flags} --yes`);
    const first = textsOf(repository, openPulls(repository)[0]?.pull?.headRef);

    await setup("--phone slack --yes");
    await setup("--no-secrets", {}, [...Array(7).fill(""), "yes"]);
    expect(JSON.stringify(merge())).toBe(JSON.stringify(first).replaceAll("ntfy", "slack").replaceAll("NTFY", "SLACK"));
  });

  test("lets no earlier answer undo a newer edit of the settings", async () => {
    const { world, repository, setup, merge } = await cloneExample();
    await setup(`${flags} --yes`);
    world.push(repository, "main", { [settings]: `${files[settings]}    onMerge: ask\n` });

    await setup("--yes");
    expect(merge()[settings]).toContain("onMerge: ask");
  });

  test("forgets the answers of a pull request that you have closed", async () => {
    const { repository, setup, merge } = await cloneExample();
    await setup(`${flags} --yes`);
    Object.assign(openPulls(repository)[0] ?? {}, { state: "closed" });

    await setup("--yes");
    expect(merge()[settings]).not.toContain("onMerge: sync");
  });
});

describe("setup takes back", () => {
  test.each([
    { line: "--reviewers none", left: ["talos-chatops"] },
    { line: "--runner none", left: [] },
  ])("nothing for $line until the default branch does without it", async ({ line, left }) => {
    const { repository, setup, merge } = await setUp();
    await setup("--yes", key);

    for (const _ of ["first", "second"]) {
      expect(await setup(`${line} --yes`)).toContain("again to delete");
      expect(environmentsOf(repository)).toEqual(["talos-chatops", "talos-main"]);
      expect(repository.rulesets).toHaveLength(1);
    }

    merge();
    for (const _ of ["first", "second"]) await setup("--yes");
    expect([environmentsOf(repository), repository.rulesets, merge()[owners]]).toEqual([left, [], undefined]);
  });

  test("no protection while an unknown secret stays in an environment that the owner has created", async () => {
    const { world, repository, setup, merge } = await cloneExample();
    world.setRole(repository, "bob", "write");
    world.addEnvironment(repository, "talos-main", { secrets: { VAULT_TOKEN: "by hand" } });

    for (const line of ["--reviewers bob --no-secrets", "--runner none", "--runner none"]) {
      await setup(`${line} --yes`);
      expect(merge()[owners]).toContain("/.github/ @bob @alice");
    }
    expect([environmentsOf(repository), repository.rulesets.length]).toEqual([["talos-main"], 1]);
  });

  test("no rule that guards a secret before any choice to work alone is merged", async () => {
    const { world, repository, setup } = await cloneExample();
    world.setRole(repository, "bob", "write");
    await setup("--reviewers bob --yes", key);

    await setup("--reviewers none --yes");
    expect(repository.rulesets).toHaveLength(1);
  });
});
