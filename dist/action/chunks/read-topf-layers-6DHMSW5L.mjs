import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  checkKeys,
  hasSecureBoot,
  isSecret,
  listAt,
  pathOf,
  plainAt,
  providerError,
  readTopfFile,
  requiredAt,
  topfError
} from "./chunk-DQJSBZZ2.mjs";
import {
  readPatchDocument,
  resolveSchematicId,
  sopsValue
} from "./chunk-G6T3F5SM.mjs";
import {
  canonicalSpelling
} from "./chunk-LMDZFEGK.mjs";
import {
  buildScalar,
  generateConfig,
  readSecretsBundle
} from "./chunk-VDKE5BIH.mjs";
import {
  adaptReferences,
  readRequired,
  readWithReferences
} from "./chunk-USO4Y6NQ.mjs";
import {
  nodeVariables
} from "./chunk-7Y4X7OSY.mjs";
import {
  findReferences
} from "./chunk-GNHVIQSY.mjs";
import "./chunk-FU67CD5M.mjs";
import "./chunk-DZNSPNPI.mjs";
import {
  nodeSources
} from "./chunk-QNEGJ2MQ.mjs";
import {
  goScalar,
  isGoTime
} from "./chunk-6PCKZ6UX.mjs";
import "./chunk-JV3HATGO.mjs";
import "./chunk-F6E5SK7H.mjs";
import {
  parseYaml
} from "./chunk-WZLZ75XA.mjs";
import {
  isNull,
  mapChildren,
  mapScalars,
  nodeAt,
  scalarAt,
  withText
} from "./chunk-GXZPFVKY.mjs";
import "./chunk-ZM5X5IIR.mjs";
import "./chunk-XBFSCTQ6.mjs";
import "./chunk-WN6776VT.mjs";
import "./chunk-AAERJ74F.mjs";
import {
  require_node_path
} from "./chunk-AJEPGMKD.mjs";
import "./chunk-KDJSGY6L.mjs";
import "./chunk-KSJLQQ6B.mjs";
import "./chunk-BYAHRG6R.mjs";
import {
  UserError
} from "./chunk-2GYGV5KD.mjs";
import "./chunk-I7QBXICL.mjs";
import "./chunk-EDCMZW7G.mjs";
import "./chunk-GPGF2YYJ.mjs";
import {
  __toESM
} from "./chunk-NTXQJOUO.mjs";

// src/go-template/values.ts
var Placeholder = class {
  text;
  type;
  constructor(text, type = "string") {
    this.text = text;
    this.type = type;
  }
};
var Struct = class {
  fields;
  constructor(fields) {
    this.fields = new Map(Object.entries(fields));
  }
};
var TemplateError = class extends Error {
  code;
  hint;
  constructor(message, hint, code = "template_invalid") {
    super(message);
    this.code = code;
    this.hint = hint;
  }
};
function unsupported(feature, hint = "See docs/topf.md for what you can use.") {
  return new TemplateError(`${feature} is not supported`, hint, "template_unsupported");
}
function wrongType(value, expected) {
  if (!(value instanceof Placeholder)) return new TemplateError(`expected ${expected}`);
  return unsupported(
    "computing with a secret",
    "Store the secret in its final form, and print it unchanged or with quote."
  );
}
function checkSize(size, limit = 4e6) {
  if (size <= limit) return;
  const hint = "Look for a runaway loop or a value that keeps growing.";
  throw new TemplateError("the template needs too much time or memory", hint, "template_limit");
}
function isTrue(value) {
  if (value instanceof Placeholder && value.type === "number") throw wrongType(value, "a plain number");
  if (value instanceof Struct) return value.fields.size > 0;
  if (value instanceof Map) return value.size > 0;
  return Array.isArray(value) ? value.length > 0 : Boolean(value);
}
function asString(value) {
  if (typeof value === "string") return value;
  throw wrongType(value, "a string");
}
function asInteger(value) {
  if (typeof value === "bigint") return Number(value);
  throw wrongType(value, "an integer");
}
function asList(value) {
  if (Array.isArray(value)) return value;
  throw wrongType(value, "a list");
}
function asMap(value) {
  if (value instanceof Map || value === null) return value ?? /* @__PURE__ */ new Map();
  throw wrongType(value, "a map");
}
var compareBytes = (a, b) => Buffer.compare(Buffer.from(a), Buffer.from(b));
function sortedEntries(map) {
  return [...map].sort(([a], [b]) => compareBytes(a, b));
}
function print(value) {
  if (value instanceof Placeholder) return value.text;
  if (value instanceof Struct) return print(printedAs(value));
  if (value instanceof Map) return `map${print(sortedEntries(value).map(([key, item]) => `${key}:${print(item)}`))}`;
  if (Array.isArray(value)) return `[${value.map(print).join(" ")}]`;
  return typeof value === "number" ? printFloat(value) : String(value ?? "<nil>");
}
function printedAs(value) {
  if (!(value instanceof Struct)) return value;
  if (value.fields.size > 0 && !value.fields.has("String")) throw unsupported("printing a whole struct");
  return value.fields.get("String") ?? null;
}
function printFloat(value) {
  const isShort = value === 0 || Math.abs(value) >= 1e-4 && Math.abs(value) < 1e6;
  return isShort ? String(value) : value.toExponential().replace(/(?<=e[-+])\d$/, "0$&");
}
function holdsSecret(value) {
  if (value instanceof Struct) return holdsSecret(value.fields.get("String") ?? null);
  return value instanceof Map || Array.isArray(value) ? [...value.values()].some(holdsSecret) : value instanceof Placeholder;
}
function sizeOf(value) {
  if (value instanceof Map) return sizeOf([...value].flat());
  if (Array.isArray(value)) return value.reduce((sum, item) => sum + sizeOf(item), 8);
  if (value instanceof Struct) return sizeOf(value.fields.get("String") ?? null);
  return 8 + print(value).length;
}

