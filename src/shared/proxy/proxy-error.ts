/**
 * Reports that a proxy didn't open a connection.
 * It has no cause, because a library's error can contain the password.
 */
export class ProxyError extends Error {
  override readonly name = "ProxyError";
}

/** The proxy didn't respond in time. It may be waiting for an unreachable target. */
export class SilentProxyError extends ProxyError {}

/** The proxy's address is invalid, or the proxy has rejected the login or the target. A retry won't help. */
export class ProxyRefusedError extends ProxyError {}

export const proxyHint = "Check the proxy. To bypass it, add this address to no_proxy.";

/** Finds the ProxyError in an error or its causes. Its message is safe to show, and begins with "the proxy". */
export function findProxyError(error: unknown): ProxyError | undefined {
  const seen = new Set<unknown>();
  for (let link = error; link instanceof Error && !seen.has(link); link = link.cause) {
    if (link instanceof ProxyError) return link;
    seen.add(link);
  }
  return undefined;
}
