import { execFileSync } from "node:child_process";
import { existsSync, readFileSync, statSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { parse } from "yaml";
import { appFileOf, readAppFile } from "../../../src/adapters/workspace/app-file.ts";
import { cloneExample } from "../../support/clone-for-setup.ts";
import { createInBrowser, findSetupPage, installInBrowser } from "../../support/register-in-browser.ts";
import { listsIn } from "../../support/shown-steps.ts";

async function start() {
  const scene = await cloneExample();
  const { world, environment, merge } = scene;
  return {
    ...scene,
    path: appFileOf(environment, "acme/lab", "bot"),
    apps: () => [...world.state.apps.values()].filter(({ slug }) => slug.startsWith("talos-")),
    settings: () => parse(merge()[".github/talos-chatops.yaml"] ?? ""),
  };
}

describe("talos-chatops setup --bot new", () => {
  test("registers and installs the App, saves its key and names it in the settings", async () => {
    const { setup, doctor, apps, path, root, settings, repository } = await start();
    const text = await setup("--bot new --reviewers me --yes");

    const [app] = apps();
    const saved = await readAppFile(path);
    expect(app).toMatchObject({
      slug: expect.stringMatching(/^talos-chatops-acme-/),
      isWebhookActive: false,
      events: [],
    });
    expect(saved).toMatchObject({ APP_ID: String(app?.id) });
    expect(saved).not.toHaveProperty("WEBHOOK_SECRET");
    expect(settings().bot).toEqual({ appId: app?.id });
    expect(repository.environments.get("talos-main")?.adminsMayBypass).toBe(false);
    expect(text).toMatch(new RegExp(`\n +node \\S+/dist/bot/index.mjs ${path}\n`));
    expect(text).toMatch(/\/pull\/1\n.*`\/talos help`/s);
    expect(text).not.toContain("bot_unknown");
    expect(await doctor()).toContain("bot_unknown");

    expect(statSync(path).mode & 0o777).toBe(0o600);
    expect(text).not.toContain(saved?.["PRIVATE_KEY"]);
    // The home folder is the repository here.
    expect(String(execFileSync("git", ["-C", root, "status", "--short", "-uall"]))).not.toContain(".config");
  });

  test("creates nothing in a dry run, or without a confirmation", async () => {
    const { setup, apps, path, writes } = await start();
    expect(await setup("--bot new --dry-run")).toContain("Register the bot");
    await expect(setup("--bot new --no-secrets", {}, ["", "", "", "", "", "", "no"])).rejects.toMatchObject({
      code: "confirmation_missing",
    });
    expect([apps(), writes(), existsSync(path)]).toEqual([[], [], false]);
  });

  test("reuses the App after Ctrl-C, and after a complete run", async () => {
    const { setup, world, apps, path, settings } = await start();
    const interrupt = new AbortController();
    const createOnly = async (text: string) => {
      const page = findSetupPage(text);
      if (page) await createInBrowser(world, page, "acme");
      if (text.startsWith("Now install")) interrupt.abort();
    };
    const watch = { onOutput: createOnly, signal: interrupt.signal };
    await expect(setup("--bot new --yes", {}, undefined, watch)).rejects.toThrow();
    const key = readFileSync(path, "utf8");

    const installOnly = (text: string) => {
      const page = /^Now install .* (\S+)$/m.exec(text)?.[1];
      if (page) installInBrowser(world, page);
    };
    await setup("--bot new --yes", {}, undefined, { onOutput: installOnly });
    expect(apps().map(({ id }) => ({ appId: id }))).toEqual([settings().bot]);

    expect(await setup("--bot new --yes")).toContain("nothing to change");
    expect(readFileSync(path, "utf8")).toBe(key);
  });

  test("uses webhooks with --bot-url, and can move them later", async () => {
    const { setup, apps, merge, path } = await start();
    const text = await setup("--bot new --bot-url https://bot.example.invalid --yes");
    merge();
    expect(await readAppFile(path)).toMatchObject({ WEBHOOK_SECRET: apps()[0]?.webhookSecret });
    expect(text).not.toContain(apps()[0]?.webhookSecret);
    expect(apps()).toMatchObject([{ webhookUrl: "https://bot.example.invalid/api/github/webhooks" }]);

    await setup("--bot-url https://other.example.invalid/hook --yes");
    expect(apps()).toMatchObject([{ webhookUrl: "https://other.example.invalid/hook" }]);
  });

  test("explains how to enable the webhook of an App that has none, until that is done", async () => {
    const { setup, apps, merge, path, repository } = await start();
    Object.assign(repository.owner, { type: "Organization" });
    const webhookUrl = "https://bot.example.invalid/api/github/webhooks";
    await setup("--bot new --yes");
    merge();
    const [app = expect.unreachable()] = apps();

    const text = await setup("--bot-url https://bot.example.invalid --yes");
    const step = listsIn(text)
      .at(-1)
      ?.find((line) => line.includes("WEBHOOK_SECRET"));
    const page = `/organizations/acme/settings/apps/${app.slug}`;
    for (const part of [path, page, webhookUrl, "issue comment and pull request"]) expect(step).toContain(part);

    Object.assign(app, { isWebhookActive: true, webhookUrl, events: ["issue_comment", "pull_request"] });
    expect(await setup("--bot-url https://bot.example.invalid --yes")).not.toMatch(/webhook/i);
  });

  test("keeps the key of an App that GitHub no longer knows, and says so", async () => {
    const { setup, world, apps, path } = await start();
    await setup("--bot new --yes");
    world.state.apps.delete(apps()[0]?.slug ?? "");
    await expect(setup("--bot new --yes")).rejects.toMatchObject({ code: "credential_invalid" });
    expect(existsSync(path)).toBe(true);
  });

  test.each([
    { line: "--bot new --bot-url http://bot.example.com" },
    { line: "--bot new --bot-url https://me@bot.example.com/" },
    { line: "--reviewers none --bot 7 --bot-url https://bot.example.com" },
    { line: "--bot new", variables: { GITHUB_TOKEN: "" } },
  ])("changes nothing: $line $variables", async ({ line, variables }) => {
    const { setup, writes } = await start();
    await expect(setup(`${line} --yes`, variables)).rejects.toMatchObject({ code: "input_invalid" });
    expect(writes()).toEqual([]);
  });
});

describe("talos-chatops setup --compose", () => {
  test("is remembered with its label and the bot, before and after the merge, until you choose otherwise", async () => {
    const { setup, apps, settings } = await start();
    const startsBoth = /compose\.yaml up -d\n/;
    await setup("--bot new --compose --runner nas --reviewers me --yes");

    expect(await setup("--yes")).toMatch(startsBoth);
    expect(settings().bot).toEqual({ appId: apps()[0]?.id });

    const again = await setup("--yes");
    expect(again).toMatch(startsBoth);
    expect(again).not.toContain("--compose");

    await setup("--bot none --runner other --yes");
    expect(settings().bot).toBeUndefined();
    expect(await setup("--yes")).not.toMatch(/up -d|dist\/bot/);
  });

  test("registers an App that can only register runners, and starts only the runner without a bot", async () => {
    const { setup, apps, environment } = await start();
    const text = await setup("--compose --runner nas --yes");

    expect(apps()).toMatchObject([{ webhookUrl: undefined, events: [] }]);
    expect(apps()[0]?.permissions).toEqual({ administration: "write", metadata: "read" });
    const saved = await readAppFile(appFileOf(environment, "acme/lab", "runner"));
    expect(saved).toMatchObject({ REPOSITORY: "acme/lab", LABEL: "nas" });
    expect(text).toMatch(/ docker compose -f \S+\/runner.yaml up -d\n/);
    expect(text).not.toContain("Start a runner");
    expect(await setup("--compose --runner other --dry-run")).toMatch(/label other.*Set LABEL/s);
  });
});
