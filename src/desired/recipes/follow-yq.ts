import { type Shell, type ShellResult, success } from "./follow-shell.ts";
import { dataListAt, dataTextAt, readData, valueAt } from "./read-data.ts";
import { type Trace, writtenRole } from "./trace.ts";

const queryParts = [
  /^(?:select\([^()]*\) *\| *)?/, // select(…) |
  /\(?(?<path>(?:\.[\w-]+|\.?\["[^"]+"\]|\."[^"]+")+)/, // (.a["b"]."c"
  /(?: *== *"(?<equals>[^"]*)")?\)?/, // == "x")
  /(?: *\/\/ *"(?<otherwise>[^"]*)")?/, // the default: // "y"
  /(?: *\| *select\(\.\))?$/, // | select(.)
];
const query = new RegExp(queryParts.map(({ source }) => source).join(""));

/**
 * Simulates a yq query that reads one value from one file. Returns undefined for any other query.
 *
 * The supported form is `select(…) | (.a.b == "c") // "d"`, in which everything except the path is optional.
 */
export function followYq(args: readonly string[], input: string, { trace, folder }: Shell): ShellResult | undefined {
  const [expression = "", fileName, secondFile] = args.filter(
    (arg) => !/^(e|eval|-[erN]*|--exit-status|--raw-output)$/.test(arg),
  );
  const { path, equals, otherwise } = query.exec(expression.trim())?.groups ?? {};
  const content = fileName === undefined ? input : trace.read(folder, fileName);
  const [layer, secondLayer] = trace.layers(content);
  if (path === undefined || layer === undefined) return undefined;
  if (secondFile || secondLayer || !trace.isFullySimulated(content)) return undefined;

  const role = path === ".machine.type" ? writtenRole(trace.texts.get(layer.file)) : undefined;
  const value = role ?? lookUp(layer.file, path, trace);
  if (value === undefined) return undefined;

  const result = equals === undefined ? value : String(trace.toPlainText(value) === equals);
  if (!/^(null|false)$/.test(trace.toPlainText(result) ?? "")) return success(result);

  // For null and false, yq prints the default if there is one. Otherwise, it fails if it was called with `-e`.
  const setsExitStatus = args.some((arg) => /^-(\w*e|-exit)/.test(arg));
  return { output: otherwise ?? result, ok: otherwise !== undefined || !setsExitStatus };
}

/** Returns a mark for the value at a yq path, `"null"` if the value is missing, or undefined if it is unknown. */
function lookUp(file: string, path: string, trace: Trace): string | undefined {
  const hasJinjaBlocks = trace.texts.get(file)?.includes("{%");
  const data = hasJinjaBlocks ? undefined : readData(trace.texts, file);
  const keys = [...path.matchAll(/"([^"]+)"|[\w-]+/g)].map(([bare, quoted]) => quoted ?? bare);
  const documentsWithKey = dataListAt(data).filter((document) => valueAt(document, ...keys) !== undefined);
  if (data === undefined || documentsWithKey.length > 1) return undefined;
  if (documentsWithKey.length === 0) return "null";

  const value = dataTextAt(documentsWithKey[0], ...keys);
  if (value === undefined || value.includes("{{")) return undefined;
  return trace.lookup(file, Array.isArray(data) ? [data.indexOf(documentsWithKey[0]), ...keys] : keys, value);
}
