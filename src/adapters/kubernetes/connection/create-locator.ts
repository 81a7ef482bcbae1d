/** Finds the API server of a node whose address is a host name, which the runner may be unable to resolve. */

import { once } from "../../../shared/memoize.ts";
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
export function createLocator(serverByName: Server, { readAddresses, open, limits }: LocatorOptions): Locator {
  const closing = new AbortController();
  const serversByAddress = new Map<string, Server>();
  let addresses: readonly string[] = [];
  let cachedSearch: Promise<Server> | undefined;

  const probeAddresses = async (signal: AbortSignal) => {
    const withinLimit = AbortSignal.any([signal, AbortSignal.timeout(limits.connectMs)]);
    // Fall back to the last known addresses, because the API server can work while the Talos API is unreachable.
    addresses = await readAddresses(withinLimit).catch(() => addresses);
    const probes = addresses.map((address) => {
      const server = once(serversByAddress, address, () => open(address));
      return probeServer(server, limits, signal);
    });
    return Promise.any(probes);
  };

  const search = async () => {
    const remainingProbes = new AbortController();
    const signal = AbortSignal.any([closing.signal, remainingProbes.signal]);
    try {
      return await Promise.any([probeAddresses(signal), probeServer(serverByName, limits, signal)]);
    } catch (error) {
      cachedSearch = undefined;
      const causes = causesOf(error);
      // Prefer a rejected certificate, because that error makes `createCallApi` fetch a new kubeconfig.
      throw causes.find(isRefusedCredential) ?? causes[0];
    } finally {
      remainingProbes.abort();
    }
  };

  return {
    find() {
      cachedSearch ??= search();
      return cachedSearch;
    },
    forget() {
      cachedSearch = undefined;
    },
    close() {
      closing.abort();
      for (const { agent } of serversByAddress.values()) agent.destroy();
    },
  };
}

/** Resolves once the server responds. Any status counts, because TLS has proved that the server is the cluster's. */
async function probeServer(server: Server, limits: RequestLimits, signal: AbortSignal): Promise<Server> {
  await sendRequest({ ...server, agent: server.createUnpooledAgent() }, { path: "/version" }, { limits, signal });
  return server;
}

function causesOf(error: unknown): readonly unknown[] {
  return error instanceof AggregateError ? error.errors.flatMap(causesOf) : [error];
}
