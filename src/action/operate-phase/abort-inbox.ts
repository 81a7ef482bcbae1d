import { type CommentCursor, listNewComments, type NewComment } from "../../adapters/github/comments.ts";
import { isIssueFor } from "../../adapters/github/dashboard-issue.ts";
import { hasCallsToSpare } from "../../adapters/github/rate-limit.ts";
import { authorizeCommand } from "../../chatops/authorize-command.ts";
import type { Command } from "../../chatops/command.ts";
import { findCommandLines } from "../../chatops/find-command-lines.ts";
import type { Cluster } from "../../desired/cluster/cluster.ts";
import { type CommandContext, openCommand } from "../command/command-context.ts";
import { commandIn } from "../command/verify-command.ts";

export interface AbortScope {
  readonly cluster: Cluster;
  readonly context: Pick<CommandContext, "repository">;
}

/**
 * After this many denied users, unknown users are only looked up while the API rate limit has calls to spare.
 * They can't simply be ignored, because a private organization member looks like a stranger.
 */
const floodThreshold = 10;

/** What the polls have found so far. */
export interface Inbox {
  cursor: CommentCursor;
  /** The aborts that haven't been discarded, by `keyOf`. A denied author's aborts on other issues may remain. */
  readonly waiting: Map<string, Abort>;
  /** The ids of the people who may not abort. Each is looked up once, however often they ask. */
  readonly denied: Set<number>;
}

/** Creates an inbox for the comments after `since` (ISO 8601) and `lastId`. */
export function openInbox(since: string, lastId = 0): Inbox {
  return { cursor: { since, lastId }, waiting: new Map(), denied: new Set() };
}

export interface Abort extends Omit<NewComment, "body"> {
  readonly command: Command;
}

/** Adds the aborts in new comments to the inbox. Returns whether all new comments were read. */
export async function readAborts(
  inbox: Inbox,
  { cluster, context }: AbortScope,
  signal: AbortSignal,
): Promise<boolean> {
  const { github } = context.repository;
  const { comments, cursor, isComplete } = await listNewComments(github, inbox.cursor, { signal });
  inbox.cursor = cursor;

  for (const { body, ...comment } of comments.filter(({ author }) => !inbox.denied.has(author.id))) {
    const command = findAbort(body, cluster);
    if (command !== undefined) inbox.waiting.set(keyOf(comment), { ...comment, command });
  }
  return isComplete;
}

function findAbort(body: string, cluster: Cluster): Command | undefined {
  const commands = findCommandLines(body).flatMap((text) => commandIn(text) ?? []);
  return commands.find((command) => command.name === "abort" && (command.cluster ?? cluster.name) === cluster.name);
}

/**
 * Returns the first waiting abort that is authorized and meant for this cluster, and discards rejected aborts.
 *
 * Possible strangers are looked up last, and stay in the inbox if there are many and the API rate limit is low.
 */
export async function triageAborts({ waiting, denied }: Inbox, scope: AbortScope, signal: AbortSignal) {
  const { cluster, context } = scope;
  const listedLogins = cluster.permissions.flatMap(({ users = [] }) => users).map((login) => login.toLowerCase());
  const isKnownUser = ({ author, isAssociated }: Abort) =>
    isAssociated || listedLogins.includes(author.login.toLowerCase());

  const knownUsersFirst = [...waiting.values()].toSorted((a, b) => Number(isKnownUser(b)) - Number(isKnownUser(a)));
  for (const abort of knownUsersFirst) {
    if (denied.has(abort.author.id)) continue;

    const mayBeFlood = !isKnownUser(abort) && denied.size >= floodThreshold;
    if (mayBeFlood && !(await hasCallsToSpare(context.repository.github, { signal }))) break;

    // Use a new context, because a context caches failed lookups.
    const { author, command } = abort;
    const rights = await openCommand({ author, lines: [] }, context.repository).rightsOf(author, cluster);
    const isAllowed = authorizeCommand(command, cluster, rights).kind === "allowed";
    if (isAllowed && (await isForThisCluster(abort, scope, signal))) return abort;

    waiting.delete(keyOf(abort));
    if (!isAllowed) denied.add(author.id);
  }
  return undefined;
}

/** Keeps only an author's latest abort for each issue, and one for all pull requests, which have no `issue`. */
const keyOf = ({ author, issue }: Pick<Abort, "author" | "issue">) => `${author.id} ${issue}`;

/** Checks that an abort's thread applies to this cluster. On another cluster's dashboard, it must name this cluster. */
async function isForThisCluster({ command, issue }: Abort, { cluster, context }: AbortScope, signal: AbortSignal) {
  const isOnPullRequest = issue === undefined;
  if (isOnPullRequest) return true;

  // If the command names a cluster, `findAbort` has checked the name, and any cluster's dashboard is accepted.
  const dashboardCluster = command.cluster ? undefined : cluster.name;
  return isIssueFor(context.repository.github, { number: issue, cluster: dashboardCluster }, { signal });
}
