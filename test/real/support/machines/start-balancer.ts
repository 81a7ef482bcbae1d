import { once } from "node:events";
import { connect, createServer, type Socket } from "node:net";
import { pipeline } from "node:stream";

export const apiPort = 6443;

/** Passes each connection to the first API server that accepts it, like KubePrism or a virtual IP. */
export async function startBalancer(host: string, port: number, servers: readonly string[]): Promise<void> {
  const balancer = createServer({ noDelay: true }, (client) => {
    client.on("error", () => undefined);
    void forward(client, servers);
  });
  await once(balancer.listen(port, host), "listening");
}

async function forward(client: Socket, servers: readonly string[]): Promise<void> {
  for (const host of servers) {
    const server = connect({ host, port: apiPort, noDelay: true });
    const isOpen = await once(server, "connect").then(
      () => true,
      () => false,
    );
    if (client.destroyed) return void server.destroy();
    if (isOpen) return void pipeline(client, server, client, () => undefined);
  }
  client.destroy();
}
