import { join } from "node:path";
import { atEnd } from "../../support/at-end.ts";
import { temporaryFolder } from "../../support/temporary-folder.ts";
import { folderOf } from "./programs.ts";
import { findFreePorts, randomHost, respondsOk, runServer } from "./run-server.ts";

interface AlertmanagerOptions {
  /** Default: 1. */
  readonly replicas?: number;
  /** The URL that gets the notifications. Default: none. */
  readonly webhook?: string;
}

/** Debian's build reads its templates only from /usr/share, so it gets a mount namespace that has them there. */
const script = 'mount --bind "$0" /usr/share && exec prometheus-alertmanager "$@"';
const withTemplates = [
  "--user",
  "--map-root-user",
  "--mount",
  "sh",
  "-c",
  script,
  join(folderOf("debian"), "usr/share"),
];

/** Starts the replicas of a real Alertmanager, and returns their URLs. They stop when the test ends. */
export async function runAlertmanager({ replicas = 1, webhook }: AlertmanagerOptions = {}): Promise<string[]> {
  const config = JSON.stringify({
    route: { receiver: "people", group_wait: "0s", group_interval: "1s" },
    receivers: [{ name: "people", webhook_configs: webhook === undefined ? [] : [{ url: webhook }] }],
  });
  const host = randomHost();
  const addresses = (await findFreePorts(host, 2 * replicas)).map((port) => `${host}:${port}`);
  const peers = replicas > 1 ? addresses.slice(replicas) : [];

  const urls: string[] = [];
  for (const [index, address] of addresses.slice(0, replicas).entries()) {
    const folder = await temporaryFolder({ "config.yaml": config });
    const flags = {
      "config.file": join(folder, "config.yaml"),
      "storage.path": folder,
      "web.listen-address": address,
      "cluster.listen-address": peers[index] ?? "",
    };
    const joins = peers.slice(0, index).map((peer) => `--cluster.peer=${peer}`);
    const server = runServer("unshare", flags, { args: [...withTemplates, ...joins] });
    atEnd(server.kill);

    await server.until("it was ready", () => respondsOk(`http://${address}/-/ready`));
    urls.push(`http://${address}`);
  }
  return urls;
}
