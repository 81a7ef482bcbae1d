/** Shows results on GitHub. A failed post is reported at the end of the step, and stops no other post or operation. */

import { setFailed } from "@actions/core";
import { reactToComment } from "../../adapters/github/comments.ts";
import type { GitHub } from "../../adapters/github/connect-github.ts";
import { publishStickyComment } from "../../adapters/github/sticky-comment.ts";
import type { Cluster } from "../../desired/cluster/cluster.ts";
import type { Redactor } from "../../diff/redaction/create-redactor.ts";
import type { SafeText } from "../../diff/redaction/redacted.ts";
import type { Abortable } from "../../health/probes.ts";
import type { Notice } from "../../operations/ports/notifier.ts";
import type { Sections } from "../../report/dashboard/render-dashboard.ts";
import { UserError } from "../../shared/errors.ts";
import { visibleText } from "../../shared/plain-text.ts";
import { describeError } from "./outputs.ts";
import type { RunLog } from "./run-log.ts";

export interface Publisher {
  readonly log: RunLog;
  readonly redactor: Redactor;
  readonly links: { readonly repositoryUrl: string; readonly runUrl: string; readonly docsUrl?: string };
  /** The posts that failed, in order. */
  readonly problems: readonly UserError[];
  /** The failure messages for the notice about a scheduled run. `conclude` adds to this list. */
  readonly failures: SafeText[];
  /** The numbers of the operations whose outcome this job has handled. */
  readonly reportedOperations: Set<number>;
  /** The dashboard sections that this job has collected, by cluster name. */
  readonly dashboardSections: Map<string, Sections>;
  /** The operations that this job passes to the operate phase. */
  readonly planned: { readonly cluster: string; readonly command: string; readonly environment: string }[];
  /** Anyone can read what the job posts. */
  readonly isPublished: boolean;
  /** The clusters that this job has already notified a user about. Their errors don't need a second notice. */
  readonly notifiedClusters: Set<string>;
  /** Returns the logins to mention: the humans in `involved`, or else a maintainer of the repository. */
  usersToMention(involved?: readonly string[]): Promise<readonly string[]>;
  /** Sends a notice to the clusters' `notifications`. A failure is a warning. */
  notify(notice: Notice, clusters: readonly Cluster[]): Promise<void>;
  /** Writes to GitHub. After a `UserError` or a timeout of `signal`, records the problem and returns undefined. */
  post<T>(write: (github: GitHub, abortable: Abortable) => Promise<T>, signal?: AbortSignal): Promise<T | undefined>;
  /** Posts an update that a later post replaces. It never rejects: any failure is only a warning. */
  postProgress(write: (github: GitHub, abortable: Abortable) => Promise<unknown>): Promise<void>;
  /** Creates or updates a comment. Does nothing without a place. @returns its id */
  comment(place: CommentPlace | undefined, parts: readonly string[], signal?: AbortSignal): Promise<number | undefined>;
  react(commentId: number | undefined, content: "eyes" | "rocket" | "+1" | "-1", signal?: AbortSignal): Promise<void>;
  /** Returns a timeout signal for posts that must be made even in the last seconds of a cancelled run. */
  finalSignal(): AbortSignal;
  /** Checks that the texts contain none of the run's credentials or the plan's keys. Call before publishing. */
  isClean(texts: readonly string[], planRedactor?: Redactor): boolean;
  /** Fails the step if there is a failure or a failed post. */
  conclude(failures: readonly string[]): void;
}

/** Identifies a comment by its thread and a key. Posting to the same place again updates the comment. */
export interface CommentPlace {
  /** The pull request or issue. */
  readonly number: number;
  readonly key: string;
}

export interface PublisherOptions {
  readonly log: RunLog;
  readonly signal: AbortSignal;
  /** The token can't write, so failed posts are expected. */
  readonly readOnly?: boolean;
}

const progressPostMs = 60_000;
/** The timeout for a final post, which is long enough for all of the client's retries. */
const finalPostMs = 600_000;
/** The timeout for a post after a cancellation. The runner kills a cancelled job within seconds. */
const cancelledPostMs = 2_000;

type Recipients = Pick<Publisher, "usersToMention" | "isPublished" | "notify">;

/** The replacement for a text that fails `isClean`. */
export const redactionFailed = "> [!CAUTION]\n> Details are omitted because their secrets couldn't be redacted.\n";

/** Creates the job's publisher, which collects failed posts until `conclude` reports them. */
export function createPublisher(
  github: GitHub,
  links: Publisher["links"],
  options: PublisherOptions & Recipients,
): Publisher {
  const { log, readOnly, usersToMention, notify } = options;
  const { redactor } = log;
  const problems: UserError[] = [];
  const failures: SafeText[] = [];

  // The job's own signal means a cancellation. Any other signal is the time limit of one post.
  const explainTimeout = (error: unknown, signal: AbortSignal) =>
    signal.aborted && signal !== options.signal
      ? new UserError("Cannot post on GitHub: the request timed out", { code: "github_failed", isOutage: true })
      : error;

  const post: Publisher["post"] = async (write, signal = options.signal) => {
    try {
      return await write(github, { signal });
    } catch (thrown) {
      const error = explainTimeout(thrown, signal);
      if (!(error instanceof UserError)) throw error;

      if (readOnly) {
        log.info(`Not posted, because this run's token is read-only: ${error.message}`);
      } else {
        log.warn(error.hint === undefined ? error.message : `${error.message}. ${error.hint}`);
        problems.push(error);
      }
      return undefined;
    }
  };

  return {
    log,
    redactor,
    links,
    problems,
    failures,
    reportedOperations: new Set(),
    dashboardSections: new Map(),
    planned: [],
    isPublished: options.isPublished,
    notifiedClusters: new Set(),
    usersToMention,
    notify,
    post,
    async postProgress(write) {
      const signal = AbortSignal.timeout(options.signal.aborted ? cancelledPostMs : progressPostMs);
      await write(github, { signal }).catch((error: unknown) => {
        log.warn(`Skipped a progress update. ${describeError(explainTimeout(error, signal), redactor).message}`);
      });
    },
    async comment(place, parts, signal) {
      if (place === undefined) return undefined;
      const posted = await post((_, abortable) => publishStickyComment(github, { ...place, parts }, abortable), signal);
      if (posted) log.info(`Comment: ${posted.url}`);
      return posted?.id;
    },
    async react(commentId, content, signal = options.signal) {
      if (commentId === undefined) return;
      // A failed plan job would skip the operate job, so a missing reaction must not fail the step.
      await reactToComment(github, { commentId, content }, { signal }).catch((thrown: unknown) => {
        const error = explainTimeout(thrown, signal);
        if (!(error instanceof UserError)) throw error;
        log.warn(error.message);
      });
    },
    finalSignal: () => AbortSignal.timeout(options.signal.aborted ? cancelledPostMs : finalPostMs),
    isClean(texts, planRedactor) {
      const except = [links.docsUrl ?? "", links.runUrl, links.repositoryUrl];
      const isClean = texts.every(
        (text) => log.credentials.isClean(text, { except }) && !planRedactor?.containsRandomSecret(text),
      );
      if (!isClean) log.warn("A result is omitted because its secrets couldn't be redacted. Please report this.");
      return isClean;
    },
    conclude(stepFailures) {
      const reasons = [...stepFailures, ...problems.map(({ message }) => message)].map((reason) =>
        redactor.text(reason),
      );
      failures.push(...reasons);
      if (reasons.length > 0) setFailed(visibleText(reasons.join("\n")));
    },
  };
}
