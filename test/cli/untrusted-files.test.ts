import { execFileSync } from "node:child_process";
import { chmodSync, existsSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, onTestFinished, test } from "vitest";
import { openWorkspace } from "../../src/adapters/workspace/open-workspace.ts";
import { chooseCluster } from "../../src/desired/cluster/choose-cluster.ts";
import { readSettings } from "../../src/desired/settings/read-settings.ts";
import { openCluster } from "../../src/open-cluster.ts";
import { callCli } from "../support/call-cli.ts";
import { startCliScene } from "../support/cli-scene.ts";
import { editFile } from "../support/example-repository.ts";
import { emptyJournal, pausedFor } from "../support/journals.ts";
import { readFolder } from "../support/render-repository.ts";
import { runCli } from "../support/run-cli.ts";
import { temporaryFolder } from "../support/temporary-folder.ts";

async function commit(files: Readonly<Record<string, string>>) {
  return commitFolder(await temporaryFolder(files));
}

function commitFolder(root: string) {
  const git = (line: string) =>
    execFileSync("git", ["-c", "user.name=a", "-c", "user.email=a@example.com", ...line.split(" ")], { cwd: root });
  for (const line of ["init -q -b main", "add -A", "commit -qm first"]) git(line);
  return { root, git };
}

describe("talos-chatops init", () => {
  const token = "canary.0123456789abcdef";
  const exported = `export JOIN_TOKEN=${token}\n`;
  const templates = Object.entries(readFolder("examples/talos-v1.11"))
    .filter(([path]) => /^talos\/(nodes|machine)/.test(path))
    .map(([path, text]) => [path, text.replace("ak://talos/MACHINE_TOKEN", "{{ ENV.JOIN_TOKEN }}")]);
  const script = `#!/bin/bash
source ./secrets.sh
talosctl machineconfig patch <(minijinja-cli --env talos/machineconfig.yaml.j2) -p @<(minijinja-cli --env talos/nodes/$1.yaml.j2) | talosctl apply-config -n $1 -f /dev/stdin
`;
  const files = { ...Object.fromEntries(templates), "apply.sh": script };
  const propose = async (root: string) => (await runCli(["init", "--dry-run", "--root", root])).stdout;

  test.each([
    { name: "no ignored file", more: { ".gitignore": "secrets.sh\n" }, isCopied: false },
    { name: "no untracked file", more: {}, isCopied: false },
    { name: "no local edit", more: { "secrets.sh": "export JOIN_TOKEN=fill-in\n" }, isCopied: false },
    { name: "a committed file", more: { "secrets.sh": exported }, isCopied: true },
  ])("takes values from $name", async ({ more, isCopied }) => {
    const { root } = await commit({ ...files, ...more });
    writeFileSync(join(root, "secrets.sh"), exported);

    const text = await propose(root);
    expect(text).toContain("JOIN_TOKEN");
    expect(text.includes(token)).toBe(isCopied);
  });

  test("lists the edited and new files that it ignores, if they could change the settings", async () => {
    const { root } = await commit({
      ...files,
      ".gitignore": "local.sh\n",
      "app.yaml": "replicas: 1\n",
      "dos.sh": "a\n",
    });
    const unstaged = {
      "apply.sh": `${script}echo done\n`,
      "talos/gpu.yaml": "machine:\n  sysctls: { a: b }\n",
      "talos/secrets.yaml": "trustdinfo:\n  token: a\n",
      "local.sh": exported,
      "app.yaml": "replicas: 2\n",
      "dos.sh": "a\r\n",
    };
    for (const [path, text] of Object.entries(unstaged)) writeFileSync(join(root, path), text);

    const { warnings } = JSON.parse((await callCli(["init", "--dry-run", "--json", "--root", root])).stdout);
    expect(warnings).toContainEqual(
      expect.objectContaining({
        code: "file_unstaged",
        message: expect.stringMatching(/ in apply.sh, talos.gpu.yaml$/),
      }),
    );
  });

  test("follows no link to an ignored file", async () => {
    const { root, git } = await commit({ ...files, ".gitignore": "local.sh\n", "local.sh": exported });
    symlinkSync("local.sh", join(root, "secrets.sh"));
    git("add secrets.sh");
    expect(await propose(root)).toMatch(/JOIN_TOKEN:(?!.*canary)/);
  });
});

test("the CLI doesn't trust a Git repository that a branch has committed as plain files", async () => {
  const marker = join(await temporaryFolder(), "ran");
  const read = (path: string) => readFileSync(`examples/talos-v1.11/${path}`, "utf8");
  const program = `commands: { ak: [/bin/sh, -c, ": > ${marker}"] }`;
  const files = Object.entries({
    ...readFolder("examples/talos-v1.11"),
    ".github/talos-chatops.yaml": read(".github/talos-chatops.yaml").replace(/akeyless:.*/, program),
    ".minijinja.toml": read(".minijinja.toml"),
    HEAD: "ref: refs/heads/main\n",
    "objects/keep": "",
    "refs/keep": "",
  });
  const { root, git } = await commit(Object.fromEntries(files.map(([path, text]) => [`cluster/${path}`, text])));
  git("branch -m stranger");

  const { stdout } = await runCli(["render", "talos-m01", "--json"], { directory: join(root, "cluster") });
  expect(existsSync(marker)).toBe(false);
  expect(JSON.parse(stdout).error).toMatchObject({ code: "input_invalid", hint: expect.stringContaining("git fsck") });
});

