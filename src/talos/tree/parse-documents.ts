import { Composer, type CST, isMap, isScalar, isSeq, Lexer, LineCounter, Parser, YAMLParseError } from "yaml";
import { withoutLoneCr } from "../../shared/decode-text.ts";
import { memoize } from "../../shared/memoize.ts";

/** Limits memory use. A token takes a few hundred bytes, and a key with its value is about eight tokens. */
const maxTokens = 1_000_000;
/** Limits the depth of nesting. */
const maxOpenTokens = 200;

/**
 * Parses YAML from a repository into the library's syntax trees, with source positions.
 *
 * The trees are cached, so don't change them. Only the first error is reported.
 */
export const parseDocuments = createParser({ merge: false });

/** Parses like `parseDocuments`. The trees' `toJS` also applies merge keys. */
export const parseWithMergeKeys = createParser({ merge: true });

function createParser({ merge }: { readonly merge: boolean }) {
  return memoize((source) => {
    // The library doesn't end a line at a lone CR, but YAML does: https://yaml.org/spec/1.2.2/#54-line-break-characters
    const text = withoutLoneCr(source);
    const lineCounter = new LineCounter();
    // The schema applies even to a document that declares %YAML 1.1. The library's check for unique keys is quadratic.
    const composer = new Composer({ merge, schema: "core", uniqueKeys: false, logLevel: "silent" });
    keepFirstProblem(composer);

    const limitErrors: YAMLParseError[] = [];
    const documents = [...composer.compose(readTokens(text, lineCounter, limitErrors))];
    if (!text.endsWith("\n")) dropAddedNewline(documents.at(-1)?.contents, text);
    documents.at(-1)?.errors.unshift(...limitErrors);
    return { documents, lineCounter };
  });
}

/**
 * Patches the composer to report only its first error and first warning.
 *
 * The library creates an Error for each problem, possibly one per character, and has no option to limit them.
 */
function keepFirstProblem(composer: Composer): void {
  const report = composer["onError"];
  const reported = new Set<"warning" | "error">();
  composer["onError"] = (source: unknown, code: string, message: string, isWarning = false) => {
    const severity = isWarning ? "warning" : "error";
    if (!reported.has(severity)) report(source, code, message, isWarning);
    reported.add(severity);
  };
}

/** Reads like the library's `Parser.parse`, but stops at the first error, and before the text takes too much memory. */
function* readTokens(text: string, lineCounter: LineCounter, limitErrors: YAMLParseError[]): Generator<CST.Token> {
  const parser = new Parser(lineCounter.addNewLine);
  lineCounter.addNewLine(0);
  let count = 0;

  for (const lexeme of new Lexer().lex(text)) {
    let hasError = false;
    for (const token of parser.next(lexeme)) {
      hasError ||= token.type === "error";
      yield token;
    }
    if (hasError) break;

    if (++count > maxTokens || parser.stack.length > maxOpenTokens) {
      limitErrors.push(new YAMLParseError([parser.offset, parser.offset], "RESOURCE_EXHAUSTION", "too large"));
      // Yield an empty document to carry the error, instead of building the unfinished one.
      yield { type: "document", offset: parser.offset, start: [] };
      return;
    }
  }
  yield* parser.end();
}

/** Removes the newline that the library adds to a block text if the file ends without one. Talos adds none. */
function dropAddedNewline(node: unknown, text: string): void {
  if (isMap(node)) dropAddedNewline(node.items.at(-1)?.value, text);
  if (isSeq(node)) dropAddedNewline(node.items.at(-1), text);
  if (!isScalar(node) || !node.type?.startsWith("BLOCK") || node.range?.[1] !== text.length) return;
  // If the last line is only indentation, the value's final newline is really in the file, and must stay.
  const isLastLineText = String(node.value).endsWith(`${text.at(-1)}\n`);
  if (isLastLineText) node.value = String(node.value).slice(0, -1);
}
