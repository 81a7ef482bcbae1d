/** The built programs can connect only to loopback here, so any other address works only through the proxy. */

import { once } from "node:events";
import { createServer } from "node:https";
import { type AddressInfo, connect as connectTcp, createServer as createTcpServer, type Server } from "node:net";
import { join } from "node:path";
import { type Duplex, pipeline } from "node:stream";
import { createServer as createTlsServer } from "node:tls";
import { describe, expect, test } from "vitest";
import { parse, stringify } from "yaml";
import { createAuthority } from "../../simulators/certificates/authority.ts";
import { spawnNode } from "../../simulators/process/spawn-node.ts";
import { connectTalos } from "../../src/adapters/talos/connect-talos.ts";
import { loginRefused } from "../../src/shared/proxy/open-tunnel.ts";
import { comment, everything, startActionScene } from "../support/action-scene.ts";
import { atEnd } from "../support/at-end.ts";
import { bundles } from "../support/bundles.ts";
import { nodeOf } from "../support/connect-nodes.ts";
import { editFile, exampleRepository } from "../support/example-repository.ts";
import { runCli } from "../support/run-cli.ts";
import { startTestBot } from "../support/start-bot.ts";
import { startCluster } from "../support/start-cluster.ts";
import { type ProxyOptions, proxyPassword, startProxy } from "../support/start-proxy.ts";
import { temporaryFolder } from "../support/temporary-folder.ts";

const authority = createAuthority();
const { certificate: cert, key } = authority.issueServer({
  alternativeNames: ["127.0.0.1", "factory.test", "github.test"],
});
const trust = async () => ({
  NODE_EXTRA_CA_CERTS: join(await temporaryFolder({ "ca.pem": authority.certificate }), "ca.pem"),
});

const passwords = new RegExp(proxyPassword.slice(3));
const withWrongLogin = (url: string) => url.replace("alice", "mallory");
const needsLogin = (label: string) => `${label} ${loginRefused}`;

function withProxyUrl(talosconfig: string, url: string | undefined): string {
  const file = parse(talosconfig);
  file.contexts[file.context]["proxy-url"] = url;
  return stringify(file);
}

describe("the action", () => {
  async function runDiff(variables: (url: string) => Record<string, string>) {
    const scene = await startActionScene();
    const proxy = await startProxy({ routes: { "github.test:80": new URL(scene.server.url).host } });
    const { issue, event } = comment(scene, "/talos diff");
    const run = await scene.run(event, {
      environment: { GITHUB_API_URL: "http://github.test", ...variables(proxy.url) },
    });

    const output = everything(scene, run);
    expect(output).not.toMatch(passwords);
    return { proxy, issue, run, output };
  }

  test("reaches GitHub through http_proxy, and loopback directly", async () => {
    const { proxy, issue, run } = await runDiff((url) => ({ http_proxy: url, HTTPS_PROXY: url }));

    expect(run.exitCode, run.log).toBe(0);
    expect(issue.comments[1]?.body).toContain("1400");
    // The plan also asks each API server, at the address that the repository gives its node.
    const others = proxy.targets.filter((target) => !/^192\.168\.5\.\d+:6443$/.test(target));
    expect(new Set(others)).toEqual(new Set(["github.test:80"]));
  });

  test("names the proxy that refuses it", async () => {
    const { proxy, run, output } = await runDiff((url) => ({ http_proxy: withWrongLogin(url) }));

    expect(run.exitCode).toBe(1);
    expect(output).toContain(needsLogin(proxy.label));
  });
});

describe("the bot", () => {
  async function startBuiltBot(change: (url: string) => string) {
    const { options, server } = await startTestBot();
    const proxy = await startProxy({ routes: { "github.test:443": await serveWithTls(server.url) } });
    const environment = {
      ...(await trust()),
      APP_ID: String(options.appId),
      PRIVATE_KEY: options.privateKey,
      WEBHOOK_SECRET: options.webhookSecrets[0],
      GITHUB_API_URL: "https://github.test",
      HOST: "127.0.0.1",
      PORT: "0",
      https_proxy: change(proxy.url),
    };
    const child = spawnNode([join(bundles, "bot", "index.mjs")], { environment });
    atEnd(async () => void child.kill("SIGKILL"));

    const lines: string[] = [];
    for (const stream of [child.stdout, child.stderr]) stream.on("data", (chunk) => lines.push(String(chunk)));
    return { proxy, log: () => lines.join("") };
  }

  test("signs in through the proxy", async () => {
    const { log } = await startBuiltBot((url) => url);
    await expect.poll(log).toContain("talos-bot");
  });

  test("logs the proxy that refuses it", async () => {
    const { proxy, log } = await startBuiltBot(withWrongLogin);
    await expect.poll(log).toContain(needsLogin(proxy.label));
    expect(log()).not.toMatch(passwords);
  });
});

