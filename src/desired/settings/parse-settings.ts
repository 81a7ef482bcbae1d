import { isPair, isScalar, LineCounter, parseDocument, visit } from "yaml";
import * as z from "zod/mini";
import { UserError } from "../../shared/errors.ts";
import { findInvisible } from "../../talos/tree/find-invisible.ts";
import { type RawSettings, settingsSchema } from "../cluster/settings-schema.ts";
import { type SettingsDocument, settingsProblem } from "./settings-problem.ts";

const maxCharacters = 256 * 1024;
const maxAliases = 100;

interface TextProblem {
  readonly reason: string;
  readonly hint?: string;
  readonly offset: number;
}

/** Validates the text of a settings file. It applies no defaults, and reads no other files. */
export function parseSettings(path: string, text: string): RawSettings {
  return validateSettings(parseSettingsYaml(path, text));
}

/** Parses the YAML, and keeps its positions for error messages. */
export function parseSettingsYaml(path: string, text: string): SettingsDocument {
  if (text.length > maxCharacters) {
    throw unreadableError(path, `it is longer than ${maxCharacters} characters`);
  }

  const lines = new LineCounter();
  let document: SettingsDocument["document"];
  try {
    // The library's check for unique keys is quadratic.
    document = parseDocument(text, {
      lineCounter: lines,
      version: "1.2",
      merge: true,
      prettyErrors: false,
      uniqueKeys: false,
    });
  } catch (error) {
    if (error instanceof RangeError) throw unreadableError(path, "its values are nested too deeply");
    throw error;
  }

  const problem = findInvisible(text) ?? findSyntaxError(document) ?? findRepeatedKey(document);
  if (problem !== undefined) {
    const { line, col } = lines.linePos(problem.offset);
    throw unreadableError(path, problem.reason, { line, column: col }, problem.hint);
  }

  clearPlaceholders(document);
  return { path, document, lines };
}

function findSyntaxError({ errors: [error] }: SettingsDocument["document"]): TextProblem | undefined {
  return error && { reason: firstLine(error.message), offset: error.pos[0] };
}

function findRepeatedKey(document: SettingsDocument["document"]): TextProblem | undefined {
  let problem: TextProblem | undefined;
  visit(document, {
    Map(_, { items }) {
      const seen = new Set<unknown>();
      for (const key of items.map((item) => item.key).filter(isScalar)) {
        if (seen.has(key.value)) problem ??= { reason: "a map's keys must be unique", offset: key.range?.[0] ?? 0 };
        seen.add(key.value);
      }
    },
  });
  return problem;
}

/** Sets placeholders to null: `NAME: "" # TODO` has no value yet, just like `NAME:`. */
function clearPlaceholders(document: SettingsDocument["document"]): void {
  visit(document, {
    Scalar(_, scalar, ancestors) {
      if (scalar.value !== "" || !/\bTODO\b/i.test(scalar.comment ?? "")) return;

      const section = String(ancestors.filter(isPair).at(-2)?.key);
      if (section === "variables" || section === "definitions") scalar.value = null;
    },
  });
}

/** Checks the document against the schema, and throws for the first problem. */
export function validateSettings(source: SettingsDocument): RawSettings {
  const result = z.safeParse(settingsSchema, toData(source));
  if (result.success) return result.data;
  throw settingsProblem(source, result.error.issues);
}

function toData(source: SettingsDocument): unknown {
  try {
    return source.document.toJS({ maxAliasCount: maxAliases });
  } catch (error) {
    // The library throws ReferenceError for an unknown alias or too many aliases.
    if (error instanceof ReferenceError) throw unreadableError(source.path, firstLine(error.message));
    if (error instanceof RangeError) throw unreadableError(source.path, "its values are nested too deeply");
    throw error;
  }
}

function unreadableError(
  path: string,
  reason: string,
  place: { line?: number; column?: number } = {},
  hint?: string,
): UserError {
  return new UserError(`Cannot read ${path}: ${reason}`, {
    code: "settings_invalid",
    location: { file: path, ...place },
    hint,
  });
}

function firstLine(message: string): string {
  return message.split("\n", 1)[0] ?? message;
}
