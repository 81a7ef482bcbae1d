/** The syntax tree. nunjucks builds the `Output` and `TemplateData` nodes, so all nodes follow their shape. */
import type { Position } from "./template-error.ts";

export type Operator = "+" | "-" | "*" | "/" | "//" | "%" | "**" | "~";
export type Comparison = "==" | "!=" | "<" | "<=" | ">" | ">=" | "in" | "not in";

/** A function, filter or test with its arguments. */
export interface Call extends Position {
  readonly name: string;
  readonly positional: readonly Expression[];
  readonly keywords: ReadonlyMap<string, Expression>;
}

interface Expressions {
  Literal: { value: string | bigint | number | boolean | null };
  Name: { name: string };
  List: { items: readonly Expression[] };
  Map: { entries: readonly (readonly [Expression, Expression])[] };
  Lookup: { target: Expression; key: Expression };
  Slice: { target: Expression; bounds: readonly Expression[] };
  Function: { call: Call };
  Filter: { target: Expression; call: Call };
  Test: { target: Expression; call: Call };
  InlineIf: { condition: Expression; value: Expression; otherwise: Expression | undefined };
  Unary: { operator: "not" | "-"; target: Expression };
  Binary: { operator: Operator | "and" | "or"; left: Expression; right: Expression };
  Compare: { first: Expression; rest: readonly (readonly [Comparison, Expression])[] };
}

interface Statements {
  Output: { children: readonly [Expression | SyntaxNode<"TemplateData">] };
  If: { condition: Expression; body: Body; otherwise: Body };
  For: { target: AssignmentTarget; items: Expression; condition: Expression | undefined; body: Body; otherwise: Body };
  Jump: { to: "break" | "continue" };
  Set: { target: AssignmentTarget; value: Expression };
  With: { body: Body };
  /** A `set` block, or a `filter` block if there is no target. */
  Capture: { target: AssignmentTarget | undefined; filters: readonly Call[]; body: Body };
  Include: { name: Expression; ignoreMissing: boolean };
}

type Fields = Expressions & Statements & { TemplateData: { value: string } };

export type SyntaxNode<Name extends keyof Fields> = Position & { readonly typename: Name } & Fields[Name];
export type Expression = { [Name in keyof Expressions]: SyntaxNode<Name> }[keyof Expressions];
export type JinjaStatement = { [Name in keyof Statements]: SyntaxNode<Name> }[keyof Statements];
export type Body = readonly JinjaStatement[];

/** The left side of an assignment: `a`, `ns.a` or `a, b`. */
export type AssignmentTarget = SyntaxNode<"Name"> | SyntaxNode<"Lookup"> | AssignmentTarget[];

/** Builds a syntax node at the position of a token or of another node. */
export function node<Name extends keyof Fields>(typename: Name, at: Position, fields: Fields[Name]): SyntaxNode<Name> {
  return Object.assign({ typename, lineno: at.lineno, colno: at.colno }, fields);
}
