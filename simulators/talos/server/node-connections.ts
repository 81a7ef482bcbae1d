import type { Authority } from "../../certificates/authority.ts";
import { type Backend, type BackendOptions, createBackend, createUnknownBackend } from "./backend.ts";

export interface Peer {
  readonly name: string;
  readonly address: string;
  readonly host: string;
  readonly port: number;
  readonly machine: { readonly power: string; readonly bootId: string };
}

const connectTimeoutMs = 20_000;

const keyOf = (from: Peer, to: Peer) => JSON.stringify([from.name, from.machine.bootId, to.name]);

/** Caches the connections from control plane nodes to other nodes, until the control plane node reboots. */
export function createConnections(authority: Authority, clocks: BackendOptions["clocks"], maxBackOffMs: number) {
  const backends = new Map<string, Backend>();
  const client = authority.issueClient({ roles: ["os:impersonator"] });
  return {
    connect: (nodes: readonly Peer[], from: Peer, target: string): Backend => {
      const to = nodes.find((node) => [node.address, node.host, node.name].includes(target));
      if (to === undefined) return createUnknownBackend(target);
      const key = keyOf(from, to);
      const known = backends.get(key);
      if (known?.silence()) return known;
      // A closed port on loopback refuses connections, but a machine that is off doesn't answer at all.
      if (to.machine.power === "off") return createUnknownBackend(to.address);
      const trusted = { authority: authority.certificate, client, clocks, connectTimeoutMs, maxBackOffMs };
      const route = { localAddress: from.host, host: to.host, port: to.port, target };
      const backend = known ?? createBackend({ ...trusted, ...route });
      backends.set(key, backend);
      return backend;
    },
    goSilent: (nodes: readonly Peer[], to: Peer, isBack: Promise<void>) => {
      for (const from of nodes) backends.get(keyOf(from, to))?.goSilent(isBack);
    },
    close: () => {
      for (const backend of backends.values()) backend.close();
    },
  };
}
