/** Every filter, test and function of minijinja-cli 2.24 is either implemented or refused by name. */
import { nearestName } from "../../../shared/nearest-name.ts";
import { Arguments, type Filter } from "./arguments.ts";
import { comparisons } from "./compare.ts";
import { followPath, listFilters } from "./list-filters.ts";
import type { Comparison } from "./nodes.ts";
import { calculate, isNumeric, lookUpMember } from "./operators.ts";
import { scalarFilters } from "./scalar-filters.ts";
import { limitExceeded, TemplateError, unsupported } from "./template-error.ts";
import {
  asIndex,
  asMap,
  asText,
  integerOf,
  isAbsent,
  isNumber,
  isTrue,
  isUndefined,
  iterator,
  keyIdentity,
  kindOf,
  MarkupText,
  mapEntries,
  Namespace,
  Opaque,
  requireNoSecret,
  textOf,
  type Value,
} from "./values.ts";

export type BuiltinKind = "filter" | "test" | "function";

const filters: Readonly<Record<string, Filter>> = {
  ...scalarFilters,
  ...listFilters,
  map,
  reject: (value, args) => select(value, args, { keepIf: false }),
  rejectattr: (value, args) => select(value, args, { keepIf: false, path: args.text(args.required()) }),
  select: (value, args) => select(value, args, { keepIf: true }),
  selectattr: (value, args) => select(value, args, { keepIf: true, path: args.text(args.required()) }),
};

const tests: Readonly<Record<string, Filter>> = {
  boolean: (value) => typeof value === "boolean",
  defined: (value) => !isUndefined(value),
  divisibleby: isDivisible,
  endingwith: (value, args) => args.text(value).endsWith(args.text(args.required())),
  // The fallbacks in `even` and `odd` make both false for anything but an integer.
  even: (value) => (integerOf(value) ?? 1n) % 2n === 0n,
  false: (value) => value === false,
  float: (value) => typeof value === "number",
  in: isIn,
  int: (value) => typeof value === "bigint",
  integer: (value) => typeof value === "bigint",
  iterable: isIterable,
  mapping: (value) => kindOf(value) === "map",
  none: (value) => value === null,
  number: isNumber,
  odd: (value) => (integerOf(value) ?? 0n) % 2n !== 0n,
  safe: (value) => value instanceof MarkupText,
  sameas: isSame,
  sequence: (value) => kindOf(value) === "list",
  startingwith: (value, args) => args.text(value).startsWith(args.text(args.required())),
  string: (value) => textOf(value) !== undefined,
  true: (value) => value === true,
  undefined: isUndefined,
  ...comparisonTests("==", "eq", "equalto"),
  ...comparisonTests("!=", "ne"),
  ...comparisonTests("<", "lt", "lessthan"),
  ...comparisonTests("<=", "le"),
  ...comparisonTests(">", "gt", "greaterthan"),
  ...comparisonTests(">=", "ge"),
};

const functions: Readonly<Record<string, Filter>> = {
  dict: (_, args) => new Map(entriesFrom(args)),
  namespace: (_, args) => new Namespace(entriesFrom(args)),
  range: (_, args) => range(args),
};

export const builtins = {
  filter: new Map(Object.entries(filters)),
  test: new Map(Object.entries(tests)),
  function: new Map(Object.entries(functions)),
};

export const unsupportedBuiltins = {
  filter: `batch chain dateformat datetimeformat e escape filesizeformat groupby pluralize pprint random slice
    striptags timeformat truncate wordcount wordwrap`.split(/\s+/),
  test: ["escaped", "filter", "lower", "test", "upper"],
  function: ["cycler", "debug", "joiner", "lipsum", "now", "randrange"],
};

/** The global functions. Unsupported functions are included, because `debug is defined` is true in minijinja-cli. */
export const globals: ReadonlyMap<string, Value> = new Map(
  [...builtins.function.keys(), ...unsupportedBuiltins.function].map((name) => [name, new Opaque(name)]),
);

/** Matches the filters and tests that treat a secret reference like the secret itself, or do their own check. */
const keepsReference = /^(d|default|defined|undefined|none|safe|string|trim|indent|tojson|==|eq|equalto|!=|ne)$/;

