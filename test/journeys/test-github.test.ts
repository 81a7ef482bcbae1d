/** `npm run test:github`, unchanged, against the simulated GitHub. */
import { once } from "node:events";
import { existsSync, readFileSync } from "node:fs";
import { createInterface } from "node:readline";
import { expect, test } from "vitest";
import { readShippedAction } from "../../playground/start-playground.ts";
import { waitUntil } from "../../simulators/github/runs/repository-changes.ts";
import type { Repository } from "../../simulators/github/state.ts";
import { clockAheadVariables, spawnNode } from "../../simulators/process/spawn-node.ts";
import { runnerVersion } from "../../simulators/runner/runner-pool.ts";
import { startWorkflows } from "../../simulators/runner/start-workflows.ts";
import { startArtifactService } from "../../simulators/services/start-artifact-service.ts";
import { startHttpService } from "../../simulators/services/start-http-service.ts";
import { renovateSources } from "../../src/cli/init/versions-file.ts";
import { labWorkflow, startNodes } from "../real-github/lab.ts";
import { steps } from "../real-github/steps.ts";
import { atEnd } from "../support/at-end.ts";
import { bundles } from "../support/bundles.ts";
import { adminPermissions, textsOf } from "../support/clone-for-setup.ts";
import { calm, startTestGitHub } from "../support/github.ts";
import { findSetupPage, registerInBrowser } from "../support/register-in-browser.ts";
import { renovateTo } from "../support/renovate-to.ts";
import { temporaryFolder } from "../support/temporary-folder.ts";

async function start({ scopes = ["repo", "workflow", "delete_repo"] } = {}) {
  const github = await startTestGitHub();
  const { world, server } = github;
  world.addUser("lab", { type: "Organization" });
  world.addRepository("tools/talos-chatops");
  const permissions = { ...adminPermissions, checks: "read", deployments: "write" } as const;
  const token = world.addToken({ actor: world.addUser("alice"), permissions, scopes, repositories: [] }).value;
  const names = () => world.state.repositories.map(({ owner, name }) => `${owner.login}/${name}`);

  /** @param onLine gets each line of the output, and a function that presses Ctrl-C */
  async function run(
    name: string,
    { answer = "yes", onLine = (_: string, __: () => void): unknown => undefined } = {},
  ) {
    const flags = ["--action=tools/talos-chatops@main", `--bundles=${bundles}`, `--ports=${await findFreePorts()}`];
    const environment = { GITHUB_API_URL: server.url, GITHUB_TOKEN: token, PATH: process.env["PATH"] ?? "" };
    const child = spawnNode(["test/real-github/run.ts", name, ...flags], { environment });
    atEnd(async () => void child.kill());
    child.stdin.end(`${answer}\n`);

    const lines: string[] = [];
    for (const stream of [child.stdout, child.stderr]) {
      createInterface(stream).on("line", (line) => {
        lines.push(line);
        onLine(line.trim(), () => child.kill("SIGINT"));
      });
    }

    const [exitCode] = await once(child, "close");
    expect(lines.join()).not.toContain(token);
    return { exitCode, output: lines.join("\n") };
  }

  return { ...github, token, names, before: names(), run };
}

async function findFreePorts(): Promise<readonly string[]> {
  const services = await Promise.all([1, 2].map(() => startHttpService(() => ({ status: 404 }))));
  await Promise.all(services.map(({ close }) => close()));
  return services.map(({ url }) => new URL(url).port);
}

/** Runs the repository's workflows. In place of the lab's job, it starts the same nodes and registers a runner. */
async function startActions({ world, server }: Awaited<ReturnType<typeof start>>, repository: Repository) {
  const home = await temporaryFolder();
  const lab = await startNodes(await temporaryFolder(textsOf(repository)), home);
  const artifacts = await startArtifactService(repository);
  const environment = { ...artifacts.environment, HOME: home };

  // As soon as a run waits for the window, the clocks of GitHub and the jobs jump into that window.
  const aheadMs = 4 * 60_000;
  world.state.listeners.add(() => {
    const hasWaitingRun = [...repository.runs.values()].some(({ inputs }) => inputs["until"]);
    if (!hasWaitingRun) return;

    Object.assign(environment, clockAheadVariables(aheadMs));
    Object.assign(world.state, { now: () => new Date(Date.now() + aheadMs) });
  });

  const action = await readShippedAction(bundles);
  const stop = startWorkflows({ world, repository, action, environment, apiUrl: server.url });
  atEnd(async () => void (await stop().finally(() => Promise.all([lab.stop(), artifacts.close()]))));

  await waitUntil(repository, () => repository.runs.size > 0 && "RUNNER_TOKEN" in repository.secrets, calm);
  const runner = { id: 1, name: "lab", labels: ["talos"], version: runnerVersion, isOnline: true, isBusy: false };
  repository.runners.push(runner);
  return lab.cluster;
}

