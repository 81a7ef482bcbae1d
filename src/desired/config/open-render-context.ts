import { once } from "../../shared/memoize.ts";
import type { ImageFactory } from "../../talos/schematic/image-factory.ts";
import type { RepositoryFiles } from "../cluster/repository-files.ts";
import {
  Float,
  type RenderedText,
  type RenderOptions,
  readTemplateSettings,
  renderTemplate,
  type TemplateSettings,
} from "../templates/jinja/index.ts";

/** Reads and renders the files of one revision. All nodes share the context, which caches reads and renders. */
export interface RenderContext {
  readonly files: RepositoryFiles;
  readonly templates: TemplateSettings;
  /** Needed only for a schematic whose id can't be computed offline. */
  readonly factory?: ImageFactory;
  /** The node's running Talos version. It selects the config format for topf and talhelper (default: from Git). */
  readonly runningVersion?: string;
  /** The Talos version to generate configs for if the repository specifies none (default: 1.13). */
  readonly assumedVersion?: string;
  /** The newest Talos version to generate topf's base for. This reproduces the output of an older topf. */
  readonly newestForm?: string;
  /** Use placeholders for missing inputs, such as a secrets bundle, instead of failing. For offline use only. */
  readonly allowsPlaceholders?: boolean;
  readonly signal: AbortSignal;
  render(file: string, values: Pick<RenderOptions, "environment" | "definitions" | "strict">): Promise<RenderedText>;
}

/**
 * Reads a revision's template settings, and returns a context that caches its reads and renders.
 *
 * @param options.templateSettings takes the place of the revision's `.minijinja.toml`
 */
export async function openRenderContext(
  source: RepositoryFiles,
  { signal, factory, templateSettings }: Pick<RenderContext, "signal" | "factory"> & { templateSettings?: string },
): Promise<RenderContext> {
  const texts = new Map<string, Promise<string | undefined>>();
  const lists = new Map<string, Promise<readonly string[]>>();
  const results = new Map<string, Promise<RenderedText>>();
  const files: RepositoryFiles = {
    revision: source.revision,
    read: (path) => once(texts, path, () => source.read(path, { signal })),
    list: (directory, options) =>
      once(lists, `${options?.links} ${directory}`, () => source.list(directory, { ...options, signal })),
  };

  const settingsFiles = templateSettings === undefined ? files : { read: async () => templateSettings };
  const templates = await readTemplateSettings(settingsFiles, { signal });
  const render: RenderContext["render"] = (file, values) =>
    once(results, JSON.stringify([file, values], withType), () =>
      renderFile(file, { ...values, files, settings: templates, signal }),
    );
  return { files, templates, factory, signal, render };
}

/**
 * Tags a scalar with its type, for a cache key.
 *
 * Plain JSON has no bigint, and can't tell `1.0` from `1` or NaN from null.
 */
function withType(_: string, value: unknown): unknown {
  if (value instanceof Float) return `float ${value.value}`;
  return typeof value === "object" ? value : `${typeof value} ${value}`;
}

/**
 * Renders a file as a template, unless it has no Jinja syntax. Rendering would add a final newline to plain YAML, and
 * Jinja can't parse 1Password's `{{ op://… }}`.
 */
async function renderFile(file: string, options: RenderOptions): Promise<RenderedText> {
  if (file.endsWith(".j2")) return renderTemplate(file, options);

  // A missing file also goes to `renderTemplate`, which reports it.
  const text = await options.files.read(file, {});
  const jinjaTagStart = /\{[%#]|\{\{(?! *op:\/\/)/;
  if (!text || jinjaTagStart.test(text)) return renderTemplate(file, options);
  return { text, origins: text.split("\n").map((_, index) => ({ file, line: index + 1 })) };
}