// src/go-template/format.ts
function printf(format, values) {
  const rest = values.values();
  const text = format.replace(/%([-0]?)(\d{0,2})(.?)/gs, (all, flag, width, verb) => {
    if (all === "%%") return "%";
    const { value } = rest.next();
    if (value === void 0) throw new TemplateError(`there is no value for ${all}`);
    const printed = formatValue(printedAs(value), verb);
    if (width !== "" && (holdsSecret(value) || new RegExp("^-|\\P{ASCII}", "u").test(printed)))
      throw unsupported(`${all} for this value`);
    return flag === "-" ? printed.padEnd(Number(width)) : printed.padStart(Number(width), flag || " ");
  });
  if (!rest.next().done) throw new TemplateError("there are more values than the format uses");
  return text;
}
function formatValue(value, verb) {
  const secret = value instanceof Placeholder ? value.type : void 0;
  if (verb === "v" || verb === "t" && typeof value === "boolean") return print(value);
  if (verb === "s") return print(secret === "string" ? value : asString(value));
  if (verb === "q") return quote(secret === "string" ? value : asString(value));
  if (verb !== "d" && verb !== "x") throw unsupported(`the format %${verb}`);
  if (verb === "d" && secret === "number") return print(value);
  if (typeof value !== "bigint") throw wrongType(value, "an integer");
  return value.toString(verb === "d" ? 10 : 16);
}
var quoteMark = "\\u007cquote&";
function quote(value) {
  const text = print(value);
  if (/(?![ \t\r\n])[\p{C}\p{Z}]/u.test(text)) throw unsupported("quoting an invisible character");
  if (!holdsSecret(value)) return JSON.stringify(text);
  if (text.includes(quoteMark)) throw unsupported("quoting a secret twice");
  return JSON.stringify(text).replace(/ref\+\w+:\/\/[^+]*\+/g, `$&${quoteMark}`);
}
function toJson(source) {
  const value = printedAs(source);
  if (value instanceof Map) return `{${sortedEntries(value).map(([key, item]) => `${quote(key)}:${toJson(item)}`)}}`;
  if (Array.isArray(value)) return `[${value.map(toJson)}]`;
  if (value instanceof Placeholder && value.type === "number") return value.text;
  return typeof value === "string" || value instanceof Placeholder ? quote(value) : String(value);
}

// src/go-template/semver-compare.ts
function semverCompare(constraints, text) {
  checkSize(constraints.length + text.length, 1e3);
  const version = parseVersion(text);
  if (version === void 0) throw new TemplateError(`"${text}" isn't a version`);
  const groups = constraints.split("||").map(
    (group) => group.replace(/(?<=[<>=~^]) +/g, "").trim().split(/[ ,]+/)
  );
  const admits = (group) => version.prerelease === void 0 || group.join().includes("-");
  return groups.some((group) => group.map((one) => satisfies(version, one)).every(Boolean) && admits(group));
}
function parseVersion(text) {
  const [, numbers2, prerelease] = /^v?(\d+(?:\.\d+){0,2})(?:\.[xX*])*(?:-([\w.-]+))?(?:\+[\w.-]+)?$/.exec(text) ?? [];
  return numbers2 === void 0 ? void 0 : { numbers: numbers2.split(".").map(Number), prerelease };
}
function satisfies(version, constraint) {
  const [, operator = "", text = ""] = /^([<>!]=|[<>=~^]?)(.*)$/s.exec(constraint) ?? [];
  const bound = parseVersion(text);
  const isPartial = bound?.numbers.length !== 3;
  if (bound === void 0 || operator === "!=" && isPartial || bound.numbers[0] === 0 && !/[<>]/.test(operator))
    throw unsupported(`the constraint "${constraint}"`);
  const upTo = (count) => [0, 1, 2].slice(0, count).reduce((order2, at) => order2 || (version.numbers[at] ?? 0) - (bound.numbers[at] ?? 0), 0);
  const order = upTo(3) || comparePrereleases(version.prerelease, bound.prerelease);
  const rangeOrder = isPartial ? upTo(bound.numbers.length) : order;
  const results = {
    "!=": order !== 0,
    ">=": order >= 0,
    "<": order < 0,
    ">": rangeOrder > 0,
    "<=": rangeOrder <= 0,
    "^": order >= 0 && upTo(1) === 0,
    "~": order >= 0 && upTo(Math.min(2, bound.numbers.length)) === 0
  };
  return results[operator] ?? (order >= 0 && rangeOrder === 0);
}
function comparePrereleases(a, b) {
  if (a === void 0 || b === void 0) return Number(a === void 0) - Number(b === void 0);
  const sortable = (text) => text.split(".").map((part) => /^\d+$/.test(part) ? part.padStart(20, "!") : part).join(" ");
  return Number(sortable(a) > sortable(b)) - Number(sortable(a) < sortable(b));
}

