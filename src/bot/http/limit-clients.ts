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
  const pendingBytes = new Map<Socket, number>();
  let totalBytes = 0;

  const forget = (socket: Socket) => {
    totalBytes -= pendingBytes.get(socket) ?? 0;
    pendingBytes.delete(socket);
  };

  const resetAsNewest = (socket: Socket) => {
    forget(socket);
    if (!socket.destroyed) pendingBytes.set(socket, 0);
  };

  const evictOldest = () => {
    for (const [socket, bytes] of pendingBytes) {
      const hasTooMany = pendingBytes.size > maxConnections;
      if (!hasTooMany && totalBytes <= maxTotalBytes) return;
      // Only the memory limit is exceeded, and closing an idle connection would free nothing.
      if (!hasTooMany && bytes === 0) continue;

      forget(socket);
      socket.destroy();
    }
  };

  const countChunk = (socket: Socket, { length }: Buffer) => {
    const bytes = pendingBytes.get(socket);
    if (bytes === undefined) return;

    pendingBytes.set(socket, bytes + length);
    totalBytes += length;
    evictOldest();
  };

  server.on("connection", (socket) => {
    socket.once("close", () => forget(socket));
    resetAsNewest(socket);
    evictOldest();
  });

  server.on("request", (request) => {
    const { socket } = request;
    resetAsNewest(socket);
    request.on("data", (chunk) => countChunk(socket, chunk)).once("end", () => resetAsNewest(socket));
  });
}