/**
 * Finds a filter, test or function by name, or throws.
 *
 * A `computed` name could be a secret, so the error doesn't quote an unknown one.
 */
export function findBuiltin(kind: BuiltinKind, name: string, { computed = false } = {}): Filter {
  const builtin = builtins[kind].get(name);
  if (builtin !== undefined)
    return keepsReference.test(name) ? builtin : (value, args) => builtin(requireNoSecret(value), args);

  if (unsupportedBuiltins[kind].includes(name)) throw unsupported(`the ${kind} "${name}"`);
  if (computed) throw new TemplateError(`the argument refers to an unknown ${kind}`);

  const nearest = nearestName(name, [...builtins[kind].keys()]);
  throw new TemplateError(`unknown ${kind} "${name}"`, nearest && `Did you mean "${nearest}"?`);
}

function map(value: Value, args: Arguments): Value {
  const attribute = args.keyword("attribute");
  if (isAbsent(attribute)) {
    // minijinja drops keyword arguments here instead of passing them to the filter.
    args.remainingKeywords();
    return args.items(value).map(bind("filter", args.required(), args));
  }

  const path = textOf(attribute);
  const fallback = args.keyword("default");
  const onMissing = fallback === undefined ? undefined : () => fallback;
  return args.items(value).map((item) => {
    const found =
      path === undefined ? lookUpMember(item, attribute, args.meter) : followPath(item, path, args.meter, onMissing);
    return isUndefined(found) ? fallback : found;
  });
}

function select(value: Value, args: Arguments, { keepIf, path }: { keepIf: boolean; path?: string }): Value {
  const test = args.optional((name) => bind("test", name, args)) ?? isTrue;
  return args
    .items(value)
    .filter((item) => test(path === undefined ? item : followPath(item, path, args.meter)) === keepIf);
}

/** Binds the remaining arguments to a filter or test. */
function bind(kind: BuiltinKind, name: Value, args: Arguments): (item: Value) => Value {
  const builtin = findBuiltin(kind, asText(name), { computed: true });
  const rest = args.rest();
  return (item) => new Arguments(args.context, rest).passTo(builtin, item);
}

function comparisonTests(operator: Comparison, ...aliases: readonly string[]): Record<string, Filter> {
  const test: Filter = (value, args) => comparisons[operator](value, args.required(), args.meter);
  return Object.fromEntries([operator, ...aliases].map((name) => [name, test]));
}

function isDivisible(value: Value, args: Arguments): boolean {
  const divisor = args.required();
  return isNumeric(value) && isNumeric(divisor) && calculate("%", value, divisor, args.meter) === 0n;
}

function isIn(value: Value, args: Arguments): boolean {
  const container = args.defined(args.required());
  return container !== null && isIterable(container) && comparisons.in(value, container, args.meter);
}

function isIterable(value: Value): boolean {
  return !["number", "boolean"].includes(kindOf(value));
}

function isSame(value: Value, args: Arguments): boolean {
  const other = args.required();
  return isNumber(value) || isNumber(other) ? value === other : keyIdentity(value) === keyIdentity(other);
}

function entriesFrom(args: Arguments): [Value, Value][] {
  const entries = [...mapEntries(args.optional(asMap) ?? new Map()), ...args.remainingKeywords()];
  args.meter.allocateItems(entries.length);
  return entries;
}

const maxRange = 100_000;

function range(args: Arguments): Value {
  const first = asIndex(args.required());
  const second = args.optional(asIndex);
  const step = args.optional(asIndex) ?? 1;
  const [start, stop] = second === undefined ? [0, first] : [first, second];
  if (step === 0) throw new TemplateError("the step can't be 0");

  const length = Math.max(0, Math.ceil((stop - start) / step));
  if (length > maxRange) throw limitExceeded(`a range can't have more than ${maxRange} items`);
  if (![start, stop, stop - start].every(Number.isSafeInteger)) throw unsupported('a "range" beyond 53 bits');

  args.meter.allocateItems(length);
  return iterator(Array.from({ length }, (_, index) => BigInt(start + index * step)));
}
