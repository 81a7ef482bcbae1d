import { createServer, type IncomingHttpHeaders } from "node:http";

export interface ServiceRequest {
  readonly method: string;
  readonly path: string;
  readonly query: URLSearchParams;
  readonly headers: IncomingHttpHeaders;
  readonly text: string;
  readonly bytes: Buffer;
}

export interface ServiceAnswer {
  readonly status: number;
  readonly headers?: Readonly<Record<string, string>>;
  /** A string or a buffer is sent unchanged. Anything else is sent as JSON. */
  readonly body?: unknown;
}

export interface HttpService {
  /** `http://127.0.0.1:40123` */
  readonly url: string;
  /** Oldest first. */
  readonly requests: readonly ServiceRequest[];
  close(): Promise<void>;
}

/** Simulates a service that hangs. */
export const noAnswer = Symbol("no answer");

export type Answer = (request: ServiceRequest) => ServiceAnswer | typeof noAnswer;

/** Starts a simulated service as a real HTTP server on loopback. The default is a free port. */
export async function startHttpService(answer: Answer, port = 0): Promise<HttpService> {
  const requests: ServiceRequest[] = [];
  const server = createServer(async (incoming, outgoing) => {
    const url = new URL(incoming.url ?? "/", "http://127.0.0.1");
    const bytes = Buffer.concat(await incoming.toArray());
    const { method = "GET", headers } = incoming;
    const request = { method, path: url.pathname, query: url.searchParams, headers, text: bytes.toString(), bytes };
    requests.push(request);
    const given = answer(request);
    if (given === noAnswer) return;
    const isText = typeof given.body === "string";
    outgoing.writeHead(given.status, {
      "content-type": isText ? "text/plain" : "application/json",
      ...given.headers,
    });
    outgoing.end(
      given.body === undefined ? "" : isText || Buffer.isBuffer(given.body) ? given.body : JSON.stringify(given.body),
    );
  });
  await new Promise<void>((resolve) => server.listen(port, "127.0.0.1", resolve));
  const address = server.address();
  if (address === null || typeof address === "string") throw new Error("the service has no port");
  return {
    url: `http://127.0.0.1:${address.port}`,
    requests,
    close: async () => {
      server.closeAllConnections();
      await new Promise((resolve) => server.close(resolve));
    },
  };
}
