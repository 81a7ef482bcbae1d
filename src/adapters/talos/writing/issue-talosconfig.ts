/** Asks a control plane node for a new client certificate. */

import { X509Certificate } from "node:crypto";
import { createClient } from "@connectrpc/connect";
import { stringify } from "yaml";
import type { Node } from "../../../desired/cluster/cluster.ts";
import type { Abortable } from "../../../health/probes.ts";
import { failedCall } from "../../../shared/errors.ts";
import { MachineService } from "../proto/machine/machine_pb.ts";
import type { Execute } from "./execute.ts";

export interface TalosconfigRequest {
  readonly roles: readonly string[];
  readonly hours: number;
  /** Copies `proxy-url`, without its user name and password, because the file may be for another person. */
  readonly keepsProxy?: boolean;
}

export interface IssuedTalosconfig {
  /** The talosconfig as YAML, including the private key. */
  readonly text: string;
  /** ISO 8601. */
  readonly expiresAt: string;
}

/**
 * A request with the context to write. The talosconfig that Talos returns has no endpoints and another context name.
 * See Talos v1.13.9, internal/app/machined/internal/server/v1alpha1/v1alpha1_server.go.
 */
export interface ContextRequest extends TalosconfigRequest {
  readonly context: string;
  readonly endpoints: readonly string[];
  readonly proxyUrl?: string;
}

/** Asks the node for a client certificate with the requested roles, and builds a talosconfig from the response. */
export async function requestTalosconfig(
  node: Node,
  { roles, hours, context, endpoints, keepsProxy, proxyUrl }: ContextRequest,
  { execute, signal }: Abortable & { readonly execute: Execute },
): Promise<IssuedTalosconfig> {
  const request = { roles: [...roles], crtTtl: { seconds: BigInt(hours * 3600) } };
  const { messages } = await execute(
    node,
    {
      action: "issue a talosconfig",
      roles: ["os:admin"],
      run: (transport, options) =>
        createClient(MachineService, transport).generateClientConfiguration(request, options),
    },
    { signal },
  );

  const [issued] = messages;
  if (!issued?.crt.length) {
    throw failedCall("Cannot issue a talosconfig", `${node.name} sent no certificate`, { code: "node_failed" });
  }

  const [ca, crt, key] = [issued.ca, issued.crt, issued.key].map((pem) => Buffer.from(pem).toString("base64"));
  const proxy = keepsProxy ? proxyUrl?.replace(/:\/\/.*@/s, "://") : undefined;
  return {
    text: stringify({ context, contexts: { [context]: { endpoints, ca, crt, key, "proxy-url": proxy } } }),
    expiresAt: new X509Certificate(issued.crt).validToDate.toISOString().replace(".000", ""),
  };
}
