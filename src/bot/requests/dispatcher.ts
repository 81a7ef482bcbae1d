/** Starts and ends requests, and remembers which ones are open. Every method is safe to repeat. */
import Bottleneck from "bottleneck";
import { LruMap } from "toad-cache";
import { isRefused } from "../../adapters/github/github-error.ts";
import type { ShownRequest } from "../../adapters/github/request-store.ts";
import type { BotRequest } from "../../chatops/request-record.ts";
import type { Clock } from "../../operations/ports/clock.ts";
import { type UnstartedReason, viewUnstarted } from "../../report/request/view-unstarted.ts";
import { UserError } from "../../shared/errors.ts";
import type { BotRepository } from "../github/repository.ts";
import type { RequestMetrics } from "../telemetry/create-metrics.ts";
import { bindFirstRun, findStartedRun, startRun, type WorkflowRef } from "./start-run.ts";
import { WrittenRequests } from "./written-requests.ts";

/** The requests of one comment or label. */
interface RequestGroup extends WorkflowRef {
  /** `new`: this process just created it. `existing`: it may have a run. `foreign`: another process is starting it. */
  stateOf(request: BotRequest): "new" | "existing" | "foreign";
}

interface DispatchFailure {
  readonly request: BotRequest;
  readonly error: UserError;
}

interface OpenRequest {
  readonly repo: BotRepository;
  readonly id: number;
  readonly seenAt: number;
}

/** Starts the first run of each request, writes its check run, and remembers the open requests. */
export class Dispatcher {
  readonly requests = new WrittenRequests();
  readonly #open = new LruMap<OpenRequest>(1_000);
  readonly #writes = new Bottleneck.Group({ maxConcurrent: 1 });
  readonly #metrics: RequestMetrics;
  readonly #clock: Clock;

  constructor(metrics: RequestMetrics, clock: Clock) {
    this.#metrics = metrics;
    this.#clock = clock;
  }

  /** Starts the requests that have no run yet. Of two with the same key, the lower id wins. */
  async startAll(repo: BotRepository, requests: readonly BotRequest[], group: RequestGroup) {
    const failures: DispatchFailure[] = [];
    const open = requests.filter(({ status }) => status !== "completed").toSorted((a, b) => a.id - b.id);

    for (const request of open) {
      const reason = reasonToEnd(request, requests, this.#clock.now());
      if (reason) {
        await this.end(repo, request, reason);
        continue;
      }
      if (request.runId !== undefined || group.stateOf(request) === "foreign") continue;

      const error = await this.#start(repo, request, group);
      if (error !== undefined) failures.push({ request, error });
    }
    return failures;
  }

  /**
   * Starts or finds a request's run, and binds it.
   *
   * @returns the error if GitHub refuses for good. A temporary error is thrown, so that the event is fetched again.
   */
  async #start(repo: BotRepository, request: BotRequest, group: RequestGroup): Promise<UserError | undefined> {
    const existing = group.stateOf(request) === "existing" ? await findStartedRun(repo, request, group) : undefined;
    try {
      const run = existing ?? (await startRun(repo, request, group, this.#clock));
      if (run === undefined) {
        repo.log.warn("the dispatched run isn't listed yet", { request: request.id });
        return undefined;
      }
      if (await bindFirstRun(repo, request, run, this.requests)) this.#metrics.request("dispatched");
    } catch (error) {
      if (!isRefused(error) || !(error instanceof UserError)) throw error;
      repo.log.failure("cannot start a run", error, { request: request.id });
      await this.end(repo, request, "not_dispatched", error);
      return error;
    }

    this.markOpen(repo, request.id);
    this.#metrics.dispatched((this.#clock.now() - Date.parse(request.record.requestedAt)) / 1000);
    return undefined;
  }

  /** Completes a request that no run will execute. */
  async end(repo: BotRepository, request: BotRequest, reason: UnstartedReason, cause?: UserError): Promise<void> {
    await this.show(repo, request, viewUnstarted(request.record, reason, cause));
    repo.log.info("ended a request", { request: request.id, reason });
    this.#metrics.request(reason);
  }

  /**
   * Updates a request's check run.
   *
   * Writes to one check run are queued, so that an older view can't overtake a newer one.
   */
  show(repo: BotRepository, request: BotRequest, view: ShownRequest): Promise<void> {
    return this.#writes.key(String(request.id)).schedule(() => this.requests.show(repo, request, view));
  }

  /** Remembers a request for polling, and notes that it was just seen. */
  markOpen(repo: BotRepository, id: number): void {
    this.#open.set(`${repo.url}#${id}`, { repo, id, seenAt: this.#clock.now() });
  }

  /** Stops polling a request. */
  markClosed(repo: BotRepository, id: number): void {
    this.#open.delete(`${repo.url}#${id}`);
  }

  /** Lists the open requests that this process knows. */
  listOpen(): readonly OpenRequest[] {
    return [...this.#open.keys()].flatMap((key) => this.#open.get(key) ?? []);
  }
}

function reasonToEnd({ id, key, record, runId }: BotRequest, all: readonly BotRequest[], now: number) {
  if (all.some((other) => other.key === key && other.id < id)) return "duplicate";
  return runId === undefined && Date.parse(record.expiresAt) <= now ? "request_expired" : undefined;
}