describe("the CLI's requests to the Image Factory", () => {
  async function download(variables: Record<string, string> = {}, host = "factory.test") {
    const factory = createServer({ cert, key }, ({ url = "" }, response) => {
      if (url === "/schematics") response.writeHead(201).end(JSON.stringify({ id: "a".repeat(64) }));
      else response.writeHead(url.endsWith(".sha256") ? 402 : 200).end("an image");
    });
    const proxy = await startProxy({ routes: { [`${host}:443`]: await listen(factory) } });

    const { root } = await exampleRepository("talos-v1.13");
    await editFile(join(root, ".github/talos-chatops.yaml"), (text) => `${text}    factory: https://${host}\n`);

    const environment = { ...(await trust()), HTTPS_PROXY: proxy.url, ...variables };
    return { proxy, ...(await runCli(["download-image", "gpu-1"], { directory: root, environment })) };
  }

  test("go through the proxy", async () => {
    const { code, stderr, proxy } = await download();
    expect(code, stderr).toBe(0);
    expect(proxy.targets).toContain("factory.test:443");
  });

  test("still verify the certificate", async () => {
    expect(await download({}, "other.test")).toMatchObject({ code: 1, stderr: expect.stringContaining("ALTNAME") });
  });

  test("name a proxy that is down, without its password", async () => {
    const { stderr } = await download({ HTTPS_PROXY: "http://alice:secret@127.0.0.1:1" });
    expect(stderr).toMatch(/127\.0\.0\.1:1 .*ECONNREFUSED/);
    expect(stderr).not.toContain("secret");
  });
});

describe("the CLI's connections to a cluster", () => {
  /** The talosconfig has the node's address in the cluster's network, which only the proxy can reach. */
  async function startBehindProxy(options: ProxyOptions = {}) {
    const cluster = await startCluster({ nodes: [{ name: "m1", role: "controlplane", address: "192.0.2.11" }] });
    const { address, endpoint } = cluster.node("m1");
    cluster.view.kubernetesEndpoint = `https://${address}:6443`;
    const routes = {
      [`${address}:50000`]: endpoint,
      [`${address}:6443`]: new URL(cluster.kubernetes.servers[0] ?? "").host,
    };
    const proxy = await startProxy({ ...options, routes });

    const nodes = { m1: { address, role: "controlplane" } };
    const run = async (line: string, proxyUrl: string | undefined, variables: Record<string, string> = {}) => {
      const directory = await temporaryFolder({
        settings: stringify({ clusters: { main: { config: { base: "base" }, nodes } } }),
        talosconfig: withProxyUrl(cluster.createTalosconfig({ endpoints: [address] }), proxyUrl),
      });
      const environment = { ...(await trust()), TALOSCONFIG: "talosconfig", ...variables };
      return runCli([...line.split(" "), "--config", "settings"], { directory, environment });
    };
    return { proxy, address, run, routes, both: new Set(Object.keys(routes)) };
  }

  test.each<ProxyOptions>([{ scheme: "http" }, { scheme: "https", tls: { cert, key } }, { scheme: "socks5" }])(
    "use a proxy-url with $scheme for Talos and Kubernetes, despite the environment",
    async (options) => {
      const { proxy, run, both } = await startBehindProxy(options);
      const issued = await run("kubeconfig -o -", proxy.url, { HTTPS_PROXY: "http://127.0.0.1:1", NO_PROXY: "*" });

      expect(issued.code, issued.stderr).toBe(0);
      expect(parse(issued.stdout).clusters[0].cluster["proxy-url"]).toBe(proxy.url);
      expect(new Set(proxy.targets)).toEqual(both);

      const refused = await run("kubeconfig -o -", withWrongLogin(proxy.url));
      expect(refused.stderr).toContain(needsLogin(proxy.label));
      expect(refused.stderr).not.toMatch(passwords);
    },
  );

  test("use HTTPS_PROXY, unless NO_PROXY has the network or proxy-url is direct", async () => {
    const { proxy, address, run, both } = await startBehindProxy();
    const HTTPS_PROXY = proxy.url;

    expect(await run("kubeconfig -o -", "direct", { HTTPS_PROXY })).toMatchObject({ code: 1 });
    expect(await run("kubeconfig -o -", undefined, { HTTPS_PROXY, NO_PROXY: `${address}/16` })).toMatchObject({
      code: 1,
    });
    expect(proxy.targets).toEqual([]);

    const issued = await run("kubeconfig -o -", undefined, { HTTPS_PROXY });
    expect(issued).toMatchObject({ code: 0, stdout: expect.not.stringContaining("proxy-url") });
    expect(new Set(proxy.targets)).toEqual(both);
  });

  test("name the proxy if it can't reach the Kubernetes API", async () => {
    const { proxy, address, run, routes } = await startBehindProxy();
    delete routes[`${address}:6443`];

    expect((await run("kubeconfig -o -", proxy.url)).stderr).toMatch(new RegExp(`${proxy.label} .*502`));
  });

  test("keep proxy-url in a new talosconfig, without its login", async () => {
    const { proxy, run } = await startBehindProxy();
    const { contexts } = parse((await run("talosconfig -o -", proxy.url)).stdout);

    expect(Object.values(contexts)).toMatchObject([{ "proxy-url": `http://${proxy.label}` }]);
  });
});

