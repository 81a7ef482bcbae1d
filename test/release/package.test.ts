/** The npm package, installed in an empty folder. */

import { spawn } from "node:child_process";
import { cp, mkdtemp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { delimiter, dirname, join, resolve } from "node:path";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { parse } from "yaml";
import packageJson from "../../package.json" with { type: "json" };
import lockFile from "../../package-lock.json" with { type: "json" };
import { startExampleCluster } from "../../playground/example-cluster.ts";
import { loopbackFlag } from "../../simulators/process/spawn-node.ts";
import { bundles } from "../support/bundles.ts";
import { cloneExample, cloneForSetup } from "../support/clone-for-setup.ts";
import { exampleRepository } from "../support/example-repository.ts";
import { calm, startTestGitHub } from "../support/github.ts";
import { readFolder } from "../support/render-repository.ts";
import { runScript } from "../support/run-script.ts";
import { temporaryFolder } from "../support/temporary-folder.ts";
import { watchCluster } from "../support/watch-cluster.ts";

const folder = await mkdtemp(join(tmpdir(), "talos-chatops-"));
const modules = join(folder, "empty/node_modules");
const quiet = (code: number, text: string) => ({ code, stdout: expect.stringContaining(text), stderr: "" });

beforeAll(async () => {
  for (const path of [
    "package.json",
    "README.md",
    "LICENSE",
    ".gitignore",
    ".dockerignore",
    "deploy",
    "src/cli",
    "scripts",
  ]) {
    await cp(path, join(folder, "clone", path), { recursive: true });
  }
  await cp(bundles, join(folder, "clone/dist"), { recursive: true });
  const { jobs } = parse(await readFile(".github/workflows/release.yaml", "utf8"));
  const pack = jobs.npm.steps.find((step: { name?: string }) => step.name === "Pack").run;
  const script = `(cd clone; ${pack}); mv clone/*.tgz .; rm -r clone; npm install --prefix empty ./*.tgz`;
  const offline = { npm_config_offline: "true", npm_config_update_notifier: "false", npm_config_loglevel: "warn" };
  expect(await runScript(script, folder, offline)).toEqual(quiet(0, "added 1 package"));
});

afterAll(() => rm(folder, { recursive: true, force: true }));

test.each(["action", "bot", "cli"])("a production audit sees every package in dist/%s", async (name) => {
  const shipped = Object.entries(lockFile.packages)
    .filter(([, entry]) => !("dev" in entry))
    .map(([path, { version }]) => `${path.split("node_modules/").at(-1)} ${version}`);
  const licences = await readFile(join(bundles, name, "THIRD_PARTY_LICENSES.txt"), "utf8");
  const bundled = licences.match(/^\S+ \d+\.\d+\.\S+(?= \()/gm);

  expect(bundled?.filter((one) => !shipped.includes(one))).toEqual([]);
});

describe("the npm package", () => {
  test("has only the files that a user needs, and no dependencies", async () => {
    const paths = Object.keys(readFolder(join(modules, "talos-chatops")));
    expect(new Set(paths.map((path) => path.split("/", 2).join("/")))).toEqual(
      new Set([
        "LICENSE",
        "README.md",
        "package.json",
        "deploy/Dockerfile",
        "deploy/compose",
        "dist/bot",
        "dist/cli",
        "src/cli",
      ]),
    );
    expect(await readdir(join(modules, "talos-chatops"))).toContain(".dockerignore");
    expect(await readdir(modules)).toEqual([".bin", ".package-lock.json", "talos-chatops"]);
  });

  test.each(Object.keys(packageJson.bin))("installs the command %s", async (name) => {
    expect(await runScript(`.bin/${name} --version`, modules, { HOME: folder })).toEqual(quiet(0, packageJson.version));
  });

  test("starts the bot as setup prints it, and without an argument", async () => {
    const { setup, merge, root, environment } = await cloneExample();
    await setup("--bot new --yes");
    merge();
    const variables = { ...environment, PATH: [dirname(process.execPath), process.env["PATH"]].join(delimiter) };
    const { stdout } = await runScript(`${modules}/.bin/talos-chatops setup --yes`, root, variables);
    const printed = stdout.split("\n").find((line) => line.includes("dist/bot/index.mjs"));
    expect(printed).toContain(modules);

    for (const command of [printed, `${modules}/.bin/talos-chatops-bot`]) {
      const bot = spawn("sh", ["-c", `exec ${command}`], { env: { PATH: variables.PATH, HOME: root, PORT: "0" } });
      onTestFinished(() => void bot.kill());
      let log = "";
      bot.stdout.on("data", (chunk) => {
        log += chunk;
      });
      await expect.poll(() => log).toContain('"repository":"acme/lab"');
    }
  });
});

describe("the installed CLI", () => {
  const cli = (line: string, root: string, variables = {}) =>
    runScript(`"${process.execPath}" "${loopbackFlag}" "${modules}/.bin/talos-chatops" ${line}`, root, variables);

  test("renders Jinja templates", async () => {
    const { root } = await exampleRepository("talos-v1.11");
    expect(await cli("render talos-m01", root)).toMatchObject({
      code: 0,
      stdout: expect.stringContaining("talos-m01"),
    });
  });

  test("decrypts SOPS files, then renders, compares and applies a change", async () => {
    const root = await temporaryFolder({
      ...readFolder("examples/topf"),
      ".github/talos-chatops.yaml":
        "clusters: { main: { config: { topf: talos/topf.yaml }, operations: { stabilization: 0s } } }",
    });
    const secrets = resolve("examples/secrets");
    const { simulated } = await startExampleCluster({ root, secrets, speed: 1000, ...calm });
    onTestFinished(watchCluster(simulated));
    const variables = { TALOSCONFIG: join(root, "talosconfig"), SOPS_AGE_KEY_FILE: join(secrets, "age.txt") };
    await writeFile(variables.TALOSCONFIG, simulated.talosconfig);
    await writeFile(
      join(root, "talos/all/90.yaml"),
      "apiVersion: v1alpha1\nkind: KubeNodeConfig\nlabels: { rack: r7 }",
    );
    expect(await cli("render worker-1", root, variables)).toMatchObject({
      code: 0,
      stdout: expect.stringContaining("rack: r7"),
    });
    expect(await cli("diff worker-1", root, variables)).toEqual(quiet(2, "rack: r7"));
    expect(await cli("apply worker-1 --yes", root, variables)).toMatchObject({ code: 0 });
    expect(await cli("diff worker-1", root, variables)).toMatchObject({ code: 0 });
  });

  test("sets up a repository with the packaged workflows", async () => {
    const github = await startTestGitHub({ files: readFolder("examples/topf") });
    const { root, environment, merge } = await cloneForSetup(github);
    const { GITHUB_API_URL, GITHUB_TOKEN } = environment;
    const line = "setup --runner none --yes --action tools/talos-chatops@main";
    expect(await cli(line, root, { GITHUB_API_URL, GITHUB_TOKEN })).toMatchObject({ code: 0 });
    expect(merge()[".github/workflows/talos-diff.yaml"]).toContain("uses: tools/talos-chatops@");
  });
});
