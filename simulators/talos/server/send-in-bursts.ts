import type { Socket } from "node:net";
import { Duplex } from "node:stream";
import { setImmediate } from "node:timers/promises";

/** Node writes the headers, message and trailers of a response within this many turns of the event loop. */
const responseTurns = 5;

/**
 * apid sends the headers, message and trailers of a response in one TLS record. Node sends them one by one, which
 * hides bugs in clients. This wrapper collects the writes and sends them together. `receive` may hold back what arrives.
 */
export function sendInBursts(socket: Socket, receive: (deliver: () => void) => void): Duplex {
  const connection = new Duplex({
    read: () => socket.resume(),
    write(chunk, _encoding, done) {
      if (socket.writableCorked === 0) {
        socket.cork();
        void waitTurns(responseTurns).then(() => socket.uncork());
      }
      if (socket.write(chunk)) done();
      else socket.once("drain", done);
    },
    final: (done) => socket.end(done),
    destroy(_error, done) {
      socket.destroySoon();
      done();
    },
  });
  socket.setNoDelay();
  socket.on("data", (chunk) => receive(() => connection.push(chunk) || socket.pause()));
  socket.on("error", () => undefined);
  socket.once("close", () => connection.destroy());
  return connection;
}

/** Unlike a timer, this lets the same work finish on a busy machine as on an idle one. */
export async function waitTurns(turns: number): Promise<void> {
  for (let turn = 0; turn < turns; turn++) await setImmediate();
}
