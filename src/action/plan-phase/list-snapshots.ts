import type { Command } from "../../chatops/command.ts";
import { openSnapshotSource } from "../../open-cluster.ts";
import type { SafeAnswer } from "../../report/answers/render-answers.ts";
import { composeSnapshots } from "../../report/answers/snapshot-list.ts";
import { type CommandContext, requirePermission } from "../command/command-context.ts";
import type { Job } from "../job/open-job.ts";

/** Answers `etcd snapshots`. Uses only the default branch's settings, and works while the cluster is down. */
export async function reportSnapshots(
  command: Command,
  context: CommandContext,
  { connector, publisher: { redactor } }: Job,
): Promise<SafeAnswer> {
  const cluster = await context.clusterOf(command);
  await requirePermission(command, cluster, context);

  const source = await openSnapshotSource(cluster, connector.optionsFor(cluster));
  const snapshots = redactor.data(await source.list(context.repository));
  return { kind: "pieces", pieces: composeSnapshots(snapshots, { hasLinks: cluster.snapshots.artifact === true }) };
}
