import type { RepositoryFiles } from "../../desired/cluster/repository-files.ts";
import { parseEnvFile } from "../../desired/config/parse-env-file.ts";
import { readOrEmpty } from "../../desired/layouts/read-texts.ts";
import { entriesAt, readData } from "../../desired/recipes/read-data.ts";
import { goEnvironment, outlineGo } from "../../desired/templates/go/outline-go.ts";
import { outlineJinja } from "../../desired/templates/jinja/index.ts";
import type { Outline } from "../../shared/template-outline.ts";

interface OutlineOptions {
  /** The files that were read to build the nodes. */
  readonly read: ReadonlySet<string>;
  readonly envFiles: ReadonlySet<string>;
  readonly definitionFiles: ReadonlySet<string>;
  readonly signal: AbortSignal;
}

/** A fork can name any number of files in a branch that is never rendered. */
const maxUnrenderedIncludes = 64;

/** Outlines the rendered files of a revision and the files that they include, by path. */
export async function readOutlines(
  files: RepositoryFiles,
  options: OutlineOptions,
): Promise<ReadonlyMap<string, Outline>> {
  const { read, signal } = options;
  const outlines = new Map<string, Outline>();
  const paths = new Set(read);
  for (const path of paths) {
    const outline = outlineFile((await readOrEmpty(files, path, signal)) ?? "", path, options);
    outlines.set(path, outline);
    for (const { includes } of outline) {
      // Never read a hidden file or leave the repository.
      if (includes === undefined || `/${includes}`.includes("/.")) continue;
      if (paths.size < read.size + maxUnrenderedIncludes) paths.add(includes);
    }
  }
  return outlines;
}

function outlineFile(text: string, path: string, { envFiles, definitionFiles }: OutlineOptions): Outline {
  if (envFiles.has(path)) return outlineEnvFile(text);
  if (definitionFiles.has(path)) return outlineDefinitions(text, path);
  if (!text.includes("{{") && !text.includes("{%")) return [{ syntax: text, reads: [], writes: [] }];

  for (const outline of [outlineJinja, outlineGo]) {
    try {
      return outline(text, path);
    } catch {
      // The file is in another language, invalid, or nested deeply enough to overflow the stack.
    }
  }
  return outlineUnparsed(text);
}

function outlineEnvFile(source: string): Outline {
  return parseEnvFile(source).map(({ name, text }) => ({
    syntax: `${name}=${text}`,
    reads: [],
    writes: [`ENV.${name}`],
  }));
}

function outlineDefinitions(text: string, path: string): Outline {
  const entries = entriesAt(readData(new Map([[path, text]]), path));
  return entries.map(([name, value]) => ({ syntax: JSON.stringify([name, value]), reads: [], writes: [name] }));
}

/** Treats the file as one statement that reads every name in it, so that a parse failure can't hide an edit. */
function outlineUnparsed(text: string): Outline {
  const names = text.split(/\W+/).flatMap((word) => [word, `ENV.${word}`]);
  return [{ syntax: text, reads: text.includes("env ") ? [...names, goEnvironment] : names, writes: [] }];
}
