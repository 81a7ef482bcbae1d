/** `status`, `health` and `etcd status`. They exit with 2 if something is unhealthy. */

import { createRedactor } from "../../diff/redaction/create-redactor.ts";
import type { Safe } from "../../diff/redaction/redact-data.ts";
import type { ClusterReport } from "../../health/cluster-report.ts";
import { openFactory, openInspectAccess } from "../../open-cluster.ts";
import { completeHints } from "../../report/complete-hint.ts";
import {
  renderEtcdTerminal,
  renderHealthTerminal,
  renderStatusTerminal,
} from "../../report/health/render-health-terminal.ts";
import { etcdStatusJson, healthJson, statusJson } from "../../report/health/status-json.ts";
import { inspectCluster } from "../../report/inspect/inspect-cluster.ts";
import type { TerminalOptions } from "../../report/text/terminal.ts";
import type { CommandCall, ExitCode } from "../terminal/command.ts";
import { clusterOptions, openRepository, readCluster } from "../terminal/open-repository.ts";
import type { Output } from "../terminal/output.ts";

/** Prints the version and state of each selected node. */
export async function runStatus(call: CommandCall): Promise<ExitCode> {
  return inspect(call, { runsChecks: false, toJson: statusJson, toText: renderStatusTerminal });
}

/** Runs the health checks, and prints whether the cluster is ready for changes. */
export async function runHealth(call: CommandCall): Promise<ExitCode> {
  return inspect(call, { runsChecks: true, toJson: healthJson, toText: renderHealthTerminal });
}

/** Prints etcd's members, leader, alarms and lag. */
export async function runEtcdStatus(call: CommandCall): Promise<ExitCode> {
  return inspect(call, { runsChecks: false, toJson: etcdStatusJson, toText: renderEtcdTerminal });
}

interface Inspection {
  readonly runsChecks: boolean;
  readonly toJson: (report: Safe<ClusterReport>) => { readonly healthy: boolean };
  readonly toText: (
    report: Safe<ClusterReport>,
    options: TerminalOptions,
    call: Pick<Output, "subject" | "reader">,
  ) => string;
}

async function inspect(call: CommandCall, { runsChecks, toJson, toText }: Inspection): Promise<ExitCode> {
  const { args, output, signal } = call;
  const repository = await openRepository(call);
  const cluster = await readCluster(call, repository, args);

  const observed = await inspectCluster(
    { cluster, files: repository.files, selectors: args.length === 0 ? ["all"] : args, runsChecks },
    {
      openAccess: (nodes) => {
        output.progress(`reading ${nodes.length} nodes`);
        return openInspectAccess(cluster, nodes, clusterOptions(call, repository));
      },
      factory: await openFactory(cluster),
      redactor: createRedactor(),
      now: Date.now(),
    },
    { signal },
  );

  const report = completeHints(observed, output.subject, output.reader);
  const result = toJson(report);
  if (output.json) output.writeJson(result);
  else output.write(toText(report, output.terminal, output));
  return result.healthy ? 0 : 2;
}
