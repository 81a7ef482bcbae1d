/** The entry points for rendering Jinja templates. */

import { posix } from "node:path";
import { movedFileHint } from "../../../shared/init-hints.ts";
import { executeTemplate, type Template } from "./execute.ts";
import { createTimeLimit, defaultTemplateLimits, type Limits } from "./limits.ts";
import type { RenderedText } from "./output.ts";
import { autoescapeFor, type TemplateFiles, type TemplateSettings } from "./settings.ts";
import { limitExceeded, TemplateError, unsupported } from "./template-error.ts";
import { type InlineNames, toValues } from "./values.ts";

export interface RenderOptions {
  readonly files: TemplateFiles;
  /** What templates see as `ENV`. They never see the process environment. */
  readonly environment: Readonly<Record<string, string>>;
  /** Top-level variables, like `minijinja-cli -D name=value`. */
  readonly definitions?: InlineNames;
  readonly settings: TemplateSettings;
  /** Refuse undefined values (default: from `settings`). */
  readonly strict?: boolean;
  readonly limits?: Partial<Limits>;
  readonly signal?: AbortSignal;
}

/**
 * Renders a template file and its includes, and records the template line of each output line.
 * @throws UserError `template_invalid`, `template_unsupported`, `template_limit` or `file_missing`
 */
export async function renderTemplate(path: string, options: RenderOptions): Promise<RenderedText> {
  const { files, settings, signal } = options;
  const limits = { ...defaultTemplateLimits, ...options.limits };
  const withTimeLimit = createTimeLimit(limits.timeoutMs);
  const templates: Templates = new Map();

  let next = path;
  while (true) {
    const source = await files.read(next, signal ? { signal } : {});
    signal?.throwIfAborted();
    const autoescape = autoescapeFor(next, settings);
    templates.set(next, source === undefined ? undefined : { path: next, source, autoescape });

    try {
      const render = () => renderLoaded(path, templates, limits, options);
      return isPlainText(templates.get(path)) ? render() : withTimeLimit(render);
    } catch (error) {
      if (error instanceof TemplateError) throw error.toUserError(path);
      if (!(error instanceof UnreadFile)) throw error;
      next = error.path;
    }
  }
}

/** Checks for a short file without Jinja syntax. Such a file skips the time limit, which has to start a thread. */
function isPlainText(template: Template | undefined): boolean {
  return template !== undefined && template.source.length <= 10_000 && !/\{[{%#]/.test(template.source);
}

/** The files read so far. A missing file is `undefined`. */
type Templates = Map<string, Template | undefined>;

/**
 * Thrown when a template includes a file that hasn't been read yet. `renderTemplate` reads the file and starts over.
 *
 * Rendering can't await the file, because it must be synchronous for the time limit to interrupt it.
 */
class UnreadFile {
  readonly path: string;

  constructor(path: string) {
    this.path = path;
  }
}

function renderLoaded(path: string, templates: Templates, limits: Limits, options: RenderOptions): RenderedText {
  const { settings, environment, definitions, strict = settings.strict } = options;
  const template = templates.get(path);
  if (template === undefined) {
    throw new TemplateError(
      "there is no such file",
      `Check the path. It is relative to the repository root. ${movedFileHint}`,
      "file_missing",
    );
  }

  const load = (name: string, from: string) => {
    if (!settings.include) return undefined;
    const included = resolveInclude(name, from, posix.dirname(path));
    if (templates.has(included)) return templates.get(included);
    if (templates.size > limits.includes) throw limitExceeded(`more than ${limits.includes} files are included`);
    throw new UnreadFile(included);
  };

  const variables = toValues({ ENV: environment, ...settings.definitions, ...definitions });
  return executeTemplate(template, variables, { ...settings, strict, limits, load });
}

function resolveInclude(name: string, from: string, root: string): string {
  const hint = "Move the file into the template's folder, and use a relative path.";
  if (name.startsWith("/") || name.includes("\\")) throw unsupported("including an absolute path", hint);

  const path = posix.join(posix.dirname(from), name, ".");
  const isInRoot = `/${path}`.startsWith(posix.normalize(`/${root}/`));
  if (path.startsWith("../") || !isInRoot) {
    throw unsupported("including a file from outside the template folders", hint);
  }
  if (`/${path}`.includes("/.")) throw unsupported("including a hidden file", "Remove the leading dot from its name.");
  return path;
}

const inlineOptions = {
  strict: true,
  newline: false,
  trimBlocks: false,
  lstripBlocks: false,
  limits: { ...defaultTemplateLimits, steps: 50_000, outputLength: 100_000, allocated: 1_000_000 },
  load: () => undefined,
};

/** Renders a short string in strict mode, without `ENV` and includes. Errors refer to it by `name`. */
export function renderInline(source: string, names: InlineNames, { name }: { readonly name: string }): string {
  try {
    return executeTemplate({ path: name, source, autoescape: "none" }, toValues(names), inlineOptions).text;
  } catch (error) {
    throw error instanceof TemplateError ? error.toUserError(name) : error;
  }
}
