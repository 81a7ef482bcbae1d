/** The `after` setting never blocks a command, because repairs must stay possible. Skipping it is a surprise. */

import { realClock } from "../../adapters/clock/real-clock.ts";
import type { OperationCommand } from "../../chatops/command.ts";
import type { Cluster } from "../../desired/cluster/cluster.ts";
import type { GateFinding } from "../../health/gate.ts";
import type { CommandContext } from "../command/command-context.ts";
import type { Job } from "../job/open-job.ts";

const orderedCommands: readonly OperationCommand["name"][] = ["sync", "apply", "upgrade", "upgrade-k8s"];

/** The time limit for checking earlier clusters. An unreachable cluster must not delay the repair of another. */
const timeoutMs = 30_000;

/** Warns if the command applies a commit that the clusters under `after` haven't passed. */
export async function warnOfOrder(
  { command, cluster }: { readonly command: OperationCommand; readonly cluster: Cluster },
  context: CommandContext,
  job: Job,
): Promise<readonly GateFinding[]> {
  if (cluster.after === undefined || !orderedCommands.includes(command.name)) return [];

  const message = await describeHold(cluster, context, job);
  if (message === undefined) return [];

  const hint =
    "This command ignores the cluster order. Proceed only if the change is urgent, or was tested in another way.";
  return [{ code: "order_skipped", severity: "warning", message, evidence: [], hint }];
}

async function describeHold(cluster: Cluster, context: CommandContext, job: Job): Promise<string | undefined> {
  const { sha, settingsSha: defaultBranchSha } = await context.target();
  const order = `${cluster.name} comes after ${cluster.after?.join(" and ")}`;
  if (sha !== defaultBranchSha) return `${order}, where only the head of the default branch is tested`;

  const { openReports } = await import("../command/cluster-reports.ts");
  const { findHold } = await import("../../operations/on-merge/find-hold.ts");
  const timeout = AbortSignal.timeout(timeoutMs);
  const repository = { ...context.repository, signal: AbortSignal.any([context.repository.signal, timeout]) };
  const readReport = openReports((await context.settings()).clusters, sha, { ...job, repository });

  try {
    return await findHold({ cluster, sha, readReport, ports: { clock: realClock } });
  } catch (error) {
    if (timeout.aborted) return `${order}, and there was no response within ${timeoutMs / 1000} seconds`;
    throw error;
  }
}
