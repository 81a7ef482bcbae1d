/** Simulates version 2 of Alertmanager's API. `test/real/notifications.test.ts` holds the real one to the same rules. */
import { z } from "zod";
import { type Clock, systemClock } from "../clock.ts";
import { type Labels, type Silence, SilenceStore, silenceSchema } from "./silence-store.ts";
import { type HttpService, type ServiceAnswer, type ServiceRequest, startHttpService } from "./start-http-service.ts";

export interface Alert {
  readonly labels: Labels;
  readonly annotations: Labels;
  readonly startsAt: Date;
  readonly endsAt: Date;
  readonly generatorURL?: string;
}

export interface AlertmanagerOptions {
  readonly clock?: Pick<Clock, "now">;
  /** Replicas share their silences, but not their alerts. */
  readonly silences?: SilenceStore;
}

export interface Alertmanager extends Pick<HttpService, "url" | "requests"> {
  /** The alerts that haven't ended, also the silenced ones. */
  firing(): readonly Alert[];
  /** The active silences. */
  silences(): readonly Silence[];
  /** Forgets the alerts, which Alertmanager keeps only in memory. */
  restart(): void;
  stop(): Promise<void>;
}

const labels = z.record(z.string(), z.string());
const postedAlerts = z.array(
  z.object({
    labels,
    annotations: labels.default({}),
    startsAt: z.coerce.date().optional(),
    endsAt: z.coerce.date().optional(),
    generatorURL: z.url().optional(),
  }),
);

const resolveTimeoutMs = 5 * 60_000;

/** Starts one replica on loopback. */
export async function startAlertmanager(options: AlertmanagerOptions = {}): Promise<Alertmanager> {
  const { clock = systemClock, silences = new SilenceStore(clock) } = options;
  const alerts = new Map<string, Alert>();
  const firing = () => [...alerts.values()].filter(({ endsAt }) => endsAt > clock.now());

  const answer = ({ method, path, text }: ServiceRequest): ServiceAnswer => {
    const route = `${method} ${path}`;
    const [, id] = /^DELETE \/api\/v2\/silence\/(.+)$/.exec(route) ?? [];
    if (id !== undefined) return silences.expire(id);
    if (route === "GET /api/v2/silences") return { status: 200, body: silences.list() };
    if (route === "GET /api/v2/alerts") return { status: 200, body: firing().map((one) => present(one, silences)) };
    if (route === "POST /api/v2/silences") return withBody(text, silenceSchema, (posted) => silences.set(posted));
    if (route === "POST /api/v2/alerts") return withBody(text, postedAlerts, (all) => put(alerts, all, clock.now()));
    return { status: 404, body: "404 page not found\n" };
  };

  const { url, requests, close } = await startHttpService(answer);
  return { url, requests, firing, silences: () => silences.active(), restart: () => alerts.clear(), stop: close };
}

function withBody<Body>(text: string, schema: z.ZodType<Body>, use: (body: Body) => ServiceAnswer): ServiceAnswer {
  const { data, error } = schema.safeParse(JSON.parse(text));
  return error ? { status: 422, body: { code: 602, message: error.message } } : use(data);
}

function present(alert: Alert, silences: SilenceStore) {
  const silencedBy = silences.muting(alert.labels).map(({ id }) => id);
  return { ...alert, status: { state: silencedBy.length > 0 ? "suppressed" : "active", silencedBy } };
}

/** Keeps the valid alerts, even if it refuses others. */
function put(alerts: Map<string, Alert>, posted: z.infer<typeof postedAlerts>, now: Date): ServiceAnswer {
  const complete = posted.map((alert) => ({
    ...alert,
    labels: Object.fromEntries(Object.entries(alert.labels).filter(([, value]) => value !== "")),
    startsAt: alert.startsAt ?? alert.endsAt ?? now,
    endsAt: alert.endsAt ?? new Date(now.getTime() + resolveTimeoutMs),
  }));
  const valid = complete.filter(({ startsAt, endsAt }) => startsAt <= endsAt);

  for (const alert of valid) {
    const key = JSON.stringify(Object.entries(alert.labels).toSorted());
    const old = alerts.get(key);
    alerts.set(key, old !== undefined && overlaps(old, alert) ? merge(old, alert, now) : alert);
  }
  return valid.length === posted.length ? { status: 200 } : { status: 400, body: "start time must be before end time" };
}

function overlaps(old: Alert, { startsAt, endsAt }: Alert): boolean {
  return [startsAt, endsAt].some((time) => old.startsAt < time && time < old.endsAt);
}

/** The earlier start and the later end win, unless the new alert resolves one that fires. */
function merge(old: Alert, alert: Alert, now: Date): Alert {
  const resolves = alert.endsAt <= now && old.endsAt > now;
  return {
    ...alert,
    startsAt: old.startsAt < alert.startsAt ? old.startsAt : alert.startsAt,
    endsAt: old.endsAt > alert.endsAt && !resolves ? old.endsAt : alert.endsAt,
  };
}
