/** The simulated nodes must look like Talos to its own client too, and not only to ours. */

import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { parse, parseAllDocuments } from "yaml";
import { minimalConfig } from "../../simulators/talos/state/minimal-config.ts";
import { readAuthority } from "../../src/adapters/talos/talosconfig/read-authority.ts";
import { signCertificate } from "../../src/adapters/talos/talosconfig/sign-certificate.ts";
import { chooseClusterProxy } from "../../src/shared/proxy/choose-proxy.ts";
import { runCli } from "../support/run-cli.ts";
import { startFreeCluster } from "../support/start-cluster.ts";
import { startProxy } from "../support/start-proxy.ts";
import { temporaryFolder } from "../support/temporary-folder.ts";
import { outputOf, runProgram } from "./support/run-program.ts";
import { talosctlVersion as version } from "./support/talosctl.ts";

const controlPlanes = ["m1", "m2", "m3"];

async function start() {
  const cluster = await startFreeCluster({
    nodes: [
      ...controlPlanes.map((name) => ({ name, role: "controlplane" as const, version })),
      { name: "w1", role: "worker", version },
      { name: "new", role: "worker", version, maintenance: true },
    ],
  });
  const directory = await temporaryFolder({
    admin: cluster.talosconfig,
    reader: cluster.createTalosconfig({ roles: ["os:reader"] }),
    "worker.yaml": minimalConfig("worker"),
    "changed.yaml": minimalConfig("worker").replace("certSANs: []", "certSANs: [added.example.com]"),
  });

  const run = (line: string, nodes: string, TALOSCONFIG = "admin") =>
    runProgram("talosctl", [...line.split(" "), "--nodes", nodes], { directory, environment: { TALOSCONFIG } });
  /** Runs a command that must succeed on these nodes, and returns all that it printed. */
  const talosctl = async (line: string, ...names: string[]) => {
    const { code, stdout, stderr } = await run(line, names.map((name) => cluster.node(name).address).join());
    expect(code, stderr).toBe(0);
    return stdout + stderr;
  };
  return { cluster, directory, run, talosctl };
}

test("talosctl reads versions, resources and services through a control plane node", async () => {
  const { talosctl } = await start();

  expect((await talosctl("version --short", "m2", "w1")).match(/Tag: +\S+/g)).toEqual(
    Array(2).fill(expect.stringContaining(version)),
  );
  expect(parse(await talosctl("get machinestatus -o yaml", "w1")).spec).toMatchObject({
    stage: "running",
    status: { ready: true },
  });
  expect(parse(await talosctl("get machineconfig v1alpha1 -o yaml", "w1")).spec).toBe(minimalConfig("worker"));
  const members = parseAllDocuments(await talosctl("get members -o yaml", "m1"));
  expect(members.map((member) => member.getIn(["spec", "hostname"]))).toEqual([...controlPlanes, "w1"]);
  expect(await talosctl("service", "m1")).toMatch(/etcd +Running +OK/);
});

test.each(["yaml", "json"])("redact reads the machine configs that talosctl prints as %s", async (format) => {
  const { talosctl } = await start();
  const redact = (stdin: string) => runCli(["redact"], { stdin });

  const bare = await Promise.all([redact(minimalConfig("controlplane")), redact(minimalConfig("worker"))]);
  const stdout = bare.map((result) => result.stdout).join("---\n");
  expect(stdout).toContain("<secret>");
  expect(await redact(await talosctl(`get machineconfig -o ${format}`, "m1", "w1"))).toEqual({
    code: 0,
    stdout,
    stderr: "",
  });
});

test("talosctl reads etcd, and verifies its snapshot", async () => {
  const { cluster, run, talosctl } = await start();

  expect((await talosctl("etcd members", "m1")).match(/\bm\d\b/g)?.toSorted()).toEqual(controlPlanes);
  expect(await talosctl("etcd status", "m1")).toContain("MB");
  expect(await talosctl("etcd snapshot etcd.db", "m1")).toMatch(/snapshot info: hash \w+, revision [1-9]/);
  expect(await run("etcd members", cluster.node("w1").address)).toMatchObject({
    code: 1,
    stderr: expect.stringContaining("only available on control plane nodes"),
  });
});

test("talosctl changes a config, but not in a dry run or as a reader", async () => {
  const { cluster, run, talosctl } = await start();
  const live = () => talosctl("get machineconfig v1alpha1 -o yaml", "w1");

  expect(await talosctl("apply-config --dry-run --file changed.yaml", "w1")).toMatch(/^\+ +- added.example.com$/m);
  expect(await run("apply-config --file changed.yaml", cluster.node("w1").address, "reader")).toMatchObject({
    code: 1,
    stderr: expect.stringContaining("PermissionDenied"),
  });
  expect(await live()).not.toContain("added.example.com");

  expect(await talosctl("apply-config --file changed.yaml", "w1")).toContain("without a reboot");
  expect(await live()).toContain("added.example.com");
});

