import type { Server } from "node:http";
import type { Socket } from "node:net";

const maxConnections = 1_000;
/** The total size limit for all request bodies that are still being received. */
const maxTotalBytes = 16 * 2 ** 20;

/**
 * Limits the number of a server's connections and the memory for request bodies, which anyone can send.
 *
 * When a limit is exceeded, the oldest connection is closed instead of refusing the new one. Requests from GitHub and
 * the health probes are brief, so slow clients can't lock them out.
 */
export function limitClients(server: Server): void {
  /** The bytes of each connection's unfinished body. The connection with the latest request comes last. */
  const open = new Map<Socket, number>();
  let totalBytes = 0;

  const forget = (socket: Socket) => {
    totalBytes -= open.get(socket) ?? 0;
    open.delete(socket);
  };

  const renew = (socket: Socket) => {
    forget(socket);
    if (!socket.destroyed) open.set(socket, 0);
  };

  const makeRoom = () => {
    for (const [socket, bytes] of open) {
      const hasTooMany = open.size > maxConnections;
      if (!hasTooMany && totalBytes <= maxTotalBytes) return;
      if (!hasTooMany && bytes === 0) continue;

      forget(socket);
      socket.destroy();
    }
  };

  const count = (socket: Socket, { length }: Buffer) => {
    const bytes = open.get(socket);
    if (bytes === undefined) return;

    open.set(socket, bytes + length);
    totalBytes += length;
    makeRoom();
  };

  server.on("connection", (socket) => {
    socket.once("close", () => forget(socket));
    renew(socket);
    makeRoom();
  });

  server.on("request", (request) => {
    const { socket } = request;
    renew(socket);
    request.on("data", (chunk) => count(socket, chunk)).once("end", () => renew(socket));
  });
}
