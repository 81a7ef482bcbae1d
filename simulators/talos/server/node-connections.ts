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

/** Caches the connections from control plane nodes to other nodes, until the control plane node reboots. */
export function createConnections(authority: Authority, clocks: BackendOptions["clocks"], maxBackOffMs: number) {
  const backends = new Map<string, Backend>();
  const client = authority.issueClient({ roles: ["os:impersonator"] });
  return {
    connect: (nodes: readonly Peer[], from: Peer, target: string): Backend => {
      const to = nodes.find((node) => [node.address, node.host, node.name].includes(target));
      if (to === undefined) return createUnknownBackend(target);
      // A closed port on loopback refuses connections, but a machine that is off doesn't answer at all.
      if (to.machine.power === "off") return createUnknownBackend(to.address);
      const key = JSON.stringify([from.name, from.machine.bootId, to.name]);
      const trusted = { authority: authority.certificate, client, clocks, connectTimeoutMs, maxBackOffMs };
      const route = { localAddress: from.host, host: to.host, port: to.port, target };
      const backend = backends.get(key) ?? createBackend({ ...trusted, ...route });
      backends.set(key, backend);
      return backend;
    },
    close: () => {
      for (const backend of backends.values()) backend.close();
    },
  };
}
