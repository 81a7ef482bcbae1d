import { LruMap } from "toad-cache";
import { bindRun, readRequest, type ShownRequest, showRequest } from "../../adapters/github/request-store.ts";
import type { BotRequest } from "../../chatops/request-record.ts";
import type { BotRepository } from "../github/repository.ts";

interface Written {
  /** GitHub's answer to the last write. */
  readonly request: BotRequest;
  /** The runs that this process has replaced by another one. */
  readonly replacedRuns: readonly (number | undefined)[];
}

const keepMs = 60_000;

/**
 * Reads and updates requests, so that no read is older than this process's own writes.
 *
 * After a stale read, the bot would start a second run for a request, or cancel the only one.
 */
export class WrittenRequests {
  readonly #written = new LruMap<Written>(1_000, keepMs);

  /** Reads a request. If GitHub doesn't show our last write yet, it returns the answer to that write. */
  async read(repo: BotRepository, id: number): Promise<BotRequest | undefined> {
    const request = await readRequest(repo.github, id, repo);
    const written = this.#written.get(`${repo.url}#${id}`);
    return written && isOlder(request, written) ? written.request : request;
  }

  /** Sets the only run that may act on the request. */
  async bind(repo: BotRepository, request: BotRequest, runUrl: string): Promise<void> {
    const bound = await bindRun(repo.github, request, runUrl, repo);
    this.#keep(repo, bound, [request.runId]);
  }

  /** Updates the title and summary of a request, and completes it if the view says so. */
  async show(repo: BotRepository, request: BotRequest, view: ShownRequest): Promise<void> {
    this.#keep(repo, await showRequest(repo.github, request, view, repo), []);
  }

  #keep(repo: BotRepository, request: BotRequest, replaced: Written["replacedRuns"]): void {
    const key = `${repo.url}#${request.id}`;
    const replacedRuns = [...(this.#written.get(key)?.replacedRuns ?? []), ...replaced];
    this.#written.set(key, { request, replacedRuns });
  }
}

/** A request never reopens, and never returns to an earlier run or to none. */
function isOlder(read: BotRequest | undefined, { request, replacedRuns }: Written): boolean {
  if (read === undefined) return true;
  if (read.status === "completed") return false;
  return request.status === "completed" || replacedRuns.includes(read.runId);
}
