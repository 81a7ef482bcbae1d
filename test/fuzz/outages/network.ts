/** Lists the calls to external services, and lets one service fail from one of its calls on. */

import { realClock } from "../../../src/adapters/clock/real-clock.ts";

/** With `late`, a request hangs like with `hang`, but the service still executes it five minutes later. */
export const faults = ["hang", "reset", "5xx", "rate limit", "cut response", "late"] as const;

export interface Outage {
  readonly service: string;
  /** The position of the first failing call among the service's calls. */
  readonly at: number;
  readonly fault: (typeof faults)[number];
  readonly seconds: number;
}

export interface Call extends Pick<Outage, "service" | "at"> {
  readonly name: string;
}

export const lateMs = 300_000;

/** Node's `fetch` gives up after this time without response headers. */
const headersTimeoutMs = 300_000;

export class Network {
  calls: Call[] = [];
  /** Virtual time stands still until this service gets its next call. */
  expectedService: string | undefined;
  #outage: Outage | undefined;
  #endsAt = 0;

  /** Starts a new list of calls. */
  reset(outage?: Outage): void {
    this.calls = [];
    this.#outage = outage;
    this.#endsAt = 0;
  }

  /** Records a call, and returns its fault if the service is down. */
  call(service: string, name: string): Outage["fault"] | undefined {
    const at = this.calls.filter((call) => call.service === service).length;
    this.calls.push({ service, at, name });
    if (service === this.expectedService) this.expectedService = undefined;
    if (service !== this.#outage?.service) return undefined;

    if (at === this.#outage.at) this.#endsAt = Date.now() + this.#outage.seconds * 1000;
    return Date.now() < this.#endsAt ? this.#outage.fault : undefined;
  }

  /** Wraps `fetch`. @param services the name of each service, by its origin */
  intercept(send: typeof fetch, services: ReadonlyMap<string, string>): typeof fetch {
    return async (url, init = {}) => {
      const signal = init.signal ?? new AbortController().signal;
      signal.throwIfAborted();
      const { origin, pathname } = new URL(String(url));
      const service = services.get(origin) ?? origin;
      const fault = this.call(service, `${init.method} ${pathname}`);

      if (fault === undefined) return send(url, init);
      if (fault === "reset") throw networkError("ECONNRESET");
      if (fault === "5xx") return Response.json({ message: "Service Unavailable" }, { status: 503 });
      if (fault === "rate limit") return this.#rateLimit(service);
      if (fault === "cut response") return cut(await send(url, init));

      if (fault === "late") setTimeout(() => void send(url, { ...init, signal: null }).catch(() => undefined), lateMs);
      await realClock.sleep(headersTimeoutMs, signal);
      throw networkError("UND_ERR_HEADERS_TIMEOUT");
    };
  }

  #rateLimit(service: string): Response {
    const headers = { "retry-after": String(Math.ceil((this.#endsAt - Date.now()) / 1000)) };
    const status = service === "GitHub" ? 403 : 429;
    return Response.json({ message: "You have exceeded a secondary rate limit" }, { status, headers });
  }
}

function networkError(code: string): Error {
  return new TypeError("fetch failed", { cause: Object.assign(new Error(code), { code }) });
}

/** Resets the connection after the headers, or before them if the response has no body. */
function cut(response: Response): Response {
  if (response.body === null) throw networkError("ECONNRESET");
  return new Response(new ReadableStream({ pull: (stream) => stream.error(networkError("ECONNRESET")) }), response);
}
