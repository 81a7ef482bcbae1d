import type { Node } from "../../desired/cluster/cluster.ts";
import { createRedactor } from "../../diff/redaction/create-redactor.ts";
import { openInspectAccess } from "../../open-cluster.ts";
import { renderHistoryTerminal } from "../../report/answers/history-list.ts";
import { readHistory } from "../../report/inspect/read-history.ts";
import type { CommandCall, ExitCode } from "../terminal/command.ts";
import { clusterOptions, openRepository, readCluster } from "../terminal/open-repository.ts";

/** Prints the cluster's past operations. */
export async function run(call: CommandCall): Promise<ExitCode> {
  const { args: selectors, output } = call;
  const repository = await openRepository(call);
  const cluster = await readCluster(call, repository, selectors);

  const openAccess = (nodes: readonly Node[]) => openInspectAccess(cluster, nodes, clusterOptions(call, repository));
  const request = { cluster, files: repository.files, selectors };
  const report = await readHistory(request, { openAccess, redactor: createRedactor() }, call);
  if (output.json) output.writeJson({ version: 1, kind: "history", cluster: cluster.name, ...report });
  else output.write(renderHistoryTerminal(report, output.terminal));
  return 0;
}