/** Checks that Renovate can make the update that docs/contributing/real-github.md tells the reader to wait for. */
function expectRenovateUpdate(files: Readonly<Record<string, string>>): void {
  const instructions = readFileSync(new URL("../../docs/contributing/real-github.md", import.meta.url), "utf8");
  const source = Object.entries(renovateSources).find(([product]) =>
    instructions.includes(`Wait for the pull request with a patch update of ${product} `),
  );
  const updated = Object.entries(renovateTo(files, source?.[1].name ?? "", "1.99.0"));
  expect(updated.filter(([path, text]) => text !== files[path])).not.toEqual([]);
}

test("goes through the main path on a personal account, and deletes its repository", {
  timeout: 1_200_000,
}, async () => {
  const scene = await start();
  const { world, server, token } = scene;
  let cluster: ReturnType<typeof startActions> | undefined;
  let repository: Repository | undefined;
  const onLine = (line: string) => {
    repository = world.state.repositories.find(({ name }) => name === "trial") ?? repository;
    if (repository && line.startsWith("passed")) cluster ??= startActions(scene, repository);

    const page = findSetupPage(line);
    if (page) return registerInBrowser(world, page, "alice");
  };

  const { exitCode, output } = await scene.run("alice/trial", { onLine });
  expect(output.match(/(?<=^passed +)\S.*(?= \(\d+ s\)$)/gm), output).toEqual(steps.map(({ name }) => name));
  expect(output).toMatch(/Left for you: delete the App.*\nDeleted alice\/trial\.$/);
  expect(output).toContain("The first 15 of 22 steps run unattended");
  expectRenovateUpdate(repository ? textsOf(repository) : {});
  expect(exitCode).toBe(0);
  expect(scene.names()).toEqual(scene.before);

  const app = [...world.state.apps.values()].find(({ slug }) => slug.startsWith("talos-chatops-"));
  expect(app).toMatchObject({ isWebhookActive: false, deliveries: [] });

  const nodes = await cluster;
  const versions = ["talos-m01", "talos-m02", "talos-m03"].map((name) => nodes?.node(name).machine.booted.version);
  expect(versions).toEqual(["v1.11.8", "v1.11.8", "v1.11.8"]);
  const configs = nodes?.nodes.map(({ machine }) => String(Buffer.from(machine.activeConfig ?? [])));
  expect(configs?.filter((config) => config.includes("vm.dirty_ratio"))).toHaveLength(3);
  expect(JSON.stringify([repository?.secrets, server.requests.map(({ body }) => body)])).not.toContain(token);
});

test("the lab's job starts a script that exists", () => {
  const [, script = ""] = /node project\/(\S+)/.exec(labWorkflow("tools/talos-chatops@main")) ?? [];
  expect(existsSync(script)).toBe(true);
});

test.each([
  { name: "a repository that exists", repository: "acme/home-ops", says: "acme/home-ops exists" },
  { name: "a token that couldn't delete it", scopes: ["repo", "workflow"], says: "lacks delete_repo" },
  { name: "an answer other than yes", answer: "", says: "the public repository alice/trial" },
])("writes nothing for $name", async ({ repository = "alice/trial", scopes, answer, says }) => {
  const { run, server } = await start({ scopes });

  expect(await run(repository, { answer })).toEqual({ exitCode: 2, output: expect.stringContaining(says) });
  expect(server.requests.filter(({ method }) => method !== "GET")).toEqual([]);
});

test("shows the request and the answer that failed, and cleans up", async () => {
  const { run, server, names, before } = await start();
  server.faults.add({ method: "POST", path: /registration-token/, fault: { kind: "status", status: 403 } });

  const { exitCode, output } = await run("lab/trial");
  expect(output).toMatch(
    /failed +start the nodes.*request: POST \S+registration-token\s+answer: 403 .*not run +run setup/s,
  );
  expect([exitCode, names()]).toEqual([1, before]);
});

test("cleans up after Ctrl-C, also after a second one", async () => {
  const { run, names, before } = await start();
  const onLine = (line: string, interrupt: () => void) => /^(passed|stopped)/.test(line) && interrupt();

  const { exitCode, output } = await run("alice/trial", { onLine });
  expect(output).toContain("stopped  start the nodes and the runner");
  expect([exitCode, names()]).toEqual([1, before]);
});

test("leaves a repository alone that has taken the name of its own", async () => {
  const { run, world, names } = await start();
  const onLine = (line: string, interrupt: () => void) => {
    const own = world.state.repositories.at(-1);
    if (!line.startsWith("passed") || !own) return;

    world.removeRepository(own);
    world.addRepository("alice/trial");
    interrupt();
  };

  expect((await run("alice/trial", { onLine })).output).toContain("another repository has its name now");
  expect(names()).toContain("alice/trial");
});
