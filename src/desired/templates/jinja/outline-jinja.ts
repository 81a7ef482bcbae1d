import { posix } from "node:path";
import {
  listNodes,
  type Outline,
  type OutlinedStatement,
  type Slot,
  syntaxOf,
} from "../../../shared/template-outline.ts";
import type { Body, Expression, JinjaStatement, SyntaxNode } from "./nodes.ts";
import { parseTemplate } from "./parse-template.ts";

interface Enclosing extends Pick<OutlinedStatement, "parent" | "isInElse"> {
  readonly loop?: Slot;
  /** The `set` or `filter` block that receives the output. */
  readonly capture?: Slot;
}

/** Lists what each statement of a Jinja template reads and writes. Throws if the template can't be parsed. */
export function outlineJinja(source: string, file: string): Outline {
  const outline: OutlinedStatement[] = [];
  const visit = (body: Body, enclosing: Enclosing) => {
    for (const node of body) {
      const parent = outlineStatement(node, enclosing, file);
      outline.push(parent);

      const loop = node.typename === "For" ? node : enclosing.loop;
      const capture = node.typename === "Capture" ? node : enclosing.capture;
      if ("body" in node) visit(node.body, { parent, loop, capture });
      if ("otherwise" in node) visit(node.otherwise, { ...enclosing, parent, isInElse: true });
    }
  };

  visit(parseTemplate(source, { trimBlocks: false, lstripBlocks: false }), {});
  return outline;
}

function outlineStatement(
  node: JinjaStatement,
  { loop, capture, ...place }: Enclosing,
  file: string,
): OutlinedStatement {
  const assigned = "target" in node ? listVariables(node.target) : [];
  const affectedBlock = node.typename === "Jump" ? loop : capture;
  const included = node.typename === "Include" && node.name.typename === "Literal" ? node.name : undefined;
  return {
    ...place,
    syntax: syntaxOf(node),
    reads: [node, ...listVariables({ ...node, target: undefined, body: undefined, otherwise: undefined })],
    writes: affectedBlock ? [...assigned, affectedBlock] : assigned,
    prints: node.typename === "Output" && !capture ? variableOf(node.children[0]) : undefined,
    includes: included && posix.join(posix.dirname(file), String(included.value)),
  };
}

function listVariables(root: unknown): readonly string[] {
  const nameOf = (node: Expression) => (node.typename === "Name" ? node.name : environmentVariableOf(node));
  return listNodes<Expression>(root, (node) => nameOf(node) !== undefined).flatMap((node) => nameOf(node) ?? []);
}

/** Returns `net` for `net` or `net.mtu`, `ENV.MTU` for `ENV.MTU`, and undefined for anything that computes a value. */
function variableOf(node: Expression | SyntaxNode<"TemplateData">): string | undefined {
  if (node.typename === "Name") return node.name;
  if (node.typename !== "Lookup" || node.key.typename !== "Literal") return undefined;
  return environmentVariableOf(node) ?? variableOf(node.target);
}

function environmentVariableOf(node: Expression): string | undefined {
  if (node.typename !== "Lookup" || node.key.typename !== "Literal") return undefined;
  return node.target.typename === "Name" && node.target.name === "ENV" ? `ENV.${node.key.value}` : undefined;
}
