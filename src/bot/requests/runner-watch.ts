import { LruMap } from "toad-cache";
import { publishStickyComment, removeStickyComment } from "../../adapters/github/sticky-comment.ts";
import type { BotRequest } from "../../chatops/request-record.ts";
import type { RequestJob } from "../../chatops/request-snapshot.ts";
import type { Clock } from "../../operations/ports/clock.ts";
import { renderRunnerNotice, runnerWaitMs } from "../../report/runner-notice.ts";
import type { BotRepository } from "../github/repository.ts";

interface Wait {
  readonly jobUrl: string;
  readonly since: number;
  state: "waiting" | "overdue" | "reported";
}

/** Tells the pull request if a request's job gets no runner. GitHub sends no event for that. */
export class RunnerWatch {
  readonly #waits = new LruMap<Wait>(5_000);
  readonly #clock: Clock;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Returns true once for each wait: follow the request now, to see whether its job is still queued. */
  becameOverdue(repo: BotRepository, id: number): boolean {
    const wait = this.#waits.get(`${repo.url}#${id}`);
    if (wait?.state !== "waiting" || this.#clock.now() - wait.since < runnerWaitMs) return false;
    wait.state = "overdue";
    return true;
  }

  /**
   * Tracks a job's wait for a runner. It posts a notice once that is overdue, and removes it afterwards.
   *
   * @param queued the request's job, if it waits for a runner
   */
  async update(repo: BotRepository, { id, record }: BotRequest, queued: RequestJob | undefined): Promise<void> {
    const key = `${repo.url}#${id}`;
    const place = { number: record.pullRequest, key: `runner check-${id}` };
    const wait = this.#waits.get(key);

    // The request goes on without the notice.
    const logFailure = (error: unknown) => repo.log.failure("cannot update the runner notice", error, { request: id });
    if (wait?.jobUrl !== queued?.url) {
      if (queued) this.#waits.set(key, { jobUrl: queued.url, since: this.#clock.now(), state: "waiting" });
      else this.#waits.delete(key);
      if (wait?.state === "reported") await removeStickyComment(repo.github, place, repo).catch(logFailure);
    } else if (queued && wait?.state === "overdue") {
      wait.state = "reported";
      const parts = [renderRunnerNotice(queued.labels, queued.url)];
      await publishStickyComment(repo.github, { ...place, parts }, repo).catch(logFailure);
    }
  }
}
