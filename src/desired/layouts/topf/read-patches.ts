/** Finds and reads a node's patches in topf's order: all, its role, its classes, the node itself. */
import { posix } from "node:path";
import type { ConfigPatch } from "../../../talos/merge/config-patch.ts";
import { readPatchDocument } from "../../../talos/merge/read-patch-document.ts";
import { type ConfigNode, isNull, mapChildren, type ScalarNode } from "../../../talos/tree/config-node.ts";
import type { ParseOptions } from "../../../talos/tree/parse-yaml.ts";
import { adaptReferences } from "../../sops/adapt-references.ts";
import { readWithReferences } from "../../sops/read-with-references.ts";
import { compareBytes, print } from "../../templates/go/values.ts";
import { parsePrinted } from "./parse-printed.ts";
import { topfScalar } from "./template-data.ts";
import { listAt, pathOf, plainAt, requiredAt, type TopfFile, topfError } from "./topf-file.ts";

export type RenderPatch = (file: string) => Promise<{ readonly text: string } & Pick<ParseOptions, "origins">>;

/** Reads a node's patches in topf's order, and renders those that end in `.tpl`. */
export async function readPatches(
  topf: TopfFile,
  node: ConfigNode,
  render: RenderPatch,
): Promise<readonly ConfigPatch[]> {
  const files = await findPatchFiles(topf, node);
  // Prefetch the files in parallel. The loop then reports the first problem in patch order.
  await Promise.allSettled(files.map((file) => topf.files.read(file)));

  const patches: ConfigPatch[] = [];
  for (const file of files) {
    const documents = file.endsWith(".tpl")
      ? await readTemplate(file, topf, render)
      : await readWithReferences(file, topf);
    patches.push(...documents.filter((document) => !isNull(document)).map((document) => toPatch(document, file)));
  }
  return patches;
}

async function findPatchFiles(topf: TopfFile, node: ConfigNode): Promise<readonly string[]> {
  const setting = plainAt(topf.root, "patchesDir");
  const root = pathOf(topf, setting ?? { text: "." });
  const paths = await topf.files.list(root, { links: true });
  if (setting && paths.length === 0) throw topfError(setting, `there is no folder ${root}`, "Correct patchesDir.");
  const below = (folder: string) => filesBelow(posix.join(root, folder, "/"), paths);

  const classes = listAt(node, "classes").flatMap((name) => {
    const files = name.kind === "scalar" ? below(`class/${name.text}`) : [];
    if (files.length > 0) return files;
    throw topfError(name, "a class has no folder", `Add it to ${posix.join(root, "class")}/, or correct its name.`);
  });

  return [
    ...below("all"),
    ...below(requiredAt(node, "role").text),
    ...classes,
    ...below(`node/${requiredAt(node, "host").text}`),
  ].filter((path) => /\.ya?ml/.test(posix.basename(path)));
}

function filesBelow(folder: string, paths: readonly string[]): readonly string[] {
  // `files.list` marks symbolic links and submodules with a final slash.
  const link = paths.find((path) => path.endsWith("/") && (path.startsWith(folder) || folder.startsWith(path)));
  if (link !== undefined) {
    const hint = "Replace it with regular files. To share patches between nodes, use classes.";
    throw topfError({ origin: { file: link.slice(0, -1) } }, "it is a symbolic link or a submodule", hint);
  }

  // topf sorts each folder separately, so a/z.yaml comes before a.yaml.
  const walkOrder = (path: string) => path.replaceAll("/", "\0");
  return paths.filter((path) => path.startsWith(folder)).sort((a, b) => compareBytes(walkOrder(a), walkOrder(b)));
}

async function readTemplate(file: string, topf: TopfFile, render: RenderPatch): Promise<readonly ConfigNode[]> {
  const { text, ...lines } = await render(file);
  if (/^sops:/m.test(text))
    throw topfError({ origin: { file } }, "a template can't be encrypted", `Move its secrets to data in ${topf.file}.`);
  return adaptReferences(parsePrinted(text, { file, ...lines }), topf);
}

/** Turns one document into a strategic patch of its own. */
function toPatch(document: ConfigNode, file: string): ConfigPatch {
  const root = normalize(document, "");
  if (root.kind === "map") return { kind: "strategic", file, documents: readPatchDocument(root, file) };
  throw topfError(root, "a patch must be a map", "Write it as a strategic merge patch. topf has no JSON patches.");
}

/**
 * Normalizes a patch as topf does by decoding and re-encoding it.
 *
 * `1.10` becomes `1.1`, and the keys next to `$patch` are sorted, so a deletion selects by the alphabetically first
 * key.
 */
function normalize(node: ConfigNode, key: string | number): ConfigNode {
  if (node.kind === "scalar") {
    const isFileMode = key === "permissions" && /^0o[0-7]{3}$/.test(node.text);
    return isFileMode ? node : normalizeScalar(node);
  }
  if (node.kind === "list" || !node.entries.has("$patch")) return mapChildren(node, normalize);

  const sorted = [...node.entries].sort(([a], [b]) => compareBytes(a, b));
  return mapChildren({ ...node, entries: new Map(sorted) }, normalize);
}

function normalizeScalar(node: ScalarNode): ScalarNode {
  const value = topfScalar(node);
  if (value === null || typeof value === "string") return node;
  return { ...node, value: typeof value === "bigint" ? Number(value) : value, text: print(value) };
}
