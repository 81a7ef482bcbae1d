/** Describes a failed call: what failed, and whether a retry can help. */

import type { Node } from "../../../desired/cluster/cluster.ts";
import type { NodeProblem } from "../../../diff/live-nodes.ts";
import { renewCommand } from "../../../shared/renewal.ts";
import type { Endpoint } from "../talosconfig/parse-endpoint.ts";

/** One attempt to call a node through one endpoint. */
export interface Attempt {
  readonly node: Node;
  readonly endpoint: Endpoint;
  /** Completes "Cannot …", for example "read the machine config". */
  readonly action: string;
  readonly neededRole: string;
  /** The roles in the client certificate. */
  readonly roles: readonly string[];
  readonly limitMs: number;
  /** Whether the endpoint accepted the client certificate on this connection. */
  readonly authenticated: boolean;
}

export interface CallFailure {
  readonly problem: NodeProblem;
  readonly about: "endpoint" | "node";
  /** The connection ended during the call. It may have been stale, so reconnecting can help. */
  readonly isConnectionLost: boolean;
  readonly canFailOver: boolean;
  /** The resource or method doesn't exist, or our role can't see it. */
  readonly isMissing: boolean;
  /** The node may have received the call, but no response arrived. */
  readonly unanswered: boolean;
  readonly messageIncludesAction?: boolean;
  /** The start of the message, such as "Cannot start the reboot on cp-1". See `UserErrorOptions.lead`. */
  readonly lead?: string;
}

type FailureFlags = Partial<Omit<CallFailure, "problem" | "about">>;

/** Creates a failure of the endpoint. By default, the next endpoint is tried. */
export const aboutEndpoint = (problem: NodeProblem, flags: FailureFlags = {}): CallFailure => ({
  problem,
  about: "endpoint",
  isConnectionLost: false,
  canFailOver: true,
  isMissing: false,
  unanswered: false,
  ...flags,
});

/** Creates a failure of the node itself. By default, no other endpoint is tried. */
export const aboutNode = (problem: NodeProblem, flags: FailureFlags = {}): CallFailure => ({
  problem,
  about: "node",
  isConnectionLost: false,
  canFailOver: false,
  isMissing: false,
  unanswered: false,
  ...flags,
});

/** Creates the failure for a call that passed its deadline. The node may have received it. */
export function timedOut({ node, endpoint, action, limitMs }: Attempt): CallFailure {
  const message = `Cannot ${action}: ${node.name} didn't respond through ${endpoint.label} within ${limitMs / 1000} s`;
  const hint = "Check the node's console. It may be off, frozen or overloaded.";
  return aboutNode(
    { kind: "timeout", message, hint },
    { canFailOver: true, unanswered: true, messageIncludesAction: true },
  );
}

/** Creates the failure for a long call whose node has become unreachable. */
export function nodeGone({ name, address }: Node, silentMs: number): CallFailure {
  const message = `${name} (${address}) hasn't responded for ${silentMs / 1000} s`;
  const hint = "Check the node's console. It may have lost power or its network.";
  return aboutNode({ kind: "unreachable", message, hint }, { unanswered: true });
}

export const checkEndpoint = "Check that the node is on and that the talosconfig's endpoints are correct.";
export const renewTalosconfig = `Get the current talosconfig of this cluster, or select its context. Workflows read theirs from the GitHub secret TALOSCONFIG, which you can replace with \`${renewCommand}\`.`;
export const retryAfterReboot = "If the node is rebooting, try again when it is back. Otherwise check its console.";
export const compareClocks = "Compare the clocks of the node and of this machine.";
export const readNodeLog = ({ address }: Node) =>
  `For details, read the node's log with \`talosctl -n ${address} logs machined\`.`;

/** Returns the message and hint for a client certificate that lacks the needed role. */
export function missingRole({
  node,
  action,
  neededRole,
  roles,
}: Pick<Attempt, "node" | "action" | "neededRole" | "roles">) {
  const actual = roles.join(", ") || "no role";
  const lead = `Cannot ${action} on ${node.name}`;
  return {
    lead,
    message: `${lead}: it requires the role ${neededRole}, but the client certificate has ${actual}`,
    hint: `Use a talosconfig with ${neededRole}: talosctl config new --roles ${neededRole}.`,
  };
}

/** Lists every string `code` in an error and its causes, outermost first. */
export function errorCodes(error: unknown): readonly string[] {
  const codes: string[] = [];
  const seen = new Set<unknown>();
  for (let link = error; link instanceof Error && !seen.has(link); link = link.cause) {
    seen.add(link);
    if ("code" in link && typeof link.code === "string") codes.push(link.code);
  }
  return codes;
}
