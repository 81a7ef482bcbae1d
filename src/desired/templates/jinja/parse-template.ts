/** Parses a template into a syntax tree. nunjucks drives the parse, and calls back for statements and expressions. */
import { constants, ExpressionParser } from "./expression-parser.ts";
import { type AssignmentTarget, type Body, type Call, type JinjaStatement, node, type SyntaxNode } from "./nodes.ts";
import { type Position, TemplateError, unsupported } from "./template-error.ts";
import { TemplateTokenizer, type WhitespaceRules } from "./tokenizer.ts";

const cache = new Map<string, WhitespaceRules & { readonly body: Body }>();
/** The total source length at which the cache is cleared. A syntax tree can take 50 times its source's memory. */
const maxCachedLength = 2_000_000;
let cachedLength = 0;

/** Parses a Jinja template into its statements. The result is cached, so don't change it. */
export function parseTemplate(source: string, { trimBlocks, lstripBlocks }: WhitespaceRules): Body {
  const cached = cache.get(source);
  if (cached?.trimBlocks === trimBlocks && cached.lstripBlocks === lstripBlocks) return cached.body;

  const body = parse(new TemplateTokenizer(source, { trimBlocks, lstripBlocks }));
  if (cachedLength > maxCachedLength) {
    cache.clear();
    cachedLength = 0;
  }

  cache.set(source, { trimBlocks, lstripBlocks, body });
  cachedLength += source.length;
  return body;
}

function parse(tokenizer: TemplateTokenizer): Body {
  try {
    return new StatementParser(tokenizer).parseBody([]);
  } catch (error) {
    throw error instanceof TemplateError ? error.at(tokenizer) : error;
  }
}

const reuseStatements = ["macro", "call", "import", "from", "extends", "block"];

/**
 * Whether `break` and `continue` can be used. They are `invalid` outside of a loop, and `unsupported` where minijinja
 * mishandles them: in a loop's `with`, `set` and `filter` blocks, and in the `else` of an outermost loop.
 */
type Jumps = "invalid" | "allowed" | "unsupported";

class StatementParser extends ExpressionParser {
  #jumps: Jumps = "invalid";

  parseBody(ends: readonly string[], jumps = this.#jumps): Body {
    const outer = this.#jumps;
    this.#jumps = jumps;
    const { children } = this.parseUntilBlocks(...ends);
    this.#jumps = outer;
    return children as Body; // each child is an Output node or comes from parseStatement()
  }

  override advanceAfterVariableEnd(): void {
    this.require("}}");
  }

  /** Parses the next statement. Returns null at the end of the current body. */
  override parseStatement(): JinjaStatement | null {
    if (this.isNext(...this.breakOnBlocks)) return null;

    const keyword = this.parseName("a statement");
    try {
      return this.nested(() => this.#statement(keyword));
    } catch (error) {
      if (error instanceof TemplateError && error.position === undefined && this.tokens.isFinished()) {
        error.hint ??= `Close the "${keyword.name}" from line ${keyword.lineno + 1}.`;
      }
      throw error;
    }
  }

  #statement({ name, ...at }: SyntaxNode<"Name">): JinjaStatement {
    if (name === "if") return this.#if(at);
    if (name === "for") return this.#for(at);
    if (name === "break" || name === "continue") return this.#jump(name, at);
    if (name === "set") return this.#set(at);
    if (name === "with") return this.#with(at);
    if (name === "filter") return this.#capture(at, undefined, [this.parseCall(this.parseName())]);
    if (name === "include") return this.#include(at);

    if (name === "do" || name === "autoescape") throw unsupported(`the statement "${name}"`).at(at);
    if (!reuseStatements.includes(name)) throw new TemplateError(`unknown statement "${name}"`).at(at);
    throw unsupported(
      `the statement "${name}"`,
      "Use {% include %} to share text. See docs/reference/templates.md.",
    ).at(at);
  }

  #if(at: Position): JinjaStatement {
    const condition = this.parseCondition();
    this.require("%}");

