/** The reply to a comment's commands. A long reply is split into several comments. */

import type { CommandName } from "../../chatops/command.ts";
import type { CommandProblem, CommandProblemCode } from "../../chatops/parsed-command.ts";
import type { Redactor } from "../../diff/redaction/create-redactor.ts";
import type { SafeError, SafeText, SafeTree } from "../../diff/redaction/redacted.ts";
import { cutText, underlineWord, visibleText } from "../../shared/plain-text.ts";
import { encodeYaml } from "../../talos/tree/encode-yaml.ts";
import { completeHint, inComment } from "../complete-hint.ts";
import { renderErrorComment } from "../render-error.ts";
import { codeSpan, hintText, htmlText } from "../text/escape-markdown.ts";
import {
  codeBlock,
  codeFence,
  footerLine,
  linkRevision,
  paragraph,
  type ReportContext,
  tableText,
} from "../text/markdown.ts";
import { commentLimits, omissionNotice, type Piece, packPieces, type Wrapper } from "../text/pack-pieces.ts";
import { helpText } from "./help-text.ts";
import { type RightsAnswer, rightsText } from "./permission-text.ts";

export type SafeAnswer =
  | { readonly kind: "config"; readonly node: SafeText; readonly documents: readonly SafeTree[] }
  | {
      readonly kind: "schematic";
      readonly node: SafeText;
      readonly schematic?: { readonly id: SafeText; readonly file: SafeText } | undefined;
      readonly image?: SafeText;
    }
  | { readonly kind: "help"; readonly topic?: CommandName }
  | { readonly kind: "said"; readonly message: SafeText; readonly hint?: SafeText }
  | RightsAnswer
  /** Markdown from another report. */
  | { readonly kind: "pieces"; readonly pieces: readonly Piece[] }
  | { readonly kind: "problem"; readonly problem: SafeProblem }
  | { readonly kind: "error"; readonly error: SafeError };

/** Why a command can't be parsed. */
export interface SafeProblem {
  readonly code: CommandProblemCode;
  /** Needs no redaction, because the parser's messages never quote the user's input. */
  readonly message: string;
  /** The word to underline. Undefined if redaction changed the line. */
  readonly place?: { readonly offset: number; readonly length: number } | undefined;
  readonly nearest?: SafeText;
  readonly hint?: SafeText;
}

export interface AnsweredCommand {
  /** The line as it was written. */
  readonly command: SafeText;
  readonly answer: SafeAnswer;
}

export interface AnswerContext extends ReportContext {
  /** The commit that was read, if any. */
  readonly revision: string | undefined;
}

/** Renders each command with its answer, in one or more comments. */
export function renderAnswers(answers: readonly AnsweredCommand[], context: AnswerContext): readonly string[] {
  const pieces = answers.flatMap(({ command, answer }) =>
    answer.kind === "problem"
      ? [paragraph(problemText(command, answer.problem), "a problem")]
      : [paragraph(codeSpan(command), "a command"), ...composeAnswer(answer, command, context)],
  );
  const { parts, omitted } = packPieces(pieces, commentLimits);
  const facts = context.revision === undefined ? [] : [`Revision ${linkRevision(context.revision, context)}`];
  const end = omissionNotice(omitted, "the output of `talos-chatops render`") + footerLine(facts, context);
  return parts.map((part, index) => (index === parts.length - 1 ? part + end : part));
}

function composeAnswer(
  answer: Exclude<SafeAnswer, { kind: "problem" }>,
  command: SafeText,
  context: AnswerContext,
): readonly Piece[] {
  switch (answer.kind) {
    case "config":
      return composeConfig(answer.node, answer.documents);
    case "schematic":
      return [paragraph(schematicText(answer), "a schematic")];
    case "help":
      return [paragraph(helpText(answer.topic), "help")];
    case "said":
      return [
        paragraph(
          `${adviceText(answer.message, command)} ${adviceText(answer.hint ?? "", command)}`.trimEnd(),
          "an answer",
        ),
      ];
    case "rights":
      return [paragraph(rightsText(answer), "your permissions")];
    case "pieces":
      return answer.pieces;
    case "error":
      return [paragraph(renderErrorComment(answer.error, context, { command }).trimEnd(), "an error")];
    default:
      return answer satisfies never;
  }
}

function adviceText(hint: string, command: SafeText): string {
  return hintText(completeHint(hint, { command }, inComment));
}

const maxLineLength = 1_000;

function composeConfig(node: SafeText, documents: readonly SafeTree[]): readonly Piece[] {
  // The tree is already redacted, so `secret` is never called.
  const texts = documents.map((document) => encodeYaml(document, { secret: () => "<secret>" }));
  const text = visibleText(texts.join("---\n"));
  const wrappers = [foldFor(node), codeFence(text, "yaml")];
  const lines = text.replace(/\n$/, "").split("\n");
  return lines.map((line) => ({ wrappers, text: `${cutText(line, maxLineLength)}\n`, name: `the config of ${node}` }));
}

function foldFor(node: SafeText): Wrapper {
  const summary = (suffix: string) => `<details><summary>${htmlText(node)}${suffix}</summary>\n\n`;
  return { open: summary(""), close: "</details>\n\n", reopen: summary(", continued") };
}

function schematicText({ schematic, image }: Extract<SafeAnswer, { kind: "schematic" }>): string {
  if (schematic === undefined) return "This node has no schematic in the settings.";
  const rows = [
    ["schematic", codeSpan(schematic.id)],
    ["file", codeSpan(schematic.file)],
  ];
  if (image) rows.push(["image", codeSpan(image)]);
  return tableText(["", ""], rows);
}

function problemText(command: SafeText, { code, message, place, nearest, hint }: SafeProblem): string {
  const line = place === undefined ? visibleText(command) : underlineWord(command, place);
  const sentences = [`${message}.`, nearest && `Did you mean ${codeSpan(nearest)}?`, hint && adviceText(hint, command)];
  return `${codeBlock(line, "text")}\n${sentences.filter(Boolean).join(" ")}\n\n<sub>${codeSpan(code)}</sub>`;
}

/** Creates the redacted answer to a line that can't be parsed. */
export function explainProblem(line: string, problem: CommandProblem, redactor: Pick<Redactor, "text">): SafeAnswer {
  const { code, message, offset, length, nearest, hint } = problem;
  const isRedacted = redactor.text(line) !== line;
  return {
    kind: "problem",
    problem: {
      code,
      message,
      place: isRedacted ? undefined : { offset, length },
      nearest: nearest === undefined ? undefined : redactor.text(nearest),
      hint: hint === undefined ? undefined : redactor.text(hint),
    },
  };
}
