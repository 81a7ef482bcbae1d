/** minijinja's expression grammar, from the lowest precedence to the highest. It differs from that of nunjucks. */
import lexer, { type Token } from "nunjucks/src/lexer.js";
import nunjucks from "nunjucks/src/parser.js";
import { type Call, type Comparison, type Expression, node, type SyntaxNode } from "./nodes.ts";
import { limitExceeded, TemplateError, unsupported } from "./template-error.ts";

const maxNesting = 150;
const arithmeticLevels = [["+", "-"], ["~"], ["*", "/", "//", "%"], ["**"]] as const;

export const constants = new Map(
  Object.entries({ true: true, True: true, false: false, False: false, none: null, None: null }),
);

/** Parses expressions by recursive descent. The statement parser extends it. */
export class ExpressionParser extends nunjucks.Parser {
  #nesting = 0;

  override parseExpression(): Expression {
    let value = this.parseCondition();
    while (this.accept("if")) {
      const condition = this.parseCondition();
      const otherwise = this.accept("else") && this.nested(() => this.parseExpression());
      value = node("InlineIf", value, { condition, value, otherwise });
    }
    return value;
  }

  /** Parses an expression without an inline `if`, which in `for a in b if c` belongs to the loop. */
  protected parseCondition(): Expression {
    const parseNot = () => this.#unary("not", () => this.#compare());
    const parseAnd = () => this.#binary(["and"], parseNot);
    return this.#binary(["or"], parseAnd);
  }

