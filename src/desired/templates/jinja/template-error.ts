import { type ErrorCode, formatLocation, type SourceLocation, UserError } from "../../../shared/errors.ts";

/** A place in a template, counted from 0 as in nunjucks. */
export interface Position {
  readonly lineno: number;
  readonly colno: number;
}

/**
 * An error in a template, which collects its location while the stack unwinds.
 * The message may quote the template, but never a value, because values can be secret.
 */
export class TemplateError extends Error {
  readonly code: ErrorCode;
  hint: string | undefined;
  position: Position | undefined;
  /** Where the error happened, then the includes that led there. */
  readonly trace: SourceLocation[] = [];

  constructor(message: string, hint?: string, code: ErrorCode = "template_invalid") {
    super(message);
    this.code = code;
    this.hint = hint;
  }

  /** Sets the position. The first call in each file wins, because it is the most precise. */
  at(position: Position): this {
    this.position ??= position;
    return this;
  }

  /** Moves the current position to `trace`, so that the including file can set its own position. */
  leaveFile(file: string): this {
    const { lineno = 0, colno = 0 } = this.position ?? {};
    this.trace.push({ file, line: lineno + 1, column: colno + 1 });
    this.position = undefined;
    return this;
  }

  toUserError(file: string): UserError {
    const { message, code, hint, trace } = this;
    const includes = trace.length > 1 ? ` (${trace.map(formatLocation).join(", included from ")})` : "";
    const location = trace[0] ?? { file };
    return new UserError(`Cannot render ${file}: ${message}${includes}`, { code, location, hint });
  }
}

/** Builds the error for a feature of minijinja that this engine lacks. */
export function unsupported(
  feature: string,
  hint = "See docs/reference/templates.md for the supported features.",
): TemplateError {
  return new TemplateError(`${feature} is not supported`, hint, "template_unsupported");
}

/** Builds the error for a template that exceeds a limit. */
export function limitExceeded(message: string): TemplateError {
  return new TemplateError(message, "Look for a runaway loop or a value that keeps growing.", "template_limit");
}
