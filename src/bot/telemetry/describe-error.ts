import { describeRequestError } from "../../adapters/github/describe-request.ts";
import { failureStatus } from "../../adapters/github/github-error.ts";
import type { Redactor } from "../../diff/redaction/create-redactor.ts";
import { UserError } from "../../shared/errors.ts";
import { ProxyError } from "../../shared/proxy/proxy-error.ts";

export interface DescribedError {
  readonly code?: string;
  readonly message?: string;
  readonly hint?: string;
  /** The error's class. */
  readonly kind: string;
  /** GitHub's HTTP status, if a response arrived. */
  readonly status?: number;
  readonly frames?: readonly string[];
  readonly cause?: DescribedError;
}

const maxCauses = 4;
const maxFrames = 12;

/**
 * Converts an error and its causes to fields for the log.
 *
 * Only a `UserError`, a `ProxyError` or a failed GitHub request is logged with a message. Others may contain secrets.
 */
export function describeError(error: unknown, redactor: Pick<Redactor, "text">, depth = 0): DescribedError {
  if (!(error instanceof Error)) return { kind: typeof error };
  if (error instanceof ProxyError) return { kind: error.name, message: error.message };

  const showsCause = error.cause !== undefined && depth < maxCauses;
  const cause = showsCause ? describeError(error.cause, redactor, depth + 1) : undefined;
  const kind = /^\w{1,64}$/.test(error.name) ? error.name : "Error";
  if (!(error instanceof UserError)) {
    const request = describeRequestError(error);
    const message = request && redactor.text(request);
    return { kind, status: failureStatus(error), frames: framesOf(error), message, cause };
  }

  const hint = error.hint === undefined ? undefined : redactor.text(error.hint);
  return { code: error.code, message: redactor.text(error.message), hint, kind, cause };
}

/** Lists the top stack frames. The stack starts with the message, which can contain lines that look like frames. */
function framesOf({ stack = "", message }: Error): readonly string[] {
  const end = stack.indexOf(message);
  const trace = end === -1 ? "" : stack.slice(end + message.length);
  return trace
    .split("\n")
    .map((line) => line.trim())
    .filter((line) => line.startsWith("at "))
    .slice(0, maxFrames);
}