// src/go-template/functions.ts
var logic = {
  not: (value) => !isTrue(value),
  empty: (value) => !isTrue(value),
  eq: (a = null, b = wrongCount(), ...more) => [b, ...more].some((other) => isEqual(a, other)),
  ne: (a, b) => !isEqual(a, b),
  lt: (a, b) => compare(a, b) < 0,
  le: (a, b) => compare(a, b) <= 0,
  gt: (a, b) => compare(a, b) > 0,
  ge: (a, b) => compare(a, b) >= 0,
  default: (fallback, value) => isTrue(value) ? value : fallback,
  coalesce: (...values) => values.find(isTrue) ?? null,
  ternary: (yes, no, condition) => {
    if (typeof condition !== "boolean") throw wrongType(condition, "a boolean");
    return condition ? yes : no;
  },
  fail: (message) => {
    throw new TemplateError(print(message));
  }
};
var collections = {
  index: (owner = wrongCount(), ...keys) => keys.reduce(index, owner),
  len: (value) => BigInt(
    typeof value === "string" ? Buffer.byteLength(value) : value instanceof Map ? value.size : asList(value).length
  ),
  list: (...items) => items,
  first: (list) => asList(list)[0] ?? null,
  last: (list) => asList(list).at(-1) ?? null,
  initial: (list) => asList(list).slice(0, -1),
  rest: (list) => asList(list).slice(1),
  prepend: (list, item) => [item, ...asList(list)],
  append: (list, item) => [...asList(list), item],
  concat: (...lists) => lists.flatMap(asList),
  has: (item, list) => asList(list ?? []).map(comparable).includes(comparable(item)),
  uniq: (list) => [...new Set(asList(list).map(comparable))],
  sortAlpha: (list) => present(asList(list)).map(comparable).map(print).sort(compareBytes),
  until: (count) => {
    const length = Math.abs(asInteger(count));
    checkSize(length, 1e5);
    return Array.from({ length }, (_, step) => BigInt(step * Math.sign(asInteger(count))));
  },
  dict: (...items) => new Map(items.flatMap((key, at) => at % 2 ? [] : [[asString(key), orElse(items[at + 1], "")]])),
  hasKey: (map, key) => asMap(map).has(asString(key)),
  get: (map, key) => orElse(asMap(map).get(asString(key)), ""),
  keys: (...maps) => maps.flatMap((map) => [...asMap(map).keys()]),
  dig: (...values) => {
    const step = (map, key) => map === void 0 ? map : asMap(map).get(asString(key));
    return orElse(values.slice(0, -2).reduce(step, values.at(-1)), values.at(-2) ?? null);
  }
};
var numbers = {
  int: toInteger,
  int64: toInteger,
  atoi: (text) => /^[-+]?\d+$/.test(asString(text)) ? toInteger(asString(text).replace(/\b0+(?=\d)/, "")) : 0n,
  add: (...values) => values.map(toInteger).reduce((a, b) => BigInt.asIntN(64, a + b), 0n),
  add1: (value) => toInteger(value) + 1n,
  sub: (a, b) => BigInt.asIntN(64, toInteger(a) - toInteger(b)),
  mul: (...values) => values.map(toInteger).reduce((a, b) => BigInt.asIntN(64, a * b), 1n),
  div: (a, b) => toInteger(a) / divisor(b),
  mod: (a, b) => toInteger(a) % divisor(b),
  max: (...values) => values.map(toInteger).reduce((a, b) => a > b ? a : b, -(2n ** 63n)),
  min: (...values) => values.map(toInteger).reduce((a, b) => a < b ? a : b, 2n ** 63n),
  mulf: (...values) => {
    const factors = values.map(toDecimal);
    const digits = factors.reduce((product, factor) => product * factor.digits, 1n);
    return Number(`${digits}e${factors.reduce((sum, { exponent }) => sum + exponent, 0)}`);
  }
};
var strings = {
  lower: (text) => ascii(text).toLowerCase(),
  upper: (text) => ascii(text).toUpperCase(),
  trim: (text) => text.trim(),
  trimAll: (signs, text) => {
    const cut = new Set(signs);
    const kept = [...text].map((sign) => !cut.has(sign));
    return [...text].slice(kept.indexOf(true), kept.lastIndexOf(true) + 1).join("");
  },
  trimPrefix: (prefix, text) => text.startsWith(prefix) ? text.slice(prefix.length) : text,
  trimSuffix: (suffix, text) => text.endsWith(suffix) ? text.slice(0, text.length - suffix.length) : text,
  hasPrefix: (prefix, text) => text.startsWith(prefix),
  hasSuffix: (suffix, text) => text.endsWith(suffix),
  contains: (part, text) => part === "" || split(part, text).length > 1,
  replace: (old, replacement, text) => join(old === "" ? ["", ...text, ""] : split(old, text), replacement),
  splitList: split,
  split: (separator, text) => new Map(split(separator, text).map((part, at) => [`_${at}`, part])),
  b64enc: (text) => Buffer.from(text).toString("base64"),
  b64dec: (base64) => {
    const text = Buffer.from(base64, "base64").toString();
    if (Buffer.from(text).toString("base64") === base64.replace(/[\r\n]/g, "")) return text;
    throw new TemplateError("expected text in base64");
  },
  semverCompare,
  urlParse
};
var printers = {
  printf: (format = wrongCount(), ...values) => printf(asString(format), values),
  print: (...values) => values.map((value, at) => (at === 0 || values.slice(at - 1, at + 1).some(isText) ? "" : " ") + print(value)).join(""),
  toString: print,
  quote: (...values) => present(values).map(quote).join(" "),
  squote: (...values) => present(values).map((value) => `'${print(value)}'`).join(" "),
  join: (separator, list) => join(present(Array.isArray(list) ? list : [list]).map(print), asString(separator)),
  toJson: (value) => toJson(value).replace(/[<>&]/g, (sign) => `\\u00${sign.charCodeAt(0).toString(16)}`),
  toRawJson: toJson
};
var functions = new Map([
  ...Object.entries({ ...logic, ...collections, ...numbers, indent, trunc }),
  ["nindent", (width, text) => `
${indent(width, text)}`],
  ...Object.entries(strings).map(([name, compute]) => [name, onStrings(compute)]),
  ...Object.entries(printers).map(([name, compute]) => [name, keepingSecrets(compute)])
]);
function onStrings(compute) {
  return (...values) => callFunction(compute, values.map(asString));
}
function keepingSecrets(compute) {
  return (...values) => {
    const text = callFunction(compute, values);
    return holdsSecret(values) ? new Placeholder(text) : text;
  };
}
function callFunction(compute, values) {
  return compute?.length === 0 || compute?.length === values.length ? compute(...values) : wrongCount();
}
function wrongCount() {
  throw new TemplateError("wrong number of arguments");
}
var present = (values) => values.filter((value) => value !== null);
var orElse = (value, fallback) => value === void 0 ? fallback : value;
var isText = (value) => (value instanceof Placeholder ? value.type : typeof value) === "string";
function comparable(value) {
  if (typeof value === "object" && value !== null) throw wrongType(value, "a string, a number or a boolean");
  return value;
}
function isEqual(a, b) {
  if (a === null || b === null) return a === b;
  if ([a, b].includes("") && isText(a) && isText(b)) return a === b;
  if (typeof comparable(a) === typeof comparable(b)) return a === b;
  throw new TemplateError("the values have different types");
}
function compare(a, b) {
  if (isEqual(a, b)) return 0;
  return typeof a === "bigint" || typeof a === "number" ? Number(a) - Number(b) : compareBytes(asString(a), asString(b));
}
function index(owner, key) {
  if (owner instanceof Map) return owner.get(asString(key)) ?? null;
  const item = asList(owner)[asInteger(key)];
  if (item === void 0) throw new TemplateError("the list has no item at that position");
  return item;
}
function toInteger(value) {
  if (typeof value === "number") return BigInt(Math.trunc(value));
  if (value === null || typeof value === "bigint" || typeof value === "boolean") return BigInt(value ?? 0);
  if (/^([-+]?[1-9]\d{0,17}|0?)$/.test(asString(value))) return BigInt(asString(value));
  throw new TemplateError("expected a decimal integer");
}
function divisor(value) {
  if (toInteger(value) === 0n) throw new TemplateError("division by zero");
  return toInteger(value);
}
function toDecimal(value) {
  const [, whole, fraction = "", exponent = "0"] = /^(-?\d{1,20})(?:\.(\d{1,20}))?(?:e([-+]\d\d))?$/.exec(print(value)) ?? [];
  if (whole === void 0) throw wrongType(value, "a number");
  return { digits: BigInt(whole + fraction), exponent: Number(exponent) - fraction.length };
}
function ascii(text) {
  if (new RegExp("\\P{ASCII}", "u").test(text)) throw unsupported("text outside ASCII");
  return text;
}
function split(separator, text) {
  checkSize(separator.length * text.length, 1e8);
  return separator === "" ? [...text] : text.split(separator);
}
function join(parts, separator) {
  checkSize(parts.length * separator.length);
  return parts.join(separator);
}
function indent(width, text) {
  checkSize(asInteger(width));
  const spaces = " ".repeat(asInteger(width));
  return spaces + join(asString(text).split("\n"), `
${spaces}`);
}
function trunc(count, text) {
  const length = asInteger(count);
  return ascii(asString(text)).slice(...length < 0 ? [length] : [0, length]);
}
function urlParse(text) {
  const pattern = /^([a-z]+):\/\/(([\w.-]+|\[[\da-fA-F:.]+\])(?::\d+)?)(\/[\w./~-]*)?(?:\?([^#\s]*))?$/;
  const [, scheme, host = "", name = "", path = "", query = ""] = pattern.exec(text) ?? [];
  if (scheme === void 0) throw unsupported("this form of URL");
  const hostname = name.replace(/[[\]]/g, "");
  return new Map(Object.entries({ scheme, host, hostname, path, query, opaque: "", fragment: "", userinfo: "" }));
}

// src/go-template/parse-template.ts
function parseTemplate(source, cursor, isFunction) {
  const { body, closing } = parseBody({ parts: split2(source, cursor), cursor, isFunction });
  if (closing !== void 0) throw new TemplateError(`unexpected ${closing[0]}`);
  return body;
}
var token = /[ \t\r\n]*?[ \t\r\n]-\}\}[ \t\r\n]*|[ \t\r\n]*(?:\}\}|("(?:[^"\\\n]|\\.)*"|`[^`]*`|:=|[=|,(]|(?:[-+$)\p{L}\w.][\p{L}\w.]*)(?![-+$"`])))/uy;
var comment = /\/\*(?:(?!\*\/).)*\*\/(?:\}\}|[ \t\r\n]-\}\}[ \t\r\n]*)/sy;
function* split2(source, cursor) {
  let [offset, line] = [0, 1];
  const take = (pattern) => {
    pattern.lastIndex = offset;
    const match = pattern.exec(source);
    offset += match?.[0].length ?? 0;
    line += match?.[0].match(/\n/g)?.length ?? 0;
    return match;
  };
  while (offset < source.length) {
    const start = line;
    const [, text = "", opening, trim] = take(/(.*?)(\{\{(-[ \t\r\n])?|$)/sy) ?? [];
    yield { line: start, content: trim ? text.replace(/(?<![ \t\r\n])[ \t\r\n]+$/, "") : text };
    cursor.line = line;
    if (!opening || take(comment)) continue;
    const tokens = [];
    let match = take(token);
    for (; match?.[1] !== void 0; match = take(token)) checkSize(tokens.push(match[1]), 5e3);
    if (match === null) {
      const hint = 'Close it with }}. For a key with a dash, write index .Data "my-key".';
      throw new TemplateError("an action has an unexpected character or no end", hint);
    }
    yield { line: cursor.line, content: tokens };
  }
}
function parseBody(parser) {
  const body = [];
  for (let part = parser.parts.next().value; part !== void 0; part = parser.parts.next().value) {
    const { line, content } = part;
    if (typeof content === "string") body.push({ kind: "text", text: content, line });
    else if (content[0] === "else" || content[0] === "end") return { body, closing: content };
    else body.push(parseAction(content, parser));
  }
  return { body };
}
function parseAction(tokens, parser) {
  const { line } = parser.cursor;
  const [kind, ...rest] = tokens;
  if (kind === "define" || kind === "template" || kind === "block") throw unsupported(`the action ${kind}`);
  if (kind === "break" || kind === "continue") return { kind, line };
  const isBlock = kind === "if" || kind === "with" || kind === "range";
  const operands = isBlock ? rest : tokens;
  const pipeline = parsePipeline(operands, parser);
  if (operands.length > 0) throw new TemplateError(`unexpected ${operands[0]}`);
  if (!isBlock) return { kind: "action", pipeline, line };
  const { body, closing = [] } = parseBody(parser);
  if (closing[0] === "else" && closing[1] === kind)
    return { kind, pipeline, body, otherwise: [parseAction(closing.slice(1), parser)], line };
  const last = closing.join() === "else" ? parseBody(parser) : { body: [], closing };
  if (last.closing?.join() === "end") return { kind, pipeline, body, otherwise: last.body, line };
  parser.cursor.line = line;
  throw new TemplateError(`this ${kind} has no matching end`);
}
function parsePipeline(tokens, parser) {
  const head = /^\$\S* (, \$\S* )?:?=/.exec(tokens.slice(0, 4).join(" "))?.[0].split(" ") ?? [];
  tokens.splice(0, head.length);
  const commands = [];
  do {
    const command = [parseOperand(tokens, parser)];
    while (/^[^|)]/.test(tokens[0] ?? "")) command.push(parseOperand(tokens, parser));
    commands.push(command);
  } while (tokens[0] === "|" && tokens.shift());
  return { variables: head.filter((word) => word.startsWith("$")), declares: head.includes(":="), commands };
}
function parseOperand(tokens, parser) {
  const text = tokens.shift();
  if (text === void 0) throw new TemplateError("a value is missing");
  if (text === "(") {
    const from = parsePipeline(tokens, parser);
    const [closing, ...fields] = tokens.shift()?.split(".") ?? [];
    if (closing !== ")") throw new TemplateError("a parenthesis isn't closed");
    return { kind: "path", from, fields };
  }
  const value = parseLiteral(text);
  if (value !== void 0) return { kind: "literal", value };
  if (/^[$.]/.test(text)) {
    const [variable, ...fields] = text === "." ? [] : text.split(".");
    return { kind: "path", from: variable || ".", fields };
  }
  if (parser.isFunction(text)) return { kind: "function", name: text };
  throw new RegExp("^\\p{L}", "u").test(text) ? unsupported(`the function ${text}`) : new TemplateError(`unexpected ${text}`);
}
function parseLiteral(text) {
  if (text === "nil") return null;
  if (text === "true" || text === "false") return text === "true";
  if (/^([-+]?[1-9]\d{0,17}|0[0-7]{0,20}|0x[\da-f]{1,15})$/i.test(text)) return BigInt(text.replace(/^0(?=\d)/, "0o"));
  if (/^[-+]?\d*\.\d+$/.test(text)) return Number(text);
  if (text.startsWith("`")) return text.slice(1, -1).replaceAll("\r", "");
  try {
    return text.startsWith('"') ? String(JSON.parse(text.replaceAll("	", "\\t"))) : void 0;
  } catch {
    throw unsupported(`an escape in ${text}`);
  }
}

