/** A real etcd with one member. */
import { execFile } from "node:child_process";
import { readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { findFreePorts, type RunningServer, runServer } from "./run-server.ts";

export interface RealEtcd {
  readonly url: string;
  start(): Promise<void>;
  stop(): Promise<void>;
  /** Returns what `etcdctl snapshot save` writes: the database and its SHA-256. Talos sends the same bytes. */
  snapshot(): Promise<Buffer>;
  /** Forgets all revisions but the newest. */
  compact(): Promise<void>;
  /** Deletes the data of the stopped member. */
  wipe(): Promise<void>;
  /** Replaces the data of the stopped member. Throws if `etcdctl snapshot restore` refuses the bytes. */
  restore(snapshot: Uint8Array): Promise<void>;
}

/** Chooses the ports of a member that keeps its data in `folder`. It doesn't start it. */
export async function prepareEtcd(folder: string, host: string): Promise<RealEtcd> {
  const [url = "", peerUrl = ""] = (await findFreePorts(host, 2)).map((port) => `http://${host}:${port}`);
  const [data, file] = [join(folder, "etcd"), join(folder, "snapshot.db")];
  const member = {
    name: "only",
    "data-dir": data,
    "initial-cluster": `only=${peerUrl}`,
    "initial-advertise-peer-urls": peerUrl,
  };
  const client = [`--endpoints=${url}`, "--dial-timeout=2m", "--command-timeout=2m"];
  const wipe = () => rm(data, { recursive: true, force: true });
  let server: RunningServer | undefined;

  return {
    url,
    wipe,
    async start() {
      const urls = { "listen-client-urls": url, "advertise-client-urls": url, "listen-peer-urls": peerUrl };
      server = runServer("etcd", { ...member, ...urls });
      await server.until("it was healthy", () => isHealthy(url));
    },
    stop: async () => await server?.kill(),
    async snapshot() {
      await etcdctl("snapshot", "save", file, ...client);
      return await readFile(file);
    },
    async compact() {
      const { stdout } = await etcdctl("get", "anything", "--write-out=json", ...client);
      await etcdctl("compact", String(JSON.parse(stdout).header.revision), ...client);
    },
    async restore(snapshot) {
      await Promise.all([wipe(), writeFile(file, snapshot)]);
      const flags = Object.entries(member).map(([name, value]) => `--${name}=${value}`);
      await etcdctl("snapshot", "restore", file, ...flags);
    },
  };
}

async function isHealthy(url: string): Promise<boolean> {
  const response = await fetch(`${url}/health`).catch(() => undefined);
  return response?.ok === true;
}

const etcdctl = (...args: string[]) => promisify(execFile)("etcdctl", args, { env: { PATH: process.env["PATH"] } });
