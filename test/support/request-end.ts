/** Collects a request's outcome from GitHub and from its runs. */
import type { CheckRun } from "../../simulators/github/state.ts";
import type { Fleet, PostedComment } from "./bot-fleet.ts";

/** The part of the notice that is the same for all labels and runs. */
const runnerNotice = "Settings → Actions → Runners";

export interface RequestOutcome {
  /** The state of the request's check run: `completed success`. */
  readonly state: string;
  /** The runs that executed it. */
  readonly actedBy: readonly number[];
  /** The run that is bound to it. */
  readonly bound: number;
  /** The App's other check runs for the same command. */
  readonly duplicates: readonly string[];
  /** The App's reactions, in alphabetical order. */
  readonly reactions: readonly string[];
  /** Comments by the App, except runner notices: with the fast clock, a busy machine causes those. */
  readonly answers: number;
  /** Statuses or conclusions that were sent after the request was concluded. */
  readonly reopened: readonly string[];
}

/** The expected outcome: executed once. Check runs that are marked as duplicates are harmless. */
export function executedOnce({ bound, duplicates }: RequestOutcome): RequestOutcome {
  return {
    state: "completed success",
    actedBy: [bound],
    bound,
    duplicates: duplicates.map(() => "completed skipped"),
    reactions: ["+1", "eyes"],
    answers: 0,
    reopened: [],
  };
}

export function requestsOf({ repository, app }: Fleet, { comment }: PostedComment, number = 1): readonly CheckRun[] {
  return [...repository.checkRuns.values()]
    .filter((check) => check.app === app && check.externalId === `comment-${comment.id}-${number}`)
    .toSorted((a, b) => a.id - b.id);
}

/** Ignores 🚀, which the bot skips if events arrive after the operation has finished. */
export function outcomeOf(fleet: Fleet, said: PostedComment, number = 1): RequestOutcome {
  const [first, ...others] = requestsOf(fleet, said, number);
  const own = said.comment.reactions.filter(({ user }) => user === fleet.app.bot).map(({ content }) => content);
  return {
    state: first === undefined ? "none" : stateOf(first),
    actedBy: first === undefined ? [] : runsThatActed(fleet, first.id),
    bound: Number(/\/runs\/(\d+)$/.exec(first?.detailsUrl ?? "")?.[1]),
    duplicates: others.map(stateOf),
    reactions: own.filter((content) => content !== "rocket").toSorted(),
    answers: said.issue.comments.filter(({ user, body }) => user === fleet.app.bot && !body.includes(runnerNotice))
      .length,
    reopened: first === undefined ? [] : reopenings(fleet, first.id),
  };
}

/** Waits for the outcome, and then until everything is idle. */
export async function waitForOutcome(fleet: Fleet, said: PostedComment, number = 1): Promise<RequestOutcome> {
  await fleet.until(`${said.comment.body} is concluded`, async () => {
    await fleet.server.webhooks.settled();
    return isConcluded(fleet, said, number);
  });
  await fleet.rest();
  return outcomeOf(fleet, said, number);
}

export function isConcluded(fleet: Fleet, said: PostedComment, number = 1): boolean {
  const [first] = requestsOf(fleet, said, number);
  const reacted = said.comment.reactions.some(({ content }) => content === "+1" || content === "-1");
  return first?.status === "completed" && reacted;
}

function stateOf({ status, conclusion }: CheckRun): string {
  return `${status} ${conclusion}`;
}

function runsThatActed({ runner }: Fleet, request: number): readonly number[] {
  return runner.finished.filter(({ step }) => step?.log.includes(`executed ${request}\n`)).map(({ runId }) => runId);
}

function reopenings({ server }: Fleet, id: number): readonly string[] {
  const told = server.requests
    .filter(({ method, path, status }) => method === "PATCH" && path.endsWith(`/check-runs/${id}`) && status < 300)
    .flatMap(({ body }) => {
      const { status, conclusion }: { status?: string; conclusion?: string } = JSON.parse(body);
      return status === undefined ? [] : [`${status} ${conclusion ?? ""}`.trim()];
    });
  const end = told.findIndex((state) => state.startsWith("completed"));
  return end === -1 ? [] : told.slice(end + 1).filter((state) => state !== told[end]);
}
