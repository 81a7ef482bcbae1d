/** Reads what the dashboard shows of a cluster with no more than its talosconfig. */

import type { Cluster, Node } from "../../desired/cluster/cluster.ts";
import { openInspectAccess, readClientCertificate } from "../../open-cluster.ts";
import { aboutCluster, completeHints, inComment } from "../../report/complete-hint.ts";
import {
  composeAccess,
  composeNodes,
  composeOperations,
  composeUnread,
} from "../../report/dashboard/compose-sections.ts";
import type { Sections } from "../../report/dashboard/render-dashboard.ts";
import { inspectCluster } from "../../report/inspect/inspect-cluster.ts";
import { readHistory } from "../../report/inspect/read-history.ts";
import { UserError } from "../../shared/errors.ts";
import { isDueForRenewal } from "../../shared/renewal.ts";
import type { Job } from "../job/open-job.ts";
import { findWaiting } from "./find-waiting.ts";
import { sectionContext } from "./note-news.ts";

/** Reads the nodes, the last operations and the talosconfig. A section that can't be read says so. */
export async function readSections(cluster: Cluster, sha: string, job: Job): Promise<Sections> {
  const { connector, publisher, repository } = job;
  const { redactor } = publisher;
  const context = sectionContext(job);
  const request = { cluster, files: repository.filesAt(sha), selectors: [] };
  const openAccess = (nodes: readonly Node[]) => openInspectAccess(cluster, nodes, connector.optionsFor(cluster));
  const ports = { openAccess, redactor, now: Date.now() };

  const readNodes = async () => {
    const subject = aboutCluster(cluster);
    const [report, waiting] = await Promise.all([
      inspectCluster({ ...request, selectors: ["all"], runsChecks: false }, ports, repository),
      findWaiting(cluster, sha, job),
    ]);
    return composeNodes(completeHints(report, subject, inComment), { ...subject, waiting: waiting.push }, context);
  };
  const readOperations = async () => composeOperations(await readHistory(request, ports, repository), context);
  const readAccess = async () => {
    const certificate = await readClientCertificate(cluster, connector.optionsFor(cluster));
    return composeAccess({ ...certificate, isDue: isDueForRenewal(certificate) }, context.now);
  };

  const explain = (error: unknown) => {
    if (!(error instanceof UserError)) throw error;
    return composeUnread(redactor.text(error.message), context);
  };
  const [nodes, operations, talosconfig] = await Promise.all(
    [readNodes, readOperations, readAccess].map((read) => read().catch(explain)),
  );
  return { nodes, operations, talosconfig };
}
