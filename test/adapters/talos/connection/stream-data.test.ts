import { once } from "node:events";
import { createServer, type ServerHttp2Stream } from "node:http2";
import { type AddressInfo, connect } from "node:net";
import type { TLSSocket } from "node:tls";
import { expect, onTestFinished, test } from "vitest";
import { defaultLimits } from "../../../../src/adapters/talos/connection/call-limits.ts";
import { classifyFailure } from "../../../../src/adapters/talos/connection/classify-failure.ts";
import { SessionManager } from "../../../../src/adapters/talos/connection/session-manager.ts";
import { streamData } from "../../../../src/adapters/talos/connection/stream-data.ts";

const closeSilently = (stream: ServerHttp2Stream) => stream.close();
const servePage = (stream: ServerHttp2Stream) => stream.respond({ "content-type": "text/html" }, { endStream: true });

test.each([
  { name: "a stream that ends without a response", serve: closeSilently, kind: "rebooting", isConnectionLost: true },
  { name: "a web server", serve: servePage, kind: "unreachable", isConnectionLost: false },
])("streamData() fails as $kind for $name", async ({ serve, kind, isConnectionLost }) => {
  const server = createServer().on("stream", serve);
  await once(server.listen(0, "127.0.0.1"), "listening");
  const { address: host, port } = server.address() as AddressInfo;
  // HTTP/2 works the same without TLS.
  const createConnection = () => connect(port, host) as TLSSocket;
  const sessions = new SessionManager(`http://${host}:${port}`, { limits: defaultLimits, createConnection });
  onTestFinished(() => {
    sessions.abort();
    server.close();
  });

  const chunks = streamData(sessions, "/machine.MachineService/EtcdSnapshot", { timeoutMs: 60_000 });
  const error = await chunks.next().catch((reason: unknown) => reason);
  const failure = classifyFailure(error, {
    node: { name: "m1", role: "controlplane", address: host },
    endpoint: { host, port, label: host },
    action: "take a snapshot",
    neededRole: "os:admin",
    roles: ["os:admin"],
    limitMs: 60_000,
    authenticated: true,
  });

  expect(failure).toMatchObject({ problem: { kind }, isConnectionLost });
});
