/** Expands the short commands in a hint, such as `continue`, into full commands that the reader can copy. */

import { changeFlags } from "../chatops/change-flags.ts";
import type { Command } from "../chatops/command.ts";
import type { CommandSpec } from "../chatops/command-spec.ts";
import { findCommandOfLine, selectorsOf } from "../chatops/command-table.ts";
import { formatCommand } from "../chatops/format-command.ts";
import { parseCommand } from "../chatops/parse-command.ts";
import { splitWords } from "../chatops/split-words.ts";
import type { Cluster } from "../desired/cluster/cluster.ts";
import { hasNeighbors } from "../desired/cluster/neighbors.ts";
import type { GateFinding } from "../health/gate.ts";
import { listNeededConsents } from "../health/require-consent.ts";
import { isSurprise } from "../health/surprises.ts";
import type { OperationPlan } from "../operations/engine/planning/operation-spec.ts";
import { memoize } from "../shared/memoize.ts";
import { codeBlock } from "./text/markdown.ts";
import { shellQuote } from "./text/shell-quote.ts";

/** Where the reader types commands. */
export type Reader =
  | { readonly kind: "comment" }
  | {
      readonly kind: "terminal";
      /** The CLI options of this invocation that every follow-up command needs too, such as `--root`. */
      readonly options: readonly string[];
      /** The CLI options that are only passed on when repeating the same command, such as `--kubeconfig`. */
      readonly ownOptions?: readonly string[];
    };

export const inComment: Reader = { kind: "comment" };
export const inTerminal: Reader = { kind: "terminal", options: [] };

/** What a hint is about. An `OperationProgress` has this shape. */
export interface HintSubject {
  /** The current command in canonical form. For `continue`, this is the command being resumed. */
  readonly command?: string;
  readonly cluster?: string;
  /** The repository has other clusters, so each command has to name this one. */
  readonly hasNeighbors?: boolean;
  /** There is no journal for `continue` to read, so hints suggest repeating the command instead. */
  readonly resumesByRerun?: boolean;
}

/** Returns the subject of hints about a whole cluster. */
export function aboutCluster(cluster: Cluster): HintSubject {
  return { cluster: cluster.name, hasNeighbors: hasNeighbors(cluster) };
}

/**
 * Completes the commands that a hint has in backticks. Other text stays, and so does a hint that is complete.
 *
 * | In the hint | In a comment about `upgrade m02`, with several clusters |
 * |---|---|
 * | `continue` | `/talos continue --cluster main` |
 * | `<command>` | `/talos upgrade m02 --cluster main` |
 * | `<command> --no-drain` | `/talos upgrade m02 --no-drain --cluster main` |
 * | `<command> without --stage` | the same command, without that flag |
 *
 * Without a command that takes these flags, `<command> --no-drain` becomes "the command with `--no-drain`".
 * It adds only the subject's values, so a redacted hint about a redacted subject stays safe.
 */
export function completeHint<Text extends string>(hint: Text, subject: HintSubject, reader: Reader): Text {
  const completed = hint.replace(/`([^`]+)`/g, (span, code: string) => {
    // A hint can quote text from a pull request. None of our own commands is malformed.
    if (isMalformed(code)) return span;
    if (code.startsWith("<command>")) return repeatCommand(code, subject, reader);
    if (code === "continue" && subject.resumesByRerun) return repeatCommand("<command>", subject, reader);

    const line = completeCommand(code, subject, reader);
    return line === undefined ? span : `\`${line}\``;
  });
  return completed as Text; // only the brand of redacted text is restored
}

/**
 * Writes a command in canonical form as the reader has to type it, such as `talos-chatops reboot 'talos-*'`.
 *
 * @returns undefined if the text isn't a command, or only a name that lacks its arguments
 */
export function completeCommand(text: string, subject: HintSubject, reader: Reader): string | undefined {
  const line = text.replace(/^\/talos /, "");
  const spec = findCommandOfLine(line);
  if (spec === undefined) return undefined;

  const command = readLine(line);
  const hasPlaceholder = /<[a-z]+>/.test(line);
  if (command === undefined && !hasPlaceholder) return undefined;

  // A line with a placeholder may not parse, so its text is searched too.
  const namesCluster = line.includes(" --cluster ") || Boolean(command && clusterNamedBy(command));
  const cluster = takesCluster(spec) && !namesCluster ? clusterFlagFor(subject) : undefined;
  const withCluster = cluster === undefined ? line : `${line} --cluster ${cluster}`;
  const hasCommentPrefix = text !== line;
  const prefersComment = hasCommentPrefix || reader.kind === "comment" || !spec.sources.includes("cli");
  if (prefersComment && spec.sources.includes("comment")) return `/talos ${withCluster}`;

  const options = reader.kind === "terminal" ? reader.options : [];
  // The CLI uses the working tree, and takes no `@<commit>`.
  const isCommitPin = (word: string) => word.startsWith("@") && !word.startsWith("@plan-");
  const words = splitWords(withCluster).filter((word) => word.quoted || !isCommitPin(word.text));
  return shellLine([...words.map((word) => word.text), ...options]);
}

