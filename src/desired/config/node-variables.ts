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
type Revision = {
  readonly files: RepositoryFiles;
  readonly signal?: AbortSignal;
  readonly allowsPlaceholders?: boolean;
};

/**
 * Computes the `ENV.*` variables and top-level names for one node's templates.
 *
 * Each value is a small template: `{{ node.role }}`, `{{ files['talos/version.yaml'].talos }}`.
 */
export async function nodeVariables(sources: Sources, scope: VariableScope, revision: Revision) {
  const dataByFile = new Map<string, InlineValue>();
  for (const file of valueFiles(sources))
    dataByFile.set(file, parseDataFile(await read(file, revision), file, { asText: true }));

  const definitionsFromFiles: [string, InlineValue][] = [];
  for (const file of sources.definitionFiles ?? []) {
    const definitions = parseDefinitions(await read(file, revision), file);
    for (const definition of Object.entries(definitions)) definitionsFromFiles.push(definition);
  }

  const fromSettings = renderSettings(sources, { ...scope, files: Object.fromEntries(dataByFile) }, revision);
  const environmentFromFiles = await Promise.all((sources.envFiles ?? []).map((file) => readEnvFile(file, revision)));
  return {
    environment: withOverrides(environmentFromFiles.flat(), fromSettings.environment),
    definitions: withOverrides(definitionsFromFiles, fromSettings.definitions),
  };
}

type Entries<Value> = readonly (readonly [name: string, value: Value])[];

function withOverrides<Value>(defaults: Entries<Value>, overrides: Entries<Value>): Record<string, Value> {
  return Object.fromEntries([...defaults, ...overrides]);
}

/** Renders the values in the settings, where null marks a value that the user has yet to fill in. */
function renderSettings({ variables, definitions }: Sources, scope: InlineNames, { allowsPlaceholders }: Revision) {
  // An environment variable is always text, whereas a definition can stay null.
  const unfilledVariable = (name: string) => (allowsPlaceholders ? placeholder(name) : "");
  const unfilledDefinition = (name: string) => (allowsPlaceholders ? placeholder(name) : null);
  return {
    environment: Object.entries(variables).map(
      ([name, text]) => [name, render(name, text ?? unfilledVariable(name), scope)] as const,
    ),
    definitions: Object.entries(definitions).map(
      ([name, value]) => [name, renderDefinition(name, value ?? unfilledDefinition(name), scope)] as const,
    ),
  };
}

/** Lists the files that variables and definitions read with `files['path']`. */
export function valueFiles({ variables, definitions }: Sources): ReadonlySet<string> {
  const texts = [...Object.values(variables), ...Object.values(definitions)].filter(
    (value) => typeof value === "string",
  );
  return new Set(texts.flatMap((text) => text.match(/(?<=\bfiles\[\s*["'])[^"']+/g) ?? []));
}

async function readEnvFile(file: string, revision: Revision) {
  return parseEnvFile(await read(file, revision)).map(({ name, text, line, invisible }) => {
    if (name !== undefined) return [name, text] as const;

    const reason = invisible ? `: ${invisible.reason}` : "";
    throw new UserError(`Cannot read this line as a variable${reason}`, {
      code: "settings_invalid",
      hint: invisible?.hint ?? "Write NAME=value on one line, without backslashes.",
      location: { file, line },
    });
  });
}

async function read(file: string, revision: Revision): Promise<string> {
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
function renderDefinition(name: string, value: Definition, scope: InlineNames): InlineValue {
  if (typeof value !== "string") return value;

  // Render it as written first: an expression that prints nothing stays "", and isn't evaluated for its type.
  const text = render(name, value, scope);
  const expression = singleExpression.exec(value)?.[1];
  if (expression === undefined || text === "") return text;
  return evaluateWithType(name, expression, scope);
}

function evaluateWithType(name: string, expression: string, scope: InlineNames): InlineValue {
  return JSON.parse(render(name, `{{ (${expression}) | tojson }}`, scope));
}

function render(name: string, source: string, scope: InlineNames): string {
  if (!/\{[{%]/.test(source)) return source;
  try {
    return renderInline(source, scope, { name: `variable ${name} of the settings` });
  } catch (error) {
    // Drop the location: it is inside the variable, not in a file.
    throw error instanceof UserError ? new UserError(error.message, { code: error.code, hint: error.hint }) : error;
  }
}
