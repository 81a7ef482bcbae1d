/** Reads talconfig.yaml with its variables. Nothing is decrypted. */

import { posix } from "node:path";
import { withUnixLineEnds } from "../../../shared/decode-text.ts";
import { parseBoolean } from "../../../talos/fields/parse-scalar.ts";
import {
  type ConfigNode,
  mapChildren,
  mapScalars,
  nodeAt,
  type ScalarNode,
  scalarAt,
  withText,
} from "../../../talos/tree/config-node.ts";
import { goScalar } from "../../../talos/tree/go-scalar.ts";
import { parseYaml } from "../../../talos/tree/parse-yaml.ts";
import type { RepositoryFiles } from "../../cluster/repository-files.ts";
import type { RenderContext } from "../../config/open-render-context.ts";
import { type RemarkLocation, type Remarks, refusal } from "../../config/remarks.ts";
import { readRequired } from "../../sops/read-with-references.ts";
import { parseSopsFile, type SopsFile, sopsVersionOf, withReferences } from "../../sops/sops-file.ts";
import { print } from "../../templates/go/values.ts";
import { dropIgnored } from "./drop-ignored.ts";
import { findBeside } from "./talenv.ts";
import { hasMark, mark, type TalhelperEnvironment, Variables } from "./variables.ts";

export interface TalhelperPaths {
  readonly file: string;
  /** The env files to read. Default: the talenv files next to `file`. */
  readonly envFiles: readonly string[] | undefined;
  readonly secretFile: string | undefined;
}

interface ReadContext
  extends Pick<
    RenderContext,
    "files" | "signal" | "factory" | "allowsPlaceholders" | "runningVersion" | "assumedVersion"
  > {
  readonly shell: TalhelperEnvironment;
  readonly remarks: Remarks;
  /** The Talos version to use if the talconfig has no `talosVersion`. */
  readonly defaultVersion?: string;
}

/**
 * A parsed talconfig, with the state that is collected while configs are built.
 *
 * A mark is a token with a variable's name, which is filled in after merging (see variables.ts).
 */
export interface Talconfig extends ReadContext {
  readonly file: string;
  readonly folder: string;
  /** The talconfig with values for plain variables and marks for secret variables. Patches are left as written. */
  readonly root: ConfigNode;
  /** The talconfig before variables are substituted. */
  readonly written: ConfigNode;
  /** The path of the secrets bundle. The file may be missing. */
  readonly bundleFile: string;
  readonly variables: Variables;
  /** The encrypted files that were read so far, by path. */
  readonly encryptedFiles: Map<string, SopsFile>;
  /** The plain files that were read so far. */
  readonly plainFiles: Set<string>;
  /** The templates rendered so far that do more than print a value. A migration to topf warns about each of them. */
  readonly computedTemplates: RemarkLocation[];
}

/** Reads a talconfig and its env files, substitutes the variables, and finds the secrets bundle. */
export async function readTalconfig(
  { file, envFiles, secretFile }: TalhelperPaths,
  context: ReadContext,
): Promise<Talconfig> {
  const { files, shell, remarks } = context;
  const folder = posix.dirname(file);
  const variables = new Variables(folder, shell, remarks);
  const encrypted = new Map<string, SopsFile>();
  const plain = new Set<string>();

  const source = parseSopsFile(await readTalhelperFile(file, files), file, { isSource: true });
  const written = markEncrypted(source, variables);
  if (source.metadata) encrypted.set(file, source);
  else plain.add(file);

  for (const path of envFiles ?? (await findBeside(file, "talenv", files))) {
    const text = await readTalhelperFile(path, files);
    if (isEncrypted(text)) {
      const sops = parseSopsFile(text, path);
      encrypted.set(path, sops);
      variables.readEncrypted(sops);
    } else {
      plain.add(path);
      variables.readPlain(path, text);
    }
  }

  const root = dropIgnored(substitute(written, variables, file), remarks);
  const found = secretFile ?? (await findBeside(file, "talsecret", files)).at(-1);
  const bundleFile = found ?? posix.join(folder, "talsecret.sops.yaml");
  return {
    ...context,
    file,
    folder,
    root,
    written,
    bundleFile,
    variables,
    encryptedFiles: encrypted,
    plainFiles: plain,
    computedTemplates: [],
  };
}

