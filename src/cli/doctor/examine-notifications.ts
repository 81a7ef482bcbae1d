/** Tests the notification targets, because a wrong URL would otherwise go unnoticed until an operation fails. */

import type { Cluster } from "../../desired/cluster/cluster.ts";
import { openCluster, openNotifier } from "../../open-cluster.ts";
import type { Notice, NoticeDelivery } from "../../operations/ports/notifier.ts";
import { nameTarget } from "../../report/notice/describe-deliveries.ts";
import type { CommandCall } from "../terminal/command.ts";
import { clusterOptions, type Repository } from "../terminal/open-repository.ts";
import { type Finding, findingsOf } from "./finding.ts";

const { ok, unknown, error } = findingsOf("settings");

/** Sends a test message to each target with `--notify`. Without the flag, reports the targets as untested. */
export async function examineNotifications(
  call: CommandCall,
  cluster: Cluster,
  repository: Repository,
): Promise<readonly Finding[]> {
  const { name, notifications = [] } = cluster;
  const sends = call.options.flag("notify");
  if (notifications.length === 0) {
    const hint = "Add notifications to the settings. See docs/guides/notifications.md.";
    return sends
      ? [error("notification_missing", `The cluster ${name} has no notification targets to test`, hint)]
      : [];
  }

  if (sends)
    return (await sendTest(call, cluster, repository)).map((delivery) =>
      toFinding(delivery, advise(delivery.target, call)),
    );
  const hint = "To send a test message, run `talos-chatops doctor --notify`.";
  return [unknown("notification_untested", `The notifications of the cluster ${name} were not tested`, hint)];
}

async function sendTest(
  call: CommandCall,
  cluster: Cluster,
  repository: Repository,
): Promise<readonly NoticeDelivery[]> {
  const needsCluster = cluster.notifications?.some(({ address }) => "service" in address);
  const open = async () => openCluster(cluster, repository.files, clusterOptions(call, repository));
  // Ignore a connection error: the talosconfig check reports it, and the other targets don't need the cluster.
  const opened = needsCluster ? await open().catch(() => undefined) : undefined;

  const notifier = opened?.notifier ?? (await openNotifier(cluster, call));
  return notifier.send(testNotice(cluster)).finally(opened?.close);
}

/**
 * Sends a test message to the target, if any, whose URL is in the named secret.
 *
 * `setup` calls this while it still has the URL, because a stored secret can't be read back.
 */
export async function testUrl(
  call: CommandCall,
  secret: string,
  clusters: readonly Cluster[],
): Promise<readonly Finding[]> {
  for (const cluster of clusters) {
    const target = cluster.notifications?.find(({ address }) => "secret" in address && address.secret === secret);
    if (target === undefined) continue;

    const notifier = await openNotifier({ ...cluster, notifications: [target] }, call);
    const hint = `If the URL was wrong, replace the secret ${secret} in the repository's settings on GitHub.`;
    return (await notifier.send(testNotice(cluster))).map((delivery) => toFinding(delivery, hint));
  }
  return [];
}

function testNotice({ name }: Cluster): Notice {
  const text = "This is a test. You will be notified here when action is required.";
  return { event: "test", topic: "operation", cluster: name, title: `Test for ${name}`, text };
}

function toFinding({ target, problem }: NoticeDelivery, hint: string): Finding {
  if (problem === undefined) return ok("notification_sent", `Sent a test message to ${nameTarget(target)}`);

  return error("notification_failed", `Cannot notify ${nameTarget(target)}: ${problem}`, hint);
}

function advise({ address }: NoticeDelivery["target"], { environment }: CommandCall): string {
  if ("service" in address) return "Check the namespace and the name under service, and that Alertmanager is running.";
  if (environment[address.secret]?.trim()) return `Check the URL in $${address.secret}, and that the service works.`;
  return `Set $${address.secret} in this shell to the same URL as the GitHub secret.`;
}