  #binary(operators: readonly SyntaxNode<"Binary">["operator"][], operand: () => Expression): Expression {
    let left = operand();
    for (let operator = this.accept(...operators); operator; operator = this.accept(...operators)) {
      left = node("Binary", left, { operator, left, right: operand() });
    }
    return left;
  }

  #unary(operator: "not" | "-", operand: () => Expression): Expression {
    const at = this.peek("an expression");
    return this.nested(() => {
      if (!this.accept(operator)) return operand();
      return node("Unary", at, { operator, target: this.#unary(operator, operand) });
    });
  }

  #compare(): Expression {
    const first = this.#arithmetic(0);
    const rest: [Comparison, Expression][] = [];
    for (;;) {
      const operator = this.accept("==", "!=", "<", "<=", ">", ">=", "in", "not");
      if (operator === undefined) return rest.length === 0 ? first : node("Compare", first, { first, rest });
      if (operator === "not") this.require("in");
      rest.push([operator === "not" ? "not in" : operator, this.#arithmetic(0)]);
    }
  }

  #arithmetic(level: number): Expression {
    const operators = arithmeticLevels[level];
    return operators ? this.#binary(operators, () => this.#arithmetic(level + 1)) : this.#filters(this.#operand());
  }

  #filters(target: Expression): Expression {
    if (this.accept("is")) return this.#filters(this.#test(target));
    if (!this.accept("|")) return target;
    const call = this.parseCall(this.parseName());
    return this.#filters(node("Filter", call, { target, call }));
  }

  #test(target: Expression): Expression {
    const negated = this.accept("not");
    const name = this.parseName();
    // One argument needs no parentheses: `is divisibleby 3`. Look ahead before `parseCall` consumes any `(…)`.
    const isNameOrLiteral = this.peekToken()?.type !== lexer.TOKEN_OPERATOR && !this.isNext("and", "or", "else", "is");
    const hasBareArgument = isNameOrLiteral || this.isNext("[", "{", "-", "+");

    let call = this.parseCall(name);
    if (hasBareArgument) call = { ...call, positional: [this.#operand()] };
    const test = node("Test", name, { target, call });
    return negated ? node("Unary", target, { operator: "not", target: test }) : test;
  }

  /** Parses a value with its sign, lookups and calls. As in minijinja, `-a.b` means `(-a).b`. */
  #operand(): Expression {
    return this.#postfix(this.#unary("-", () => this.#primary()));
  }

  #postfix(target: Expression): Expression {
    if (this.accept(".")) return this.#postfix(this.parseAttribute(target));
    if (this.accept("[")) return this.#postfix(this.#subscript(target));
    if (!this.isNext("(")) return target;
    if (target.typename !== "Name") throw unsupported("calling the result of an expression").at(target);
    return this.#postfix(node("Function", target, { call: this.parseCall(target) }));
  }

  protected parseAttribute(target: Expression): SyntaxNode<"Lookup"> {
    if (this.peekToken()?.type === lexer.TOKEN_INT) return node("Lookup", target, { target, key: this.#primary() });

    const attribute = this.parseName();
    if (this.isNext("(")) {
      const hint = "Use a filter, such as `| items`, `| split` or `| default`. See docs/reference/templates.md.";
      throw unsupported(`the method "${attribute.name}"`, hint).at(attribute);
    }
    return node("Lookup", target, { target, key: node("Literal", attribute, { value: attribute.name }) });
  }

  #subscript(target: Expression): Expression {
    const omitted = node("Literal", target, { value: null });
    const key = this.isNext(":") ? omitted : this.parseExpression();
    const bounds = [key];
    while (bounds.length < 3 && this.accept(":")) bounds.push(this.isNext(":", "]") ? omitted : this.parseExpression());
    this.require("]");
    return bounds.length === 1 ? node("Lookup", target, { target, key }) : node("Slice", target, { target, bounds });
  }

  protected parseCall(name: SyntaxNode<"Name">): Call {
    const positional: Expression[] = [];
    const keywords = new Map<string, Expression>();
    const parseArgument = () => {
      if (this.isNext("*", "**")) throw unsupported('unpacking arguments with "*" or "**"').at(name);
      const value = this.parseExpression();
      if (value.typename === "Name" && this.accept("=")) keywords.set(value.name, this.parseExpression());
      else if (keywords.size === 0) positional.push(value);
      else throw new TemplateError("positional argument after a keyword argument").at(value);
    };

    if (this.accept("(")) this.parseItems(")", parseArgument);
    return { ...name, positional, keywords };
  }

  #primary(): Expression {
    const at = this.peek("an expression");
    if (this.accept("(")) return this.accept(")") ? node("List", at, { items: [] }) : this.parseTuple(")");
    if (this.accept("[")) return node("List", at, { items: this.parseItems("]", () => this.parseExpression()) });
    if (this.accept("{")) return node("Map", at, { entries: this.parseItems("}", () => this.#entry()) });
    if (this.skip(lexer.TOKEN_INT)) return node("Literal", at, { value: BigInt(at.value) });
    if (this.skip(lexer.TOKEN_FLOAT)) return node("Literal", at, { value: Number(at.value) });
    if (at.type === lexer.TOKEN_STRING) return node("Literal", at, { value: this.#adjacentStrings() });

    const name = this.parseName("an expression");
    const value = constants.get(name.name);
    return value === undefined ? name : node("Literal", at, { value });
  }

  #entry(): [Expression, Expression] {
    const key = this.parseExpression();
    this.require(":");
    return [key, this.parseExpression()];
  }

  #adjacentStrings(): string {
    let text = "";
    while (this.peekToken()?.type === lexer.TOKEN_STRING) text += this.nextToken()?.value;
    return text;
  }

  /** Parses one expression, or a list if a comma follows it. */
  protected parseTuple(closing: string): Expression {
    const first = this.parseExpression();
    if (this.require(closing, ",") === closing) return first;
    return node("List", first, { items: [first, ...this.parseItems(closing, () => this.parseExpression())] });
  }

  protected parseItems<Item>(closing: string, parseItem: () => Item): Item[] {
    const items: Item[] = [];
    while (!this.accept(closing)) {
      items.push(parseItem());
      if (this.require(closing, ",") === closing) break;
    }
    return items;
  }

  protected parseName(expected = "a name"): SyntaxNode<"Name"> {
    const token = this.peek(expected);
    if (!this.skip(lexer.TOKEN_SYMBOL)) throw this.#unexpected(expected);
    return node("Name", token, { name: token.value });
  }

  protected nested<Result>(parse: () => Result): Result {
    if (++this.#nesting > maxNesting) throw limitExceeded("expressions or blocks are nested too deeply");
    const result = parse();
    this.#nesting--;
    return result;
  }

  protected isNext(...words: readonly string[]): boolean {
    const token = this.peekToken();
    return token !== null && token.type !== lexer.TOKEN_STRING && words.includes(token.value);
  }

  /** Consumes the next token if it is one of these keywords or operators. */
  protected accept<Word extends string>(...words: readonly Word[]): Word | undefined {
    const word = words.find((candidate) => this.isNext(candidate));
    if (word !== undefined) this.nextToken();
    return word;
  }

  /** Like `accept`, but throws if no word matches. The error only mentions the first word. */
  protected require(...words: readonly string[]): string {
    const word = this.accept(...words);
    if (word === undefined) throw this.#unexpected(`"${words[0]}"`);
    return word;
  }

  protected peek(expected: string): Token {
    const token = this.peekToken();
    if (token === null) throw new TemplateError(`unexpected end of the template, expected ${expected}`);
    return token;
  }

  #unexpected(expected: string): TemplateError {
    const token = this.peek(expected);
    const found = token.type === lexer.TOKEN_STRING ? "string" : `"${token.value}"`;
    return new TemplateError(`unexpected ${found}, expected ${expected}`).at(token);
  }
}
