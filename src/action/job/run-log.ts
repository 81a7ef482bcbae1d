/** The run's log. It never shows a secret, and the runner can't mistake its text for a workflow command. */

import { randomUUID } from "node:crypto";
import { setSecret, warning } from "@actions/core";
import type { Redactor } from "../../diff/redaction/create-redactor.ts";
import { createRedactor } from "../../diff/redaction/create-redactor.ts";
import { looksRandom } from "../../diff/redaction/looks-secret.ts";
import { renderErrorText } from "../../report/render-error.ts";
import { visibleText } from "../../shared/plain-text.ts";

export interface RunLog {
  /** Redacts every secret that this run has read, except the secrets of a `SecretScope`. */
  readonly redactor: Redactor;
  /** The redactor for the final check before publishing. It holds only credentials, not resolved secrets. */
  readonly credentials: Redactor;
  info(message: string): void;
  warn(message: string): void;
  failure(error: unknown): void;
  /** Registers the value with the redactor and the runner. */
  addSecret(value: string): void;
  /** Has the runner mask the long random lines of a value, in case a redactor misses them. */
  maskHighEntropyLines(value: string): void;
}

// The runner would replace a shorter value all over the log, which would reveal it.
const minSecretLength = 6;

/** Creates a log that redacts each message before it writes it. */
export function createRunLog(write: (text: string) => void): RunLog {
  const credentials = createRedactor();
  const redactor = createRedactor();
  const registered = new Set<string>();
  const info = (message: string) => write(disableCommands(visibleText(redactor.text(message))));
  const mask = (value: string, shouldMask: (part: string) => boolean) => {
    for (const part of [value, ...value.split(/\r?\n/)].map((line) => line.trim())) {
      if (!shouldMask(part) || registered.has(part)) continue;
      registered.add(part);
      setSecret(part);
    }
  };

  return {
    redactor,
    credentials,
    info,
    // The toolkit escapes the message.
    warn: (message) => warning(visibleText(redactor.text(message))),
    failure(error) {
      const safe = redactor.error(error);
      info(safe.kind === "user" ? renderErrorText(safe) : describeBug(error));
    },
    addSecret(value) {
      redactor.learnValue(value);
      credentials.learnValue(value);
      mask(value, ({ length }) => length >= minSecretLength);
    },
    maskHighEntropyLines: (value) => mask(value, looksRandom),
  };
}

/** Matches `::` at the start of a line, as in `  ::error::text`, or the older syntax `##[error]` anywhere. */
const workflowCommand = /^[^\S\n\r\u2028\u2029]*::|##\[/m;

/** Wraps a message in `stop-commands` if the runner could read it as a workflow command. */
function disableCommands(message: string): string {
  if (!workflowCommand.test(message)) return `${message}\n`;
  const resume = randomUUID();
  return `::stop-commands::${resume}\n${message}\n::${resume}::\n`;
}

/** Describes a bug by only the type and the stack frames: the message may contain a secret. */
function describeBug(error: unknown): string {
  const { name, stack = "" } = error instanceof Error ? error : { name: typeof error };
  const frames = stack.split("\n").filter((line) => /^\s+at /.test(line));
  return `${name} in \n${frames.slice(0, 12).join("\n")}`;
}