describe("the CLI on another branch", () => {
  const settings = ".github/talos-chatops.yaml";
  const trusted = "commands: { ak: [/bin/sh, store.sh] }";

  async function checkOut(path: string, edit: (text: string) => string, commands = trusted) {
    const marker = join(await temporaryFolder(), "ran");
    const text = readFileSync(`examples/talos-v1.11/${settings}`, "utf8").replace(/akeyless:.*/, commands);
    const { root, git } = await commit({
      ...readFolder("examples/talos-v1.11"),
      [settings]: text,
      ".minijinja.toml": readFileSync("examples/talos-v1.11/.minijinja.toml", "utf8"),
      "store.sh": `: > ${marker}\n`,
      "tools/git": "#!/bin/sh\n",
      "tools/recipe": "",
    });
    git("checkout -qb stranger");
    await editFile(join(root, path), edit);
    chmodSync(join(root, "tools/git"), 0o755);
    git("commit -qam change");

    const run = async (line: string, folderInPath = "/nonexistent") => {
      const environment = { PATH: `${folderInPath.replace("ROOT", root)}:${process.env["PATH"]}` };
      const { stdout } = await runCli([...line.split(" "), "--root", root, "--json"], { directory: root, environment });
      const ran = existsSync(marker) || existsSync(join(root, "ran"));
      return { asks: /"confirmation_missing".*--trust-branch/s.test(stdout), ran };
    };
    return Object.assign(run, { git });
  }

  const program = (text: string) => text.replace("store.sh", '-c, ": > ran"');
  const host = (text: string) => text.replace(trusted, "akeyless: { gateway: https://127.0.0.1:1 }");
  const job = (text: string) => `${text}    jobs: [{ file: store.sh, when: before }]\n`;
  const padded = (text: string) => text + "#".repeat(5_000_000);
  const comment = (text: string) => `${text}# changed\n`;

  test.each([
    { name: "a program", path: settings, edit: program, line: "render talos-m01" },
    { name: "a program", path: settings, edit: program, line: "diff" },
    { name: "a program", path: settings, edit: program, line: "apply all --yes" },
    { name: "a host", path: settings, edit: host, line: "render talos-m01" },
    { name: "a Job", path: settings, edit: job, line: "reboot talos-m01 --yes" },
    { name: "a script too large to read", path: "store.sh", edit: padded, line: "render talos-m01" },
    { name: "a helmfile", path: "tools/recipe", edit: comment, line: "bootstrap --dry-run" },
    { name: "a script", path: "store.sh", edit: comment, line: "render talos-m01" },
  ])("asks before $line uses $name of that branch", async ({ path, edit, line }) => {
    expect(await (await checkOut(path, edit))(line)).toEqual({ asks: true, ran: false });
  });

  test.each([
    { edit: comment, line: "render talos-m01", ran: true },
    { edit: program, line: "render talos-m01 --trust-branch", ran: true },
    { edit: program, line: "diff --base main", ran: false },
  ])("doesn't ask for $line", async ({ edit, line, ran }) => {
    expect(await (await checkOut(settings, edit))(line)).toEqual({ asks: false, ran });
  });

  test.each(["master", "trunk"])("doesn't take a fork's branch main for the default branch %s", async (name) => {
    const run = await checkOut(settings, program);
    for (const line of [`update-ref refs/remotes/origin/${name} main`, `branch -m main ${name}`, "branch -m main"]) {
      run.git(line);
    }
    expect(await run("render talos-m01")).toEqual({ asks: true, ran: false });
  });

  test("doesn't take a pushed branch main for the default branch", async () => {
    const run = await checkOut(settings, program);
    run.git("update-ref refs/remotes/origin/trunk main");
    for (const line of ["branch -m main trunk", "branch -m main", "update-ref refs/remotes/origin/main main"]) {
      run.git(line);
    }
    expect(await run("render talos-m01")).toEqual({ asks: true, ran: false });
  });

  const attack = (text: string) => `${text}: > ran\n`;

  test.each([
    { line: "render talos-m01", ran: false },
    { line: "render talos-m01 --trust-branch", ran: true },
  ])("lets an unchanged program find the branch's file in $line: $ran", async ({ line, ran }) => {
    const run = await checkOut("tools/recipe", attack, 'commands: { ak: [/bin/sh, -c, ". ./t*/r*"] }');
    expect(await run(line)).toEqual({ asks: false, ran });
  });

  test.each(["tools", "ROOT/tools"])("doesn't run the branch's git from %s in PATH", async (folder) => {
    const run = await checkOut("tools/git", attack, "commands: { ak: [/bin/true] }");
    expect(await run("render talos-m01", folder)).toEqual({ asks: false, ran: false });
  });
});

test("continue asks before it resumes a bootstrap with the working tree of another branch", async () => {
  const { root, reach } = await startCliScene();
  const { signal } = new AbortController();
  const files = await openWorkspace(root);
  const cluster = chooseCluster(await readSettings(files, { signal }), {});
  const folders = { root, currentFolder: root, temporaryFolder: await temporaryFolder() };
  const options = { ...folders, talosconfig: { path: reach.at(-1) }, environment: process.env, signal };
  const { write, close } = await openCluster(cluster, files, options);
  onTestFinished(close);
  const lock = await write.lock.acquire({ name: "ann", identity: "laptop" }, { signal });
  const header = { id: "1", command: "bootstrap", cluster: "main", revision: files.revision, requester: "ann" };
  const state = { startedAt: 1, status: pausedFor("waiting"), digest: "d", digestParts: {}, nodes: [] };
  await lock.release({ keep: { ...emptyJournal, ...header, ...state } });

  commitFolder(root).git("checkout -qb stranger");
  await editFile(join(root, ".github/talos-chatops.yaml"), (text) => `${text}# changed\n`);

  const { stdout } = await callCli(["continue", "--yes", "--json", ...reach]);
  expect(stdout).toMatch(/"confirmation_missing".*--trust-branch/s);
});
