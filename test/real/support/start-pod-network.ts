/** Lets a real API server reach pods on loopback. It refuses to proxy to a pod that has such an address itself. */
import { once } from "node:events";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { createServer } from "node:http";
import { connect } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pipeline } from "node:stream";
import { atEnd } from "../../support/at-end.ts";

/**
 * Starts a tunnel for the API server's connections into the cluster.
 *
 * @returns the API server's flags, and a map for the URL of the server behind each `address:port`
 */
export async function startPodNetwork() {
  const routes = new Map<string, string>();
  const tunnel = createServer().on("connect", ({ url = "" }, client) => {
    const target = routes.get(url);
    client.on("error", () => undefined);
    if (target === undefined) return void client.end("HTTP/1.1 502 Bad Gateway\r\n\r\n");

    const { hostname, port } = new URL(target);
    client.write("HTTP/1.1 200 OK\r\n\r\n");
    pipeline(client, connect(Number(port), hostname), client, () => undefined);
  });

  const folder = await mkdtemp(join(tmpdir(), "talos-chatops-"));
  atEnd(() => rm(folder, { recursive: true, force: true }));
  const [udsName, file] = [join(folder, "tunnel"), join(folder, "egress.json")];
  await once(tunnel.listen(udsName), "listening");
  atEnd(async () => void tunnel.close());

  const connection = { proxyProtocol: "HTTPConnect", transport: { uds: { udsName } } };
  const kind = { apiVersion: "apiserver.k8s.io/v1beta1", kind: "EgressSelectorConfiguration" };
  await writeFile(file, JSON.stringify({ ...kind, egressSelections: [{ name: "cluster", connection }] }));
  return { flags: { "egress-selector-config-file": file }, routes };
}
