/** Starts a real Kubernetes control plane on one loopback address. */
import { generateKeyPairSync } from "node:crypto";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { get } from "node:https";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { type Authority, createAuthority } from "../../../simulators/certificates/authority.ts";
import { atEnd } from "../../support/at-end.ts";
import { prepareEtcd, type RealEtcd } from "./real-etcd.ts";
import { findFreePorts, type RunningServer, randomHost, runServer } from "./run-server.ts";

type Controller = "kube-controller-manager" | "kube-scheduler";
type Flags = Parameters<typeof runServer>[1];

export interface ControlPlaneOptions {
  /** Default: a random loopback address. */
  readonly host?: string;
  /** The API server's port. Default: a free one. */
  readonly port?: number;
  /** The cluster's Kubernetes CA. Default: a new one. */
  readonly authority?: Authority;
  /** Further addresses and names for the API server's certificate. */
  readonly alternativeNames?: readonly string[];
  /** What runs besides etcd and the API server. */
  readonly controllers?: readonly Controller[];
  /** Flags to add or replace, without their dashes. */
  readonly flags?: Partial<Record<"kube-apiserver" | Controller, Flags>>;
}

export interface KubernetesUser {
  readonly name: string;
  readonly groups: readonly string[];
}

export interface ControlPlane {
  readonly host: string;
  readonly port: number;
  readonly url: string;
  readonly authority: Authority;
  /** Call its `wipe` and `restore` between `stop` and `start`: a running API server would keep what it has cached. */
  readonly etcd: RealEtcd;
  /** Returns the text of a kubeconfig. Default: for an admin. */
  kubeconfig(user?: KubernetesUser): string;
  /** Starts all programs on the data that etcd has, unless they run. Waits until the API server is ready. */
  start(): Promise<void>;
  /** Kills all programs and keeps the data. */
  stop(): Promise<void>;
  /** The end of what each program has printed. */
  log(): string;
}

const admin: KubernetesUser = { name: "admin", groups: ["system:masters"] };

/** Starts etcd, the API server and the chosen controllers. They stop when the test ends, or the file in `beforeAll`. */
export async function startControlPlane(options: ControlPlaneOptions = {}): Promise<ControlPlane> {
  const controlPlane = await prepareControlPlane(options);
  await controlPlane.start();
  return controlPlane;
}

/** Like `startControlPlane`, but leaves the first `start` to the caller. */
export async function prepareControlPlane(options: ControlPlaneOptions = {}): Promise<ControlPlane> {
  const { host = randomHost(), authority = createAuthority({ organization: "kubernetes" }) } = options;
  const folder = await mkdtemp(join(tmpdir(), "talos-chatops-"));
  atEnd(() => rm(folder, { recursive: true, force: true }));

  const etcd = await prepareEtcd(folder, host);
  const [freePort = 0] = await findFreePorts(host, 1);
  const { port = freePort, controllers = [], alternativeNames = [] } = options;
  const url = `https://${host}:${port}`;
  const kubeconfig = (user = admin) => writeKubeconfig(url, authority, user);
  const files = await writeCredentials(folder, authority, [host, ...alternativeNames], kubeconfig());
  const flags = listFlags(files, { host, port, etcdUrl: etcd.url });

  let servers: RunningServer[] = [];
  const run = (program: keyof typeof flags) => {
    const server = runServer(program, { ...flags[program], ...options.flags?.[program] });
    servers.push(server);
    return server;
  };
  const start = async () => {
    if (servers.length > 0) return;
    await etcd.start();
    await run("kube-apiserver").until("it was ready", () => isReady(url, authority));
    for (const controller of controllers) run(controller);
  };
  const stop = async () => {
    await Promise.all([...servers.map((server) => server.kill()), etcd.stop()]);
    servers = [];
  };
  atEnd(stop);

  const log = () => servers.map((server) => server.log()).join("\n");
  return { host, port, url, authority, etcd, kubeconfig, start, stop, log };
}

