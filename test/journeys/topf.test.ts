import { appendFile, readFile, writeFile } from "node:fs/promises";
import { join, resolve } from "node:path";
import { describe, expect, onTestFinished, test } from "vitest";
import { startExampleCluster } from "../../playground/example-cluster.ts";
import { pullRequestEvent } from "../../simulators/github/event-payloads.ts";
import { runAction } from "../../simulators/runner/run-action.ts";
import { defaultInputs } from "../support/action-scene.ts";
import { bundles } from "../support/bundles.ts";
import { editFile } from "../support/example-repository.ts";
import { allPermissions, startTestGitHub } from "../support/github.ts";
import { readFolder } from "../support/render-repository.ts";
import { runCli } from "../support/run-cli.ts";
import { temporaryFolder } from "../support/temporary-folder.ts";
import { watchCluster } from "../support/watch-cluster.ts";

const example = readFolder("examples/topf");
const settings = ".github/talos-chatops.yaml";
const main = "clusters:\n  main:\n    operations: { stabilization: 0s }\n    config: { topf: talos/topf.yaml }\n";
const password = "example-Pull-7c1e94d2";

async function start(changes = {}) {
  const root = await temporaryFolder({ ...example, [settings]: main, ...changes });
  const [secrets, { signal }] = [resolve("examples/secrets"), new AbortController()];
  const { simulated: cluster } = await startExampleCluster({ root, secrets, speed: 1000, signal });
  onTestFinished(watchCluster(cluster));
  const environment = {
    HOME: root,
    TALOSCONFIG: join(root, "talosconfig"),
    SOPS_AGE_KEY_FILE: join(secrets, "age.txt"),
  };
  await writeFile(environment.TALOSCONFIG, cluster.talosconfig);
  return {
    cluster,
    at: (path: string) => join(root, path),
    run: (line: string) => runCli(line.split(" "), { directory: root, environment }),
  };
}

const ending = (code: number, text: string) => ({ code, stdout: expect.stringContaining(text) });

describe("a topf repository", () => {
  test("needs no key for init and for an offline diff of a changed secret", async () => {
    const directory = await temporaryFolder(example);
    const init = await runCli(["init", "--json", "--root", "."], { directory });
    expect(JSON.parse(init.stdout)).toMatchObject({ complete: true, clusters: [{ notes: [] }] });
    await editFile(join(directory, "talos/values.sops.yaml"), (text) => text.replace("data:", "data:AAAA"));
    expect(await runCli(["diff", "--base", resolve("examples/topf")], { directory })).toMatchObject(
      ending(2, "+password: <encrypted "),
    );
  });

  test("shows no diff on Talos 1.15, with or without Flannel's generated health port", async () => {
    const topf = example["talos/topf.yaml"]?.replace(/^talosVersion: .*/m, "talosVersion: v1.15.0");
    const { cluster, at, run } = await start({ "talos/topf.yaml": topf });
    const { machine } = cluster.node("cp-1");
    const port = "healthzPort: 8081\n";
    const generated = Buffer.from(machine.activeConfig ?? []).toString();
    expect(generated).toContain(port);
    expect((await run("diff")).code).toBe(0);

    machine.setConfig(Buffer.from(generated.replace(port, "")));
    expect((await run("diff")).code).toBe(0);

    await writeFile(at("talos/control-plane/90.yaml"), `apiVersion: v1alpha1\nkind: KubeFlannelCNIConfig\n${port}`);
    expect(await run("diff cp-1")).toMatchObject(ending(2, "+healthzPort: 8081"));
  });

  test("gets a plan comment from the pull request's own SOPS files, without their secrets", async () => {
    const { cluster } = await start();
    const { world, repository, server } = await startTestGitHub({ files: { ...example, [settings]: main } });
    world.push(repository, "change", {
      "talos/new.sops.yaml": example["talos/values.sops.yaml"] ?? "",
      "talos/all/90.yaml.tpl": `apiVersion: v1alpha1
kind: KubeNodeConfig
labels: { a: x{{ .Data.registryPassword }}, b: "ref+sops://new.sops.yaml#/registry/password" }`,
    });
    world.setRole(repository, "alice", "write");
    const issue = world.openPullRequest({ base: repository, branch: "change", author: "alice" });
    const origin = { repository, apiUrl: server.url, sender: world.addUser("alice") };
    const token = world.addWorkflowToken(repository, allPermissions).value;
    await runAction({
      main: join(bundles, "action/index.mjs"),
      event: pullRequestEvent(origin, { issue, action: "opened" }),
      repository: "acme/home-ops",
      apiUrl: server.url,
      inputs: { ...defaultInputs(), "github-token": token, talosconfig: cluster.talosconfig },
      environment: { SOPS_AGE_KEY: await readFile("examples/secrets/age.txt", "utf8") },
    });
    expect(issue.comments[0]?.body).toMatch(/a: x<secret .*\n.*b: <secret /);
    expect(issue.comments[0]?.body).not.toContain(password);
  });

  test("keeps the form of the running Talos until sync upgrades the node", async () => {
    const install = "talos/all/10-install.yaml.tpl";
    const { at, run } = await start({
      "talos/topf.yaml": example["talos/topf.yaml"]?.replace("v1.14.1", "v1.13.9"),
      [install]: "machine: { install: { disk: /dev/nvme0n1 } }",
      "talos/control-plane/20-scheduling.yaml": "",
      "talos/node/worker-1/10-labels.yaml": "",
    });
    const diff = () => run("diff worker-1");
    const notes = () => run("diff worker-1 --json");
    await editFile(at("talos/topf.yaml"), (text) => text.replace("v1.13.9", "v1.14.1"));
    expect(await notes()).toMatchObject(ending(2, "patches_outdated"));
    await editFile(
      at(install),
      (old) =>
        `{{ if semverCompare "<1.14" .Node.RuntimeData.TalosVersion }}${old}{{ else }}${example[install]}{{ end }}`,
    );
    expect(await diff()).toMatchObject({ code: 2, stdout: expect.not.stringContaining("KubeletConfig") });
    await editFile(at(install), () => example[install] ?? "");
    expect(await notes()).toMatchObject(ending(2, "patches_need_upgrade"));
    await appendFile(at(settings), "    onMerge: sync");
    expect(await notes()).toMatchObject({ code: 2, stdout: expect.not.stringContaining("patches_need_upgrade") });
    expect(await run("apply worker-1 --yes")).toMatchObject({ code: 1 });
    expect(await run("sync worker-1 --yes")).toMatchObject(ending(0, "KubeletConfig"));
    expect(await diff()).toMatchObject({ code: 0 });
  });

  test("bootstraps its encrypted Secrets", async () => {
    const { run, cluster } = await start();
    expect(await run("bootstrap resources --yes --confirm main")).toMatchObject({ code: 0 });
    expect(cluster.kubernetes.get("secrets", "dns-token", "kube-system")).toMatchObject({
      data: { token: btoa("example-Dns-51b0e7aa") },
    });
  });
});
