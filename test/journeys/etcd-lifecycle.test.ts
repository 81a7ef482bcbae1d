/** The commands that start, rebuild and repair etcd, before and after Talos 1.15 reworked etcd's lifecycle. */
import { once } from "node:events";
import { appendFile, writeFile } from "node:fs/promises";
import { join, resolve } from "node:path";
import { describe, expect, onTestFinished, test } from "vitest";
import { describeExample } from "../../playground/example-cluster.ts";
import type { InvariantRule } from "../../simulators/invariants/cluster-invariants.ts";
import { startImageFactory } from "../../simulators/services/start-image-factory.ts";
import { startSimulatedCluster } from "../../simulators/talos/start-simulated-cluster.ts";
import { editFile } from "../support/example-repository.ts";
import { readFolder } from "../support/render-repository.ts";
import { runCli, startCli } from "../support/run-cli.ts";
import { temporaryFolder } from "../support/temporary-folder.ts";
import { watchCluster } from "../support/watch-cluster.ts";

const members = ["cp-1", "cp-2", "cp-3"];
const subnet = "127.0.0.0/8";

interface Options {
  readonly empty?: boolean;
  readonly hasOneMember?: boolean;
  readonly violations?: readonly InvariantRule[];
}

async function start(version: string, { empty, hasOneMember, violations }: Options = {}) {
  const factory = await startImageFactory({ versions: [version], schematics: "any" });
  onTestFinished(() => factory.close());

  const settings = ".github/talos-chatops.yaml";
  const patch = version.startsWith("v1.14")
    ? `cluster: { etcd: { advertisedSubnets: [${subnet}] } }`
    : `{ apiVersion: v1alpha1, kind: EtcdMemberConfig, advertisedSubnets: [${subnet}] }`;
  const root = await temporaryFolder({
    ...readFolder("examples/topf"),
    [settings]: `clusters:
  main:
    operations: { stabilization: 0s }
    acceptDowntime: true
    factory: ${factory.url}
    config: { topf: talos/topf.yaml }
    snapshots: { directory: snapshots }
`,
    "talos/all/20-network.yaml.tpl":
      '{ apiVersion: v1alpha1, kind: HostnameConfig, auto: "off", hostname: {{ .Node.Host }} }',
    "talos/control-plane/30-etcd.yaml": patch,
  });
  const unused = hasOneMember
    ? /^ {2}- host: (worker-1|cp-[23])\n( {4}.*\n)+/gm
    : /^ {2}- host: worker-1\n( {4}.*\n)+/gm;
  await editFile(join(root, "talos/topf.yaml"), (text) =>
    text.replace("v1.14.1", `${version}\nfactory: ${new URL(factory.url).host}`).replace(unused, ""),
  );

  const [secrets, { signal }] = [resolve("examples/secrets"), new AbortController()];
  const example = await describeExample({ root, secrets, empty, signal });
  // Without the API, the CLI tries each node's own address, so the nodes keep their loopback addresses.
  const nodes = example.nodes.map(({ address: _, ...node }) => node);
  const cluster = await startSimulatedCluster({ nodes, speed: 200, kubernetes: { balancesLoad: true } });
  onTestFinished(watchCluster(cluster, { violations }));
  await editFile(join(root, "talos/topf.yaml"), (text) =>
    text.replace(/host: (\S+)\n {4}ip: .*/g, (_, name) => `host: ${name}\n    ip: ${cluster.node(name).address}`),
  );
  await appendFile(join(root, settings), `    maintenanceAddresses: ${JSON.stringify(cluster.maintenanceAddresses)}\n`);
  const TALOSCONFIG = join(root, "talosconfig");
  await writeFile(TALOSCONFIG, cluster.talosconfig);
  const options = {
    directory: root,
    environment: { HOME: root, TALOSCONFIG, SOPS_AGE_KEY_FILE: `${secrets}/age.txt` },
  };

  return {
    cluster,
    start: (line: string) => startCli(line.split(" "), options),
    async run(line: string, code = 0) {
      const result = await runCli(line.split(" "), options);
      const output = (result.stdout + result.stderr).replace(/\s+/g, " ");
      expect(result.code, output).toBe(code);
      return output;
    },
    voters: () => cluster.etcd.voters.map(({ name }) => name).sort(),
    bootstrapped: () => cluster.writes().flatMap(({ method, node }) => (method === "Bootstrap" ? [node] : [])),
    async swap(name: string) {
      cluster.node(name).swapMachine();
      await cluster.node(name).until(({ apiUp }) => apiUp);
    },
    /** Reboots a node with a subnet for etcd that it isn't in. */
    async breakSubnet(name: string) {
      const node = cluster.node(name);
      const config = Buffer.from(node.config ?? []).toString();
      node.setConfig(config.replace(subnet, "10.99.0.0/16"));
      await node.reboot();
      await node.until(({ kubeletRunning }) => kubeletRunning);
    },
  };
}

