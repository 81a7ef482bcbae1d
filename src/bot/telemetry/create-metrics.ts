import { Counter, collectDefaultMetrics, Gauge, Histogram, Registry } from "prom-client";

export type DeliveryOutcome =
  "accepted" | "duplicate" | "full" | "ignored" | "invalid" | "stopping" | "too_large" | "unsigned";

export interface RequestMetrics {
  acknowledged(seconds: number): void;
  dispatched(seconds: number): void;
  /** @param outcome one of our own codes, never text from a user */
  request(outcome: string): void;
}

/** The metrics at `/metrics`. */
export interface Metrics extends RequestMetrics {
  delivery(event: string, outcome: DeliveryOutcome, seconds: number): void;
  waited(seconds: number): void;
  handled(event: string, outcome: "failed" | "ok", seconds: number): void;
  /** @param code of a `UserError`, or `bug` */
  handlerFailed(code: string): void;
  /** @param status undefined when GitHub was not reached */
  apiRequest(method: string, status: number | undefined): void;
  apiBudget(resource: string, remaining: number): void;
  polled(outcome: "failed" | "ok"): void;
  text(): Promise<string>;
  readonly contentType: string;
}

export interface Gauges {
  readonly queued: () => number;
  readonly working: () => number;
  readonly ready: () => boolean;
}

const quickBuckets = [0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 10];
const slowBuckets = [0.1, 0.25, 0.5, 1, 2, 3, 5, 10, 30, 60, 300, 900];

const prefix = "talos_chatops_";

/** Creates the bot's Prometheus metrics in a new registry. The gauges are read at each scrape. */
export function createMetrics(gauges: Gauges): Metrics {
  const registry = new Registry();
  collectDefaultMetrics({ register: registry });

  const registers = [registry];
  const counter = <L extends string>(name: string, help: string, ...labelNames: L[]) =>
    new Counter({ name: `${prefix}${name}_total`, help, labelNames, registers });
  const histogram = <L extends string>(name: string, help: string, buckets: number[], ...labelNames: L[]) =>
    new Histogram({ name: `${prefix}${name}_seconds`, help, buckets, labelNames, registers });

  const gauge = (name: string, help: string, read: () => number) =>
    new Gauge({
      name: `${prefix}${name}`,
      help,
      registers,
      collect() {
        this.set(read());
      },
    });

  const deliveries = counter("deliveries", "Webhook deliveries by event and outcome", "event", "outcome");
  const answers = histogram("delivery_answer", "Time to respond to a delivery", quickBuckets);
  const waits = histogram("queue_wait", "Time that a delivery waits in the queue", slowBuckets);
  const work = histogram("handling", "Time to handle a delivery", slowBuckets, "event", "outcome");
  const failures = counter("handler_failures", "Failed deliveries by error code", "code");
  const acknowledged = histogram("comment_acknowledged", "Time from a command to the first reaction", slowBuckets);
  const dispatched = histogram("comment_dispatched", "Time from a command to the dispatch of its run", slowBuckets);
  const requests = counter("requests", "Requests by outcome", "outcome");
  const api = counter("github_requests", "Requests to GitHub by method and status", "method", "status");
  const budget = new Gauge({
    name: `${prefix}github_budget_remaining`,
    help: "Remaining API calls in GitHub's rate limit",
    labelNames: ["resource"],
    registers,
  });

  const polls = counter("polls", "Polls of GitHub for comments and labels", "outcome");
  const lastPoll = new Gauge({
    name: `${prefix}last_poll_timestamp_seconds`,
    help: "Time of the last successful poll",
    registers,
  });

  gauge("queue_length", "Deliveries in the queue", gauges.queued);
  gauge("queue_working", "Deliveries being handled", gauges.working);
  gauge("ready", "Whether the bot is ready (1) or not (0)", () => Number(gauges.ready()));

  return {
    acknowledged: (seconds) => acknowledged.observe(seconds),
    dispatched: (seconds) => dispatched.observe(seconds),
    request: (outcome) => requests.inc({ outcome: asLabel(outcome) }),
    delivery(event, outcome, seconds) {
      deliveries.inc({ event: asLabel(event), outcome });
      answers.observe(seconds);
    },
    waited: (seconds) => waits.observe(seconds),
    handled: (event, outcome, seconds) => work.observe({ event: asLabel(event), outcome }, seconds),
    handlerFailed: (code) => failures.inc({ code }),
    apiRequest: (method, status) => api.inc({ method: asLabel(method), status: status ?? "none" }),
    apiBudget: (resource, remaining) => budget.set({ resource: asLabel(resource) }, remaining),
    polled(outcome) {
      polls.inc({ outcome });
      if (outcome === "ok") lastPoll.setToCurrentTime();
    },
    text: () => registry.metrics(),
    contentType: registry.contentType,
  };
}

/** Returns the word if it is a plain identifier, and `other` otherwise, to keep untrusted text out of the metrics. */
function asLabel(word: string): string {
  return /^[\w-]{1,40}$/.test(word) ? word : "other";
}
