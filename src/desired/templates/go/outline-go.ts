import {
  listNodes,
  type Outline,
  type OutlinedStatement,
  type Slot,
  syntaxOf,
} from "../../../shared/template-outline.ts";
import { type GoStatement, type Operand, type Pipeline, parseGoTemplate } from "./parse-template.ts";

/** The slot that every call of `env` reads. */
export const goEnvironment = "env()";

interface Enclosing extends Pick<OutlinedStatement, "parent" | "isInElse"> {
  readonly loop?: Slot;
}

/** Lists what each statement of a Go template reads and writes. Throws if the template can't be parsed. */
export function outlineGo(source: string): Outline {
  const outline: OutlinedStatement[] = [];
  const visit = (body: readonly GoStatement[], enclosing: Enclosing) => {
    for (const node of body) {
      const parent = outlineStatement(node, enclosing);
      outline.push(parent);
      if (!("body" in node)) continue;

      visit(node.body, { parent, loop: node.kind === "range" ? node : enclosing.loop });
      visit(node.otherwise, { ...enclosing, parent, isInElse: true });
    }
  };

  const statements = parseGoTemplate(source, { line: 1 }, () => true);
  visit(statements, {});
  return outline;
}

function outlineStatement(node: GoStatement, { loop, ...place }: Enclosing): OutlinedStatement {
  const syntax = syntaxOf(node);
  if (!("pipeline" in node)) return { ...place, syntax, reads: [], writes: loop && node.kind !== "text" ? [loop] : [] };

  const reads = [node, ...listNodes<Operand>(node.pipeline).flatMap(slotsOf)];
  const prints = node.kind === "action" && onlyPrintsEnvironment(node.pipeline) ? goEnvironment : undefined;
  return { ...place, syntax, reads, writes: node.pipeline.variables, prints };
}

function slotsOf(operand: Operand): readonly Slot[] {
  if (operand.kind === "path") return [operand.from];
  return operand.kind === "function" && operand.name === "env" ? [goEnvironment] : [];
}

/** Recognizes `env "NAME"` and `env "NAME" | quote`. */
function onlyPrintsEnvironment({ variables, commands }: Pipeline): boolean {
  const isPlain = (operand: Operand) =>
    operand.kind === "literal" || (operand.kind === "function" && ["env", "quote"].includes(operand.name));
  return variables.length === 0 && commands.flat().every(isPlain);
}
