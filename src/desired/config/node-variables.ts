/** Computes the values for one node's templates from the `variables` and `definitions` in the settings. */

import { UserError } from "../../shared/errors.ts";
import { movedFileHint } from "../../shared/init-hints.ts";
import { placeholder } from "../../talos/tree/placeholder.ts";
import type { ConfigSources, Definition } from "../cluster/cluster.ts";
import type { RepositoryFiles } from "../cluster/repository-files.ts";
import { type InlineNames, type InlineValue, renderInline } from "../templates/jinja/index.ts";
import { parseDataFile, parseDefinitions } from "./parse-data-file.ts";
import { parseEnvFile } from "./parse-env-file.ts";

/** The names that a templated value in the settings can use, besides `files`. */
export type VariableScope = {
  readonly node: { readonly name: string; readonly role: string; readonly address: string; readonly schematic: string };
  readonly cluster: { readonly name: string };
};

type Sources = Pick<ConfigSources, "variables" | "definitions" | "definitionFiles" | "envFiles">;
type FileAccess = {
  readonly files: RepositoryFiles;
  readonly signal?: AbortSignal;
  readonly allowsPlaceholders?: boolean;
};

/**
 * Computes the `ENV.*` variables and top-level names for one node's templates.
 *
 * Each value is a small template: `{{ node.role }}`, `{{ files['talos/version.yaml'].talos }}`.
 */
export async function nodeVariables(sources: Sources, scope: VariableScope, revision: FileAccess) {
  const files = new Map<string, InlineValue>();
  for (const file of valueFiles(sources))
    files.set(file, parseDataFile(await read(file, revision), file, { asText: true }));

  const fileDefinitions: [string, InlineValue][] = [];
  for (const file of sources.definitionFiles ?? [])
    fileDefinitions.push(...Object.entries(parseDefinitions(await read(file, revision), file)));

  const names = { ...scope, files: Object.fromEntries(files) };
  // In the settings, null marks a value that the user has yet to fill in.
  const placeholderIfAllowed = (name: string) => (revision.allowsPlaceholders ? placeholder(name) : null);
  const variables = Object.entries(sources.variables).map(
    ([name, text]) => [name, render(name, text ?? placeholderIfAllowed(name) ?? "", names)] as const,
  );
  const definitions = Object.entries(sources.definitions).map(
    ([name, value]) => [name, renderDefinition(name, value ?? placeholderIfAllowed(name), names)] as const,
  );
  const fileVariables = await Promise.all((sources.envFiles ?? []).map((file) => readEnvFile(file, revision)));
  return {
    environment: Object.fromEntries([...fileVariables.flat(), ...variables]),
    definitions: Object.fromEntries([...fileDefinitions, ...definitions]),
  };
}

/** Lists the files that variables and definitions read with `files['path']`. */
export function valueFiles({ variables, definitions }: Sources): ReadonlySet<string> {
  const texts = [...Object.values(variables), ...Object.values(definitions)].filter(
    (value) => typeof value === "string",
  );
  return new Set(texts.flatMap((text) => text.match(/(?<=\bfiles\[\s*["'])[^"']+/g) ?? []));
}

async function readEnvFile(file: string, revision: FileAccess) {
  return parseEnvFile(await read(file, revision)).map(({ name, text, line }) => {
    if (name !== undefined) return [name, text] as const;

    throw new UserError("Cannot read this line as a variable", {
      code: "settings_invalid",
      hint: "Write NAME=value on one line, without backslashes.",
      location: { file, line },
    });
  });
}

async function read(file: string, revision: FileAccess): Promise<string> {
  const text = await revision.files.read(file, revision);
  if (text !== undefined) return text;

  throw new UserError(`Cannot read values from ${file}: there is no such file`, {
    code: "file_missing",
    hint: `Check the path in the settings. It is relative to the repository root. ${movedFileHint}`,
  });
}

/** Matches a value that is exactly one expression, such as `{{ node.role == 'worker' }}`, and captures its inside. */
const singleExpression = /^\{\{[-+]?((?:(?!\{\{).)*?)[-+]?\}\}$/;

/**
 * Renders a definition.
 *
 * A single expression keeps its type. As text, `false` would count as true in an `if`.
 */
function renderDefinition(name: string, value: Definition, names: InlineNames): InlineValue {
  if (typeof value !== "string") return value;

  const text = render(name, value, names);
  const expression = singleExpression.exec(value)?.[1];
  if (expression === undefined || text === "") return text;
  return JSON.parse(render(name, `{{ (${expression}) | tojson }}`, names));
}

function render(name: string, source: string, names: InlineNames): string {
  if (!/\{[{%]/.test(source)) return source;
  try {
    return renderInline(source, names, { name: `variable ${name} of the settings` });
  } catch (error) {
    // Drop the location: it is inside the variable, not in a file.
    throw error instanceof UserError ? new UserError(error.message, { code: error.code, hint: error.hint }) : error;
  }
}
