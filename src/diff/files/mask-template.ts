/** Turns a template into YAML without evaluating it. It knows Jinja, makejinja, Go, Terraform and shell variables. */

export interface MaskedTemplate {
  /** The template with each expression replaced by a numbered mark. Line numbers are preserved. */
  readonly yaml: string;
  /** The lines that consist only of template syntax, such as `{% if … %}`. They are blank in `yaml`. */
  readonly statements: readonly { readonly text: string; readonly line: number }[];
  /** The template defines macros, so the position of a text in `yaml` may not be where the text ends up. */
  readonly hasMacros: boolean;
  /** Puts the expressions back in place of their marks. */
  unmask(text: string): string;
}

/**
 * Matches the inside of an expression. It stops at the next YAML field, so that an unclosed bracket can't swallow a
 * secret. The length limit prevents quadratic search time.
 */
const inside = String.raw`(?:(?!\{[{%]|\n[ \t-]{0,80}[\w./-]{1,80}:\s)[\s\S]){0,4000}?`;
const expression = new RegExp(
  [
    // Jinja and Go: `{{ … }}` and `{% … %}`
    String.raw`\{\{${inside}\}\}|\{%${inside}%\}`,
    // makejinja: `#% … %#` and `#{ … }#`
    String.raw`#%[^\n#]{0,500}%#|#\{[^\n#]{0,500}\}#`,
    // Terraform and envsubst: `${…}`, `%{…}` and `$$`
    String.raw`[$%]\{[^\n{}]{0,500}\}|\$\$`,
    // The start of a mark, so that a file can't forge marks that expand to a huge text
    String.raw`\uE000`,
  ].join("|"),
  "g",
);
// Jinja's `{# … #}` and Go's `{{/* … */}}`, but not the shell's `${#name}`.
const comment = /(?<!\$)\{#(?:(?!\{#)[\s\S]){0,4000}?#\}|\{\{-? *\/\*(?:(?!\/\*)[\s\S]){0,4000}?\*\/ *-?\}\}/g;
/** A statement that defines text for use elsewhere, such as `{% macro …` or `{{ define …`. */
const macro = /(\{%|#%)[-+]? *(macro |endset|call )|\{\{-? *define /;

/** An expression's index between two private-use characters, which YAML reads as ordinary text. */
const mark = /\uE000(\d+)\uE001/g;

/** Checks whether a line has marks and nothing else. A pattern that repeats `mark` would overflow on a long line. */
function hasOnlyMarks(line: string): boolean {
  return line.includes("\uE000") && line.replace(mark, "").trim() === "";
}

/**
 * Replaces template expressions with marks, so that the text can be parsed as YAML. Plain YAML is unchanged.
 *
 * @param mayBePlain the text might not be a template, so keep template comments and multiline expressions
 */
export function maskTemplate(template: string, { mayBePlain = false } = {}): MaskedTemplate {
  const expressions: string[] = [];
  const unmask = (text: string) => text.replace(mark, (whole, index) => expressions[Number(index)] ?? whole);
  const lineBreaks = (text: string) => text.replace(/[^\n]/g, "");
  const isKept = (found: string) => mayBePlain && found.includes("\n") && !found.includes("\uE000");
  const mask = (found: string) => {
    const onOneLine = found.replace(/(?<!\s)\s*\n\s*/g, " ");
    expressions.push(onOneLine);
    return `\uE000${expressions.length - 1}\uE001`;
  };

  const lines = template
    .replace(comment, (found) => (mayBePlain ? found : lineBreaks(found)))
    .replace(expression, (found) => (isKept(found) ? found : mask(found) + lineBreaks(found)))
    .split("\n");

  return {
    yaml: lines.map((line) => (hasOnlyMarks(line) ? "" : line)).join("\n"),
    statements: lines.flatMap((line, index) =>
      hasOnlyMarks(line) ? [{ text: unmask(line).trim(), line: index + 1 }] : [],
    ),
    hasMacros: macro.test(template),
    unmask,
  };
}

/** Such as `{% if` or `{{- range`, which `{% endif` or `{{ end` closes. */
const blockStart = /(\{%|#%|\{\{|%\{)[-+~]? *(if|for|range|with|block|define|macro|filter|raw)\b/g;
const blockEnd = /(\{%|#%|\{\{|%\{)[-+~]? *end(if|for|with|block|macro|filter|raw)?\b/g;
const blockBranch = /(\{%|#%|\{\{|%\{)[-+~]? *(else|elif)\b/;

function depthChangeOf(text: string): number {
  return (text.match(blockStart)?.length ?? 0) - (text.match(blockEnd)?.length ?? 0);
}

/** Checks whether a line starts, continues or ends a block that includes other lines. */
export function affectsOtherLines(line: string): boolean {
  const [beforeFirstBlock = ""] = line.split(blockStart);
  return depthChangeOf(line) !== 0 || depthChangeOf(beforeFirstBlock) < 0 || blockBranch.test(beforeFirstBlock);
}

/** Masks a template, and empties the lines that are inside a condition or a loop. */
export function unconditionalYaml(template: string): string {
  const { yaml, statements } = maskTemplate(template);
  const depthChangeByLine = new Map(statements.map(({ text, line }) => [line, depthChangeOf(text)]));

  let depth = 0;
  const lines = yaml.split("\n").map((line, index) => {
    depth += depthChangeByLine.get(index + 1) ?? 0;
    return depth === 0 ? line : "";
  });
  return lines.join("\n");
}
