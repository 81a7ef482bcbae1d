/** Reads the dashboard sections that require no cluster credential other than the talosconfig. */

import type { Cluster, Node } from "../../desired/cluster/cluster.ts";
import { openInspectAccess, readClientCertificate } from "../../open-cluster.ts";
import { composeNodes } from "../../report/dashboard/compose-nodes.ts";
import { composeAccess, composeOperations, composeUnread } from "../../report/dashboard/compose-sections.ts";
import type { Sections } from "../../report/dashboard/render-dashboard.ts";
import { inspectCluster } from "../../report/inspect/inspect-cluster.ts";
import { readHistory } from "../../report/inspect/read-history.ts";
import type { Status } from "../../report/status.ts";
import { pendingOperation } from "../../report/sync-state.ts";
import { UserError } from "../../shared/errors.ts";
import { isDueForRenewal } from "../../shared/renewal.ts";
import { checkDefaultBranch } from "../command/check-default-branch.ts";
import { readSyncState } from "../command/read-sync-state.ts";
import type { Job } from "../job/open-job.ts";
import { describeError } from "../job/outputs.ts";
import { correctComments } from "./correct-comments.ts";
import { sectionContext } from "./note-news.ts";

/**
 * Reads the nodes, the last operations and the talosconfig. A section that can't be read says so.
 *
 * It also corrects the comments that contradict the last operations.
 */
export async function readSections(cluster: Cluster, sha: string, job: Job): Promise<Sections> {
  const { connector, publisher, repository } = job;
  const { redactor } = publisher;
  const context = sectionContext(cluster, job);
  const request = { cluster, files: repository.filesAt(sha), selectors: [] };
  const openAccess = (nodes: readonly Node[]) => openInspectAccess(cluster, nodes, connector.optionsFor(cluster));
  const ports = { openAccess, redactor, now: Date.now() };

  const readNodes = async () => {
    const [report, sync] = await Promise.all([
      inspectCluster({ ...request, selectors: ["all"], runsChecks: false }, ports, repository),
      readSyncState(cluster, sha, job),
    ]);
    const operation = pendingOperation(sync, context);
    const stuck = operation?.state === "stuck" ? operation.record : undefined;
    const defaultBranch = stuck && (await checkDefaultBranch(stuck, { cluster, sha }, repository));
    if (defaultBranch?.kind === "unknown")
      publisher.log.info(`Cannot check the default branch: ${defaultBranch.reason}`);
    return composeNodes(report, { ...sync, defaultBranch }, { ...context, redactor });
  };
  const readOperations = async () => {
    const history = await readHistory(request, ports, repository);
    await correctComments(history.operations, cluster, job);
    return composeOperations(history, context);
  };
  const readAccess = async () => {
    const certificate = await readClientCertificate(cluster, connector.optionsFor(cluster));
    return composeAccess({ ...certificate, isDue: isDueForRenewal(certificate) }, context.now);
  };

  const fallbackSection = (status: Status, lead: string) => (error: unknown) => {
    if (!(error instanceof UserError)) throw error;
    const { message } = describeError(error, redactor);
    publisher.log.info(`Cannot read data for the dashboard: ${message}`);
    return composeUnread(status, lead, message, context);
  };
  const [nodes, operations, talosconfig] = await Promise.all([
    readNodes().catch(fallbackSection("unhealthy", "The nodes can't be read.")),
    readOperations().catch(fallbackSection("unknown", "The history can't be read.")),
    readAccess().catch(fallbackSection("unknown", "The talosconfig can't be read.")),
  ]);
  return { nodes, operations, talosconfig };
}
