/** Reads `.minijinja.toml`, the config file of minijinja-cli. */
import { parse, TomlError } from "smol-toml";
import * as z from "zod/mini";
import { type Note, UserError } from "../../../shared/errors.ts";
import type { AutoEscape } from "./print.ts";
import type { WhitespaceRules } from "./tokenizer.ts";

export interface TemplateFiles {
  /** Returns undefined if the file doesn't exist. */
  read(path: string, options?: { readonly signal?: AbortSignal }): Promise<string | undefined>;
}

export interface TemplateSettings extends WhitespaceRules {
  readonly autoescape: AutoEscape | "auto";
  /** Add a newline to the output. */
  readonly newline: boolean;
  /** If false, every included file counts as missing. */
  readonly include: boolean;
  /** Refuse undefined values. */
  readonly strict: boolean;
  readonly definitions: Readonly<Record<string, string>>;
  readonly notes: readonly Note[];
}

const path = ".minijinja.toml";
const location = { file: path };

const flag = z.optional(z.boolean("must be true or false"));
const text = z.string("must be a string");
const table = z.optional(z.record(text, text, "must be a table"));
const schema = z.looseObject({
  autoescape: z.optional(z.enum(["auto", "html", "json", "none"], "must be auto, html, json or none")),
  newline: flag,
  include: flag,
  strict: flag,
  env: flag,
  "trim-blocks": flag,
  "lstrip-blocks": flag,
  "py-compat": flag,
  defines: table,
  format: z.optional(text),
  "expr-out": z.optional(text),
  fuel: z.optional(z.int("must be a whole number").check(z.nonnegative("must not be negative"))),
  "safe-paths": z.optional(z.array(text, "must be a list")),
  syntax: table,
});

type SettingsFile = z.infer<typeof schema>;

const defaultSyntax: Readonly<Record<string, string>> = {
  "block-start": "{%",
  "block-end": "%}",
  "variable-start": "{{",
  "variable-end": "}}",
  "comment-start": "{#",
  "comment-end": "#}",
  "line-statement-prefix": "",
  "line-comment-prefix": "",
};

/** Reads `.minijinja.toml`. Without the file, returns the defaults of minijinja-cli. */
export async function readTemplateSettings(
  files: TemplateFiles,
  options: { readonly signal?: AbortSignal } = {},
): Promise<TemplateSettings> {
  const source = await files.read(path, options);
  const file = parseSettings(source ?? "");
  refuseCustomSyntax(file);

  return {
    autoescape: file.autoescape ?? "auto",
    newline: file.newline ?? true,
    include: file.include ?? true,
    strict: file.strict ?? false,
    trimBlocks: file["trim-blocks"] ?? false,
    lstripBlocks: file["lstrip-blocks"] ?? false,
    definitions: file.defines ?? {},
    notes: [...notesOn(file)].map((note) => (source === undefined ? note : { ...note, location })),
  };
}

/** Chooses how a file's values are escaped. With `auto`, its extension decides, without a final `.j2`. */
export function autoescapeFor(name: string, { autoescape }: Pick<TemplateSettings, "autoescape">): AutoEscape {
  if (autoescape !== "auto") return autoescape;
  const extension = name.replace(/\.j2$/, "").split(".").at(-1) ?? "";
  if (["htm", "html", "xml", "xhtml"].includes(extension)) return "html";
  return ["json", "json5", "yml", "yaml"].includes(extension) ? "json" : "none";
}

function parseSettings(source: string): SettingsFile {
  try {
    const result = z.safeParse(schema, parse(source));
    if (result.success) return result.data;
    throw invalid(result.error.issues.map((issue) => `${issue.path.join(".")} ${issue.message}`).join(", "));
  } catch (error) {
    if (!(error instanceof TomlError)) throw error;
    throw invalid(error.message.replace(/\n.*/s, ""), { line: error.line, column: error.column });
  }
}

function invalid(problem: string, position = {}): UserError {
  return new UserError(`Cannot read ${path}: ${problem}`, {
    code: "settings_invalid",
    location: { ...location, ...position },
  });
}

function refuseCustomSyntax({ syntax = {} }: SettingsFile): void {
  const name = Object.keys(syntax).find((key) => syntax[key] !== defaultSyntax[key]);
  if (name === undefined) return;

  const message = `Cannot use ${path}: custom delimiters (syntax.${name}) are not supported`;
  throw new UserError(message, { code: "template_unsupported", hint: "Use the default delimiters.", location });
}

function* notesOn(file: SettingsFile): Iterable<Note> {
  for (const key of Object.keys(file).filter((name) => !Object.hasOwn(schema.shape, name))) {
    yield note("template_setting_unknown", `unknown key "${key}". minijinja-cli ignores it too`, "warning");
  }
  if (file.autoescape === undefined) {
    const message = "autoescape is not set, so values in *.yaml.j2 and *.json.j2 are written as JSON, with quotes";
    yield { ...note("template_autoescape_unset", message), hint: 'Set autoescape = "none" to get plain values.' };
  }
  if (file.env === false) yield note("template_env_ignored", "env = false is ignored. ENV has only declared variables");
  if (file["safe-paths"])
    yield note("template_safe_paths_ignored", "safe-paths is ignored. Includes always stay in the template folders");
  if (file.fuel) yield note("template_fuel_ignored", "fuel is ignored. Templates have fixed limits");
}

function note(code: string, message: string, severity: Note["severity"] = "info"): Note {
  return { code, severity, message: `${path}: ${message}` };
}