    const body = this.parseBody(["endif", "else", "elif"]);
    const otherwise = this.accept("elif") ? [this.nested(() => this.#if(at))] : this.#else("endif", this.#jumps);
    return node("If", at, { condition, body, otherwise });
  }

  #for(at: Position): JinjaStatement {
    const target = this.#targets({ allowAttributes: false });
    this.require("in");
    const items = this.parseCondition();
    const condition = this.accept("if") && this.parseExpression();
    if (this.isNext("recursive")) throw unsupported('a "recursive" loop').at(at);
    this.require("%}");

    const body = this.parseBody(["endfor", "else"], "allowed");
    const otherwise = this.#else("endfor", this.#jumps === "allowed" ? "allowed" : "unsupported");
    return node("For", at, { target, items, condition, body, otherwise });
  }

  #else(end: string, jumps: Jumps): Body {
    const keyword = this.require(end, "else");
    this.require("%}");
    return keyword === end ? [] : this.#block(end, jumps);
  }

  /** Parses the body of `with`, `set` or `filter`, which `break` and `continue` can't leave. */
  #blockWithoutJumps(end: string): Body {
    return this.#block(end, this.#jumps === "invalid" ? "invalid" : "unsupported");
  }

  #block(end: string, jumps: Jumps): Body {
    const body = this.parseBody([end], jumps);
    this.require(end);
    this.require("%}");
    return body;
  }

  #jump(to: "break" | "continue", at: Position): JinjaStatement {
    if (this.#jumps === "invalid") throw new TemplateError(`"${to}" must be inside a loop`).at(at);
    if (this.#jumps === "unsupported") throw unsupported(`"${to}" in this block`, "Use {% if %} instead.").at(at);
    this.require("%}");
    return node("Jump", at, { to });
  }

  #set(at: Position): JinjaStatement {
    const target = this.#targets({ allowAttributes: true });
    if (this.isNext("%}", "|")) return this.#capture(at, target, []);
    this.require("=");
    return node("Set", at, { target, value: this.parseTuple("%}") });
  }

  #capture(at: Position, target: AssignmentTarget | undefined, filters: Call[]): JinjaStatement {
    while (this.require("%}", "|") === "|") filters.push(this.parseCall(this.parseName()));
    return node("Capture", at, { target, filters, body: this.#blockWithoutJumps(target ? "endset" : "endfilter") });
  }

  #with(at: Position): JinjaStatement {
    const assignments: JinjaStatement[] = [];
    while (!this.accept("%}")) {
      if (assignments.length > 0) this.require(",");
      const target = this.#target({ allowAttributes: false });
      this.require("=");
      assignments.push(node("Set", at, { target, value: this.parseExpression() }));
    }
    return node("With", at, { body: [...assignments, ...this.#blockWithoutJumps("endwith")] });
  }

  #include(at: Position): JinjaStatement {
    const name = this.parseExpression();
    // minijinja accepts `with context` and `without context`, but ignores them.
    const skipContext = () => this.accept("with", "without") && this.require("context");
    const hasContext = skipContext();
    const ignoreMissing = Boolean(this.accept("ignore") && this.require("missing"));
    if (!hasContext) skipContext();
    this.require("%}");
    return node("Include", at, { name, ignoreMissing });
  }

  /** Parses the left side of an assignment, such as `a, b`. `allowAttributes` also allows `ns.a`. */
  #targets(options: { allowAttributes: boolean }): AssignmentTarget {
    const first = this.#target(options);
    if (!this.isNext(",")) return first;
    const targets = [first];
    while (this.accept(",") && !this.isNext(")", "in", "%}")) targets.push(this.#target(options));
    return targets;
  }

  #target({ allowAttributes }: { allowAttributes: boolean }): AssignmentTarget {
    if (this.accept("(")) {
      const targets = this.nested(() => this.#targets({ allowAttributes }));
      this.require(")");
      return targets;
    }

    let target: SyntaxNode<"Name"> | SyntaxNode<"Lookup"> = this.parseName();
    if (constants.has(target.name) || ["loop", "self", "in"].includes(target.name)) {
      throw new TemplateError(`cannot assign to the reserved name "${target.name}"`).at(target);
    }

    while (allowAttributes && this.accept(".")) target = this.parseAttribute(target);
    return target;
  }
}
