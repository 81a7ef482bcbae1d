import type { Detail } from "../../operations/execution/record-progress.ts";
import { durationText, logText } from "../../shared/plain-text.ts";

/** Appends a wait's deadline (Unix milliseconds) as a time of day, which stays true in a log or an old comment. */
export function withDeadline(text: string, deadline: number | undefined): string {
  if (deadline === undefined) return text;
  return `${text} (times out at ${new Date(deadline).toISOString().slice(11, 19)} UTC)`;
}

/** Returns a function that writes each new reason for a retry as one line. */
export function logRetries(write: (line: string) => void): Detail {
  let last = "";
  return (text, deadline) => {
    const line = withDeadline(logText(text), deadline);
    if (line !== last) write(line);
    last = line;
  };
}

/** Returns a suffix such as ", times out in 3 min". It is empty while a last attempt outlasts the deadline. */
export function timeoutSuffix(deadline: number | undefined, now: number): string {
  return deadline === undefined || deadline <= now ? "" : `, times out in ${durationText(deadline - now)}`;
}