/** Registers each encrypted value in the talconfig as a secret variable, and replaces the value with its mark. */
function markEncrypted(source: SopsFile, variables: Variables): ConfigNode {
  const { file, metadata } = source;
  const [root] = withReferences(source);
  if (root?.kind !== "map")
    throw refusal({ origin: { file } }, `${file} isn't a YAML map`, "Start it with clusterName.");
  if (metadata === undefined) return root;

  return mapScalars(root, (node, path) => {
    if (!node.text.startsWith("ref+sops://")) return node;
    const name = `/${path.join("/")}`;
    variables.byName.set(name, {
      kind: "secret",
      text: node.text,
      origin: node.origin,
      version: sopsVersionOf(node),
    });
    return withText(node, mark(name));
  });
}

/** Checks whether a file's text is encrypted with SOPS. */
export const isEncrypted = (text: string): boolean =>
  text.includes("ENC[AES256_GCM,") && /^[ \t]*"?sops["_:]/m.test(text);

/** Reads a file that must exist, with Unix line endings. */
export async function readTalhelperFile(file: string, files: RepositoryFiles): Promise<string> {
  return withUnixLineEnds(await readRequired(file, files));
}

/** Substitutes the variables in keys and values. Skips `patches`, which `readPatch` substitutes as YAML text. */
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
  if (text === node.text) return normalizeScalar(node);
  // Without quotes, a variable can be a number or a list.
  const parsed = node.quoted ? undefined : parseYaml(text, { file, origins: [node.origin] })[0];
  return normalizeScalar(parsed ?? withText(node, text));
}

/** Normalizes a scalar as talhelper does by decoding and re-encoding the file. For example, `1.10` becomes `1.1`. */
function normalizeScalar(node: ConfigNode): ConfigNode {
  const fileMode = /^0o[0-7]{3}$/;
  if (node.kind !== "scalar" || fileMode.test(node.text)) return node;
  const value = goScalar(node);
  return value === null || typeof value === "string" ? node : { ...node, value, text: print(value) };
}

/**
 * Reads a value that rendering needs. Refuses one with an encrypted or unset variable.
 *
 * Pass the talconfig if a placeholder is good enough for an offline diff.
 */
export function talconfigPlainAt(
  map: ConfigNode | undefined,
  key: string,
  { allowsPlaceholders }: Pick<Talconfig, "allowsPlaceholders"> = {},
): ScalarNode | undefined {
  const node = scalarAt(map, key);
  if (node === undefined || !hasMark(node.text) || allowsPlaceholders) return node;
  throw refusal(node, `${key} needs a variable that is encrypted or not set`, "Set the variable in talenv.yaml.");
}

/** Reads a boolean, or returns `fallback` if the key is missing. Refuses any other value. */
export function flagAt(map: ConfigNode | undefined, key: string, fallback = false): boolean {
  const node = talconfigPlainAt(map, key);
  const value = node === undefined ? fallback : parseBoolean(node.text);
  if (value !== undefined) return value;
  throw refusal(node ?? {}, `${key} isn't a boolean`, "Write true or false.");
}

/** Reads a list's non-null items. Returns no items if the key is missing, and throws if the value isn't a list. */
export function talconfigItemsAt(map: ConfigNode | undefined, key: string): readonly ConfigNode[] {
  const list = nodeAt(map, key);
  if (list === undefined) return [];
  if (list.kind !== "list") throw refusal(list, `${key} isn't a list`, "Write one entry per line.");
  return list.items.filter((item) => item.kind !== "scalar" || item.value !== null);
}

/** Returns a map's entries as an object, or an empty object if the value isn't a map. */
export const entriesOf = (map: ConfigNode | undefined) => Object.fromEntries(map?.kind === "map" ? map.entries : []);
