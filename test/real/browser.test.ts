/** Uses the demo page in a real browser. */
import { readFileSync } from "node:fs";
import { type Browser, type BrowserContextOptions, chromium, type Locator, type Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import type { Scene } from "../../playground/demo/scene.ts";
import { startDemo } from "../../playground/demo/start-demo.ts";
import { runExampleWorkflow } from "../../playground/example-workflow.ts";
import { pullRequestEvent } from "../../simulators/github/event-payloads.ts";
import { stageNames } from "../../src/chatops/command.ts";
import { atEnd } from "../support/at-end.ts";
import { bundles } from "../support/bundles.ts";
import { openCamera, takesPictures } from "../support/pictures.ts";
import { findBrowser } from "./support/find-browser.ts";

const axe = readFileSync(new URL(import.meta.resolve("axe-core/axe.min.js")), "utf8");
let browser: Browser | undefined;

// Only the browser is real here. The nodes are simulated, so they don't need the full pause between retries.
beforeAll(() => void vi.stubEnv("QUICK_RETRIES", takesPictures ? "" : "1"));
afterAll(() => void vi.unstubAllEnvs());
afterAll(() => browser?.close());

describe("the demo page", () => {
  it("opens with the plan, and upgrades a node by keyboard", async () => {
    const desktop = { viewport: { width: 1200, height: 720 } };
    const { page, button, scene } = await open(desktop);
    const camera = openCamera(page);
    const node = page.getByRole("group", { name: "talos-m02" });
    const comment = page.getByRole("article").last();
    expect(await comment.textContent()).toContain("1.11.4 → 1.11.5");
    expect(await page.locator(".check").count()).toBe(1);
    expect(await node.innerText()).toContain("v1.11.4");

    await tabTo(button("Upgrade talos-m02"));
    await camera.frame(3000);
    await page.keyboard.press("Enter");
    const approve = comment.locator("blockquote").getByRole("button", { name: "Approve as bob" });
    await expectInView(approve);
    expect(await findViolations(page)).toEqual([]);
    expect(scene().cluster.writes()).toEqual([]);

    scene().node.machine.faults.set({ kind: "never-returns" });
    await tabTo(approve);
    await camera.frame(3000);
    await page.keyboard.press("Enter");
    await camera.filmUntil(node.getByText("down, cordoned"));
    await expect.poll(() => node.innerText()).toMatch(/✓ drain.*● wait/s);
    await expectInView(node);
    await expectInView(comment.locator(".head"));

    scene().node.repair("never-returns");
    await camera.filmUntil(page.getByText("talos-m02 is upgraded"));
    expect(await node.innerText()).toMatch(/v1\.11\.5.*✓ uncordon.*✓ verify/s);
    expectCleanSuccess(scene());
    await camera.frame(4000);
    await camera.saveFilm("demo.gif");
    await page.emulateMedia({ colorScheme: "dark" });
    expect(await page.evaluate("getComputedStyle(document.body).backgroundColor")).toBe("rgb(13, 17, 23)");
    expect(await findViolations(page)).toEqual([]);
  });

  it("merges, and builds a cluster from empty machines, on a phone in dark mode", async () => {
    const phone = { viewport: { width: 375, height: 667 }, isMobile: true, hasTouch: true };
    const { page, button, scene } = await open({ ...phone, colorScheme: "dark" }, "config");
    await expectInView(button("Merge as bob"));
    await page.getByLabel("Act as").selectOption("mallory");
    await button("Merge").tap();
    await page.getByRole("alert").getByText("mallory needs write access").waitFor();

    await page.getByLabel("Act as").selectOption("alice");
    await button("Merge").tap();
    // alice is no reviewer, so her merge approves nothing.
    await button("Approve as bob").waitFor();
    scene().runner.online = false;
    await button("Approve as bob").tap();
    await page.locator("body").dispatchEvent("touchmove");
    scene().runner.online = true;
    await button("Compare Git and the nodes").waitFor();
    for (const { config } of scene().cluster.nodes) expect(new TextDecoder().decode(config)).toContain("134217728");
    const result = page.getByRole("article").last().locator(".head");
    expect(await isInView(result)).toBe(false);
    await button("Follow the live comment").tap();
    await expectInView(result);
    expect(await page.evaluate("document.documentElement.scrollWidth")).toBe(375);

    await page.getByText("Start over").tap();
    await Promise.all([page.waitForEvent("load"), button("With three empty machines").tap()]);
    expect(await page.getByText("maintenance", { exact: true }).count()).toBe(3);
    await button("Bootstrap the cluster").tap();
    await expectInView(button("Approve as bob"));
    expect(await findViolations(page)).toEqual([]);

    const first = scene().cluster.node("talos-m01");
    first.machine.faults.set({ kind: "time-not-synced" });
    await button("Approve as bob").tap();
    const stages = page.getByRole("group", { name: "Stages" });
    await expect.poll(() => stages.innerText()).toMatch(/✓ talos.*●.*○ flux/s);
    first.repair("time-not-synced");
    await page.getByText("The cluster is ready").waitFor();
    expect(await stages.getByRole("listitem").allInnerTexts()).toEqual(stageNames.map((name) => `✓ ${name}`));
  });

  it("upgrades the workers in batches, one zone at a time, on a phone", async () => {
    const { page, button, scene } = await open({ viewport: { width: 375, height: 667 } }, "workers");
    const zone = (name: string) => page.getByRole("group", { name: `Zone ${name}` });
    await button("Upgrade the workers").click();
    await expectInView(button("Approve as bob"));
    expect(await page.getByRole("article").last().innerText()).toContain("Zone a: 1, 2, 3. Zone b: 6. Zone c: 6.");

    const held = ["talos-w02", "talos-w03"].map((name) => scene().cluster.node(name));
    for (const { machine } of held) machine.faults.set({ kind: "never-returns" });
    await button("Approve as bob").click();
    await expect.poll(() => zone("a").textContent()).toMatch(/w01 v1\.11\.5.*w02 wait.*w03 wait/s);
    expect((await zone("b").textContent())?.match(/v1\.11\.4/g)).toHaveLength(6);
    await expectInView(zone("c"));
    expect(await page.evaluate("document.documentElement.scrollWidth")).toBe(375);
    expect(await findViolations(page)).toEqual([]);
  });
});

describe.runIf(takesPictures)("the pictures", () => {
  // Nothing scrolls in such a tall window.
  const tall = { viewport: { width: 1200, height: 2600 }, deviceScaleFactor: 2, bypassCSP: true };

  it("of the tutorial", async () => {
    const { page, button, scene } = await open(tall);
    const { savePicture } = openCamera(page);
    const comment = page.getByRole("article").last();
    await savePicture("update-plan.png", comment);

    await button("Upgrade talos-m02").click();
    await button("Approve as bob").waitFor();
    await savePicture("command.png", page.getByRole("article").nth(1));
    await savePicture("approval.png", comment);

    scene().node.machine.faults.set({ kind: "never-returns" });
    await button("Approve as bob").click();
    await comment.getByText("isn't responding").first().waitFor();
    await savePicture("progress.png", comment);

    scene().node.repair("never-returns");
    await page.getByText("talos-m02 is upgraded").waitFor();
    expect(await comment.innerText()).toContain("done, 1 of 1");
    await savePicture("done.png", comment);
  });

  it("of a failure, and of a diff without and with the nodes", async () => {
    const { page, button, scene } = await open(tall, "node-down");
    const { savePicture } = openCamera(page);
    await button("Approve as bob").click();
    await button("Power it on and resume").waitFor();
    await savePicture("failure.png", page.getByRole("article").last());

    await page.getByText("Start over").click();
    await Promise.all([page.waitForEvent("load"), button("With a config change").click()]);
    await savePicture("plan.png", page.getByRole("article").last());

    const { issue, repository, server } = scene();
    issue.comments.length = 0;
    const event = pullRequestEvent({ repository, apiUrl: server.url, sender: issue.user }, { issue, action: "opened" });
    const [diff] = await runExampleWorkflow("diff-only", event, { ...scene(), bundles });
    expect(issue.comments, diff?.step?.log).toHaveLength(1);
    await savePicture("offline-diff.png", page.locator(`#issuecomment-${issue.comments[0]?.id}`));
  });
});

async function open(options: BrowserContextOptions, scenario = "update") {
  const executablePath = findBrowser() ?? expect.fail("There is no browser. Install Chromium, or set CHROMIUM.");
  const demo = await startDemo({ bundles, ...(takesPictures ? { timeLapse: 6 } : { speed: 100 }), scenario, port: 0 });
  atEnd(demo.close);
  const args = ["--disable-gpu", "--disable-lcd-text", "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1"];
  browser ??= await chromium.launch({ executablePath, args });
  const page = await browser.newPage(options);
  page.setDefaultTimeout(200_000);
  const errors: Error[] = [];
  page.on("pageerror", (error) => errors.push(error));
  atEnd(async () => {
    await page.close();
    expect(errors).toEqual([]);
  });
  await page.goto(demo.url);
  return { page, scene: demo.scene, button: (name: string) => page.getByRole("button", { name, exact: true }) };
}

/** Checks the JSON result of the first operation. Its `notes` list every probe that was skipped. */
function expectCleanSuccess({ runner }: Scene): void {
  const outputs = runner.finished.find(({ step }) => step?.outputs["outcome"])?.step?.outputs;
  const { state, notes = [], findings, snapshot } = JSON.parse(outputs?.["result"] ?? "{}");
  expect({ state, notes, findings }).toEqual({ state: "succeeded", notes: [], findings: [] });
  expect(snapshot).toHaveProperty("location");
  expect(snapshot).not.toHaveProperty("discarded", true);
  expect(snapshot).not.toHaveProperty("temporary", true);
}

/** The next thing to do is always one Tab away. */
async function tabTo(target: Locator): Promise<void> {
  await target.page().keyboard.press("Tab");
  expect(await target.and(target.page().locator(":focus-visible")).count()).toBe(1);
}

async function expectInView(target: Locator): Promise<void> {
  await expect.poll(() => isInView(target)).toBe(true);
}

/** On the screen, and not covered by the nodes. */
function isInView(target: Locator): Promise<boolean> {
  return target.evaluate((element) => {
    const { x, y, width, height } = element.getBoundingClientRect();
    return element.contains(element.ownerDocument.elementFromPoint(x + width / 2, y + height / 2));
  });
}

/** Checks WCAG level AA, which includes contrast, labels and keyboard access. */
async function findViolations(page: Page): Promise<readonly string[]> {
  return page.evaluate(`if (!window.axe) { ${axe}\n}
    axe.run({ runOnly: ["wcag2a", "wcag2aa", "wcag21aa"], resultTypes: ["violations"] }).then(({ violations }) =>
      violations.flatMap(({ nodes }) => nodes.map(({ html, failureSummary }) => html + failureSummary)))`);
}
