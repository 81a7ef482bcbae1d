/** Manages alerts and silences through version 2 of Alertmanager's API. */

import { isDeepStrictEqual } from "node:util";
import * as z from "zod/mini";
import type { Abortable } from "../../health/probes.ts";
import type { CallService, Notice } from "../../operations/ports/notifier.ts";
import { parseJson } from "../../shared/untrusted-json.ts";
import { bodyOf, linkOf } from "./format-message.ts";
import { deliveryFailed, requireSuccess } from "./secret-url.ts";

export const alertmanagerPort = 9093;

interface AlertRule {
  readonly alertname: string;
  readonly severity: string;
  readonly firesOn: Notice["event"];
}

const operationAlerts: readonly AlertRule[] = [
  { alertname: "TalosOperationFailed", severity: "critical", firesOn: "failed" },
  { alertname: "TalosOperationPaused", severity: "warning", firesOn: "paused" },
];
const taskAlerts: readonly AlertRule[] = [{ alertname: "TalosTaskFailed", severity: "warning", firesOn: "failed" }];
const testAlerts: readonly AlertRule[] = [{ alertname: "TalosChatopsTest", severity: "warning", firesOn: "test" }];

/** How long an unresolved alert fires. Unlike Prometheus, we can't resend our alerts every minute. */
const firingMs = 30 * 24 * 3_600_000;
const testFiringMs = 5 * 60_000;
/** How far to backdate times. If our clock is ahead, an alert that ends "now" would keep firing until its old end. */
const clockSkewMs = 5 * 60_000;

/**
 * Fires the alert for the notice's event, if it has one, and resolves the other firing alerts of its topic.
 *
 * Alertmanager 0.25 also accepts the end of an alert that never fired, and then notifies that alert's group again.
 */
export async function postAlerts(call: CallService, notice: Notice, abortable: Abortable): Promise<void> {
  const { event, topic, cluster, title } = notice;
  const now = Date.now();
  const labelsOfRule = ({ alertname, severity }: AlertRule) => ({ alertname, severity, topic, cluster });
  const post = async (rules: readonly AlertRule[], times: { readonly startsAt?: Date; readonly endsAt: Date }) => {
    const details = { annotations: { summary: title, description: bodyOf(notice) }, generatorURL: linkOf(notice) };
    const body = rules.map((rule) => ({ labels: labelsOfRule(rule), ...details, ...times }));
    if (body.length > 0) requireSuccess(await call({ method: "POST", path: "/api/v2/alerts", body }, abortable));
  };

  // Fire first, so that a failed list can't hold back an alert. Without `startsAt`, the alert would start at its end.
  const due = rulesFor(notice).filter(({ firesOn }) => firesOn === event);
  await post(due, { startsAt: new Date(now), endsAt: new Date(now + (event === "test" ? testFiringMs : firingMs)) });

  const others = rulesFor(notice).filter(({ firesOn }) => firesOn !== event);
  if (others.length === 0) return;
  const firing = await listFiring(call, notice, abortable);
  const ended = others.filter(({ alertname }) => firing.includes(alertname));
  await post(ended, { endsAt: new Date(now - clockSkewMs) });
}

const alertsSchema = z.array(z.object({ labels: z.record(z.string(), z.string()) }));

/** Lists the names of the firing alerts of a notice's topic and cluster, including silenced and inhibited ones. */
async function listFiring(call: CallService, { topic, cluster = "" }: Notice, abortable: Abortable) {
  const request = { method: "GET", path: "/api/v2/alerts", query: { filter: `topic="${topic}"` } } as const;
  const { data } = alertsSchema.safeParse(parseJson(requireSuccess(await call(request, abortable))));
  if (data === undefined) throw deliveryFailed("its response isn't a list of alerts");

  const ours = data.filter(({ labels }) => labels["topic"] === topic && (labels["cluster"] ?? "") === cluster);
  return ours.map(({ labels }) => labels["alertname"]);
}

function rulesFor({ event, topic }: Notice): readonly AlertRule[] {
  if (event === "test") return testAlerts;
  return topic === "operation" ? operationAlerts : taskAlerts;
}

interface Silences {
  readonly cluster: string;
  /** One entry for each silence, which maps label names to regular expressions. */
  readonly matchers: readonly Readonly<Record<string, string>>[];
  readonly seconds: number;
}

const createdBy = "talos-chatops";
const commentFor = (cluster: string) => `An operation takes down nodes of the cluster ${cluster}.`;

/**
 * Creates or extends each silence. IDs aren't stored, because Alertmanager may lose its data when its node goes down.
 *
 * Uses the first replica that responds, because replicas share silences and some may be on a node that is down.
 */
export async function holdSilences(replicas: readonly CallService[], silences: Silences, abortable: Abortable) {
  const { cluster, matchers, seconds } = silences;
  const lists = replicas.map(async (call) => ({ call, existing: await listSilences(call, cluster, abortable) }));
  const { call, existing } = await Promise.any(lists).catch(({ errors }: AggregateError) => Promise.reject(errors[0]));
  const now = Date.now();
  const refused: string[] = [];

  for (const labels of matchers) {
    const found = existing.find((silence) => isDeepStrictEqual(labelsOf(silence), { ...labels }));
    const body = {
      id: found?.id,
      // With another start or another order of matchers, Alertmanager would replace the silence.
      startsAt: found?.startsAt ?? new Date(now - clockSkewMs).toISOString(),
      matchers: found?.matchers ?? Object.entries(labels).map(([name, value]) => ({ name, value, isRegex: true })),
      endsAt: new Date(now + seconds * 1000).toISOString(),
      createdBy,
      comment: commentFor(cluster),
    };
    const response = await call({ method: "POST", path: "/api/v2/silences", body }, abortable);
    if (response.status === 400) refused.push(JSON.stringify(labels));
    else requireSuccess(response);
  }

  const rule = "Check that Go accepts the regular expressions, and write .+ instead of .*";
  if (refused.length > 0) throw deliveryFailed(`it refused the silence ${refused.join(" and ")}. ${rule}`);
}

/** Ends our silences for the cluster. */
export async function endSilences(call: CallService, cluster: string, abortable: Abortable): Promise<void> {
  for (const { id } of await listSilences(call, cluster, abortable)) {
    requireSuccess(await call({ method: "DELETE", path: `/api/v2/silence/${encodeURIComponent(id)}` }, abortable));
  }
}

const silenceSchema = z.object({
  id: z.string(),
  createdBy: z.string(),
  comment: z.string(),
  startsAt: z.string(),
  matchers: z.array(z.looseObject({ name: z.string(), value: z.string() })),
  status: z.object({ state: z.string() }),
});

async function listSilences(call: CallService, cluster: string, abortable: Abortable) {
  const text = requireSuccess(await call({ method: "GET", path: "/api/v2/silences" }, abortable));
  const { data } = z.array(silenceSchema).safeParse(parseJson(text));
  if (data === undefined) throw deliveryFailed("its response isn't a list of silences");

  const isOurs = (silence: z.infer<typeof silenceSchema>) =>
    silence.createdBy === createdBy && silence.comment === commentFor(cluster);
  return data.filter((silence) => isOurs(silence) && silence.status.state !== "expired");
}

function labelsOf({ matchers }: z.infer<typeof silenceSchema>): Readonly<Record<string, string>> {
  return Object.fromEntries(matchers.map(({ name, value }) => [name, value]));
}