// src/go-template/render-go-template.ts
function renderGoTemplate(source, { file, data, environment, spent = { work: 0 } }) {
  const known = new Map(functions).set("env", (name) => readVariable(asString(name), environment));
  const evaluation = new Evaluation(file, known, spent);
  try {
    const body = parseTemplate(source, evaluation, (name) => known.has(name) || name === "and" || name === "or");
    const jump = evaluation.execute(body, [
      /* @__PURE__ */ new Map([
        ["$", data],
        [".", data]
      ])
    ]);
    if (jump !== void 0) throw new TemplateError(`${jump} is outside a range`);
    return { text: evaluation.text, origins: evaluation.origins };
  } catch (cause) {
    const error = cause instanceof RangeError ? new TemplateError("it is too large or nested too deep", void 0, "template_limit") : cause;
    if (!(error instanceof TemplateError)) throw error;
    throw new UserError(`Cannot render ${file}: ${error.message}`, {
      ...error,
      location: { file, line: evaluation.line }
    });
  }
}
function readVariable(name, environment) {
  const value = environment.get(name);
  if (value !== void 0) return value;
  const hint = "Set it under config.variables. If it is a secret, list it under secrets.environment.";
  throw new TemplateError(`the settings don't have the variable ${name}`, hint);
}
var Evaluation = class {
  line = 1;
  text = "";
  origins = [void 0];
  spent;
  file;
  functions;
  constructor(file, known, spent) {
    this.spent = spent;
    this.file = file;
    this.functions = known;
  }
  execute(body, scopes) {
    for (const statement of body) {
      this.line = statement.line;
      this.spent.work += scopes.length;
      const jump = this.executeOne(statement, scopes);
      if (jump !== void 0) return jump;
    }
    return void 0;
  }
  executeOne(statement, scopes) {
    if ("body" in statement) return this.executeBlock(statement, [/* @__PURE__ */ new Map(), ...scopes]);
    if (statement.kind === "text") this.write(statement.text, 1);
    else if (statement.kind === "action") {
      const value = this.evaluate(statement.pipeline, scopes);
      if (statement.pipeline.variables.length === 0) this.write(print(value ?? "<no value>"), 0);
    } else return statement.kind;
    return void 0;
  }
  executeBlock({ kind, pipeline, body, otherwise }, scopes) {
    const value = this.evaluate(pipeline, scopes);
    if (kind !== "range") {
      if (kind === "with" && isTrue(value)) scopes[0].set(".", value);
      return this.execute(isTrue(value) ? body : otherwise, scopes);
    }
    const entries = this.entriesOf(value);
    for (const [key, item] of entries) {
      assign(pipeline, pipeline.variables.length === 2 ? [key, item] : [item], scopes);
      if (this.execute(body, [/* @__PURE__ */ new Map([[".", item]]), ...scopes]) === "break") break;
    }
    return entries.length === 0 ? this.execute(otherwise, scopes) : void 0;
  }
  entriesOf(value) {
    const items = this.charge(typeof value === "bigint" ? this.call("until", [value]) : value ?? []);
    return items instanceof Map ? sortedEntries(items) : asList(items).map((item, index2) => [BigInt(index2), item]);
  }
  /** A line's origin is where its first visible character comes from. */
  write(text, linesPerNewline) {
    const lines = this.charge(text.split("\n"));
    for (const [index2, line] of lines.entries()) {
      if (index2 > 0) this.origins.push(void 0);
      if (line.trim() !== "")
        this.origins[this.origins.length - 1] ??= { file: this.file, line: this.line + index2 * linesPerNewline };
    }
    this.text += text;
  }
  evaluate(pipeline, scopes) {
    let piped = [];
    for (const [first, ...operands] of pipeline.commands) {
      if (first.kind === "function") piped = [this.apply(first.name, operands, piped, scopes)];
      else if (operands.length + piped.length === 0) piped = [this.read(first, scopes)];
      else throw new TemplateError("only a function can take arguments");
    }
    assign(pipeline, piped, scopes);
    return piped[0] ?? null;
  }
  apply(name, operands, piped, scopes) {
    const values = [];
    const isLogic = name === "and" || name === "or";
    for (const operand of operands) {
      const value = this.charge(this.read(operand, scopes));
      if (isLogic && isTrue(value) === (name === "or")) return value;
      values.push(value);
    }
    values.push(...piped.map((value) => this.charge(value)));
    return isLogic ? values.at(-1) ?? null : this.call(name, values);
  }
  call(name, values) {
    try {
      return this.charge(callFunction(this.functions.get(name), values));
    } catch (error) {
      if (error instanceof TemplateError) error.message = `${name}: ${error.message}`;
      throw error;
    }
  }
  read(operand, scopes) {
    if (operand.kind === "literal") return this.charge(operand.value);
    if (operand.kind === "function") return this.call(operand.name, []);
    const { from, fields } = operand;
    this.spent.work += scopes.length + fields.length;
    const start = typeof from === "string" ? scopeOf(from, scopes).get(from) : this.evaluate(from, scopes);
    return fields.reduce(readField, start ?? null);
  }
  /** Counts work instead of time, so that a runaway template stops at the same place on every machine. */
  charge(value) {
    this.spent.work += sizeOf(value);
    checkSize(this.spent.work, 8e6);
    return value;
  }
};
function assign({ variables, declares }, values, scopes) {
  for (const [index2, name] of variables.entries())
    (declares ? scopes[0] : scopeOf(name, scopes)).set(name, values[index2] ?? null);
}
function scopeOf(name, scopes) {
  const scope = scopes.find((one) => one.has(name));
  if (scope === void 0) throw new TemplateError(`unknown variable ${name}`);
  return scope;
}
function readField(owner, name) {
  if (!(owner instanceof Struct || owner instanceof Map)) throw wrongType(owner, `a map before .${name}`);
  const value = (owner instanceof Struct ? owner.fields : owner).get(name);
  if (value !== void 0) return value;
  if (owner instanceof Map)
    throw new TemplateError(`there is no key ${name}`, `Add it, or use index or hasKey if it is optional.`);
  const names = [...owner.fields.keys()].join(", ");
  throw new TemplateError(`unknown field ${name}`, names ? `Use one of ${names}.` : "Set the value before it.");
}

