import { ConnectError } from "@connectrpc/connect";
import { UserError } from "../../../shared/errors.ts";
import { type Attempt, aboutEndpoint, aboutNode, type CallFailure } from "./call-failure.ts";
import { DialError } from "./channel.ts";
import { classifyConnection } from "./classify-connection.ts";
import { classifyStatus } from "./classify-status.ts";

/**
 * Turns a call's error into a problem, and decides whether another attempt could help.
 * The result never includes text from the node, which may contain secrets.
 */
export function classifyFailure(error: unknown, attempt: Attempt): CallFailure {
  const talosconfigError = findUserError(error);
  if (talosconfigError !== undefined) return invalidTalosconfigFailure(talosconfigError);

  // Only a status that the server sent has this metadata. The client also creates ConnectErrors for network failures.
  if (error instanceof ConnectError && error.metadata.has("grpc-status")) return classifyStatus(error, attempt);
  if (error instanceof DialError || error instanceof ConnectError) return classifyConnection(error, attempt);
  return unexpectedResponseFailure(attempt);
}

function findUserError(error: unknown): UserError | undefined {
  for (let cause = error; cause instanceof Error; cause = cause.cause) {
    if (cause instanceof UserError) return cause;
  }
  return undefined;
}

/** Describes a talosconfig that was read again for a new connection, and is no longer valid. */
function invalidTalosconfigFailure({ message, hint }: UserError): CallFailure {
  return aboutEndpoint({ kind: "credential", message, hint }, { messageIncludesAction: true });
}

function unexpectedResponseFailure({ node, action }: Attempt): CallFailure {
  const message = `Cannot ${action}: ${node.name} sent an unexpected response`;
  const hint = "Update talos-chatops. This Talos version may be too new for it.";
  return aboutNode({ kind: "unsupported", message, hint }, { messageIncludesAction: true });
}
