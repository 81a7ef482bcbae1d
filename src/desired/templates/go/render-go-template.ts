/** Evaluates Go templates. Reading a missing key is an error. */

import { type SourceLocation, UserError } from "../../../shared/errors.ts";
import { newVariableHint } from "../../../shared/init-hints.ts";
import { callFunction, functions, type TemplateFunction } from "./functions.ts";
import { type Block, type GoStatement, type Operand, type Pipeline, parseGoTemplate } from "./parse-template.ts";
import type { Cursor } from "./split-template.ts";
import {
  asGoList,
  asString,
  checkSize,
  GoTemplateError,
  type GoValue,
  isTrueInGo,
  print,
  Struct,
  sizeOf,
  sortedEntries,
  wrongGoType,
} from "./values.ts";

export interface GoTemplateOptions {
  readonly file: string;
  readonly data: GoValue;
  /** The only variables that the `env` function can read. */
  readonly environment: ReadonlyMap<string, GoValue>;
  /** A counter of the work done. Templates that share this object also share the work limit. */
  readonly spent?: { work: number };
}

/** Renders a Go template, and records the template line of each output line. Throws a UserError with file and line. */
export function renderGoTemplate(source: string, { file, data, environment, spent = { work: 0 } }: GoTemplateOptions) {
  const allFunctions = new Map(functions).set("env", (name) => readVariable(asString(name), environment));
  const evaluation = new Evaluation(file, allFunctions, spent);

  try {
    // `and` and `or` aren't in the table, because `runCommand` evaluates their operands lazily.
    const isFunction = (name: string) => allFunctions.has(name) || name === "and" || name === "or";
    const globals = new Map([
      ["$", data],
      [".", data],
    ]);
    const jump = evaluation.execute(parseGoTemplate(source, evaluation, isFunction), [globals]);
    if (jump !== undefined) throw new GoTemplateError(`${jump} is outside a range`);
    return { text: evaluation.text, origins: evaluation.origins };
  } catch (cause) {
    const tooLarge = "it is too large or nested too deeply";
    const error = cause instanceof RangeError ? new GoTemplateError(tooLarge, undefined, "template_limit") : cause;
    if (!(error instanceof GoTemplateError)) throw error;
    throw new UserError(`Cannot render ${file}: ${error.message}`, {
      ...error,
      cause: error,
      location: { file, line: evaluation.line },
    });
  }
}

function readVariable(name: string, environment: GoTemplateOptions["environment"]): GoValue {
  const value = environment.get(name);
  if (value !== undefined) return value;
  const hint = `Set it under config.variables. If it is a secret, list it under secrets.environment. ${newVariableHint}`;
  throw new GoTemplateError(`the settings don't define the variable ${name}`, hint);
}

/** Variables, and `.`, from the innermost block to the outermost. */
type Scopes = readonly [Map<string, GoValue>, ...Map<string, GoValue>[]];
type Jump = "break" | "continue" | undefined;

class Evaluation implements Cursor {
  line = 1;
  text = "";
  readonly origins: (SourceLocation | undefined)[] = [undefined];
  private readonly spent: { work: number };
  private readonly file: string;
  private readonly functions: ReadonlyMap<string, TemplateFunction>;

  constructor(file: string, allFunctions: ReadonlyMap<string, TemplateFunction>, spent: { work: number }) {
    this.spent = spent;
    this.file = file;
    this.functions = allFunctions;
  }

  execute(body: readonly GoStatement[], scopes: Scopes): Jump {
    for (const statement of body) {
      this.line = statement.line;
      this.spent.work += scopes.length;
      const jump = this.executeOne(statement, scopes);
      if (jump !== undefined) return jump;
    }
    return undefined;
  }

  private executeOne(statement: GoStatement, scopes: Scopes): Jump {
    if ("body" in statement) return this.executeBlock(statement, [new Map(), ...scopes]);

    switch (statement.kind) {
      case "text":
        this.write(statement.text, "template");
        return undefined;
      case "action": {
        const value = this.evaluate(statement.pipeline, scopes);
        if (statement.pipeline.variables.length === 0) this.write(print(value ?? "<no value>"), "value");
        return undefined;
      }
      default:
        return statement.kind;
    }
  }

  private executeBlock(block: Block, scopes: Scopes): Jump {
    const value = this.evaluate(block.pipeline, scopes);
    if (block.kind === "range") return this.executeRange(block, value, scopes);
    if (block.kind === "with" && isTrueInGo(value)) scopes[0].set(".", value);
    return this.execute(isTrueInGo(value) ? block.body : block.otherwise, scopes);
  }

