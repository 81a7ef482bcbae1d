import { type Logger, pino } from "pino";
import { tokenPattern } from "../../adapters/github/describe-request.ts";
import { createRedactor, type Redactor } from "../../diff/redaction/create-redactor.ts";
import type { LogLevel } from "../options/bot-options.ts";
import { describeError } from "./describe-error.ts";

/** One JSON object per line. Never log user text, payloads, tokens or keys. */
export interface BotLog {
  debug(message: string, fields?: LogFields): void;
  info(message: string, fields?: LogFields): void;
  warn(message: string, fields?: LogFields): void;
  failure(message: string, error: unknown, fields?: LogFields): void;
  /** Returns a log that adds these fields to every line. */
  with(fields: LogFields): BotLog;
}

export type LogFields = Readonly<Record<string, string | number | boolean | undefined>>;

export interface LogOptions {
  readonly level: LogLevel;
  readonly secrets: readonly string[];
  readonly write: (line: string) => void;
}

// Fields with these names are always redacted.
const redactedFields = ["authorization", "body", "comment", "payload", "privateKey", "secret", "token"];

/** Creates a JSON log that redacts the given secrets, and anything that looks like a token. */
export function createLog({ level, secrets, write }: LogOptions): BotLog {
  const redact = createLineRedactor(secrets);
  const redactor = createRedactor();
  const logger = pino(
    {
      level,
      base: null,
      messageKey: "message",
      timestamp: () => `,"time":"${new Date().toISOString()}"`,
      formatters: { level: (label) => ({ level: label }) },
      redact: { paths: redactedFields, censor: "***" },
    },
    { write: (line) => write(redact(line)) },
  );
  return wrap(logger, redactor);
}

function wrap(logger: Pick<Logger<never>, "child" | "debug" | "error" | "info" | "warn">, redactor: Redactor): BotLog {
  return {
    debug: (message, fields = {}) => logger.debug(fields, message),
    info: (message, fields = {}) => logger.info(fields, message),
    warn: (message, fields = {}) => logger.warn(fields, message),
    failure: (message, error, fields = {}) =>
      logger.error({ ...fields, error: describeError(error, redactor) }, message),
    with: (fields: LogFields) => wrap(logger.child(fields), redactor),
  };
}

/** Redacts the secrets in their common encodings, and anything that looks like a token. */
function createLineRedactor(secrets: readonly string[]): (line: string) => string {
  // The first alternative that matches wins, so a shorter form would leave the rest of a longer one visible.
  const longestFirst = [...new Set(secrets.flatMap(formsOf))].toSorted((a, b) => b.length - a.length);
  const pattern = new RegExp([...longestFirst.map(RegExp.escape), tokenPattern.source].join("|"), "g");
  return (line) => line.replace(pattern, "***");
}

const minKeyLineLength = 16;

/** Lists the encodings in which a secret could appear in a log line. Each line of a private key is a secret too. */
function formsOf(secret: string): readonly string[] {
  const lines = secret.split("\n").filter((line) => line.length >= minKeyLineLength && !line.startsWith("-----"));
  return [secret, ...lines].flatMap((text) => {
    const bytes = Buffer.from(text);
    const plain = [text, bytes.toString("base64"), bytes.toString("base64url"), bytes.toString("hex")];
    return [...plain, encodeURIComponent(text)].map((form) => JSON.stringify(form).slice(1, -1));
  });
}
