/** Decides what one command becomes: a reply, a request, or an approval of another request. Makes no API calls. */

import { authorizeCommand, type Rights } from "../../chatops/authorize-command.ts";
import type { ApprovalCommand, Command } from "../../chatops/command.ts";
import { isCredentialCommand, riskOf, selectorsOf } from "../../chatops/command-table.ts";
import { decidePermission } from "../../chatops/decide-permission.ts";
import { formatCommand } from "../../chatops/format-command.ts";
import type { CommandProblem } from "../../chatops/parsed-command.ts";
import { commitDiffers, fromFork, headMoved, notAllowed, onlyInTerminal } from "../../chatops/refusals.ts";
import type { RequestOrigin, RequestRecord } from "../../chatops/request-record.ts";
import { requireOwnComment } from "../../chatops/require-own-comment.ts";
import { checkNodes } from "../../desired/cluster/check-nodes.ts";
import { chooseCluster, chooseClusters } from "../../desired/cluster/choose-cluster.ts";
import type { BotSettings, Cluster, Settings } from "../../desired/cluster/cluster.ts";
import type { Redactor } from "../../diff/redaction/create-redactor.ts";
import { answerRights } from "../../report/answers/answer-permission.ts";
import { explainProblem, type SafeAnswer } from "../../report/answers/render-answers.ts";
import { describeDestruction } from "../../report/operation/describe-consequences.ts";
import { UserError } from "../../shared/errors.ts";
import type { Role } from "../../talos/role.ts";
import { commentOf } from "../requests/find-requests.ts";
import type { BotCommandContext } from "./command-context.ts";
import type { BotCommandEvent, EventLine } from "./command-event.ts";
import type { ApprovalComment } from "./record-approval.ts";
import { type Reply, refuseWith } from "./reply.ts";
import type { PullRequestActivity } from "./screen-event.ts";

export type CommandDecision =
  | Reply
  | { readonly kind: "approval"; readonly command: ApprovalCommand; readonly comment: ApprovalComment }
  | { readonly kind: "request"; readonly record: RequestRecord };

export interface CommandInput extends BotCommandContext {
  readonly event: BotCommandEvent;
  readonly activity: PullRequestActivity;
  readonly redactor: Redactor;
}

/** Decides whether a command becomes a reply, a request or an approval. A `UserError` becomes a reply. */
export function decideCommand(line: EventLine, input: CommandInput): CommandDecision {
  try {
    return decide(line, input);
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    return refuseWith(error, input.redactor);
  }
}

function decide({ line, parsed, origin }: EventLine, input: CommandInput): CommandDecision {
  const { settings, redactor } = input;
  const explain = (problem: CommandProblem, ...more: SafeAnswer[]): Reply => {
    return { kind: "reply", code: problem.code, answers: [explainProblem(line, problem, redactor), ...more] };
  };
  if (parsed.kind === "problem") return explain(parsed.problem);

  const { command } = parsed;
  if (command.name === "help") return reply([{ kind: "help", topic: command.topic }]);
  if (isCredentialCommand(command)) throw onlyInTerminal(formatCommand(command));
  if (settings instanceof UserError) throw settings;
  if (command.name === "whoami") return replyToWhoami(settings, input);
  if (settings.bot === undefined) throw botNotConfigured(settings.path);
  if (command.name === "approve" || command.name === "reject") return toApproval(command, origin, settings, input);

  // Everything else becomes a request, if it passes these checks.
  const allLines = input.event.lines.map((entry) => entry.line);
  requireOwnComment(command, allLines);

  const clusters = clustersOf(command, settings);
  // The reply to an unknown node reveals node names, so it needs permission too.
  for (const cluster of clusters) requireAnyPermission(command, cluster, input);

  const unknownNode = checkNodes(parsed, clusters);
  if (unknownNode !== undefined) return explain(unknownNode);

  for (const cluster of clusters) requirePermission(command, cluster, input);
  if (parsed.kind === "unconfirmed") {
    const message = redactor.text(describeDestruction(parsed.command).join(" "));
    return explain(parsed.problem, { kind: "said", message });
  }

  requireSeenCommit(command, input);
  return { kind: "request", record: { ...toRecord(command, clusters, settings.bot, input), origin } };
}