test("talosctl upgrades a node and rolls it back", async () => {
  const { cluster, run, talosctl } = await start();
  const state = async () => (await run("get members w1 -o yaml", cluster.node("w1").address)).stdout;
  const status = async () => (await run("get machinestatus", cluster.node("w1").address)).stdout;

  await talosctl("upgrade --wait=false --image ghcr.io/siderolabs/installer:v1.12.99", "w1");
  await expect.poll(state).toContain("v1.12.99");
  await expect.poll(status).toMatch(/running +true/);

  await talosctl("rollback", "w1");
  await expect.poll(state).toContain(version);
});

test("talosctl installs a machine in maintenance mode", async () => {
  const { cluster, run } = await start();
  const { endpoint, address } = cluster.node("new");

  expect((await run("get disks --insecure", endpoint)).stdout).toContain("nvme0n1");
  expect(await run("apply-config --insecure --file worker.yaml", endpoint)).toMatchObject({ code: 0 });

  await expect.poll(async () => (await run("get machinestatus", address)).stdout).toMatch(/running +true/);
});

test("talosctl downloads a kubeconfig", async () => {
  const { cluster, directory, talosctl } = await start();

  await talosctl("kubeconfig kubeconfig", "m1");

  const { clusters } = parse(await readFile(join(directory, "kubeconfig"), "utf8"));
  expect(atob(clusters[0].cluster["certificate-authority-data"])).toBe(cluster.kubernetesAuthority.certificate);
});

test.each([
  { scheme: "http", noProxy: "", isUsed: true },
  { scheme: "socks5", noProxy: "", isUsed: true },
  { scheme: "http", noProxy: "example.com,ADDRESS/24", isUsed: false },
  { scheme: "http", noProxy: "ADDRESS:50000", isUsed: false },
  { scheme: "http", noProxy: "ADDRESS:443,203.0.113.0/24", isUsed: true },
] as const)("talosctl and we agree on a $scheme proxy with NO_PROXY=$noProxy", async ({ scheme, noProxy, isUsed }) => {
  const cluster = await startFreeCluster({
    nodes: [{ name: "m1", role: "controlplane", version, address: "192.0.2.11" }],
  });
  const { address, endpoint } = cluster.node("m1");
  const proxy = await startProxy({ scheme, routes: { [`${address}:50000`]: endpoint } });
  const directory = await temporaryFolder({ config: cluster.createTalosconfig({ endpoints: [address] }) });
  const NO_PROXY = noProxy.replace("ADDRESS", address);
  const environment = { TALOSCONFIG: "config", HTTPS_PROXY: proxy.url, https_proxy: "http://127.0.0.1:1", NO_PROXY };

  // If talosctl shouldn't use the proxy, it gets a network without any route, so that it can't call a stranger.
  const isolation = isUsed ? ["env"] : ["unshare", "--user", "--map-root-user", "--net"];
  const [program = "", ...args] = [...isolation, "talosctl", "version", "--nodes", address];
  const { code, stderr } = await runProgram(program, args, { directory, environment });

  expect(code === 0, stderr).toBe(isUsed);
  expect(stderr.includes(`dial tcp ${address}:50000`), stderr).toBe(!isUsed);
  expect(chooseClusterProxy({ host: address, port: 50_000 }, { environment }) === proxy.url).toBe(isUsed);
});

test("talosctl signs in with a certificate that we signed", async () => {
  const { cluster, directory, run } = await start();
  const { certificate, talosKey } = cluster.authority;
  const authority = readAuthority({ crt: btoa(certificate), key: btoa(talosKey) }, { node: "m1", now: new Date() });
  const client = signCertificate(authority, { roles: ["os:admin"], hours: 8760, now: new Date() });
  const talosconfig = parse(cluster.talosconfig);
  Object.assign(talosconfig.contexts.main, { crt: btoa(client.certificate), key: btoa(client.key) });
  await writeFile(join(directory, "renewed"), JSON.stringify(talosconfig));

  const { address } = cluster.node("m1");
  const { stdout } = await run("config info", address, "renewed");
  expect(stdout).toMatch(new RegExp(`Roles: +os:admin\\n.*${client.expires.toISOString().slice(0, 10)}`));
  expect(await run("get machineconfig", address, "renewed")).toMatchObject({ code: 0 });
});

test.each([
  { type: "Ed25519", name: "os" },
  { type: "ECDSA", name: "k8s" },
  { type: "RSA", name: "rsa" },
])("OpenSSL accepts a client that we sign with talosctl's $type CA", async ({ name }) => {
  const directory = await temporaryFolder();
  await outputOf("talosctl", ["gen", "secrets"], { directory });
  await outputOf("talosctl", ["gen", "ca", "--rsa", "--organization", "rsa"], { directory });
  const read = (file: string) => readFile(join(directory, file), "latin1");
  const { certs } = parse(await read("secrets.yaml"));
  const values = certs[name] ?? { crt: btoa(await read("rsa.crt")), key: btoa(await read("rsa.key")) };

  const authority = readAuthority(values, { node: "m1", now: new Date() });
  const client = signCertificate(authority, { roles: ["os:reader", "os:etcd:backup"], hours: 1, now: new Date() });

  await writeFile(join(directory, "ca.pem"), atob(values.crt));
  await writeFile(join(directory, "client.pem"), client.certificate);
  const verify = ["verify", "-purpose", "sslclient", "-CAfile", "ca.pem", "client.pem"];
  expect(await outputOf("openssl", verify, { directory })).toContain("client.pem: OK");
});
