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
  const line = (command: string) => formatCommandLine(call, command, "--cluster", cluster.name);
  const refuse = (code: "lock_held" | "operation_refused", reason: string, hint: string) =>
    new UserError(`Nothing was changed: ${reason}`, { code, hint });

  if (lock.kind === "person") {
    throw refuse(
      "lock_held",
      `${lock.holder.name} has locked ${cluster.name}`,
      `Check with them, then run: ${line("unlock")}`,
    );
  }
  if (lock.kind === "operation" && !lock.expired) {
    throw refuse(
      "lock_held",
      `${lock.holder.name} is running an operation on ${cluster.name}`,
      `Wait for it, or stop it with: ${line("abort")}`,
    );
  }

  const { record } = lock;
  const cordoned = kubernetesNodes
    .filter(({ cordon, unschedulable }) => cordon && unschedulable)
    .map(({ name }) => name);
  if (cordoned.length > 0) {
    const byHand = `kubectl uncordon ${cordoned.map(quoteIfNeeded).join(" ")}`;
    const hint = record
      ? `Finish it with: ${line("continue")}\nOr repair the node manually, and run: ${byHand}`
      : `Check the node, then run: ${byHand}`;
    throw refuse("operation_refused", `an unfinished operation left ${cordoned.join(", ")} cordoned`, hint);
  }
  if (record?.carryover.afterJobsDue) {
    const reason = `the operation "${record.command}" on ${cluster.name} hasn't run its final Jobs`;
    throw refuse("operation_refused", reason, `Run them with: ${line("continue")}`);
  }
  if (record && !isStopped(record)) {
    const hint = `Finish it with: ${line("continue")}\nOr abort it with: ${line("abort")}`;
    throw refuse("operation_refused", `the operation "${record.command}" on ${cluster.name} is unfinished`, hint);
  }
}
