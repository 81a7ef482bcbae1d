import { type Document, isMap, isScalar, type LineCounter, type Node } from "yaml";
import type * as z from "zod/mini";
import type { Problem } from "../../shared/errors.ts";
import { type SourceLocation, UserError } from "../../shared/errors.ts";
import { nearestName } from "../../shared/nearest-name.ts";
import { settingsSchema } from "../cluster/settings-schema.ts";

export interface SettingsDocument {
  readonly path: string;
  readonly document: Document.Parsed;
  readonly lines: LineCounter;
}

export type SettingsPath = readonly PropertyKey[];

type Issue = z.core.$ZodIssue;

interface SettingsProblem extends Problem {
  readonly path: SettingsPath;
  /** The key itself is wrong, not its value. */
  readonly atKey?: boolean;
}

/** Converts the schema's issues into an error about the first problem, with its line and column. */
export function settingsProblem(source: SettingsDocument, issues: readonly Issue[]): UserError {
  // Report unknown keys first, because a misspelled key explains why the correct key is missing.
  const rank = ({ code }: Issue) => (code === "unrecognized_keys" ? 0 : 1);
  const [issue] = issues.toSorted((a, b) => rank(a) - rank(b));
  if (issue === undefined) throw new Error("a refused settings file must have an issue");

  // Only describe one problem, because each description searches the document.
  const first = describe(source, issue);
  const count = issues.reduce((sum, one) => sum + (one.code === "unrecognized_keys" ? one.keys.length : 1), 0);
  const more = count === 1 ? "" : ` (and ${count - 1} more)`;
  return settingsError(source, { ...first, message: `${first.message}${more}` });
}

/** Builds an error about the settings at a path; `message` continues "Cannot use FILE: PATH". */
export function settingsError(source: SettingsDocument, problem: SettingsProblem): UserError {
  const place = problem.path.length === 0 ? "" : `${formatSettingsPath(problem.path)} `;
  return new UserError(`Cannot use ${source.path}: ${place}${problem.message}`, {
    code: "settings_invalid",
    location: locate(source, problem.path, problem.atKey === true),
    hint: problem.hint,
  });
}

function describe(source: SettingsDocument, issue: Issue): SettingsProblem {
  switch (issue.code) {
    case "unrecognized_keys":
      return unknownKey([...issue.path, ...issue.keys.slice(0, 1)]);
    case "invalid_key":
      return { path: issue.path, message: messageOf(issue.issues[0]) ?? "isn't a valid name", atKey: true };
    case "invalid_type":
      return wrongType(source, issue);
    case "invalid_value":
      return wrongChoice(source, issue);
    default:
      return { path: issue.path, message: messageOf(issue) ?? "is not valid" };
  }
}

function wrongChoice(source: SettingsDocument, { path, values }: z.core.$ZodIssueInvalidValue): SettingsProblem {
  const choices = values.map(String);
  const nearest = nearestName(String(source.document.getIn([...path])), choices);
  return { path, message: `must be one of ${choices.join(", ")}`, hint: nearest && `Did you mean ${nearest}?` };
}

/** Returns the issue's message, unless it is zod's default. */
function messageOf(issue: Issue | undefined): string | undefined {
  return issue === undefined || issue.message.startsWith("Invalid input") ? undefined : issue.message;
}

function unknownKey(path: SettingsPath): SettingsProblem {
  const validKeys = knownKeys(path.slice(0, -1));
  const nearest = nearestName(String(path.at(-1)), validKeys);
  const hint = nearest === undefined ? `Use one of: ${validKeys.join(", ")}.` : `Did you mean ${nearest}?`;
  return { path, message: "is an unknown setting", hint, atKey: true };
}

const typeNames: Readonly<Record<string, string>> = {
  string: "text",
  object: "a map",
  record: "a map",
  array: "a list",
  boolean: "true or false",
  int: "a whole number",
};

function wrongType(source: SettingsDocument, issue: z.core.$ZodIssueInvalidType): SettingsProblem {
  const value = source.document.getIn([...issue.path]);
  if (value === undefined) return { path: issue.path, message: "is missing" };

  const message = messageOf(issue) ?? `must be ${typeNames[issue.expected] ?? issue.expected}`;
  const needsQuotes = issue.expected === "string" && ["boolean", "number"].includes(typeof value);
  const hint = needsQuotes ? `Write it in quotes: ${JSON.stringify(String(value))}.` : undefined;
  return { path: issue.path, message, hint };
}

/** zod's base type doesn't declare the fields of its subclasses. */
type Definition = z.core.$ZodTypeDef &
  Partial<Record<"innerType" | "valueType" | "element", z.core.$ZodType>> & {
    shape?: Record<PropertyKey, z.core.$ZodType>;
  };

function knownKeys(path: SettingsPath, schema: z.core.$ZodType = settingsSchema): readonly string[] {
  const { innerType, shape = {}, valueType, element }: Definition = schema._zod.def;
  if (innerType) return knownKeys(path, innerType);

  const [step, ...rest] = path;
  if (step === undefined) return Object.keys(shape);
  const child = shape[step] ?? valueType ?? element;
  return child ? knownKeys(rest, child) : [];
}

function locate(source: SettingsDocument, path: SettingsPath, atKey: boolean): SourceLocation {
  const offset = offsetOf(source.document, path, atKey);
  if (offset === undefined) return { file: source.path };
  const { line, col } = source.lines.linePos(offset);
  return { file: source.path, line, column: col };
}

/** Finds the position of the value, or else of the nearest key. */
function offsetOf(document: Document.Parsed, path: SettingsPath, atKey: boolean): number | undefined {
  const keys = path.filter((step) => typeof step !== "symbol");
  const value = document.getIn(keys, true) as Node | undefined;
  if (!atKey && isScalar(value) && value.range) return value.range[0];

  for (let length = keys.length; length > 0; length--) {
    const range = keyAt(document, keys.slice(0, length))?.range;
    if (range) return range[0];
  }
  return document.contents?.range[0];
}

function keyAt(document: Document.Parsed, path: readonly (string | number)[]): Node | undefined {
  const parent = path.length === 1 ? document.contents : document.getIn(path.slice(0, -1), true);
  const last = path.at(-1);
  if (!isMap(parent)) return document.getIn(path, true) as Node | undefined;

  const pair = parent.items.find(({ key }) => isScalar(key) && key.value === last);
  return pair?.key as Node | undefined;
}

/** Formats a path like `clusters.main.config.patches[0]`. */
function formatSettingsPath(path: SettingsPath): string {
  return path.reduce<string>((text, step) => {
    if (typeof step === "number") return `${text}[${step}]`;
    return text === "" ? String(step) : `${text}.${String(step)}`;
  }, "");
}
