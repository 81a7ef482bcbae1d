import { quoteMark } from "./quote-mark.ts";
import {
  asString,
  GoTemplateError,
  type GoValue,
  holdsSecret,
  Placeholder,
  print,
  printedAs,
  sortedEntries,
  unsupportedGoFeature,
  wrongGoType,
} from "./values.ts";

/** Matches a directive such as `%02d`, and captures its flag, width and verb. */
const directive = /%([-0]?)(\d{0,2})(.?)/gs;

/**
 * Formats values like Go's `fmt.Sprintf`, with the verbs v, t, s, q, d and x.
 *
 * Where Go would print a complaint such as `%!d(string=a)`, this fails.
 */
export function printf(format: string, values: readonly GoValue[]): string {
  const rest = values.values();
  const text = format.replace(directive, (all, flag: string, width: string, verb: string) => {
    if (all === "%%") return "%";

    const { value } = rest.next();
    if (value === undefined) throw new GoTemplateError(`there is no value for ${all}`);
    const printed = formatValue(printedAs(value), verb);
    // A secret's length is unknown, and `padStart` handles neither a minus sign nor all Unicode characters.
    if (width !== "" && (holdsSecret(value) || /^-|\P{ASCII}/u.test(printed)))
      throw unsupportedGoFeature(`${all} for this value`);
    return flag === "-" ? printed.padEnd(Number(width)) : printed.padStart(Number(width), flag || " ");
  });

  if (!rest.next().done) throw new GoTemplateError("there are more values than the format uses");
  return text;
}

function formatValue(value: GoValue, verb: string): string {
  const secretType = value instanceof Placeholder ? value.type : undefined;
  if (verb === "v" || (verb === "t" && typeof value === "boolean")) return print(value);
  if (verb === "s") return print(secretType === "string" ? value : asString(value));
  if (verb === "q") return quote(secretType === "string" ? value : asString(value));

  if (verb !== "d" && verb !== "x") throw unsupportedGoFeature(`the format %${verb}`);
  if (verb === "d" && secretType === "number") return print(value);
  if (typeof value !== "bigint") throw wrongGoType(value, "an integer");
  return value.toString(verb === "d" ? 10 : 16);
}

/** Prints a value in double quotes. A secret in it gets a mark, so that it can be escaped when it is resolved. */
export function quote(value: GoValue): string {
  const text = print(value);
  if (/(?![ \t\r\n])[\p{C}\p{Z}]/u.test(text)) throw unsupportedGoFeature("quoting an invisible character");
  if (!holdsSecret(value)) return JSON.stringify(text);

  if (text.includes(quoteMark)) throw unsupportedGoFeature("quoting a secret twice");
  return JSON.stringify(text).replace(/ref\+\w+:\/\/[^+]*\+/g, `$&${quoteMark}`);
}

/** Writes a value as compact JSON with sorted keys. */
export function toGoJson(source: GoValue): string {
  const value = printedAs(source);
  if (value instanceof Map) {
    const members = sortedEntries(value).map(([key, item]) => `${quote(key)}:${toGoJson(item)}`);
    return `{${members.join(",")}}`;
  }
  if (Array.isArray(value)) return `[${value.map(toGoJson).join(",")}]`;
  if (value instanceof Placeholder && value.type === "number") return value.text;
  return typeof value === "string" || value instanceof Placeholder ? quote(value) : String(value);
}
