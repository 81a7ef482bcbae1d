import type { ClientCertificate } from "../../adapters/talos/talosconfig/read-credential.ts";
import type { Cluster } from "../../desired/cluster/cluster.ts";
import { readClientCertificate } from "../../open-cluster.ts";
import { escapeMarkdown } from "../../report/text/escape-markdown.ts";
import { mention } from "../../report/text/markdown.ts";
import { ignoreUserError } from "../../shared/errors.ts";
import { isDueForRenewal } from "../../shared/renewal.ts";
import type { Job } from "../job/open-job.ts";
import { postProblem } from "../job/post-problem.ts";
import { terminalCommand } from "../job/terminal-command.ts";

/**
 * Posts a notice 30 days before the talosconfig's certificate expires, and resolves the notice after renewal.
 *
 * No node is contacted. An unreadable talosconfig is ignored here, because the drift check reports it.
 */
export async function announceExpiry(cluster: Cluster, { connector, publisher, repository }: Job): Promise<void> {
  if (!connector.hasTalosconfig) return;
  const certificate = await readClientCertificate(cluster, connector.optionsFor(cluster)).catch(ignoreUserError);
  if (certificate === undefined) return;

  const day = certificate.expires.toISOString().slice(0, 10);
  const isDue = isDueForRenewal(certificate);
  const command = terminalCommand(repository.run, "renew");
  const hasExpired = certificate.daysLeft < 0;
  const title = `The talosconfig of ${cluster.name} ${hasExpired ? "expired" : "expires"} on ${day}`;
  const headline = isDue && `${mention(await publisher.usersToMention())} **${escapeMarkdown(title)}.**`;
  const problem = {
    cluster,
    key: `talosconfig of ${cluster.name}`,
    title,
    // The incident changes on expiry, so that users are notified a second time.
    incident: `${hasExpired ? "expired" : "due"}-${day}`,
    body: headline ? `${headline} ${explainRenewal(certificate, day, command)}` : undefined,
    closingMessage: "The talosconfig was renewed.",
  };

  const posted = await publisher.post(postProblem(problem, publisher));
  if (isDue) publisher.log.warn(`${title}. Run ${command}.${posted?.url ? ` See ${posted.url}` : ""}`);
}

function explainRenewal({ daysLeft }: ClientCertificate, day: string, command: string): string {
  const outage =
    daysLeft < 0 ? `Since ${day}, the workflows can't` : `Starting on ${day}, the workflows won't be able to`;
  return [
    `${outage} reach the nodes, so diffs, operations and etcd backups fail. The cluster itself keeps running.`,
    "To renew the certificate in every environment, run this as a repository admin, in a clone on a machine that can reach the nodes:",
    `\`\`\`sh\n${command}\n\`\`\``,
    "The command signs with the Talos CA from this repository's secrets, so it works even after the certificate has expired. It asks for confirmation before changing anything.",
  ].join("\n\n");
}
