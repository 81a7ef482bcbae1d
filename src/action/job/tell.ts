/** Delivers notices to the notification targets, and as new comments or issues. GitHub doesn't notify about edits. */

import { notice as annotate } from "@actions/core";
import { awaitVisible } from "../../adapters/github/await-visible.ts";
import type { GitHub } from "../../adapters/github/connect-github.ts";
import { publishStickyComment } from "../../adapters/github/sticky-comment.ts";
import { type RunJob, readAnnotations } from "../../adapters/github/workflow-run.ts";
import type { Cluster } from "../../desired/cluster/cluster.ts";
import type { Abortable } from "../../health/probes.ts";
import type { Notice } from "../../operations/ports/notifier.ts";
import { renderNotice } from "../../report/notice/render-notice.ts";
import { isActionRequired } from "../../report/status.ts";
import { UserError } from "../../shared/errors.ts";
import { writeSummary } from "./outputs.ts";
import { postProblem } from "./post-problem.ts";
import type { Publisher } from "./publisher.ts";
import type { JobRepository } from "./repository.ts";

/** Who is notified about an operation, and where. */
export interface Audience {
  /** The command's pull request or issue. If undefined, the notice goes to the cluster's dashboard. */
  readonly pullRequest?: number;
  /** The logins of the requester and the approvers. */
  readonly people: readonly string[];
}

export interface Message {
  readonly notice: Notice;
  readonly audience: Audience;
  /** The deduplication key. Users get one notice per incident, however many jobs report it. */
  readonly incident: string;
  /** The affected nodes, so that a later check of only these nodes can resolve the notice. */
  readonly nodes?: readonly string[];
  /** The clusters whose `notifications` receive the notice. */
  readonly clusters: readonly Cluster[];
  readonly detailsUrl?: string;
}

/**
 * Posts a notice on GitHub if action is required, and sends the notice to the targets in the settings. A success or a
 * scheduled sync resolves the earlier notice of its topic instead of being posted.
 *
 * @returns false if the notice should have been posted on GitHub, but posting failed
 */
export async function tell(message: Message, publisher: Publisher): Promise<boolean> {
  const notice = withoutSecrets(message.notice, publisher);
  const { audience, clusters } = message;
  if (!isActionRequired(notice)) {
    await publisher.notify({ ...notice, threadUrl: threadOf(audience, publisher), isRepeat: false }, clusters);
    await resolveProblem(problemOf(notice, clusters), renderNotice(notice, { people: [] }), publisher);
    return true;
  }

  // Post first, because the notification needs the post's URL, and only GitHub knows whether the incident is new.
  const posted = await publisher.post(
    (github, abortable) => postNotice({ ...message, notice }, github, publisher, abortable),
    publisher.finalSignal(),
  );
  if (posted === undefined) await writeSummary(renderNotice(notice, { people: [] }));

  const isRepeat = posted?.isNew === false;
  if (!isRepeat && notice.cluster) publisher.notifiedClusters.add(notice.cluster);

  const threadUrl = posted?.url ?? threadOf(audience, publisher);
  await publisher.notify({ ...notice, threadUrl, isRepeat }, clusters);
  return posted !== undefined;
}

/** Links to the place where the audience can comment. GitHub redirects from an issue's URL to a pull request. */
export function threadOf({ pullRequest }: Pick<Audience, "pullRequest">, { links }: Publisher): string | undefined {
  return pullRequest === undefined ? undefined : `${links.repositoryUrl}/issues/${pullRequest}`;
}

function withoutSecrets(notice: Notice, { isClean }: Publisher): Notice {
  if (isClean([notice.title, notice.text, notice.hint ?? ""])) return notice;
  const text = "Details are omitted because their secrets couldn't be redacted.";
  return { ...notice, title: `talos-chatops: ${notice.event}`, text, hint: undefined };
}

/** Posts a notice on the audience's thread, or else with `postProblem`. `isNew` is false for a known incident. */
async function postNotice(
  { notice, audience, incident, nodes, clusters, detailsUrl }: Message,
  github: GitHub,
  { usersToMention, links, log }: Publisher,
  abortable: Abortable,
): Promise<{ readonly isNew: boolean; readonly url: string | undefined }> {
  const people = await usersToMention(audience.people);
  const body = renderNotice(notice, { people, detailsUrl, docsUrl: links.docsUrl });

  if (audience.pullRequest !== undefined) {
    const comment = { number: audience.pullRequest, key: `notice ${incident}`, parts: [body] };
    const { created, url } = await publishStickyComment(github, comment, abortable);
    log.info(`Notice: ${url}`);
    return { isNew: created > 0, url };
  }

  const problem = { ...problemOf(notice, clusters), body, incident, nodes };
  const { action, url } = await postProblem(problem, { links })(github, abortable);
  log.info(`Notice: ${url}`);
  return { isNew: action !== "untouched", url };
}

/** Resolves the notice about a cluster's last operation. */
export function endOperationProblem(cluster: Cluster, closingMessage: string, publisher: Publisher): Promise<void> {
  return resolveProblem(
    problemOf({ topic: "operation", cluster: cluster.name, title: "" }, [cluster]),
    closingMessage,
    publisher,
  );
}

/** Resolves a problem. A `UserError` is only logged, so that a successful job doesn't fail over an open notice. */
async function resolveProblem(
  problem: ReturnType<typeof problemOf>,
  closingMessage: string,
  publisher: Publisher,
): Promise<void> {
  const post = postProblem({ ...problem, body: undefined, closingMessage }, publisher);
  const close = (github: GitHub, abortable: Abortable) =>
    post(github, abortable).catch((error: unknown) => {
      if (!(error instanceof UserError)) throw error;
      publisher.log.info(error.message);
    });
  await publisher.post(close, publisher.finalSignal());
}

/** Identifies the problem that a notice opens or resolves. */
export function problemOf(
  { topic, cluster = "", title }: Pick<Notice, "topic" | "cluster" | "title">,
  clusters: readonly Cluster[],
) {
  return { key: `notice ${topic} ${cluster}`, title, cluster: clusters.length === 1 ? clusters[0] : undefined };
}

/** What a job is responsible for: the run's task, or the operation with this number. */
export type JobSubject = "task" | number;

const annotationTitle = "talos-chatops outcome";
const annotationOf = (subject: JobSubject) =>
  `The outcome of ${subject === "task" ? "the task" : `operation ${subject}`} is reported.`;

/** Returns the incident key for an operation that ended in this run. */
export function incidentOf({ run }: Pick<JobRepository, "run">, number: number): string {
  return `run-${run.id}-${run.attempt} ${number}`;
}

/** Adds an annotation that marks the outcome as reported. Without it, the job `close` reports an interrupted run. */
export function markReported(subject: JobSubject): void {
  annotate(annotationOf(subject), { title: annotationTitle });
}

/** Checks whether one of the jobs has reported the outcome. GitHub may show its annotation late. */
export function wasReported(subject: JobSubject, jobs: readonly RunJob[], { github, signal }: JobRepository) {
  const ended = jobs.filter(({ status, hasRunner }) => status === "completed" && hasRunner);
  const read = async () => {
    const readOne = ({ id }: RunJob) => readAnnotations(github, { job: id, title: annotationTitle }, { signal });
    return (await Promise.all(ended.map(readOne))).flat().includes(annotationOf(subject));
  };
  return awaitVisible(github, read, Boolean, { signal });
}
