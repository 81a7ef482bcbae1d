import { createRedactor } from "../../diff/redaction/create-redactor.ts";
import { openSnapshotSource } from "../../open-cluster.ts";
import { renderSnapshotsTerminal } from "../../report/answers/snapshot-list.ts";
import type { CommandCall, ExitCode } from "../terminal/command.ts";
import { confirmBranch } from "../terminal/confirm-branch.ts";
import { clusterOptions, openRepository, readCluster } from "../terminal/open-repository.ts";

/** Prints the cluster's stored etcd snapshots. */
export async function run(call: CommandCall): Promise<ExitCode> {
  const { output } = call;
  const repository = await openRepository(call);
  const cluster = await readCluster(call, repository, []);
  await confirmBranch(call, repository, cluster);

  const source = await openSnapshotSource(cluster, clusterOptions(call, repository));
  const snapshots = await source.list(call);
  if (output.json) output.writeJson({ version: 1, kind: "snapshots", cluster: cluster.name, snapshots });
  else output.write(renderSnapshotsTerminal(createRedactor().data(snapshots), output.terminal));
  return 0;
}