describe.each(["v1.14.9", "v1.15.0"])("on Talos %s", (version) => {
  const log = version === "v1.14.9" ? "etcd" : "controller-runtime";

  test("bootstrap starts etcd once, even if it is killed right after the call", async () => {
    const { cluster, run, voters, bootstrapped, ...cli } = await start(version, { empty: true });
    const bootstrap = "bootstrap talos kubernetes --yes --confirm main";
    const first = cluster.node("cp-1");
    first.beforeCall("Bootstrap", 1, () => first.setFault({ kind: "pull-fails" }));

    const killed = cli.start(bootstrap);
    const closed = once(killed, "close");
    await Promise.race([closed, expect.poll(bootstrapped).toHaveLength(1)]);
    killed.kill("SIGKILL");
    await closed;
    expect(await run(`${bootstrap} --dry-run`, 2)).toContain("the etcd of cp-1");

    first.repair("pull-fails");
    await run(bootstrap);
    expect([bootstrapped(), voters()]).toEqual([["cp-1"], members]);
  });

  test("restore quotes Talos after a failed recovery, and succeeds when it is run again", async () => {
    const violations = ["control-planes-down", "quorum-lost"] as const;
    const { cluster, run, swap, voters } = await start(version, { violations });
    await run("etcd snapshot --yes");
    for (const name of ["cp-2", "cp-3"]) await swap(name);

    const restore = "restore latest --yes --confirm main";
    const first = cluster.node("cp-1");
    first.beforeCall("Bootstrap", 1, () => {
      first.machine.disk.etcdUpload = undefined;
    });
    expect(await run(restore, 1)).toMatch(/node_failed.*etcd\.snapshot: no such file|no such file.*node_failed/);

    // Before Talos 1.15, the failed service only starts again with the node.
    if (version === "v1.14.9") await first.reboot();
    await first.until(({ kubeletRunning }) => kubeletRunning);
    await run(restore);
    expect(voters()).toEqual(members);
  });

  test("reset, join and replace each bring a member back", async () => {
    const { run, swap, voters, bootstrapped } = await start(version);
    await run("reset cp-2 --partitions EPHEMERAL --yes --confirm cp-2");
    expect(voters()).toEqual(members);

    await run("reset cp-3 --yes --confirm cp-3");
    expect(voters()).toEqual(["cp-1", "cp-2"]);
    await run("join cp-3 --yes --confirm cp-3");

    await swap("cp-1");
    await run("replace cp-1 --yes --confirm cp-1");
    expect([bootstrapped(), voters()]).toEqual([[], members]);
  });

  test("sync plans a repair of the only member, whose etcd can't start", async () => {
    const { run, breakSubnet } = await start(version, { hasOneMember: true });
    await breakSubnet("cp-1");
    expect(await run("etcd status", 2)).toContain(version === "v1.14.9" ? "etcd spec" : "advertisedSubnets");

    // The repair itself first waits a minute of real time for the Kubernetes API.
    expect(await run("sync --dry-run --allow control-plane", 2)).toContain("node_damaged");
  });

  test("etcd status names a log that exists for a member whose etcd can't start", async () => {
    const { run, breakSubnet } = await start(version);
    await breakSubnet("cp-3");
    expect(await run("etcd status", 2)).toMatch(new RegExp(`logs ${log}\`.*reset cp-3 --partitions EPHEMERAL`));
  });
});
