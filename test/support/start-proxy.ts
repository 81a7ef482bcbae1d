/** A real proxy on loopback. It connects only to the targets that a test names. */
import { once } from "node:events";
import { createServer as createHttpServer, type IncomingMessage } from "node:http";
import { createServer as createHttpsServer } from "node:https";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";
import type { Duplex } from "node:stream";
import { atEnd } from "./at-end.ts";

export interface ProxyOptions {
  readonly scheme?: "http" | "https" | "socks5";
  /** The server's certificate and key, for https. */
  readonly tls?: { readonly cert: string; readonly key: string };
  /** Maps the `host:port` that a client asks for to one on loopback. A target on loopback needs no entry. */
  readonly routes?: Readonly<Record<string, string>>;
}

export const proxyPassword = "pa@ss-of-the-proxy";
const login = `alice:${proxyPassword}`;

/** Starts a proxy that requires a login. `url` contains it, and `targets` lists what clients have asked for. */
export async function startProxy({ scheme = "http", tls, routes = {} }: ProxyOptions = {}) {
  const targets: string[] = [];
  const tunnel: Tunnel = (client, target, answers) => {
    targets.push(target);
    const { hostname, port } = new URL(`tcp://${routes[target] ?? target}`);
    if (!hostname.startsWith("127.")) return void client.end(answers.failed);

    const upstream = connect(Number(port), hostname, () => {
      client.write(answers.opened);
      client.pipe(upstream).pipe(client);
    });
    upstream.on("error", () => client.end(answers.failed));
    client.on("close", () => upstream.destroy());
  };

  const web = tls === undefined ? createHttpServer() : createHttpsServer(tls);
  web.on("connect", (request, client) => serveHttp(request, client, tunnel));
  const server = scheme === "socks5" ? createServer((client) => serveSocks(client, tunnel).catch(ignore)) : web;

  const clients = new Set<Socket>();
  const disconnect = () => {
    for (const client of clients) client.destroy();
  };
  server.on("connection", (client: Socket) => clients.add(client.on("error", ignore)));
  await once(server.listen(0, "127.0.0.1"), "listening");
  atEnd(async () => {
    disconnect();
    server.close();
  });

  const label = `127.0.0.1:${(server.address() as AddressInfo).port}`;
  return { url: `${scheme}://alice:${encodeURIComponent(proxyPassword)}@${label}`, label, targets, disconnect };
}

type Tunnel = (client: Duplex, target: string, answers: Record<"opened" | "failed", string | Buffer>) => void;

const ignore = () => undefined;

function serveHttp({ url = "", headers }: IncomingMessage, client: Duplex, tunnel: Tunnel): void {
  const answer = (status: string) => `HTTP/1.1 ${status}\r\n\r\n`;
  client.on("error", ignore);

  if (headers["proxy-authorization"] !== `Basic ${btoa(login)}`) client.end(answer("407 Login Required"));
  else tunnel(client, url, { opened: answer("200 OK"), failed: answer("502 Bad Gateway") });
}

/** RFC 1928 and 1929, without IPv6. A client waits for each answer, so one chunk is one message. */
async function serveSocks(client: Socket, tunnel: Tunnel): Promise<void> {
  const next = async (): Promise<Buffer> => (await once(client, "data"))[0];
  await next();
  client.write(Buffer.of(5, 2));

  const given = await next();
  const nameEnd = 2 + given.readUInt8(1);
  if (`${given.subarray(2, nameEnd)}:${given.subarray(nameEnd + 1)}` !== login) return void client.end(Buffer.of(1, 1));
  client.write(Buffer.of(1, 0));

  const request = await next();
  const host = request[3] === 1 ? request.subarray(4, 8).join(".") : request.subarray(5, -2);
  const answer = (code: number) => Buffer.of(5, code, 0, 1, 0, 0, 0, 0, 0, 0);
  tunnel(client, `${host}:${request.readUInt16BE(request.length - 2)}`, { opened: answer(0), failed: answer(4) });
}