// src/config/topf/read-patches.ts
var import_node_path = __toESM(require_node_path(), 1);

// src/config/topf/parse-printed.ts
var probe = "\\u0021''!";
var placeholder = /secretref\+\w+:\/\/[^+\s]*\+/g;
var parsed = /secret(ref\+\w+:\/\/[^+\s]*\+)(!|\\u0021)(''?)!((?:\||\\u007c)quote(?:&|\\u0026))?/g;
function parsePrinted(text, options) {
  return parseYaml(text.replace(placeholder, `$&${probe}`), options).map((root) => mapScalars(root, toReferences));
}
function toReferences(node) {
  const patterns = new Set([...node.text.matchAll(parsed)].flatMap((match) => unsafeAt(match, node)));
  const text = node.text.replace(parsed, (_all, reference, _first, _second, mark, offset) => {
    const prefix = node.text.endsWith("secret", offset) ? "secret" : "";
    return prefix + reference + (mark?.startsWith("\\") ? "|quote" : "");
  });
  if (text === node.text) return node;
  const frame = withText(node, node.text.replace(parsed, "1"));
  const breaksYaml = (secret) => [...patterns].some((pattern) => pattern.test(secret)) || isRespelled(secret, frame);
  return { ...withText(node, text), breaksYaml };
}
var unsafe = {
  anywhere: /[^\P{Cc}\t]|[\u2028\u2029]/u,
  double: /["\\]/,
  single: /'/,
  block: /^\s/,
  plain: /[,[\]{}]|(^|\s)#|:(\s|$)|^\s|\s$/,
  plainStart: /^([!&*|>'"%@`]|[-?](\s|$))/,
  json: /[<>&]/
};
function unsafeAt({ 2: first, 3: second, 4: mark, index: index2 }, { quoted }) {
  if (first === "!") return mark ? [] : [unsafe.anywhere, unsafe.double];
  const always = [unsafe.anywhere, ...mark?.endsWith("\\u0026") ? [unsafe.json] : []];
  if (quoted) return [...always, second === "'" ? unsafe.single : unsafe.block];
  return [...always, unsafe.plain, ...index2 === 0 ? [unsafe.plainStart] : []];
}
function isRespelled(secret, frame) {
  if (typeof goScalar(frame) === "string") return false;
  if (frame.text !== "1") return /^[-+\d._]+$/.test(secret);
  const node = withText(frame, secret);
  return /^(~|[Nn]ull|NULL|True|TRUE|False|FALSE)$/.test(secret) || isGoTime(node) || print(goScalar(node)) !== secret;
}

// src/config/topf/template-data.ts
function templateData({ root, nodes }, node, { schematicId, talosVersion }) {
  const order = (one) => `${scalarAt(one, "role")?.text} ${scalarAt(one, "host")?.text}`;
  return new Struct({
    ...sharedFields(root),
    ClusterName: textAt(root, "clusterName"),
    ClusterEndpoint: textAt(root, "clusterEndpoint"),
    KubernetesVersion: textAt(root, "kubernetesVersion"),
    SchematicID: schematicId,
    Nodes: nodes.toSorted((a, b) => compareBytes(order(a), order(b))).map((one) => new Struct(nodeFields(one))),
    Node: new Struct({
      ...nodeFields(node),
      ResolvedSchematicID: schematicId.startsWith("@") ? "" : schematicId,
      RuntimeData: new Struct({ TalosVersion: talosVersion.replace(/^v/, "") })
    })
  });
}
function sharedFields(map) {
  const data = nodeAt(map, "data");
  return {
    TalosVersion: textAt(map, "talosVersion"),
    SchematicID: textAt(map, "schematicId"),
    Factory: textAt(map, "factory"),
    Platform: textAt(map, "platform"),
    SecureBoot: hasSecureBoot(map),
    Data: data === void 0 ? /* @__PURE__ */ new Map() : toValue(data)
  };
}
function nodeFields(node) {
  const written = textAt(node, "ip");
  const ip = typeof written === "string" ? canonicalSpelling(written, { kind: "ip" }) : written;
  const family = typeof ip === "string" && { Is4: !ip.includes(":"), Is6: ip.includes(":") };
  return {
    ...sharedFields(node),
    Host: textAt(node, "host"),
    Role: textAt(node, "role"),
    IP: new Struct(ip === "" ? {} : { String: ip, ...family }),
    Endpoint: ip || textAt(node, "host"),
    Classes: listAt(node, "classes").map(toValue)
  };
}
function textAt(map, key) {
  const node = scalarAt(map, key);
  return node !== void 0 && isSecret(node) ? toPlaceholder(node) : node?.text ?? "";
}
function toValue(node) {
  if (node.kind === "list") return node.items.map(toValue);
  if (node.kind === "scalar") return isSecret(node) ? toPlaceholder(node) : topfScalar(node);
  return new Map([...node.entries].map(([key, item]) => [key, toValue(item)]));
}
function topfScalar(node) {
  if (isGoTime(node)) throw topfError(node, "topf would rewrite this date", "Put it in quotes.");
  return goScalar(node);
}
function toPlaceholder(node) {
  const { text, quoted } = node;
  const isOpen = findReferences(node, ["ref+sops"]).at(-1)?.end === text.length && !text.endsWith("+");
  const isNumber = !quoted && /^ref\+sops:[^?]*\?version=/.test(text);
  const long = text.replace(/(?<!secret)ref\+(?=\w+:\/\/)/g, "secretref+") + (isOpen ? "+" : "");
  return new Placeholder(long, isNumber ? "number" : "string");
}

// src/config/topf/read-patches.ts
async function readPatches(topf, node, render) {
  const files = await findPatchFiles(topf, node);
  await Promise.allSettled(files.map((file) => topf.files.read(file)));
  const patches = [];
  for (const file of files) {
    const documents = file.endsWith(".tpl") ? await readTemplate(file, topf, render) : await readWithReferences(file, topf);
    patches.push(...documents.filter((document) => !isNull(document)).map((document) => toPatch(document, file)));
  }
  return patches;
}
async function findPatchFiles(topf, node) {
  const setting = plainAt(topf.root, "patchesDir");
  const root = pathOf(topf, setting ?? { text: "." });
  const paths = await topf.files.list(root, { links: true });
  if (setting && paths.length === 0) throw topfError(setting, `there is no folder ${root}`, "Correct patchesDir.");
  const below = (folder) => filesBelow(import_node_path.posix.join(root, folder, "/"), paths);
  const classes = listAt(node, "classes").flatMap((name) => {
    const files = name.kind === "scalar" ? below(`class/${name.text}`) : [];
    if (files.length > 0) return files;
    throw topfError(name, "a class has no folder", `Add it to ${import_node_path.posix.join(root, "class")}/, or correct its name.`);
  });
  return [
    ...below("all"),
    ...below(requiredAt(node, "role").text),
    ...classes,
    ...below(`node/${requiredAt(node, "host").text}`)
  ].filter((path) => /\.ya?ml/.test(import_node_path.posix.basename(path)));
}
function filesBelow(folder, paths) {
  const link = paths.find((path) => path.endsWith("/") && (path.startsWith(folder) || folder.startsWith(path)));
  if (link !== void 0) {
    const hint = "Replace it with regular files. To share patches between nodes, use classes.";
    throw topfError({ origin: { file: link.slice(0, -1) } }, "it is a symbolic link or a submodule", hint);
  }
  const walkOrder = (path) => path.replaceAll("/", "\0");
  return paths.filter((path) => path.startsWith(folder)).sort((a, b) => compareBytes(walkOrder(a), walkOrder(b)));
}
async function readTemplate(file, topf, render) {
  const { text, ...lines } = await render(file);
  if (/^sops:/m.test(text))
    throw topfError({ origin: { file } }, "a template can't be encrypted", `Move its secrets to data in ${topf.file}.`);
  return adaptReferences(parsePrinted(text, { file, ...lines }), topf);
}
function toPatch(document, file) {
  const root = rewrite(document, "");
  if (root.kind === "map") return { kind: "strategic", file, documents: readPatchDocument(root, file) };
  throw topfError(root, "a patch must be a map", "Write it as a strategic merge patch. topf has no JSON patches.");
}
function rewrite(node, key) {
  if (node.kind === "scalar")
    return key === "permissions" && /^0o[0-7]{3}$/.test(node.text) ? node : rewriteScalar(node);
  if (node.kind === "list" || !node.entries.has("$patch")) return mapChildren(node, rewrite);
  return mapChildren({ ...node, entries: new Map([...node.entries].sort(([a], [b]) => compareBytes(a, b))) }, rewrite);
}
function rewriteScalar(node) {
  const value = topfScalar(node);
  if (value === null || typeof value === "string") return node;
  return { ...node, value: typeof value === "bigint" ? Number(value) : value, text: print(value) };
}

// src/config/topf/read-topf-layers.ts
var emptySchematic = "376567988ad370138ad8b2698212367b8edcb69b5fd68c80be1f2ec7d603b4ba";
async function readTopfLayers(file, cluster, node, context) {
  const topf = await readTopfFile(file, context.files);
  const entry = findEntry(topf, nodeSources(cluster, node.name).fileName);
  const version = desiredVersion(topf, entry, cluster);
  const talosVersion = context.runningVersion ?? version.text;
  const environment = await readEnvironment(cluster, node, context);
  const spent = { work: 0 };
  const renderer = (schematicId2) => {
    const data = templateData(topf, entry, { schematicId: schematicId2, talosVersion });
    return async (path) => renderGoTemplate(await readRequired(path, topf.files), { file: path, data, environment, spent });
  };
  const written = inherited(topf, entry, "schematicId");
  const schematic = written?.text.startsWith("@") ? await readSchematic(pathOf(topf, withText(written, written.text.slice(1))), renderer(written.text), context) : void 0;
  const schematicId = schematic?.id ?? written?.text ?? emptySchematic;
  const base = generateConfig({
    role: requiredAt(entry, "role").text === "worker" ? "worker" : "controlplane",
    bundle: await readSecretsBundle(cluster.config.secretsBundle ?? bundlePath(topf), topf),
    talosVersion: plainAt(topf.root, "versionContract") ?? withText(version, talosVersion),
    kubernetesVersion: requiredAt(topf.root, "kubernetesVersion"),
    clusterName: requiredAt(topf.root, "clusterName", scalarAt),
    endpoint: requiredAt(topf.root, "clusterEndpoint", scalarAt),
    installImage: withText(version, `${installer(topf, entry)}/${schematicId}:v${version.text.replace(/^v/, "")}`),
    origin: { file }
  });
  const patches = await readPatches(topf, entry, renderer(schematicId));
  return { base, patches, schematic, talosVersion, notes: [...checkKeys(topf, entry), ...checkAddress(entry, node)] };
}
function findEntry({ nodes, root }, host) {
  const entry = nodes.find((one) => plainAt(one, "host")?.text === host);
  if (entry === void 0) throw topfError(root, `it has no node ${host}`, "Add it, or remove it from the settings.");
  return entry;
}
function inherited({ root }, entry, key) {
  return plainAt(entry, key) ?? plainAt(root, key);
}
function desiredVersion(topf, entry, { talosVersion }) {
  const fromSettings = talosVersion === void 0 ? void 0 : buildScalar(talosVersion, { file: topf.file });
  return inherited(topf, entry, "talosVersion") ?? fromSettings ?? requiredAt(topf.root, "talosVersion");
}
async function readEnvironment(cluster, node, context) {
  const scope = { node: { ...node, schematic: "" }, cluster: { name: cluster.name } };
  const { environment } = await nodeVariables(nodeSources(cluster, node.name), scope, context);
  const secrets = (cluster.secrets.environment ?? []).map(
    (name) => [name, new Placeholder(`secretref+env://${name}+`)]
  );
  return new Map([...secrets, ...Object.entries(environment)]);
}
async function readSchematic(file, render, context) {
  const { text, ...lines } = file.endsWith(".tpl") ? await render(file) : { text: await readRequired(file, context.files) };
  if (text.includes(sopsValue))
    throw topfError(
      { origin: { file } },
      "a schematic can't be encrypted",
      "Decrypt it, or set schematicId to its id."
    );
  return { id: await resolveSchematicId(text, { ...context, file, ...lines }), text, file };
}
function bundlePath(topf) {
  const provider = scalarAt(topf.root, "secretsProvider");
  if (provider !== void 0) throw providerError("secretsProvider", provider);
  return pathOf(topf, plainAt(topf.root, "secretsPath") ?? { text: "secrets.yaml" });
}
function installer(topf, entry) {
  const factory = inherited(topf, entry, "factory")?.text ?? "factory.talos.dev";
  const platform = inherited(topf, entry, "platform")?.text ?? "metal";
  return `${factory}/${platform}-installer${[topf.root, entry].some(hasSecureBoot) ? "-secureboot" : ""}`;
}
function checkAddress(entry, { name, address }) {
  const ip = scalarAt(entry, "ip");
  if (ip === void 0 || !isSecret(ip) || address !== scalarAt(entry, "host")?.text) return [];
  const message = `The ip of ${name} is a secret, so the node is contacted by its name`;
  const hint = "If DNS doesn't know the name, set the node's address in the settings.";
  return [{ code: "address_secret", severity: "warning", message, hint, location: ip.origin }];
}
export {
  emptySchematic,
  readTopfLayers
};
