/** Sends notices to the targets in a cluster's settings. A target that fails doesn't hold up the others. */

import type { Cluster, NotificationTarget } from "../../desired/cluster/cluster.ts";
import type { Abortable } from "../../health/probes.ts";
import type { Retry } from "../../operations/ports/clock.ts";
import type { CallService, Notice, NoticeDelivery, Notifier, ReachService } from "../../operations/ports/notifier.ts";
import { UserError } from "../../shared/errors.ts";
import { alertmanagerPort, endSilences, holdSilences, postAlerts } from "./alertmanager.ts";
import { formatMessage } from "./format-message.ts";
import { callUrl, deliveryFailed, readSecretUrl, requireSuccess } from "./secret-url.ts";

export interface NotifierOptions {
  readonly environment: NodeJS.ProcessEnv;
  /** Calls a Service inside the cluster. Undefined if there is no connection to the cluster. */
  readonly reachService?: ReachService;
}

/** The timeout for one delivery to one target, including HTTP retries. */
const deliveryMs = 15_000;

/** Creates the notifier for a cluster. Without targets, it does nothing. */
export function createNotifier(
  { name, notifications = [] }: Pick<Cluster, "name" | "notifications">,
  options: NotifierOptions,
): Notifier {
  const targetsWithSilences = notifications.filter(({ silence }) => silence.length > 0);

  return {
    send(notice, retry) {
      const targets = notifications.filter((target) => wants(target, notice));
      return deliver(targets, (target, abortable) => send(notice, target, options, abortable), retry);
    },
    holdSilences: (seconds) =>
      deliver(targetsWithSilences, async (target, abortable) => {
        const silences = { cluster: name, matchers: target.silence, seconds };
        await holdSilences(await connectToReplicas(target, options, abortable), silences, abortable);
      }),
    endSilences: () =>
      deliver(targetsWithSilences, async (target, abortable) => {
        await callEach(await connectToReplicas(target, options, abortable), (call) =>
          endSilences(call, name, abortable),
        );
      }),
  };
}

/**
 * Tells whether a target should receive a notice.
 * Alertmanager is stateful, so it gets the events that start or end a problem. Others get what a user should read.
 */
function wants({ type, also }: NotificationTarget, { event, isRepeat }: Notice): boolean {
  if (type === "alertmanager") return event !== "started" && event !== "blocked";
  if (event === "started" || event === "succeeded") return also.includes(event);
  return event !== "resolved" && !isRepeat;
}

async function send(notice: Notice, target: NotificationTarget, options: NotifierOptions, abortable: Abortable) {
  const { type } = target;
  await callEach(await connectToReplicas(target, options, abortable), async (call) => {
    if (type === "alertmanager") return postAlerts(call, notice, abortable);
    requireSuccess(await call(formatMessage(type, notice), abortable));
  });
}

/**
 * Runs `work` on every replica, and then throws the first error, if any.
 * Alertmanager's replicas don't share alerts, and share the end of a silence only after a delay.
 */
async function callEach(replicas: readonly CallService[], work: (call: CallService) => Promise<void>): Promise<void> {
  const results = await Promise.allSettled(replicas.map(work));
  for (const result of results) if (result.status === "rejected") throw result.reason;
}

async function connectToReplicas({ address }: NotificationTarget, options: NotifierOptions, abortable: Abortable) {
  if ("secret" in address) return [callUrl(readSecretUrl(address.secret, options.environment))];
  if (options.reachService === undefined) throw deliveryFailed("the cluster can't be reached");
  return options.reachService(address.service, alertmanagerPort, abortable);
}

function deliver(
  targets: readonly NotificationTarget[],
  work: (target: NotificationTarget, abortable: Abortable) => Promise<void>,
  retry: Retry = (call) => call(),
): Promise<readonly NoticeDelivery[]> {
  const attempt = (target: NotificationTarget) => {
    const signal = AbortSignal.timeout(deliveryMs);
    return work(target, { signal }).catch((error: unknown) => {
      throw signal.aborted ? deliveryFailed(`no response within ${deliveryMs / 1000} s`, true) : error;
    });
  };
  const deliverTo = async (target: NotificationTarget): Promise<NoticeDelivery> => {
    try {
      await retry(() => attempt(target));
      return { target };
    } catch (error) {
      // Hide an internal error's message, which can contain the secret URL.
      return { target, problem: error instanceof UserError ? error.message : "internal error" };
    }
  };
  return Promise.all(targets.map(deliverTo));
}
