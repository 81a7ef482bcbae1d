/** Finds the variables and files that a template reads, without rendering the template. */
import { posix } from "node:path";
import { globals } from "./builtins.ts";
import type { AssignmentTarget, Call, Expression, JinjaStatement } from "./nodes.ts";
import { parseTemplate } from "./parse-template.ts";
import { TemplateError } from "./template-error.ts";

export interface TemplateInput {
  /** `variable` is `ENV.name`, `definition` a top-level name, and `unknown` a computed name or a syntax error. */
  readonly kind: "variable" | "definition" | "include" | "unknown";
  readonly name: string;
  readonly file: string;
}

interface Scope {
  readonly texts: ReadonlyMap<string, string>;
  readonly visited: Set<string>;
  readonly file: string;
  /** The names that aren't inputs: globals, and what the template has assigned so far. */
  readonly bound: Set<string>;
}

/** Lists every use of a variable, definition or include in a template and in its included files. */
export function findInputs(file: string, texts: Scope["texts"]): readonly TemplateInput[] {
  return visitFile({ texts, file, visited: new Set(), bound: new Set(globals.keys()) });
}

function visitFile(scope: Scope): readonly TemplateInput[] {
  const { texts, visited, file } = scope;
  if (visited.has(file)) return [];
  visited.add(file);

  // Remove 1Password's `{{ op://… }}`, which can appear in plain YAML but isn't valid Jinja.
  const source = texts.get(file)?.replace(/\{\{ *op:\/\/[^{}"']*\}\}/g, "") ?? "";
  try {
    return visit(parseTemplate(source, { trimBlocks: false, lstripBlocks: false }), scope);
  } catch (error) {
    if (error instanceof TemplateError) return [{ kind: "unknown", name: "", file }];
    throw error;
  }
}

function visit(value: unknown, scope: Scope): readonly TemplateInput[] {
  if (typeof value !== "object" || value === null) return [];
  const node = value as Expression | JinjaStatement | Call; // or a list of them, which matches no case
  if ("positional" in node) return visit([node.positional, ...node.keywords.values()], scope);

  const input = inputOf(node, scope);
  if (input) return input.kind === "include" ? [input, ...visitFile({ ...scope, file: input.name })] : [input];

  const inner = (...names: string[]) => ({ ...scope, bound: new Set([...scope.bound, ...names]) });
  if (node.typename === "With") return visit(node.body, inner());
  if (node.typename === "For") {
    const inBody = visit([node.condition, node.body], inner("loop", ...namesOf(node.target)));
    return [...visit([node.items, node.otherwise], scope), ...inBody];
  }

  // Bind the target only after visiting the value, so that `a` in `{% set a = a + 1 %}` is still an input.
  const target = node.typename === "Set" || node.typename === "Capture" ? node.target : undefined;
  const inputs = Object.values(node).flatMap((child) => (child === target ? [] : visit(child, scope)));
  for (const name of namesOf(target)) scope.bound.add(name);
  return inputs;
}

/** Recognizes `ENV.A`, `"A" in ENV`, an include, or a free name. Any other use of `ENV` is `unknown`. */
function inputOf(node: Expression | JinjaStatement, { file, bound }: Scope): TemplateInput | undefined {
  const isEnv = (operand: Expression | JinjaStatement | undefined) =>
    operand?.typename === "Name" && operand.name === "ENV";
  if (node.typename === "Lookup" && isEnv(node.target) && node.key.typename === "Literal")
    return { kind: "variable", name: String(node.key.value), file };
  if (node.typename === "Compare" && isEnv(node.rest[0]?.[1]) && node.first.typename === "Literal")
    return { kind: "variable", name: String(node.first.value), file };
  if (node.typename === "Include" && node.name.typename === "Literal")
    return { kind: "include", name: posix.join(posix.dirname(file), String(node.name.value)), file };
  if (node.typename === "Include" || isEnv(node)) return { kind: "unknown", name: "", file };
  return node.typename === "Name" && !bound.has(node.name) ? { kind: "definition", name: node.name, file } : undefined;
}

function namesOf(target: AssignmentTarget = []): readonly string[] {
  if (Array.isArray(target)) return target.flatMap(namesOf);
  return target.typename === "Name" ? [target.name] : [];
}
