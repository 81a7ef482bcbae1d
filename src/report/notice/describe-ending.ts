/** Writes the short notice about an operation's start or ending that every channel sends. */

import type { Availability } from "../../health/assess-availability.ts";
import type { Notice } from "../../operations/ports/notifier.ts";
import { workedMs } from "../../operations/state/worked-time.ts";
import { durationText, plural, shorten, shortList } from "../../shared/plain-text.ts";
import { completeHint, type Reader } from "../complete-hint.ts";
import { describeAvailability, stateUnknown } from "../describe-availability.ts";
import { type Ending, problemsOf, statusOf, unsettledNodesOf } from "../operation/ending-status.ts";
import { aboutOperation, canResume, hintSuggests } from "../operation/resume-command.ts";
import { isIdle } from "../operation/summarize-progress.ts";
import { shortenHint } from "../shorten-hint.ts";
import { isActionRequired, type Status, statuses } from "../status.ts";

export interface NoticeOrigin {
  readonly reader: Reader;
  readonly url?: string;
  readonly threadUrl?: string;
}

/** The state of the cluster after an operation, as context for the notice. All texts are redacted. */
export interface Aftermath {
  /** The cluster's availability. Undefined if the cluster wasn't checked. */
  readonly service?: Availability;
  /** The nodes that were unreachable when the operation ended, and are reachable now. */
  readonly recovered?: readonly string[];
  /** What the plan does to each node, by name. */
  readonly changes?: ReadonlyMap<string, string>;
  /** For a pause until a maintenance window: the text of `describeJournal`. */
  readonly waitsFor?: string;
}

const maxWarnings = 2;

/** Builds the notice for an operation's start or outcome. Undefined if that status sends no notice. */
export function describeEnding(ending: Ending, origin: NoticeOrigin, aftermath: Aftermath = {}): Notice | undefined {
  const { reader, url, threadUrl } = origin;
  const status = statusOf(ending, reader);
  const { event } = statuses[status];
  if (event === undefined) return undefined;

  const { command, cluster, reason } = ending;
  const problems = problemsOf(ending).slice(0, reason ? maxWarnings + 1 : maxWarnings);
  const { recovered = [] } = aftermath;
  const summary = joinSentences([
    ...problems.map(({ message }) => `${shorten(message, 300)}.`),
    reason && recovered.length > 0 ? `Now reachable again: ${shortList(recovered, 4)}.` : undefined,
    isActionRequired({ event }) ? undefined : describeChange(aftermath),
  ]);
  const state = joinSentences([describeCluster(ending, event, aftermath), listNodesByState(ending)]);
  const subject = hasProgress(ending) ? aboutOperation(ending) : ending;
  const hints = [adviseResuming(ending), problems[0]?.hint].map((hint = "") =>
    shortenHint(completeHint(hint, subject, reader)),
  );
  return {
    event,
    topic: command.startsWith("etcd snapshot") ? "backup" : "operation",
    cluster,
    title: titleOf(ending, status, aftermath),
    text: [summary || describeRequest(ending), state].filter(Boolean).join("\n\n"),
    hint: joinSentences(hints) || undefined,
    code: problems[0]?.code,
    operation: "id" in ending ? ending.id : undefined,
    url,
    threadUrl,
  };
}

const joinSentences = (sentences: readonly (string | undefined)[]) => sentences.filter(Boolean).join(" ");

/** Checks whether an ending is an operation's whole progress, rather than only its command, state and reason. */
const hasProgress = (ending: Ending): ending is Extract<Ending, { nodes: unknown }> => "nodes" in ending;

function titleOf(ending: Ending, status: Status, { waitsFor }: Aftermath): string {
  const { cluster } = ending;
  const command = shorten(ending.command, 100);
  if (waitsFor !== undefined) return `${command} in cluster ${cluster}: ${waitsFor}`;

  const { phrase } = statuses[status];
  const verb = status === "warned" ? `${phrase} with ${plural(problemsOf(ending).length, "warning")}` : phrase;
  const node = findStoppedNode(ending);
  const addsNode = node !== undefined && !command.split(" ").includes(node);
  return `${command} ${verb}${addsNode ? ` on ${node}` : ""} in cluster ${cluster}`;
}

/** Names the node that has failed, or else the one whose work was left halfway. */
function findStoppedNode(ending: Ending): string | undefined {
  const nodes = nodesOf(ending);
  const halfway = nodes.find(({ state, reason }) => state === "running" || reason !== undefined);
  return (nodes.find(({ state }) => state === "failed") ?? halfway)?.name ?? unsettledNodesOf(ending)[0];
}

/** Describes the cluster's availability. If it wasn't checked after an operation went wrong, reports it as unknown. */
function describeCluster({ state }: Ending, event: Notice["event"], { service }: Aftermath): string | undefined {
  const urgency = { requiresAction: isActionRequired({ event }) };
  if (service !== undefined) return describeAvailability(service, urgency);
  const mayHaveHarmedCluster = urgency.requiresAction && state !== "refused";
  return mayHaveHarmedCluster ? stateUnknown : undefined;
}

const maxChanges = 4;

/** Describes the planned changes of all nodes. If there are too many kinds, a sample of them could mislead. */
function describeChange({ changes = new Map() }: Aftermath): string {
  const groups = [...Map.groupBy(changes.keys(), (node) => changes.get(node) ?? "")];
  if (groups.length > maxChanges) return `Plan: different changes to ${changes.size} nodes.`;

  const subjectOf = (nodes: readonly string[]) => (groups.length === 1 ? "Plan" : `Plan for ${shortList(nodes, 3)}`);
  return joinSentences(groups.map(([change, nodes]) => `${subjectOf(nodes)}: ${shorten(change, 100)}.`));
}

function nodesOf(ending: Ending) {
  return hasProgress(ending) ? ending.nodes : [];
}

function adviseResuming(ending: Ending): string | undefined {
  if (!hasProgress(ending) || !canResume(ending) || hintSuggests(ending.reason, "`continue`")) return undefined;
  return ending.state === "cancelled" ? "To resume, run `continue`." : "When the problem is resolved, run `continue`.";
}

/** Lists nodes by state: `Done: m01, m03. Not started: w01.` Omits a single node that the title or reason names. */
function listNodesByState(ending: Ending): string {
  const nodes = nodesOf(ending).filter((node) => node.state !== "unchanged" && !isIdle(node));
  const isUntouched = nodes.every(({ state }) => state === "not-started");
  if (isUntouched || (nodes.length === 1 && ending.reason !== undefined)) return "";

  const labels = {
    waiting: "Nodes",
    "keeps-bad-change": "Not rolled back",
    reverted: "Rolled back",
    done: "Done",
    "not-started": "Not started",
  } as const;
  return Object.entries(labels)
    .flatMap(([state, label]) => {
      const names = nodes.filter((node) => node.state === state).map(({ name }) => name);
      return names.length === 0 ? [] : [`${label}: ${shortList(names, 4)}.`];
    })
    .join(" ");
}

/** Describes the requester and duration. This is the fallback text, such as for a `continue` that only verifies. */
function describeRequest(ending: Ending): string {
  if (!("requester" in ending)) return "";

  const { requester, endedAt } = ending;
  return `Requested by ${requester}.${endedAt === undefined ? "" : ` It took ${durationText(workedMs(ending, endedAt))}.`}`;
}
