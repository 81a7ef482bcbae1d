import { lstat, readFile, stat, symlink, writeFile } from "node:fs/promises";
import { delimiter, join } from "node:path";
import { expect, test } from "vitest";
import { parse, stringify } from "yaml";
import { withServer } from "../../src/adapters/kubernetes/connection/parse-kubeconfig.ts";
import { readKubeconfigFile } from "../../src/adapters/workspace/merge-kubeconfig.ts";
import { runCli } from "../support/run-cli.ts";
import { startCluster } from "../support/start-cluster.ts";
import { temporaryFolder } from "../support/temporary-folder.ts";

const foreign = `# my clusters
kind: Config
clusters: [{ name: main, cluster: { server: "https://work.example.com" } }]
users: [{ name: me, user: { exec: { command: login } } }]
contexts: [{ name: work, context: { cluster: main, user: me } }]
current-context: work
`;

test("kubeconfig keeps other clusters, and uses a node's address until the endpoint answers", async () => {
  const cluster = await startCluster({ nodes: [{ name: "m1", role: "controlplane" }] });
  const directory = await temporaryFolder();
  const nodes = { m1: { address: cluster.node("m1").address, role: "controlplane" } };
  const settings = stringify({ clusters: { main: { config: { base: "base" }, nodes } } });
  for (const [name, text] of Object.entries({ settings, foreign, talosconfig: cluster.talosconfig })) {
    await writeFile(join(directory, name), text);
  }
  const path = join(directory, "link");
  await symlink("foreign", path);
  const environment = { TALOSCONFIG: "talosconfig", KUBECONFIG: `link${delimiter}second` };
  const run = (line: string) => runCli([...line.split(" "), "--config", "settings"], { directory, environment });
  const withOwn = (server: unknown) => ({
    clusters: [...parse(foreign).clusters, { name: "main-1", cluster: { server } }],
    users: [...parse(foreign).users, { name: "admin@main-1" }],
    "current-context": "admin@main-1",
  });

  cluster.view.kubernetesEndpoint = "https://127.0.0.1:1";
  const first = await run("kubeconfig");
  expect(first).toMatchObject({ code: 0, stderr: "", stdout: expect.stringContaining("https://127.0.0.1:1 ") });
  const saved = parse(await readFile(path, "utf8"));
  expect(saved).toMatchObject(withOwn(cluster.kubernetes.servers[0]));
  expect(first.stdout).not.toContain(saved.users[1].user["client-key-data"]);
  expect(await readFile(`${path}.backup`, "utf8")).toBe(foreign);
  for (const file of [path, `${path}.backup`]) expect((await stat(file)).mode & 0o777).toBe(0o600);
  expect((await lstat(path)).isSymbolicLink()).toBe(true);

  cluster.view.kubernetesEndpoint = String(cluster.kubernetes.endpoint);
  expect(await run("bootstrap kubeconfig --yes --confirm main")).toMatchObject({ code: 0 });
  expect(parse(await readFile(path, "utf8"))).toMatchObject(withOwn(cluster.kubernetes.endpoint));
  expect(await run("kubeconfig -o main.age")).toMatchObject({ code: 0 });
  expect(parse((await run("kubeconfig -o -")).stdout)).toMatchObject({ "current-context": "admin@main" });
});

test.each(["clusters: [", "context: main\ncontexts: { main: {} }", "notes"])(
  "kubeconfig doesn't overwrite %j",
  async (text) => {
    const path = join(await temporaryFolder(), "config");
    await writeFile(path, text);
    await expect(readKubeconfigFile(path)).rejects.toMatchObject({ code: "input_invalid" });
  },
);

test("withServer() drops a program that a node has put into the kubeconfig", () => {
  expect(parse(withServer(foreign, "https://node")).users).toEqual([{ name: "me", user: {} }]);
});
