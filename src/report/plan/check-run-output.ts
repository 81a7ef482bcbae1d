import type { SafeLocation, SafeNote, SafePlan, SafeText } from "../../diff/redaction/redacted.ts";
import { plural, shortList, visibleText } from "../../shared/plain-text.ts";
import { escapeMarkdown } from "../text/escape-markdown.ts";
import { link, paragraph, type ReportContext } from "../text/markdown.ts";
import { omissionNotice, type PackLimits, type Piece, packPieces } from "../text/pack-pieces.ts";
import { collectNotes } from "./collect-notes.ts";
import { composeDiffs } from "./compose-diffs.ts";
import { composeLead, composeOverview } from "./compose-plan.ts";
import { nameField, nameNodes } from "./plan-facts.ts";
import { composeFooter } from "./render-comment.ts";
import { summarizePlan } from "./summarize-plan.ts";

export interface Annotation {
  readonly path: string;
  readonly startLine: number;
  readonly endLine: number;
  readonly level: "notice" | "warning" | "failure";
  readonly title: string;
  readonly message: string;
}

export interface CheckRunOutput {
  /** `failure` if the files can't be synced, `neutral` if a node or a file couldn't be compared. Changes count as success. */
  readonly conclusion: "success" | "neutral" | "failure";
  readonly title: string;
  /** Markdown, at most 65,535 bytes. */
  readonly summary: string;
  /** Markdown, at most 65,535 bytes: the diffs. */
  readonly text: string;
  /** Problems come first. */
  readonly annotations: readonly Annotation[];
}

/** The limit on annotations, which keeps the run short. GitHub accepts 50 per request, at one request per second. */
const maxAnnotations = 250;
/** A check's text has 65,535 bytes. The rest is reserved for the omission notice and the footer. */
const checkLimits: PackLimits = { maxUnits: 60_000, maxBytes: 60_000, maxParts: 1 };

/**
 * Renders the plan as a check run, with an annotation on each template line that causes a change.
 * @param faults why the sync of these files would be refused, which the diff alone may not show
 */
export function checkRunOutput(
  plan: SafePlan,
  context: ReportContext,
  faults: readonly SafeText[] = [],
): CheckRunOutput {
  const annotations = [...problemAnnotations(plan), ...noteAnnotations(plan), ...changeAnnotations(plan)];
  const surplus = annotations.length - maxAnnotations;
  const omitted = surplus > 0 ? `${plural(surplus, "more annotation")} not shown.\n\n` : "";
  const overview = pack(
    [...composeFaults(faults), ...composeLead(plan, context), ...composeOverview(plan, context)],
    context,
  );
  return {
    conclusion: faults.length > 0 ? "failure" : conclude(plan),
    title: `${summarizePlan(plan).headline}${faults.length > 0 ? ", the sync is blocked" : ""}`,
    summary: overview + omitted + composeFooter(plan, context),
    text: pack(composeDiffs(plan, context), context),
    annotations: annotations.slice(0, maxAnnotations),
  };
}

function composeFaults(faults: readonly SafeText[]): readonly Piece[] {
  if (faults.length === 0) return [];
  const reasons = shortList([...new Set(faults)].map(escapeMarkdown), 8, "; ");
  return [paragraph(`⛔ **The sync of this commit is blocked:** ${reasons}.`, "the blockers")];
}

function conclude(plan: SafePlan): CheckRunOutput["conclusion"] {
  const { invalid, unreachable, withheld } = summarizePlan(plan);
  // A diff for the running Talos only warns of a config that is invalid for the version in Git.
  const isFault = ({ severity, code }: SafeNote) => severity === "error" || code === "patches_outdated";
  if (invalid > 0 || collectNotes(plan).some(({ note }) => isFault(note))) return "failure";

  const { files = [], nodes, detected } = plan;
  const hasUnread = files.some(({ content }) => ["unevaluated", "lines", "unreadable"].includes(content));
  // A layout that was only detected may miss files, so an empty plan doesn't prove that nothing changes.
  const isUnproven = files.length + nodes.length === 0 && detected !== undefined;
  return unreachable + withheld > 0 || hasUnread || isUnproven ? "neutral" : "success";
}

function pack(pieces: readonly Piece[], { runUrl }: ReportContext): string {
  const { parts, omitted } = packPieces(pieces, checkLimits);
  return parts.join("") + omissionNotice(omitted, link("the job summary", runUrl));
}

function problemAnnotations(plan: SafePlan): readonly Annotation[] {
  return plan.nodes.flatMap((node) => {
    if (node.kind !== "invalid") return [];
    return annotate(node.location, "failure", `${node.name} is invalid`, withHint(node.message, node.hint));
  });
}

const levels = { error: "failure", warning: "warning", info: "notice" } as const;

function noteAnnotations(plan: SafePlan): readonly Annotation[] {
  return collectNotes(plan).flatMap(({ note, locations }) =>
    locations.flatMap((place) => annotate(place, levels[note.severity], note.code, withHint(note.message, note.hint))),
  );
}

/** Creates one annotation per changed source line, even if the line affects several values or nodes. */
function changeAnnotations(plan: SafePlan): readonly Annotation[] {
  const byLine = Map.groupBy(locatedChanges(plan), ({ origin }) => JSON.stringify([origin.file, origin.line]));
  return [...byLine.values()].flatMap((changes) => {
    const nodes = [...new Set(changes.map((change) => change.node))];
    const paths = [...new Set(changes.map((change) => change.path))];
    const title = `Changes ${nameNodes(nodes, plan).short}`;
    return annotate(changes[0]?.origin, "notice", title, paths.slice(0, maxPaths).join("\n"));
  });
}

function locatedChanges(plan: SafePlan) {
  const documents = plan.nodes.flatMap((node) =>
    node.kind === "changed" ? node.documents.map((document) => ({ node: node.name, ...document })) : [],
  );
  return documents.flatMap(({ node, id, changes }) =>
    changes.flatMap(({ path, origin }) => (origin === undefined ? [] : [{ node, path: nameField(id, path), origin }])),
  );
}

const maxPaths = 20;

function withHint(message: SafeText, hint: SafeText | undefined): string {
  return hint === undefined ? message : `${message}\n${hint}`;
}

function annotate(
  location: SafeLocation | undefined,
  level: Annotation["level"],
  title: string,
  message: string,
): readonly Annotation[] {
  if (location?.line === undefined) return [];
  const { file, line } = location;
  const texts = { title: visibleText(title).slice(0, 255), message: visibleText(message).slice(0, 4_000) || "changes" };
  return [{ path: file, startLine: line, endLine: line, level, ...texts }];
}