/** Shows commands in a code block, ready to copy into a comment. */
export function commandBlock(lines: readonly string[], subject: HintSubject): string {
  return codeBlock(lines.map((line) => completeCommand(line, subject, inComment) ?? `/talos ${line}`).join("\n"));
}

function repeatCommand(code: string, subject: HintSubject, reader: Reader): string {
  const [add = "", remove = ""] = code
    .slice("<command>".length)
    .split(" without ")
    .map((flags) => flags.trim());

  const current = subject.command === undefined ? undefined : readLine(subject.command);
  // A dry run accepts no risk, so a hint with a consent suggests the real command.
  const dryRun = add.startsWith("--allow ") ? "--dry-run" : "";
  const changed = current && changeFlags(current, { add, remove: `${remove} ${dryRun}` });
  const line = changed && completeCommand(formatCommand(changed), subject, withOwnOptions(reader));
  if (line !== undefined) return `\`${line}\``;

  const changes = [add && `with \`${add}\``, remove && `without \`${remove}\``].filter(Boolean);
  return `the command ${changes.join(" and ") || "again"}`;
}

function withOwnOptions(reader: Reader): Reader {
  if (reader.kind === "comment") return reader;
  return { kind: "terminal", options: [...(reader.ownOptions ?? []), ...reader.options] };
}

function isMalformed(code: string): boolean {
  const parsed = parseCommand(code);
  return parsed.kind === "problem" && ["quote_open", "line_too_long", "text_misplaced"].includes(parsed.problem.code);
}

function readLine(line: string): Command | undefined {
  const parsed = parseCommand(line);
  return parsed.kind === "problem" ? undefined : parsed.command;
}

function takesCluster({ risk }: CommandSpec): boolean {
  return risk !== "none" && risk !== "approval";
}

/** Returns the value for `--cluster`, if needed. If the subject has no cluster yet, uses the one in its command. */
function clusterFlagFor({ command, cluster, ...subject }: HintSubject): string | undefined {
  if (cluster !== undefined) return subject.hasNeighbors ? cluster : undefined;
  const current = command === undefined ? undefined : readLine(command);
  return current && clusterNamedBy(current);
}

function clusterNamedBy(command: Command): string | undefined {
  const qualified = selectorsOf(command).find((selector) => selector.includes("/"));
  return command.cluster ?? qualified?.split("/")[0];
}

/** Matches a word that needs no quotes, such as `--mode=auto`, or a placeholder, such as `<node>`. */
const bareWord = /^([\w@%+:,./-][\w@%+=:,./-]*|<[a-z]+>)$/;

/** Writes a call of the CLI for bash and zsh. A placeholder stays bare, because the reader replaces it. */
export function shellLine(words: readonly string[]): string {
  const quoted = words.map((word) => (bareWord.test(word) ? word : shellQuote(word)));
  return ["talos-chatops", ...quoted].join(" ");
}

/** Adds the `--allow` names that the errors need to a command, so that one more run is enough. */
export function withConsents(line: string, findings: readonly GateFinding[]): string {
  const names = listNeededConsents(findings);
  const command = readLine(line);
  const changed = command && names.length > 0 ? changeFlags(command, { add: `--allow ${names.join()}` }) : undefined;
  return changed ? formatCommand(changed) : line;
}

/**
 * Adds the plan's ID to a command that has a consent, or whose plan has a surprise, so that it confirms only that plan.
 * Any other command needs no confirmation, and an ID would only make it expire.
 */
export function withPlanId(line: string, plan: Pick<OperationPlan, "id" | "findings"> | undefined): string {
  const command = readLine(line);
  const needsId = command && (("allow" in command && command.allow?.length) || plan?.findings.some(isSurprise));
  return needsId && plan?.id ? formatCommand({ ...command, planId: plan.id }) : line;
}

/** The fields that `completeHints` descends into. Diffs are skipped, because they are large and have no hints. */
const hintHolders = new Set(["error", "findings", "nodes", "notes", "plan", "reason"]);

/** Copies a plan, a progress, a report or an error, with every `hint` completed as by `completeHint`. */
export function completeHints<Data>(data: Data, subject: HintSubject, reader: Reader): Data {
  // Many nodes have the same hint.
  const complete = memoize((hint) => completeHint(hint, subject, reader));

  const visit = (value: unknown): unknown => {
    if (Array.isArray(value)) return value.map(visit);
    if (typeof value !== "object" || value === null) return value;

    const fields = Object.entries(value).map(([key, field]) => {
      if (key === "hint" && typeof field === "string") return [key, complete(field)];
      return [key, hintHolders.has(key) ? visit(field) : field];
    });
    return Object.fromEntries(fields);
  };
  return visit(data) as Data; // the copy has the shape of the original
}
