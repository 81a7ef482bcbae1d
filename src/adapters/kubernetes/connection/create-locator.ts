/** Finds the API server of a node whose address is a host name, which the runner may be unable to resolve. */
import { isRefusedCredential } from "./classify-failure.ts";
import { type RequestLimits, sendRequest } from "./send-request.ts";
import type { Locator, Server } from "./server.ts";

export interface LocatorOptions {
  /** Asks the node for its own IP addresses. */
  readonly readAddresses: (signal: AbortSignal) => Promise<readonly string[]>;
  /** Returns the server at an IP address. The server's certificate must include the address. */
  readonly open: (address: string) => Server;
  readonly limits: RequestLimits;
}

/**
 * Creates a locator that tries the node's IP addresses and name in parallel, and caches the first that responds.
 *
 * This way, an unroutable storage network causes no delay, and a node behind NAT is still reached by its name.
 */
export function createLocator(named: Server, { readAddresses, open, limits }: LocatorOptions): Locator {
  const closing = new AbortController();
  const opened = new Map<string, Server>();
  let addresses: readonly string[] = [];
  let found: Promise<Server> | undefined;

  const greetAddresses = async (signal: AbortSignal) => {
    const withinLimit = AbortSignal.any([signal, AbortSignal.timeout(limits.connectMs)]);
    // Fall back to the last known addresses, because the API server can work while the Talos API is unreachable.
    addresses = await readAddresses(withinLimit).catch(() => addresses);
    const greetings = addresses.map((address) => {
      const server = opened.get(address) ?? open(address);
      opened.set(address, server);
      return greet(server, limits, signal);
    });
    return Promise.any(greetings);
  };

  const search = async () => {
    const ended = new AbortController();
    const signal = AbortSignal.any([closing.signal, ended.signal]);
    try {
      return await Promise.any([greetAddresses(signal), greet(named, limits, signal)]);
    } catch (error) {
      found = undefined;
      const causes = causesOf(error);
      throw causes.find(isRefusedCredential) ?? causes[0];
    } finally {
      ended.abort();
    }
  };

  return {
    find() {
      found ??= search();
      return found;
    },
    forget() {
      found = undefined;
    },
    close() {
      closing.abort();
      for (const { agent } of opened.values()) agent.destroy();
    },
  };
}

/** Resolves once the server responds. Any status counts, because TLS has proved that the server is the cluster's. */
async function greet(server: Server, limits: RequestLimits, signal: AbortSignal): Promise<Server> {
  await sendRequest({ ...server, agent: server.createUnpooledAgent() }, { path: "/version" }, { limits, signal });
  return server;
}

function causesOf(error: unknown): readonly unknown[] {
  return error instanceof AggregateError ? error.errors.flatMap(causesOf) : [error];
}
