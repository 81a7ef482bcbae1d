import { CST, Lexer } from "yaml";

/** Splits YAML into comments and the text between them. A `#` inside a value isn't a comment. */
export function splitComments(source: string) {
  const parts: { text: string; readonly isComment: boolean; readonly line: number }[] = [];
  let line = 1;
  let previous = "";
  for (const text of new Lexer().lex(source)) {
    // The lexer adds control tokens that aren't in the source. `CST.SCALAR` announces that the next token is a value.
    const isComment = text.startsWith("#") && previous !== CST.SCALAR;
    previous = text;
    if ([CST.SCALAR, CST.DOCUMENT, CST.FLOW_END].includes(text)) continue;

    const last = parts.at(-1);
    if (last && !last.isComment && !isComment) last.text += text;
    else parts.push({ text, isComment, line });
    line += text.split("\n").length - 1;
  }
  return parts;
}
