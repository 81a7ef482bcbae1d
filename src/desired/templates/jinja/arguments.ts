import { newVariableHint } from "../../../shared/init-hints.ts";
import type { Meter } from "./limits.ts";
import type { CapturedOrigins } from "./output.ts";
import { type AutoEscape, display } from "./print.ts";
import { TemplateError } from "./template-error.ts";
import {
  asBoolean,
  asText,
  isAbsent,
  isUndefined,
  itemsOf,
  type List,
  textOf,
  type Value,
  type ValueMap,
} from "./values.ts";

/** A filter or test. It must consume all of its arguments from `args`, because leftover arguments are an error. */
export type Filter = (value: Value, args: Arguments) => Value;

export interface CallContext {
  readonly meter: Meter;
  readonly strict: boolean;
  readonly autoescape: AutoEscape;
  readonly captured: CapturedOrigins;
}

export const undefinedHint = `Set the variable, or add \`| default('…')\`. ${newVariableHint}`;

/** The arguments of one call. Reading an argument consumes it. Conversions enforce strict mode and the limits. */
export class Arguments {
  readonly context: CallContext;
  readonly meter: Meter;
  readonly #positional: Value[];
  readonly #keywords: Map<string, Value>;

  constructor(context: CallContext, positional: List, keywords = new Map<string, Value>()) {
    this.context = context;
    this.meter = context.meter;
    this.#positional = [...positional];
    this.#keywords = keywords;
  }

  /** Calls a filter with these arguments, and throws if the filter leaves any of them unread. */
  passTo(filter: Filter, value?: Value): Value {
    for (const argument of [value, ...this.#positional]) this.meter.scan(textOf(argument));
    const result = filter(value, this);

    if (this.#positional.length > 0) throw new TemplateError("too many arguments");
    const [unknown] = this.#keywords.keys();
    if (unknown !== undefined) throw new TemplateError(`unknown keyword argument "${unknown}"`);
    return result;
  }

  required(): Value {
    if (this.#positional.length === 0) throw new TemplateError("an argument is missing");
    return this.#positional.shift();
  }

  /** Takes the next positional argument, if there is one. `none` counts as not given. */
  optional<Result>(convert: (value: Value) => Result): Result | undefined {
    const value = this.#positional.shift();
    return isAbsent(value) ? undefined : convert(value);
  }

  keyword(name: string): Value {
    const value = this.#keywords.get(name);
    this.#keywords.delete(name);
    return isUndefined(value) ? undefined : value;
  }

  flag(name: string): boolean {
    return asBoolean(this.keyword(name) ?? false);
  }

  remainingKeywords(): ValueMap {
    return new Map([...this.#keywords.keys()].map((name) => [name, this.keyword(name)]));
  }

  /** Takes all remaining arguments. As in minijinja, keyword arguments become one map at the end. */
  rest(): List {
    const remaining = this.#positional.splice(0);
    if (this.#keywords.size > 0) remaining.push(this.remainingKeywords());
    return remaining;
  }

  /** Returns the value, or throws if it is undefined in strict mode. */
  defined(value: Value): Value {
    if (this.context.strict && value === undefined) throw new TemplateError("undefined value", undefinedHint);
    return value;
  }

  /** Converts a value to text to compute with. Throws for a secret. */
  text(value: Value): string {
    return asText(this.printed(value));
  }

  /** Converts a value to text that is only copied to the result, and so may contain a secret. */
  printed(value: Value): string {
    return display(this.defined(value), this.meter);
  }

  items(value: Value): List {
    return iterate(this.defined(value), this.meter);
  }
}

/** Lists the items that a loop goes over, and counts them towards the limits. */
export function iterate(value: Value, meter: Meter): List {
  const items = itemsOf(value);
  meter.step(items.length);
  meter.allocateItems(items.length);
  return items;
}
