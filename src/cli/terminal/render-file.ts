import { stat } from "node:fs/promises";
import { basename, dirname, relative, resolve, sep } from "node:path";
import { openWorkspace } from "../../adapters/workspace/open-workspace.ts";
import type { RepositoryFiles } from "../../desired/cluster/repository-files.ts";
import { parseDataFile } from "../../desired/config/parse-data-file.ts";
import { type InlineNames, readTemplateSettings, renderTemplate } from "../../desired/templates/jinja/index.ts";
import { UserError } from "../../shared/errors.ts";
import type { CommandCall } from "./command.ts";
import { inputError } from "./files.ts";
import { findRoot, openRepository } from "./open-repository.ts";
import { showNotes } from "./show-error.ts";

export interface TemplateFile {
  readonly files: RepositoryFiles;
  /** Relative to the root of `files`. */
  readonly path: string;
}

/** Renders a template with the values of `--env` and `--define`. `--define` wins over `data`. */
export async function renderFile(
  call: CommandCall,
  { files, path }: TemplateFile,
  { data, strict }: { readonly data?: InlineNames; readonly strict?: boolean } = {},
): Promise<string> {
  const settings = await readTemplateSettings(files, { signal: call.signal });
  showNotes(settings.notes, call.output);

  const { text } = await renderTemplate(path, {
    files,
    environment: readEnvironment(call),
    definitions: { ...data, ...readDefinitions(call) },
    settings,
    strict,
    signal: call.signal,
  });
  return text;
}

/**
 * Finds a template's repository, and its path there.
 *
 * A template outside the current repository uses its own repository root.
 */
export async function openTemplate(call: CommandCall, file: string): Promise<TemplateFile> {
  const repository = await openRepository(call);
  const absolute = resolve(call.directory, file);
  await requireFile(absolute, file);
  const path = pathBelow(repository.root, absolute);
  if (path !== undefined) return { files: repository.files, path };

  const root = findRoot(dirname(absolute));
  return { files: await openWorkspace(root), path: pathBelow(root, absolute) ?? basename(absolute) };
}

/** Throws if the path is missing or a folder. `RepositoryFiles` can't tell a folder from a missing file. */
async function requireFile(absolute: string, file: string): Promise<void> {
  const found = await stat(absolute).catch((error: unknown) => {
    throw inputError(file, error);
  });
  if (found.isDirectory()) throw inputError(file, Object.assign(new Error(), { code: "EISDIR" }));
}

function pathBelow(root: string, file: string): string | undefined {
  const path = relative(root, file).split(sep).join("/");
  return path.startsWith("../") ? undefined : path;
}

/** Reads `--env NAME=value`, or `--env NAME` for the value in the environment of this process. */
function readEnvironment({ options, environment }: CommandCall): Readonly<Record<string, string>> {
  const pairs = options.list("env").map((assignment): readonly [string, string] => {
    const [name, value] = splitAssignment(assignment, "--env", "NAME=value");
    return [name, value ?? environment[name] ?? throwUnsetVariable(name)];
  });
  return Object.fromEntries(pairs);
}

/** Reads `--define name=text`, `name:=yaml` or `name`, as minijinja-cli does. */
function readDefinitions({ options }: CommandCall): InlineNames {
  const pairs = options.list("define").map((assignment) => {
    const [name, value] = splitAssignment(assignment, "--define", "name=value");
    if (value === undefined) return [name, true] as const;
    if (!name.endsWith(":")) return [name, value] as const;
    return [name.slice(0, -1), parseDataFile(value, `--define ${name}=`)] as const;
  });
  return Object.fromEntries(pairs);
}

function splitAssignment(assignment: string, option: string, form: string): readonly [string, string | undefined] {
  const equalsIndex = assignment.indexOf("=");
  const name = equalsIndex === -1 ? assignment : assignment.slice(0, equalsIndex);
  if (name !== "") return [name, equalsIndex === -1 ? undefined : assignment.slice(equalsIndex + 1)];
  const hint = `Write it as ${form}.`;
  throw new UserError(`Cannot use ${option} ${JSON.stringify(assignment)}`, { code: "input_invalid", hint });
}

function throwUnsetVariable(name: string): never {
  throw new UserError(`Cannot read ${name} from the environment: it is not set`, {
    code: "input_invalid",
    hint: `Give it a value: --env ${name}=value.`,
  });
}
