/** Commands that use no secret store, on a cluster whose names came from one. */
import { cp, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { startExampleCluster } from "../../playground/example-cluster.ts";
import { callCli } from "../support/call-cli.ts";
import { editFile, exampleRepository } from "../support/example-repository.ts";
import { saveTalosconfig } from "../support/save-talosconfig.ts";
import { temporaryFolder } from "../support/temporary-folder.ts";
import { watchCluster } from "../support/watch-cluster.ts";

const secrets = {
  HOST_1: "zeus.plum.example",
  HOST_2: "Hera",
  NEW: "plum",
  DOMAIN: "quince.example",
  NAMESPACE: "medlar",
  WORD: "worker",
  APP: "damson-7",
  VIP: "192.168.42.177",
};
const anySecret = /zeus|plum|hera|quince|medlar|damson|42\.177/i;
const base = "kubernetes/talos/machineconfig.yaml.j2";
const manifest = `
  inlineManifests:
    - name: apps
      contents: |
        apiVersion: v1
        kind: ConfigMap
        metadata:
          name: app-ak://talos/APP
          namespace: ak://talos/NAMESPACE
        ---
        { apiVersion: v1, kind: ConfigMap, metadata: { name: ak://talos/WORD } }`;

async function startCluster({ inBase = manifest, inNode2 = "" } = {}) {
  const { root } = await exampleRepository("talos-v1.13");
  const folder = await temporaryFolder();
  await cp("examples/secrets", folder, { recursive: true });
  const values = JSON.parse(await readFile(join(folder, "talos.json"), "utf8"));
  await writeFile(join(folder, "talos.json"), JSON.stringify({ ...values, ...secrets }));
  await editFile(join(root, "..", "secrets.json"), (text) =>
    text.replace('{"talos":{', `{"talos":{${JSON.stringify(secrets).slice(1, -1)},`),
  );

  const edit = (path: string, from: string, to: string) => editFile(join(root, path), (text) => text.replace(from, to));
  const setHostname = (node: string, to: string) =>
    edit(`kubernetes/talos/nodes/${node}.yaml.j2`, `hostname: ${node}`, `hostname: ${to}`);
  await setHostname("k8s-1", "ak://talos/HOST_1");
  await setHostname("k8s-2", "ak://talos/HOST_2");
  await setHostname("k8s-3", "k8s-3.ak://talos/DOMAIN");
  await edit(base, "  kubelet:\n", "  kubelet:\n    registerWithFQDN: true\n");
  if (inBase) await edit(base, "  clusterName: main", `  clusterName: main${inBase}`);
  if (inNode2) await edit("kubernetes/talos/nodes/k8s-2.yaml.j2", "machine:\n", `cluster:${inNode2}\nmachine:\n`);
  const vip = "---\napiVersion: v1alpha1\nkind: Layer2VIPConfig\nname: ak://talos/VIP\nlink: bond0\n---";
  await edit("kubernetes/talos/nodes/k8s-1.yaml.j2", "\n---", `\n${vip}`);
  await edit(base, "https://192.168.42.120:6443", "https://ak://talos/VIP:6443");
  const check = "{ apiVersion: v1, kind: Pod, expr: \"object.metadata.namespace == 'kube-system'\" }";
  await edit(".github/talos-chatops.yaml", "  main:\n", `  main:\n    checks: [${check}]\n`);

  const { signal } = new AbortController();
  const { simulated: cluster } = await startExampleCluster({ root, secrets: folder, speed: 100, signal });
  onTestFinished(watchCluster(cluster));
  const addPod = (namespace: string, name: string) => {
    cluster.kubernetes?.apply({ apiVersion: "v1", kind: "Namespace", metadata: { name: namespace } });
    const spec = { nodeName: "zeus.plum.example", containers: [{ name: "app", image: "example.org/app:1" }] };
    cluster.kubernetes?.apply({
      apiVersion: "v1",
      kind: "Pod",
      metadata: { namespace, name, labels: { role: "worker" } },
      spec,
    });
  };
  addPod("medlar", "app-damson-7-0");
  addPod("media", "jellyfin-0");

  const reach = await saveTalosconfig(root, cluster.talosconfig);
  const run = async (...commands: string[]) => {
    const runs = await Promise.all(commands.map((command) => callCli([...command.split(" "), ...reach])));
    return runs.map(({ stdout, stderr }) => stdout + stderr).join("\n");
  };
  return { cluster, root, edit, run };
}

const reports = ["status", "health", "health --json", "etcd status", "reboot k8s-1 --dry-run", "reset k8s-1 --dry-run"];

describe("names from a secret store", () => {
  it("are hidden, and other names stay readable", async () => {
    const { cluster, run } = await startCluster();
    cluster.kubernetes?.setNeverReady("k8s-3.quince.example");
    await expect.poll(() => cluster.node("k8s-3").machine.nodeReady).toBe(false);

    const text = await run(...reports);
    expect(text).not.toMatch(anySecret);
    expect(text).toContain("media/jellyfin-0");
    expect(text).toContain("<secret>/<secret>-0");
    expect(text).toMatch(/k8s-3 is not ready/);
    expect(text).toContain('"role": "worker"');
  });

  it("are hidden for a machine that is down", async () => {
    const { cluster, edit, run } = await startCluster();
    cluster.node("k8s-2").cutPower();
    // The settings no longer lead to the machine, so that etcd and Kubernetes are the only source of its name.
    await edit("kubernetes/talos/nodes/k8s-2.yaml.j2", "192.168.42.12/24", "192.168.42.19/24");

    const text = await run(...reports);
    expect(text).not.toMatch(anySecret);
    expect(text).toMatch(/<secret> +[0-9a-f]{16}|<secret> \([0-9a-f]+\)/);
  });

  it("are hidden in a manifest with more documents than a config may have", async () => {
    const { run } = await startCluster({ inBase: manifest + "\n        ---".repeat(1100) });

    const text = await run("reboot k8s-1 --dry-run");
    expect(text).not.toMatch(anySecret);
    expect(text).toContain("media/jellyfin-0");
  });

  it.each([
    { name: "can't be parsed", inBase: manifest.replace("        ---", "          labels: !tag {}\n$&") },
    { name: "is only on a machine that is down", inBase: "", inNode2: manifest },
  ])("are hidden with all other object names if a manifest $name", async (manifests) => {
    const { cluster, run } = await startCluster(manifests);
    cluster.node("k8s-2").cutPower();

    const text = await run("reboot k8s-1 --dry-run");
    expect(text).not.toMatch(anySecret);
    expect(text).not.toContain("jellyfin");
    expect(text).toContain("details withheld");
  });

  it("are hidden in Talos' reason why etcd is down", async () => {
    const { cluster, run } = await startCluster();
    const { machine } = cluster.node("k8s-3");
    machine.setService("etcd", "Failed", undefined, "failed to pull image: lookup zeus.plum.example: no such host");
    machine.etcdProcess.failed = true;

    const text = (await run("etcd status --json")) + (await run("status --json"));
    expect(text).not.toMatch(anySecret);
    expect(text).toContain("failed to pull image");
  });

  it("are hidden in the plans that install a machine", async () => {
    const { cluster, edit, run } = await startCluster();
    const node = cluster.node("k8s-1");
    node.swapMachine();
    await node.until(({ apiUp }) => apiUp);
    await node.settled();
    // The plan looks the image up, so its registry is a port on which nothing listens.
    await edit(base, "factory.talos.dev", "127.0.0.1:1");
    const settings = `    maintenanceAddresses: { k8s-1: "${node.endpoint}" }\n`;
    await edit(".github/talos-chatops.yaml", "  main:\n", `$&${settings}`);

    const text = await run("join k8s-1 --dry-run", "replace k8s-1 --dry-run");
    expect(text).not.toMatch(anySecret);
    expect(text).toContain("installs Talos");
    expect(text).toContain("Deletes the Kubernetes Node <secret>");
  });

  it("are hidden if the operation itself gives a node its hostname", async () => {
    const { cluster, edit, run } = await startCluster();
    await edit("kubernetes/talos/nodes/gpu-1.yaml.j2", "hostname: gpu-1", "hostname: ak://talos/NEW");
    await edit(".github/talos-chatops.yaml", "object.metadata.namespace == 'kube-system'", "true");

    const text = await run("apply gpu-1 --yes --allow identity");
    expect(cluster.node("gpu-1").machine.hostname).toBe("gpu-1");
    expect(text + (await run("history"))).not.toMatch(anySecret);
    expect(text).toContain("from gpu-1 to <secret>");
  });

  it("are hidden if the talosconfig can't read the configs", async () => {
    const { cluster, run, root } = await startCluster();
    await saveTalosconfig(root, cluster.createTalosconfig({ roles: ["os:reader"] }));

    const text = await run("status", "etcd status");
    expect(text).not.toMatch(anySecret);
    expect(text).toContain("virtual IP <secret>");
  });

  it("aren't confirmed by a guess in the name of an invalid node", async () => {
    const { root, run } = await startCluster();
    await writeFile(join(root, "kubernetes/talos/nodes/app-damson-7-0.yaml.j2"), "machine: {}\n");
    expect(await run("status")).toMatch(/^ +app-damson-7-0 +invalid/m);
  });

  it("are hidden in an error from Kubernetes, and so are the tokens in its URLs", async () => {
    const { cluster, run } = await startCluster();
    const message = 'Post "https://a.test/b?c=plum", https://a.test/b#plum https://a.test/b;plum';
    cluster.kubernetes?.addFault({ kind: "error", code: 403, reason: "Forbidden", message });

    const text = await run(...reports, "history");
    expect(text).not.toMatch(anySecret);
    expect(text).toContain("https://a.test/b;<omitted>");
  });

  it.each([
    { name: "their references have left Git", from: manifest, to: "" },
    { name: "the configs can't be rendered", from: "  clusterName: main", to: "  clusterName: [main" },
  ])("are hidden if $name", async ({ from, to }) => {
    const { edit, run } = await startCluster();
    await edit(base, from, to);

    const text = await run(...reports);
    expect(text).not.toMatch(anySecret);
    expect(text).toContain("media/jellyfin-0");
  });
});
