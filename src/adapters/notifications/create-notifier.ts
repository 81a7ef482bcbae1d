/** Sends notices to the targets in a cluster's settings. A target that fails doesn't hold up the others. */

import type { Cluster, NotificationTarget } from "../../cluster/cluster.ts";
import type { Abortable } from "../../health/probes.ts";
import type { CallService, Delivery, Notice, Notifier, ReachService } from "../../operations/ports/notifier.ts";
import { UserError } from "../../shared/errors.ts";
import { alertmanagerPort, endSilences, holdSilences, postAlerts } from "./alertmanager.ts";
import { formatMessage } from "./format-message.ts";
import { callUrl, deliveryFailed, readSecretUrl, requireSuccess } from "./secret-url.ts";

export interface NotifierOptions {
  readonly environment: NodeJS.ProcessEnv;
  /** Undefined if the cluster can't be opened. */
  readonly reachService?: ReachService;
}

/** For one target, with its retries. */
const deliveryMs = 15_000;

/** Creates the notifier for a cluster. Without targets, it does nothing. */
export function createNotifier(
  { name, notifications = [] }: Pick<Cluster, "name" | "notifications">,
  options: NotifierOptions,
): Notifier {
  const silencing = notifications.filter(({ silence }) => silence.length > 0);
  // The replicas of Alertmanager share their silences.
  const reachOne = async (target: NotificationTarget, abortable: Abortable) =>
    (await reach(target, options, abortable)).slice(0, 1);

  return {
    send(notice) {
      const targets = notifications.filter((target) => wants(target, notice));
      return deliver(targets, (target, abortable) => send(notice, target, options, abortable));
    },
    holdSilences: (seconds) =>
      deliver(silencing, async (target, abortable) => {
        const silences = { cluster: name, matchers: target.silence, seconds };
        for (const call of await reachOne(target, abortable)) await holdSilences(call, silences, abortable);
      }),
    endSilences: () =>
      deliver(silencing, async (target, abortable) => {
        for (const call of await reachOne(target, abortable)) await endSilences(call, name, abortable);
      }),
  };
}

/** Alertmanager keeps a state, so it gets what begins or ends a problem. The others get what a person should read. */
function wants({ type, also }: NotificationTarget, { event, isRepeat }: Notice): boolean {
  if (type === "alertmanager") return event !== "started" && event !== "blocked";
  if (event === "started" || event === "succeeded") return also.includes(event);
  return event !== "resolved" && !isRepeat;
}

async function send(notice: Notice, target: NotificationTarget, options: NotifierOptions, abortable: Abortable) {
  const { type } = target;
  const calls = await reach(target, options, abortable);
  const sendWith = async (call: CallService) => {
    if (type === "alertmanager") return postAlerts(call, notice, abortable);
    requireSuccess(await call(formatMessage(type, notice), abortable));
  };

  // The replicas of Alertmanager don't share their alerts, so each one has to get them.
  const results = await Promise.allSettled(calls.map(sendWith));
  for (const result of results) if (result.status === "rejected") throw result.reason;
}

async function reach({ address }: NotificationTarget, options: NotifierOptions, abortable: Abortable) {
  if ("secret" in address) return [callUrl(readSecretUrl(address.secret, options.environment))];
  if (options.reachService === undefined) throw deliveryFailed("the cluster can't be reached");
  return options.reachService(address.service, alertmanagerPort, abortable);
}

function deliver(
  targets: readonly NotificationTarget[],
  work: (target: NotificationTarget, abortable: Abortable) => Promise<void>,
): Promise<readonly Delivery[]> {
  const signal = AbortSignal.timeout(deliveryMs);
  const deliverTo = async (target: NotificationTarget): Promise<Delivery> => {
    try {
      await work(target, { signal });
      return { target };
    } catch (error) {
      if (signal.aborted) return { target, problem: `no response within ${deliveryMs / 1000} s` };
      // The message of an internal error can have the URL.
      return { target, problem: error instanceof UserError ? error.message : "internal error" };
    }
  };
  return Promise.all(targets.map(deliverTo));
}
