/** Turns a template into YAML without evaluating it. It knows Jinja, makejinja, Go, Terraform and shell variables. */

export interface MaskedTemplate {
  /** The template with each expression replaced by a numbered mark. Line numbers are preserved. */
  readonly yaml: string;
  /**
   * The template syntax that is no part of a YAML value: whole lines such as `{% if … %}`, which are blank in `yaml`,
   * and the statements in YAML comments, which the template engine runs too.
   */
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
  ].join("|"),
  "g",
);
// Jinja's `{# … #}` and Go's `{{/* … */}}`, but not the shell's `${#name}`.
const comment = /(?<!\$)\{#(?:(?!\{#)[\s\S]){0,4000}?#\}|\{\{-? *\/\*(?:(?!\/\*)[\s\S]){0,4000}?\*\/ *-?\}\}/g;
/** A statement that defines text for use elsewhere, such as `{% macro …` or `{{ define …`. */
const macro = /(\{%|#%)[-+]? *(macro |endset|call )|\{\{-? *define /;

/** An expression's index between two private-use characters, which YAML reads as ordinary text. */
const mark = /\uE000(\d+)\uE001/g;
const onlyMarks = /^\s*(\uE000\d+\uE001\s*)+$/;
const yamlComment = /(^|\s)#.*/;

/**
 * Replaces template expressions with marks, so that the text can be parsed as YAML. Plain YAML is unchanged.
 *
 * @param mayBePlain the text might not be a template, so keep template comments and multiline expressions
 */
export function maskTemplate(template: string, { mayBePlain = false } = {}): MaskedTemplate {
  const expressions: string[] = [];
  const unmask = (text: string) => text.replace(mark, (whole, index) => expressions[Number(index)] ?? whole);
  const lineBreaks = (text: string) => text.replace(/[^\n]/g, "");
  const mask = (found: string) => {
    const onOneLine = found.replace(/(?<!\s)\s*\n\s*/g, " ");
    expressions.push(onOneLine);
    return `\uE000${expressions.length - 1}\uE001`;
  };

  const lines = template
    .replace(comment, (found) => (mayBePlain ? found : lineBreaks(found)))
    .replace(expression, (found) => (mayBePlain && found.includes("\n") ? found : mask(found) + lineBreaks(found)))
    .split("\n");

  const statementIn = (line: string) => {
    if (onlyMarks.test(line)) return unmask(line).trim();
    const marks = yamlComment.exec(line)?.[0].match(mark) ?? [];
    return marks.map(unmask).filter(hasStatement).join(" ");
  };

  return {
    yaml: lines.map((line) => (onlyMarks.test(line) ? "" : line)).join("\n"),
    statements: lines.map((line, index) => ({ text: statementIn(line), line: index + 1 })).filter(({ text }) => text),
    hasMacros: macro.test(template),
    unmask,
  };
}

/** Such as `{% if` or `{{- range`, which `{% endif` or `{{ end` closes. */
const blockStart = /(\{%|#%|\{\{|%\{)[-+~]? *(if|for|range|with|block|define|macro|filter|raw)\b/g;
const blockEnd = /(\{%|#%|\{\{|%\{)[-+~]? *end(if|for|with|block|macro|filter|raw)?\b/g;
const otherStatement = /(\{%|#%|\{\{|%\{)[-+~]? *(else|elif|set|include|break|continue)\b/;

/** Checks for a statement such as `{% set … %}` or `{{ end }}`, as opposed to an expression that writes a value. */
export function hasStatement(text: string): boolean {
  return [blockStart, blockEnd, otherStatement].some((pattern) => text.search(pattern) >= 0);
}

/** Masks a template, and empties the lines that are inside a condition or a loop. */
export function unconditionalYaml(template: string): string {
  const { yaml, statements } = maskTemplate(template);
  const count = (text: string, pattern: RegExp) => text.match(pattern)?.length ?? 0;
  const depthChangeByLine = new Map(
    statements.map(({ text, line }) => [line, count(text, blockStart) - count(text, blockEnd)]),
  );

  let depth = 0;
  const lines = yaml.split("\n").map((line, index) => {
    depth += depthChangeByLine.get(index + 1) ?? 0;
    return depth === 0 ? line : "";
  });
  return lines.join("\n");
}
