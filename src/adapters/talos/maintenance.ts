/** Calls a machine in maintenance mode. No CA vouches for it, so its key's fingerprint is its only identity. */
import { createHash, X509Certificate } from "node:crypto";
import type { TLSSocket } from "node:tls";
import type { Node } from "../../desired/cluster/cluster.ts";
import type { MachineReading } from "../../health/bare-machine.ts";
import type { Abortable } from "../../health/probes.ts";
import type { FirstConfig } from "../../operations/ports/node-control.ts";
import { UserError } from "../../shared/errors.ts";
import type { CallLimits } from "./connection/call-limits.ts";
import { type CallNode, createCallNode } from "./connection/call-node.ts";
import { createConnection, DialError, dialUnverified, hasMaintenanceName } from "./connection/channel.ts";
import { queryNode } from "./reading/query-node.ts";
import { readMachine } from "./reading/read-machine.ts";
import type { Endpoint } from "./talosconfig/parse-endpoint.ts";
import { apply } from "./writing/apply.ts";
import { createExecute } from "./writing/execute.ts";

interface MachineOptions extends Abortable {
  readonly endpoint: Endpoint;
  readonly limits: CallLimits;
}

/** Reads a machine that waits in maintenance mode, or reports that it is configured or unreachable. */
export async function inspectMachine(node: Node, options: MachineOptions): Promise<MachineReading> {
  const { endpoint, limits, signal } = options;
  const socket = await dialUnverified(endpoint, limits.dialMs);
  if (typeof socket === "string") return { kind: "unreachable", message: `${endpoint.label} ${socket}` };

  try {
    if (!hasMaintenanceName(socket)) return { kind: "configured" };

    const identity = { endpoint: endpoint.label, fingerprint: fingerprintOf(socket) };
    const result = await callOver(socket, options, (call) =>
      queryNode(node, readMachine, { call, neededRole: "os:reader", nodeMs: limits.nodeMs, signal }),
    );
    if (result.kind === "problem") return { kind: "unreachable", message: result.problem.message };
    if (result.value === undefined) return { kind: "unreachable", message: `${endpoint.label} is booting` };

    return { kind: "maintenance", machine: { ...identity, ...result.value } };
  } finally {
    socket.destroy();
  }
}

/**
 * Sends a machine in maintenance mode its config, if its key still has the fingerprint from the plan.
 *
 * @throws UserError `plan_changed` for another fingerprint, `unreachable` if the machine doesn't respond
 */
export async function applyFirstConfig(node: Node, { config, fingerprint }: FirstConfig, options: MachineOptions) {
  const { endpoint, limits, signal } = options;
  const messagePrefix = `Cannot send the config of ${node.name}: ${endpoint.label}`;
  const socket = await dialUnverified(endpoint, limits.dialMs);
  if (typeof socket === "string") throw new UserError(`${messagePrefix} ${socket}`, { code: "unreachable" });

  try {
    // The config contains the cluster's secrets, so check the fingerprint first, and send over this same socket.
    if (fingerprintOf(socket) !== fingerprint) {
      throw new UserError(`${messagePrefix} has rebooted, or isn't the machine in the plan`, {
        code: "plan_changed",
        hint: "Run `<command>`, and compare the new fingerprint with the machine's console.",
      });
    }

    // Maintenance mode lets anyone apply a config, so claim os:admin to pass our own role check.
    // See Talos v1.13.9, internal/app/machined/internal/server/v1alpha1/v1alpha1_server.go.
    await callOver(socket, options, (call) =>
      apply(node, { config, mode: "auto" }, { execute: createExecute(call, () => ["os:admin"]), signal }),
    );
  } catch (error) {
    if (!(error instanceof UserError) || error.code !== "config_rejected") throw error;

    const hint = `Check whether the machine has booted an older ISO than the one from \`download-image ${node.name}\`. To see Talos' reason, run \`talosctl apply-config --insecure --dry-run\`.`;
    throw new UserError(error.message, { code: error.code, lead: error.lead, hint });
  } finally {
    socket.destroy();
  }
}

function fingerprintOf(socket: TLSSocket): string {
  const { publicKey } = new X509Certificate(socket.getPeerCertificate().raw);
  return createHash("sha256")
    .update(publicKey.export({ type: "spki", format: "der" }))
    .digest("base64");
}

/** Runs `use` with calls that go over this socket. Never reconnects, because another machine could answer then. */
async function callOver<Value>(
  socket: TLSSocket,
  { endpoint, limits }: MachineOptions,
  use: (call: CallNode) => Promise<Value>,
) {
  let isSocketUsed = false;
  const connection = createConnection(endpoint, {
    limits,
    createConnection: () => {
      if (isSocketUsed) throw new DialError("silent", endpoint);
      isSocketUsed = true;
      return socket;
    },
  });

  const channel = { endpoint, open: async () => connection, close: () => connection.sessions.abort() };
  const call = createCallNode({ channels: [channel], limits, roles: () => [], headers: {} });
  // With another address, the call would ask the machine to forward it.
  return use((node, ...rest) => call({ ...node, address: endpoint.host }, ...rest)).finally(channel.close);
}
