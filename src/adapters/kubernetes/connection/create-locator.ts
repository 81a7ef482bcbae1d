/** Finds the API server of a node that is contacted by name. The other nodes know that name, but the runner may not. */
import { isRefusedCredential } from "./classify-failure.ts";
import { type RequestLimits, sendRequest } from "./send-request.ts";
import type { Locator, Server } from "./server.ts";

export interface LocatorOptions {
  /** Asks the node for its own IP addresses. */
  readonly readAddresses: (signal: AbortSignal) => Promise<readonly string[]>;
  /** Returns the server at an IP address. Its certificate has to have that address. */
  readonly open: (address: string) => Server;
  readonly limits: RequestLimits;
}

/**
 * Creates a locator that tries the node's addresses and its name at the same time, and keeps the first that answers.
 *
 * So a storage network without a route costs no time, and a node behind NAT is still reached by its name.
 */
export function createLocator(named: Server, { readAddresses, open, limits }: LocatorOptions): Locator {
  const closing = new AbortController();
  const opened = new Map<string, Server>();
  let addresses: readonly string[] = [];
  let found: Promise<Server> | undefined;

  const greetAddresses = async (signal: AbortSignal) => {
    const withinLimit = AbortSignal.any([signal, AbortSignal.timeout(limits.connectMs)]);
    // An API server can work while Talos doesn't answer.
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

/** Any status will do, because only a server with a certificate from the cluster's CA can send one. */
async function greet(server: Server, limits: RequestLimits, signal: AbortSignal): Promise<Server> {
  await sendRequest({ ...server, agent: server.createUnpooledAgent() }, { path: "/version" }, { limits, signal });
  return server;
}

function causesOf(error: unknown): readonly unknown[] {
  return error instanceof AggregateError ? error.errors.flatMap(causesOf) : [error];
}
