/** Reads talconfig.yaml with its variables and its secrets bundle. Nothing is decrypted. */
import { posix } from "node:path";
import type { RepositoryFiles } from "../../cluster/repository-files.ts";
import { checkSource } from "../../migrate/talhelper/check-reencoding.ts";
import { Comments } from "../../migrate/talhelper/comments.ts";
import { print } from "../../templates/go/values.ts";
import { parseBoolean } from "../fields/parse-scalar.ts";
import { type Remarks, refusal } from "../remarks.ts";
import { readRequired } from "../sops/read-with-references.ts";
import { parseSopsFile, type SopsFile } from "../sops/sops-file.ts";
import { type ConfigNode, mapChildren, nodeAt, type ScalarNode, scalarAt, withText } from "../tree/config-node.ts";
import { goScalar } from "../tree/go-scalar.ts";
import { parseYaml } from "../tree/parse-yaml.ts";
import { dropIgnored } from "./drop-ignored.ts";
import { hasMark, Variables } from "./variables.ts";

export interface TalhelperPaths {
  readonly file: string;
  readonly envFiles: readonly string[];
  readonly secretFile: string | undefined;
}

export interface Talconfig {
  readonly file: string;
  readonly folder: string;
  readonly files: RepositoryFiles;
  /** Plain variables have their values, and secret ones are marks. Patches are as written. */
  readonly root: ConfigNode;
  readonly written: ConfigNode;
  readonly bundleFile: string;
  /** Env files and patches, by path. */
  readonly encrypted: Map<string, SopsFile>;
  /** Plain files whose content goes into the new files. */
  readonly copied: Set<string>;
  readonly variables: Variables;
  readonly comments: Comments;
  readonly remarks: Remarks;
}

/** Reads a talconfig and its env files, substitutes the variables, and finds the secrets bundle. */
export async function readTalconfig(
  { file, envFiles, secretFile }: TalhelperPaths,
  files: RepositoryFiles,
  remarks: Remarks,
): Promise<Talconfig> {
  const folder = posix.dirname(file);
  const variables = new Variables(folder, remarks);
  const comments = new Comments();
  const encrypted = new Map<string, SopsFile>();

  const source = await readTalhelperFile(file, files);
  const [written] = parseYaml(source, { file });
  if (written?.kind !== "map" || isEncrypted(source))
    throw refusal({ origin: { file } }, `${file} isn't a plain YAML map`, "Keep secrets in talenv.sops.yaml.");
  comments.read(file, source);
  checkSource(source, file, remarks);

  const copied = new Set([file]);
  const envPaths = envFiles.length > 0 ? envFiles : await findDefaults(folder, "talenv", files);
  for (const path of envPaths) {
    const text = await readTalhelperFile(path, files);
    if (isEncrypted(text)) {
      const sops = parseSopsFile(text, path);
      encrypted.set(path, sops);
      variables.readEncrypted(sops);
    } else {
      copied.add(path);
      comments.read(path, text);
      variables.readPlain(path, text);
    }
  }

  const root = dropIgnored(substitute(written, variables, file), remarks);
  const bundleFile = secretFile ?? (await findDefaults(folder, "talsecret", files)).at(-1);
  if (bundleFile !== undefined)
    return { file, folder, files, root, written, bundleFile, encrypted, copied, variables, comments, remarks };

  const hint = "Add the cluster's talsecret.sops.yaml next to this file, or pass its path with --secret-file.";
  throw refusal(written, "Cannot find the secrets bundle", hint);
}

/** Checks whether a file's text is encrypted with SOPS. */
export const isEncrypted = (text: string): boolean => text.includes("ENC[AES256_GCM,") && /^\s*"?sops["_:]/m.test(text);

/** Reads a file that must exist, with Unix line endings. */
export async function readTalhelperFile(file: string, files: RepositoryFiles): Promise<string> {
  return (await readRequired(file, files)).replaceAll("\r\n", "\n");
}

async function findDefaults(folder: string, name: string, files: RepositoryFiles): Promise<readonly string[]> {
  const paths = ["yaml", "sops.yaml", "yml", "sops.yml"].map((ending) => posix.join(folder, `${name}.${ending}`));
  const texts = await Promise.all(paths.map((path) => files.read(path)));
  return paths.filter((_, index) => texts[index] !== undefined);
}

function substitute(node: ConfigNode, variables: Variables, file: string): ConfigNode {
  const expand = (text: string) => variables.withPlainValues(variables.markText(text, node.origin ?? { file }));
  if (node.kind === "list") return mapChildren(node, (item) => substitute(item, variables, file));
  if (node.kind === "map") {
    const entries = [...node.entries].map(
      ([key, child]) => [expand(key), key === "patches" ? child : substitute(child, variables, file)] as const,
    );
    return { ...node, entries: new Map(entries) };
  }

  const text = expand(node.text);
  if (text === node.text) return respell(node);
  // Without quotes, a variable can be a number or a list.
  const parsed = node.quoted ? undefined : parseYaml(text, { file, origins: [node.origin] })[0];
  return respell(parsed ?? withText(node, text));
}

/** Spells a scalar as talhelper does. It decodes and encodes the file, so `1.10` becomes `1.1`. */
function respell(node: ConfigNode): ConfigNode {
  if (node.kind !== "scalar" || /^0o[0-7]{3}$/.test(node.text)) return node;
  const value = goScalar(node);
  return value === null || typeof value === "string" ? node : { ...node, value, text: print(value) };
}

/** Reads a value that decides what is written. Refuses one that needs an encrypted or unset variable. */
export function talconfigPlainAt(map: ConfigNode | undefined, key: string): ScalarNode | undefined {
  const node = scalarAt(map, key);
  if (node === undefined || !hasMark(node.text)) return node;
  throw refusal(node, `${key} needs a variable that is encrypted or not set`, "Set the variable in talenv.yaml.");
}

/** Reads a boolean, or returns `fallback` if the key is missing. Refuses any other value. */
export function flagAt(map: ConfigNode | undefined, key: string, fallback = false): boolean {
  const node = talconfigPlainAt(map, key);
  const value = node === undefined ? fallback : parseBoolean(node.text);
  if (value !== undefined) return value;
  throw refusal(node ?? {}, `${key} isn't a boolean`, "Write true or false.");
}

/** Reads a list's items, without nulls. A missing key gives none, and any other value is refused. */
export function talconfigItemsAt(map: ConfigNode | undefined, key: string): readonly ConfigNode[] {
  const list = nodeAt(map, key);
  if (list === undefined) return [];
  if (list.kind !== "list") throw refusal(list, `${key} isn't a list`, "Write one entry per line.");
  return list.items.filter((item) => item.kind !== "scalar" || item.value !== null);
}

/** Returns a map's entries as an object. Anything else gives an empty one. */
export const entriesOf = (map: ConfigNode | undefined) => Object.fromEntries(map?.kind === "map" ? map.entries : []);
