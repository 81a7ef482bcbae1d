import { connect, type Socket } from "node:net";
import type { Endpoint } from "../talosconfig/parse-endpoint.ts";

/** A TCP connection that opens while the gRPC code is still loading. */
export interface AheadConnection {
  /** Returns the socket once, and only if it is connected. */
  take(): Socket | undefined;
  /** Closes the socket unless it was taken. */
  drop(): void;
}

/** Starts a TCP connection for later use. Errors are ignored here, because the regular dial reports them. */
export function dialAhead({ host, port }: Endpoint): AheadConnection {
  const socket = connect({ host, port });
  socket.on("error", () => undefined);

  let isTakenOrDropped = false;
  const drop = () => {
    if (!isTakenOrDropped) socket.destroy();
    isTakenOrDropped = true;
  };

  return {
    take() {
      if (isTakenOrDropped || socket.readyState !== "open") {
        drop();
        return undefined;
      }
      isTakenOrDropped = true;
      return socket;
    },
    drop,
  };
}