/** Returns a kubeconfig with a new client certificate. */
export function writeKubeconfig(server: string, authority: Authority, { name, groups }: KubernetesUser): string {
  const base64 = (text: string) => Buffer.from(text).toString("base64");
  const { certificate, key } = authority.issueClient({ commonName: name, roles: groups });

  return JSON.stringify({
    apiVersion: "v1",
    kind: "Config",
    clusters: [{ name: "real", cluster: { server, "certificate-authority-data": base64(authority.certificate) } }],
    users: [{ name, user: { "client-certificate-data": base64(certificate), "client-key-data": base64(key) } }],
    contexts: [{ name: "real", context: { cluster: "real", user: name } }],
    "current-context": "real",
  });
}

/** Writes the files that the programs read, and returns their paths. */
async function writeCredentials(folder: string, authority: Authority, names: readonly string[], kubeconfig: string) {
  const save = async (name: string, text: string | Buffer) => {
    await writeFile(join(folder, name), text);
    return join(folder, name);
  };
  const serving = authority.issueServer({ commonName: "kube-apiserver", alternativeNames: names });
  const client = authority.issueClient({ commonName: "apiserver-kubelet-client", roles: admin.groups });
  // Kubernetes can't sign tokens with Ed25519.
  const { privateKey } = generateKeyPairSync("ec", { namedCurve: "P-256" });

  return {
    authority: await save("ca.crt", authority.certificate),
    serving: await save("serving.pem", serving.certificate + serving.key),
    client: await save("client.pem", client.certificate + client.key),
    tokenKey: await save("tokens.key", privateKey.export({ type: "sec1", format: "pem" })),
    kubeconfig: await save("kubeconfig", kubeconfig),
  };
}

function listFlags(
  files: Awaited<ReturnType<typeof writeCredentials>>,
  { host, port, etcdUrl }: { readonly host: string; readonly port: number; readonly etcdUrl: string },
) {
  // With an election, a controller ends itself when a busy machine makes it miss a renewal.
  const controller = { kubeconfig: files.kubeconfig, "leader-elect": false, "secure-port": 0 };
  return {
    "kube-apiserver": {
      "bind-address": host,
      "secure-port": port,
      "advertise-address": host,
      // Kubernetes refuses a loopback address as the endpoint of its own Service.
      "endpoint-reconciler-type": "none",
      "etcd-servers": etcdUrl,
      // The cache asks etcd for the progress of its watches, which etcd answers reliably only since 3.4.31.
      "watch-cache": false,
      "tls-cert-file": files.serving,
      "tls-private-key-file": files.serving,
      "client-ca-file": files.authority,
      "kubelet-client-certificate": files.client,
      "kubelet-client-key": files.client,
      "service-account-issuer": `https://${host}:${port}`,
      "service-account-key-file": files.tokenKey,
      "service-account-signing-key-file": files.tokenKey,
      // As on Talos.
      "service-cluster-ip-range": "10.96.0.0/12",
      "authorization-mode": "Node,RBAC",
      "anonymous-auth": false,
      "allow-privileged": true,
    },
    "kube-controller-manager": {
      ...controller,
      "root-ca-file": files.authority,
      // It creates this folder, by default in /usr.
      "flex-volume-plugin-dir": join(dirname(files.authority), "volume-plugins"),
      "service-account-private-key-file": files.tokenKey,
    },
    "kube-scheduler": controller,
  };
}

function isReady(url: string, authority: Authority): Promise<boolean> {
  const { certificate, key } = authority.issueClient({ commonName: admin.name, roles: admin.groups });
  return new Promise((resolve) => {
    get(`${url}/readyz`, { ca: authority.certificate, cert: certificate, key, agent: false }, (response) => {
      resolve(response.resume().statusCode === 200);
    }).on("error", () => resolve(false));
  });
}
