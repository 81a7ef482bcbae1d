import { once } from "node:events";
import { type ClientHttp2Stream, connect, createServer } from "node:http2";
import type { AddressInfo } from "node:net";
import { Writable } from "node:stream";
import { Code } from "@connectrpc/connect";
import { expect, onTestFinished, test } from "vitest";
import { createUnknownBackend } from "../../../simulators/talos/server/backend.ts";
import { forwardToOne } from "../../../simulators/talos/server/forward-call.ts";

type StreamEvent = readonly [name: string, ...args: unknown[]];

const grpc = { "content-type": "application/grpc" };
const response: StreamEvent = ["response", { ":status": 200, ...grpc }, 0];
const trailers: StreamEvent = ["trailers", { "grpc-status": "0" }];
const data = (text: string): StreamEvent => ["data", Buffer.from(text)];

test.each([
  { name: "before the data", events: [response, data("a"), data("b"), trailers] },
  { name: "between the data", events: [data("a"), response, data("b"), trailers] },
  { name: "after the data", events: [data("a"), data("b"), response, trailers] },
])("forwardToOne() passes on headers that Node reports $name", async ({ events }) => {
  expect(await forward(events)).toMatchObject({ headers: grpc, body: "ab" });
});

test("forwardToOne() answers Unavailable if the target ends the stream without a response", async () => {
  expect(await forward([])).toMatchObject({ headers: { ...grpc, "grpc-status": String(Code.Unavailable) } });
});

/** Returns what the caller receives if the stream to the target emits these events. */
async function forward(events: readonly StreamEvent[]) {
  const backend = { ...createUnknownBackend("w1"), request: async () => streamOf(events) };
  const server = createServer((request, response) => {
    void forwardToOne({ request, response, roles: [] }, { name: "w1", backend });
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const session = connect(`http://127.0.0.1:${(server.address() as AddressInfo).port}`);
  onTestFinished(() => {
    session.destroy();
    server.close();
  });

  const chunks: Buffer[] = [];
  const call = session.request({ ":method": "POST" }).end();
  call.on("data", (chunk: Buffer) => chunks.push(chunk));
  const [[headers]] = await Promise.all([once(call, "response"), once(call, "close")]);
  return { headers, body: Buffer.concat(chunks).toString() };
}

function streamOf(events: readonly StreamEvent[]): ClientHttp2Stream {
  const stream = new Writable().once("finish", () => {
    for (const [name, ...args] of events) stream.emit(name, ...args);
    stream.emit("end");
  });
  // A real stream can't be made to emit its events in a given order.
  return Object.assign(stream, { rstCode: 0, close: () => undefined }) as unknown as ClientHttp2Stream;
}
