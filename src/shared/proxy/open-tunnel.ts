/** Opens a TCP connection through a proxy. The caller starts TLS inside it, so the proxy can't read the traffic. */

import { once } from "node:events";
import { request } from "node:http";
import { connect, isIP, isIPv6, type Socket } from "node:net";
import { connect as connectTls } from "node:tls";
import { systemErrorCode } from "../errors.ts";
import type { ProxyTarget } from "./choose-proxy.ts";
import { type ProxyServer, parseProxy } from "./parse-proxy.ts";
import { ProxyError, ProxyRefusedError, SilentProxyError } from "./proxy-error.ts";

/**
 * Asks the proxy at this URL for a connection to the target. The proxy resolves the target's name.
 *
 * @throws ProxyError
 */
export async function openTunnel(url: string, target: ProxyTarget, limitMs: number): Promise<Socket> {
  const proxy = parseProxy(url);
  if (proxy === undefined) throw new ProxyRefusedError("the proxy's address isn't a valid http, https or socks5 URL");

  const socket = dial(proxy);
  const timeout = Promise.withResolvers<never>();
  const timeoutMessage = `the proxy ${proxy.label} didn't open a connection within ${limitMs / 1000} s`;
  const timer = setTimeout(() => timeout.reject(new SilentProxyError(timeoutMessage)), limitMs);

  try {
    await Promise.race([handshake(socket, proxy, target), timeout.promise]);
    return socket;
  } catch (error) {
    socket.destroy();
    throw error instanceof ProxyError ? error : failed(proxy, `failed with ${systemErrorCode(error) || "an error"}`);
  } finally {
    clearTimeout(timer);
  }
}

function dial({ protocol, host, port }: ProxyServer): Socket {
  const servername = isIP(host) === 0 ? host : undefined;
  const socket = protocol === "https:" ? connectTls({ host, port, servername }) : connect({ host, port });
  // An error between the handshake and the caller's first listener must not crash the process.
  return socket.setNoDelay().on("error", () => undefined);
}

async function handshake(socket: Socket, proxy: ProxyServer, target: ProxyTarget): Promise<void> {
  await once(socket, proxy.protocol === "https:" ? "secureConnect" : "connect");
  await (proxy.protocol === "socks5:" ? requestBySocks : requestByHttp)(socket, proxy, target);
}

async function requestByHttp(socket: Socket, proxy: ProxyServer, { host, port }: ProxyTarget): Promise<void> {
  const path = isIPv6(host) ? `[${host}]:${port}` : `${host}:${port}`;
  const outgoing = request({ method: "CONNECT", path, headers: { host: path }, createConnection: () => socket });
  // Without an agent, Node would ask the proxy to close the connection.
  outgoing.removeHeader("connection");
  if (proxy.username !== "") {
    const login = Buffer.from(`${proxy.username}:${proxy.password}`).toString("base64");
    outgoing.setHeader("proxy-authorization", `Basic ${login}`);
  }

  const [{ statusCode }] = await once(outgoing.end(), "connect");
  if (statusCode === 407) throw refused(proxy, loginRefused);
  if (statusCode === 403) throw refused(proxy, "responded with 403");
  if (statusCode !== 200) throw failed(proxy, `responded with ${statusCode}`);
}

async function requestBySocks(socket: Socket, proxy: ProxyServer, { host, port }: ProxyTarget): Promise<void> {
  const { SocksClient } = await import("socks");
  const { username: userId, password } = proxy;

  await SocksClient.createConnection({
    command: "connect",
    existing_socket: socket,
    proxy: { type: 5, host: proxy.host, port: proxy.port, userId, password },
    destination: { host, port },
  }).catch((error: unknown) => {
    const isLogin = error instanceof Error && /authentication/i.test(error.message);
    throw isLogin ? refused(proxy, loginRefused) : failed(proxy, "didn't open a connection");
  });
}

export const loginRefused = "needs a valid user name and password";

const refused = ({ label }: ProxyServer, reason: string) => new ProxyRefusedError(`the proxy ${label} ${reason}`);
const failed = ({ label }: ProxyServer, reason: string) => new ProxyError(`the proxy ${label} ${reason}`);