describe("connectTalos() with a proxy-url", () => {
  const abortable = { signal: new AbortController().signal };

  async function connect(url: string, limits = {}) {
    const cluster = await startCluster({
      nodes: [
        { name: "m1", role: "controlplane" },
        { name: "new", role: "worker", maintenance: true },
      ],
    });
    const talos = await connectTalos({
      talosconfig: { text: withProxyUrl(cluster.talosconfig, url) },
      maintenanceAddresses: { new: cluster.node("new").endpoint },
      now: () => new Date(),
      limits,
    });
    atEnd(async () => talos.close());
    const read = () => talos.liveNodes.read(nodeOf(cluster, "m1"), abortable);
    return { cluster, read, inspect: () => talos.machines.inspect(nodeOf(cluster, "new"), abortable) };
  }

  test("opens a new tunnel after the proxy has closed one", async () => {
    const proxy = await startProxy();
    const { read } = await connect(proxy.url);
    const { kind } = await read();
    proxy.disconnect();

    await expect.poll(read).toMatchObject({ kind });
    expect(proxy.targets).toHaveLength(2);
  });

  test("reaches a machine in maintenance mode", async () => {
    const proxy = await startProxy();
    const { cluster, inspect } = await connect(proxy.url);

    expect(await inspect()).toMatchObject({ kind: "maintenance" });
    expect(proxy.targets).toEqual([cluster.node("new").endpoint]);
  });

  test("names a proxy that stays silent", async () => {
    const label = await listen(createTcpServer((client) => client.resume()));
    const { read, inspect } = await connect(`http://${label}`, { dialMs: 200 });
    const message = expect.stringMatching(new RegExp(`${label} .* 0\\.2 s`));

    expect(await read()).toMatchObject({ problem: { kind: "unreachable", message } });
    expect(await inspect()).toEqual({ kind: "unreachable", message });
  });
});

/** Serves on loopback until the test ends, and returns `host:port`. */
async function listen(server: Server): Promise<string> {
  await once(server.listen(0, "127.0.0.1"), "listening");
  atEnd(async () => void server.close());
  return `127.0.0.1:${(server.address() as AddressInfo).port}`;
}

/** Puts TLS in front of a plain HTTP server. */
function serveWithTls(url: string): Promise<string> {
  const { hostname, port } = new URL(url);
  const forward = (client: Duplex) => pipeline(client, connectTcp(Number(port), hostname), client, () => undefined);
  return listen(createTlsServer({ cert, key }, forward));
}
