/** Sends the process' HTTP requests through the proxy that the environment names. */
import type { buildConnector } from "undici";
import { chooseWebProxy, type Environment } from "./choose-proxy.ts";
import { withoutBrackets } from "./parse-proxy.ts";

/** The timeout for opening a tunnel. It is shorter than any request timeout, so that the error mentions the proxy. */
const tunnelMs = 8_000;

/**
 * Replaces the global `fetch` by one that follows `https_proxy`, `http_proxy` and `no_proxy`, if a proxy is set.
 * Each entry point calls it first. The toolkit's clients for artifacts and OIDC read these variables themselves.
 *
 * Node's own support and undici's `EnvHttpProxyAgent` know neither CIDRs nor loopback. undici's dispatchers fit only
 * some versions of Node's `fetch`, so we use its `fetch` too.
 */
export async function useProxy(environment: Environment): Promise<void> {
  const hasProxy = ["https_proxy", "HTTPS_PROXY", "http_proxy", "HTTP_PROXY"].some((name) => environment[name]);
  if (!hasProxy) return;

  const { Agent, buildConnector, fetch } = await import("undici");
  const dispatcher = new Agent({ connect: throughProxy(buildConnector({}), environment) });
  const fetchByProxy: typeof fetch = (input, init) => fetch(input, { ...init, dispatcher });
  Object.assign(globalThis, { fetch: fetchByProxy });
}

function throughProxy(connect: buildConnector.connector, environment: Environment): buildConnector.connector {
  return (options, done) => {
    const isSecure = options.protocol === "https:";
    const target = { host: withoutBrackets(options.hostname), port: Number(options.port || (isSecure ? 443 : 80)) };
    const proxy = chooseWebProxy(options.protocol, target, environment);
    if (proxy === undefined) return connect(options, done);

    import("./open-tunnel.ts")
      .then(({ openTunnel }) => openTunnel(proxy, target, tunnelMs))
      .then((socket) => (isSecure ? connect({ ...options, httpSocket: socket }, done) : done(null, socket)))
      .catch((error: Error) => done(error, null));
  };
}
