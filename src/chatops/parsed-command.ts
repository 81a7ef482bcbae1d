/** The result of parsing a command line. */

import type { Problem } from "../shared/errors.ts";
import type { Suggestion } from "../shared/nearest-name.ts";
import type { Command, DestroyCommand } from "./command.ts";

export type CommandProblemCode =
  | "argument_missing"
  | "argument_surplus"
  | "command_misplaced"
  | "command_unknown"
  | "confirmation_missing"
  | "confirmation_wrong"
  | "flag_conflict"
  | "flag_repeated"
  | "flag_unknown"
  | "label_refused"
  | "line_too_long"
  | "node_unknown"
  | "quote_open"
  | "text_misplaced"
  | "value_invalid"
  | "value_missing";

/** A part of the line, in UTF-16 units. */
export interface Span {
  readonly offset: number;
  readonly length: number;
}

/** A parse error and its position. The message never quotes the user's input. */
export interface CommandProblem extends Problem, Span, Suggestion {
  readonly code: CommandProblemCode;
}

export interface PlacedSelector extends Span {
  readonly selector: string;
}

export type ParsedCommand =
  | { readonly kind: "command"; readonly command: Command; readonly selectors: readonly PlacedSelector[] }
  /** A command that is valid except for a missing `--confirm`, and must not run yet. */
  | {
      readonly kind: "unconfirmed";
      readonly command: DestroyCommand;
      readonly selectors: readonly PlacedSelector[];
      readonly problem: CommandProblem;
    }
  | { readonly kind: "problem"; readonly problem: CommandProblem };

/** Stops parsing at the first problem. It never leaves the parser: `catchProblem` turns it into a result. */
export class ParseError extends Error {
  readonly problem: CommandProblem;

  constructor(code: CommandProblemCode, message: string, { offset, length }: Span, { nearest, hint }: Suggestion = {}) {
    super(message);
    this.problem = { code, message, offset, length, nearest, hint };
  }
}

/** Runs a parser, and returns its `ParseError` as a result. Other errors are thrown. */
export function catchProblem<T>(parse: () => T): T | ParsedCommand {
  try {
    return parse();
  } catch (error) {
    if (error instanceof ParseError) return { kind: "problem", problem: error.problem };
    throw error;
  }
}

/** Returns the span from the start of `first` to the end of `last`. */
export function spanOf(first: Span, last: Span = first): Span {
  return { offset: first.offset, length: last.offset + last.length - first.offset };
}
