/** Both kinds of repository go to Talos 1.15, and one goes on to the simulator's made-up 1.16. */
import { writeFile } from "node:fs/promises";
import { join, resolve } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { startExampleCluster } from "../../playground/example-cluster.ts";
import { raise } from "../support/cli-scene.ts";
import { editFile, exampleRepository } from "../support/example-repository.ts";
import { readFolder } from "../support/render-repository.ts";
import { runCli } from "../support/run-cli.ts";
import { temporaryFolder } from "../support/temporary-folder.ts";
import { watchCluster } from "../support/watch-cluster.ts";

async function start(root: string) {
  const [secrets, { signal }] = [resolve("examples/secrets"), new AbortController()];
  const { simulated: cluster } = await startExampleCluster({ root, secrets, speed: 1000, signal });
  onTestFinished(watchCluster(cluster));
  const environment = {
    HOME: root,
    TALOSCONFIG: join(root, "talosconfig"),
    SOPS_AGE_KEY_FILE: join(secrets, "age.txt"),
  };
  await writeFile(environment.TALOSCONFIG, cluster.talosconfig);

  /** Runs a command, expects its exit code, and counts the nodes that have rebooted. No node may reboot twice. */
  return async (line: string, code = 0) => {
    const boots = cluster.nodes.map(({ machine }) => machine.bootId);
    const earlierWrites = cluster.writes().length;
    const result = await runCli(line.split(" "), { directory: root, environment });
    const output = result.stdout + result.stderr;
    expect(result.code, output).toBe(code);

    const reboots = cluster
      .writes()
      .slice(earlierWrites)
      .flatMap(({ method, node }) => (method === "Reboot" ? [node] : []));
    expect(reboots).toEqual([...new Set(reboots)]);
    return {
      output,
      stdout: result.stdout,
      rebooted: cluster.nodes.filter(({ machine }) => !boots.includes(machine.bootId)).length,
    };
  };
}

const upgrade = (text: string) => text.replace("v1.14.1", "v1.15.0").replaceAll("v1.37.0", "v1.38.0");
const noneReboots = { rebooted: 0 };
const member = `apiVersion: v1alpha1
kind: EtcdMemberConfig
extraArgs: { listen-metrics-urls: "http://0.0.0.0:2381" }
`;

test("templates go to Talos 1.15 and Kubernetes 1.38, move etcd, and go on to a release that moves another key", async () => {
  const { root, secretValues } = await exampleRepository("talos-v1.13");
  const edit = (change: (text: string) => string) =>
    editFile(join(root, "kubernetes/talos/machineconfig.yaml.j2"), change);
  await edit((text) => text.replace("v1.13.8", "v1.14.1").replaceAll("v1.36.3", "v1.37.0"));
  const run = await start(root);

  // One sync changes Talos, Kubernetes and the config.
  await edit(upgrade);
  await edit(raise);
  const synced = await run("sync --yes");
  expect(synced).toMatchObject({ rebooted: 4, output: expect.stringContaining("nvidia-container-toolkit") });
  expect(synced.stdout).not.toContain("upgrade-k8s");
  expect(JSON.parse((await run("sync --json")).stdout)).toMatchObject({ changed: false });

  const documents = `
{% if ENV.CONTROLPLANE %}
---
${member}advertisedSubnets: ["192.168.42.0/24"]
---
apiVersion: v1alpha1
kind: EtcdCAConfig
issuingCA:
  cert: ak://talos/CLUSTER_ETCD_CA_CRT|b64dec
  key: ak://talos/CLUSTER_ETCD_CA_KEY|b64dec
{% endif %}
`;
  await edit((text) => text.replace(/^ {2}etcd:\n( {4}.*\n)+/m, "") + documents);
  expect(await run("sync --yes")).toMatchObject(noneReboots);
  await run("diff");

  const movedToken = "---\napiVersion: v1alpha1\nkind: JoinConfig\nphrase: ak://talos/CLUSTER_TOKEN\n";
  await edit((text) => text.replace("v1.15.0", "v1.16.0").replace(/^ *token: .*CLUSTER_TOKEN.*\n/m, "") + movedToken);
  expect(await run("sync gpu-1 --yes", 1)).toMatchObject(noneReboots);
  await run("sync gpu-1 --yes --allow keys,access");
  expect((await run("diff gpu-1 --json")).output).not.toContain("change_unknown");

  await edit((text) => text.replace("ak://talos/CLUSTER_TOKEN", "another"));
  const { output } = await run("diff gpu-1 --json", 2);
  expect(output).toContain("change_unknown");
  expect(secretValues.filter((value) => output.includes(value))).toEqual([]);
});

test("topf's files go to Talos 1.15 and Kubernetes 1.38, move etcd, and need the previous generator for the next release", async () => {
  const patch = "talos/control-plane/30-etcd.yaml";
  const root = await temporaryFolder({
    ...readFolder("examples/topf"),
    ".github/talos-chatops.yaml":
      "clusters: { main: { operations: { stabilization: 0s }, acceptDowntime: true, config: { topf: talos/topf.yaml } } }",
    [patch]: 'cluster: { etcd: { extraArgs: { listen-metrics-urls: "http://0.0.0.0:2381" } } }',
  });
  const edit = (change: (text: string) => string) => editFile(join(root, "talos/topf.yaml"), change);
  await edit((text) => text.replace("v1.36.2", "v1.37.0"));
  // One node of each role is enough for the generator. The test above moves an etcd with three members.
  await edit((text) => text.replace(/^ {2}- host: cp-[23]\n( {4}.*\n)+/gm, ""));
  const run = await start(root);

  await edit(upgrade);
  expect(await run("sync --yes", 1)).toMatchObject(noneReboots);
  await edit((text) => `versionContract: v1.14\n${text}`);
  expect(await run("sync --yes")).toMatchObject({ rebooted: 2 });

  await edit((text) => text.replace("versionContract: v1.14\n", ""));
  await writeFile(join(root, patch), member);
  expect(await run("sync --yes")).toMatchObject({ ...noneReboots, output: expect.stringContaining("EtcdCAConfig") });
  await run("diff");

  await edit((text) => text.replace("v1.15.0", "v1.16.0"));
  expect(await run("sync --yes", 1)).toMatchObject({
    ...noneReboots,
    output: expect.stringContaining("versionContract: v1.15"),
  });
  await edit((text) => `versionContract: v1.15\n${text}`);
  await run("sync worker-1 --yes");
  await run("diff worker-1");
});
