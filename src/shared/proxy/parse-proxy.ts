export interface ProxyServer {
  readonly protocol: string;
  /** The hostname or IP address. IPv6 addresses have no brackets. */
  readonly host: string;
  readonly port: number;
  /** `host:port`: the only part that may be shown. */
  readonly label: string;
  /** Empty if the proxy needs no login. */
  readonly username: string;
  readonly password: string;
}

const defaultPorts: Readonly<Record<string, number>> = { "http:": 80, "https:": 443, "socks5:": 1080 };

/** Parses a proxy's URL (default scheme: http). Returns undefined unless it is a valid http, https or socks5 URL. */
export function parseProxy(text: string): ProxyServer | undefined {
  try {
    const url = new URL(text.includes("://") ? text : `http://${text}`);
    const { protocol, hostname } = url;
    const defaultPort = defaultPorts[protocol];
    // If a password has an unescaped `/`, `?` or `#`, its beginning would be taken for the host, and shown.
    const hasSplitLogin = `${url.pathname}${url.search}${url.hash}`.includes("@");
    if (defaultPort === undefined || hostname === "" || hasSplitLogin) return undefined;

    const port = Number(url.port || defaultPort);
    const login = { username: decodeURIComponent(url.username), password: decodeURIComponent(url.password) };
    return { protocol, host: withoutBrackets(hostname), port, label: `${hostname}:${port}`, ...login };
  } catch {
    return undefined;
  }
}

/** Removes the brackets that a URL's `hostname` has around an IPv6 address. */
export const withoutBrackets = (hostname: string): string => hostname.replace(/^\[|\]$/g, "");
