import { isStopped } from "../../operations/state/operation-status.ts";
import { quoteIfNeeded } from "../../report/text/shell-quote.ts";
import { UserError } from "../../shared/errors.ts";
import type { CommandCall } from "../terminal/command.ts";
import { formatCommandLine } from "./format-command-line.ts";
import type { OpenedCluster } from "./open-clusters.ts";

/**
 * Throws if the cluster is locked, or if an operation is unfinished or has left a node cordoned.
 *
 * The journal of a failed or canceled operation alone doesn't block, because it remains until the next operation.
 * @throws UserError `lock_held`, `operation_refused`
 */
export function refuseBusy(
  call: CommandCall,
  { cluster, lock, kubernetesNodes }: Pick<OpenedCluster, "cluster" | "lock" | "kubernetesNodes">,
): void {
  const commandLine = (command: string) => formatCommandLine(call, command, "--cluster", cluster.name);
  const refusal = (code: "lock_held" | "operation_refused", reason: string, hint: string) =>
    new UserError(`Nothing was changed: ${reason}`, { code, hint });

  if (lock.kind === "person") {
    throw refusal(
      "lock_held",
      `${lock.holder.name} has locked ${cluster.name}`,
      `Check with them, then run: ${commandLine("unlock")}`,
    );
  }
  if (lock.kind === "operation" && !lock.expired) {
    throw refusal(
      "lock_held",
      `${lock.holder.name} is running an operation on ${cluster.name}`,
      `Wait for it, or stop it with: ${commandLine("abort")}`,
    );
  }

  const { record: journal } = lock;
  // `cordon` is our annotation, so nodes that a user has cordoned don't count.
  const cordoned = kubernetesNodes
    .filter(({ cordon, unschedulable }) => cordon && unschedulable)
    .map(({ name }) => name);
  if (cordoned.length > 0) {
    const uncordonCommand = `kubectl uncordon ${cordoned.map(quoteIfNeeded).join(" ")}`;
    const hint = journal
      ? `Finish it with: ${commandLine("continue")}\nOr repair the node manually, and run: ${uncordonCommand}`
      : `Check the node, then run: ${uncordonCommand}`;
    throw refusal("operation_refused", `an unfinished operation left ${cordoned.join(", ")} cordoned`, hint);
  }
  if (journal?.carryover.afterJobsDue) {
    const reason = `the operation "${journal.command}" on ${cluster.name} hasn't run its final Jobs`;
    throw refusal("operation_refused", reason, `Run them with: ${commandLine("continue")}`);
  }
  if (journal && !isStopped(journal)) {
    const hint = `Finish it with: ${commandLine("continue")}\nOr abort it with: ${commandLine("abort")}`;
    throw refusal("operation_refused", `the operation "${journal.command}" on ${cluster.name} is unfinished`, hint);
  }
}