  private executeRange({ pipeline, body, otherwise }: Block, value: GoValue, scopes: Scopes): Jump {
    const entries = this.entriesOf(value);
    for (const [key, item] of entries) {
      assign(pipeline, pipeline.variables.length === 2 ? [key, item] : [item], scopes);
      if (this.execute(body, [new Map([[".", item]]), ...scopes]) === "break") break;
    }
    return entries.length === 0 ? this.execute(otherwise, scopes) : undefined;
  }

  private entriesOf(value: GoValue): readonly (readonly [GoValue, GoValue])[] {
    const items = this.charge(typeof value === "bigint" ? this.call("until", [value]) : (value ?? []));
    return items instanceof Map ? sortedEntries(items) : asGoList(items).map((item, index) => [BigInt(index), item]);
  }

  /** Appends text to the output. A line's origin is where its first visible character comes from. */
  private write(text: string, source: "template" | "value"): void {
    // All lines of a printed value come from the line of its action.
    const linesPerNewline = source === "template" ? 1 : 0;
    const lines = this.charge(text.split("\n"));
    for (const [index, line] of lines.entries()) {
      if (index > 0) this.origins.push(undefined);
      if (line.trim() !== "")
        this.origins[this.origins.length - 1] ??= { file: this.file, line: this.line + index * linesPerNewline };
    }
    this.text += text;
  }

  private evaluate(pipeline: Pipeline, scopes: Scopes): GoValue {
    // The previous command's result, which becomes the last argument of the next. Empty for the first command.
    let piped: GoValue[] = [];
    for (const [first, ...operands] of pipeline.commands) {
      if (first.kind === "function") piped = [this.runCommand(first.name, operands, piped, scopes)];
      else if (operands.length + piped.length === 0) piped = [this.readOperand(first, scopes)];
      else throw new GoTemplateError("only a function can take arguments");
    }

    assign(pipeline, piped, scopes);
    return piped[0] ?? null;
  }

  private runCommand(name: string, operands: readonly Operand[], piped: readonly GoValue[], scopes: Scopes): GoValue {
    const values: GoValue[] = [];
    const isLogic = name === "and" || name === "or";
    for (const operand of operands) {
      const value = this.charge(this.readOperand(operand, scopes));
      if (name === "or" && isTrueInGo(value)) return value;
      if (name === "and" && !isTrueInGo(value)) return value;
      values.push(value);
    }

    values.push(...piped.map((value) => this.charge(value)));
    return isLogic ? (values.at(-1) ?? null) : this.call(name, values);
  }

  private call(name: string, values: readonly GoValue[]): GoValue {
    try {
      return this.charge(callFunction(this.functions.get(name), values));
    } catch (error) {
      if (error instanceof GoTemplateError) error.message = `${name}: ${error.message}`;
      throw error;
    }
  }

  private readOperand(operand: Operand, scopes: Scopes): GoValue {
    if (operand.kind === "literal") return this.charge(operand.value);
    if (operand.kind === "function") return this.call(operand.name, []);

    const { from, fields } = operand;
    this.spent.work += scopes.length + fields.length;
    const start = typeof from === "string" ? scopeOf(from, scopes).get(from) : this.evaluate(from, scopes);
    return fields.reduce(readField, start ?? null);
  }

  /**
   * Adds a value's size to the work done, and returns the value. Throws `template_limit` above the limit.
   * Counting work instead of time stops a runaway template at the same place on every machine.
   */
  private charge<Charged extends GoValue>(value: Charged): Charged {
    this.spent.work += sizeOf(value);
    checkSize(this.spent.work, 8_000_000);
    return value;
  }
}

function assign({ variables, declares }: Pipeline, values: readonly GoValue[], scopes: Scopes): void {
  for (const [index, name] of variables.entries()) {
    const scope = declares ? scopes[0] : scopeOf(name, scopes);
    scope.set(name, values[index] ?? null);
  }
}

function scopeOf(name: string, scopes: Scopes): Map<string, GoValue> {
  const scope = scopes.find((candidate) => candidate.has(name));
  if (scope === undefined) throw new GoTemplateError(`unknown variable ${name}`);
  return scope;
}

function readField(owner: GoValue, name: string): GoValue {
  if (!(owner instanceof Struct || owner instanceof Map)) throw wrongGoType(owner, `a map before .${name}`);
  const value = (owner instanceof Struct ? owner.fields : owner).get(name);
  if (value !== undefined) return value;

  if (owner instanceof Map)
    throw new GoTemplateError(`there is no key ${name}`, `Add it, or use index or hasKey if it is optional.`);
  const names = [...owner.fields.keys()].join(", ");
  throw new GoTemplateError(`unknown field ${name}`, names ? `Use one of ${names}.` : "Set the value before it.");
}