function reply(answers: readonly SafeAnswer[]): Reply {
  return { kind: "reply", answers };
}

function replyToWhoami({ clusters }: Settings, input: CommandInput): Reply {
  return reply(clusters.map((cluster) => answerRights(cluster, rightsIn(cluster, input), input.redactor)));
}

function botNotConfigured(path: string): UserError {
  return new UserError(`Cannot start a workflow: ${path} has no \`bot\` section`, {
    code: "settings_invalid",
    location: { file: path },
    hint: "Add `bot: { appId: … }` with this App's ID on the default branch.",
  });
}

function toApproval(command: ApprovalCommand, origin: RequestOrigin, settings: Settings, input: CommandInput) {
  const source = commentOf(origin);
  if (source === undefined) throw new Error("an approval must come from a comment");

  const { event, pull, rights } = input;
  const comment = {
    id: source.commentId,
    number: source.number,
    createdAt: event.requestedAt,
    author: event.requester,
  };
  return { kind: "approval", command, comment: { ...comment, pull, settings, rights } } as const;
}

/** Selects a command's clusters. Only `diff`, `render` and `schematic` can span several clusters. */
function clustersOf(command: Command, settings: Settings): readonly Cluster[] {
  if (["diff", "render", "schematic"].includes(command.name)) {
    return chooseClusters(settings, selectionOf(command, ["all"]));
  }
  return [chooseCluster(settings, selectionOf(command, []))];
}

function selectionOf(command: Command, fallback: readonly string[]) {
  const selectors = selectorsOf(command);
  return { name: command.cluster, selectors: selectors.length > 0 ? selectors : fallback };
}

function rightsIn({ name }: Cluster, { rights }: BotCommandContext): Rights {
  const found = rights.get(name);
  if (found === undefined) throw new Error(`permissions for ${name} weren't resolved`);
  return found;
}

/** Checks that the requester may run the command on the cluster, or on nodes of at least one role. */
function requireAnyPermission(command: Command, cluster: Cluster, context: BotCommandContext): void {
  const { person, rules } = rightsIn(cluster, context);
  const decideOn = (...roles: Role[]) => decidePermission(command, person, rules, roles);
  if ([decideOn(), decideOn("controlplane"), decideOn("worker")].some(({ kind }) => kind === "allowed")) return;
  throw notAllowed(command.name, cluster.name, decideOn().reason);
}

function requirePermission(command: Command, cluster: Cluster, context: BotCommandContext): void {
  const { kind, reason } = authorizeCommand(command, cluster, rightsIn(cluster, context));
  if (kind === "denied") throw notAllowed(command.name, cluster.name, reason);
}

/**
 * Checks that the head is the commit that the requester meant, and that no change comes from a fork.
 *
 * The requester can't have seen a commit that was pushed in the same second or later.
 */
function requireSeenCommit(command: Command, { pull, activity }: CommandInput): void {
  // The command then uses the default branch, and the action checks its commit.
  if (pull.defaultSince) return;
  if (command.commit && !pull.headSha.startsWith(command.commit)) throw commitDiffers(pull.number, pull.headSha);
  if (riskOf(command) === "read") return;
  if (pull.fork) throw fromFork(pull.number);
  if (activity.pushedSince) throw headMoved(pull.number);
}

function toRecord(
  command: Command,
  [cluster, other]: readonly Cluster[],
  bot: BotSettings,
  { event, pull }: CommandInput,
) {
  const risk = riskOf(command);
  if (risk === "none" || risk === "approval") throw new Error(`${command.name} can't be a request`);

  return {
    version: 1,
    command: formatCommand(command),
    risk,
    cluster: other === undefined ? cluster?.name : undefined,
    pullRequest: pull.number,
    headSha: pull.headSha,
    requester: event.requester,
    requestedAt: event.requestedAt,
    expiresAt: new Date(Date.parse(event.requestedAt) + bot.expiresSeconds * 1000).toISOString(),
  } as const;
}
