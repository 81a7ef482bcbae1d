import { Document, isNode } from "yaml";
import * as z from "zod/mini";
import { UserError } from "../../shared/errors.ts";
import { movedFileHint } from "../../shared/init-hints.ts";
import { findInvisible } from "../../talos/tree/find-invisible.ts";
import { parseWithMergeKeys } from "../../talos/tree/parse-documents.ts";
import { describeYamlProblem } from "../../talos/tree/yaml-problem.ts";
import type { NodeEntry } from "../cluster/cluster.ts";
import type { RepositoryFiles } from "../cluster/repository-files.ts";
import type { DiscoveredNodes } from "./layout.ts";

const maxNodes = 1000;

/** Describes how to read the `nodes` list in topf.yaml or talconfig.yaml. */
export interface NodeList<Item> {
  readonly layout: "topf" | "talhelper";
  readonly file: string;
  readonly schema: z.ZodMiniType<{ readonly nodes: readonly Item[] }>;
  toEntries(item: Item, index: number): readonly NodeEntry[];
}

/** Reads the nodes listed in a file. If the file is missing or invalid, returns a `problem` and no nodes. */
export async function readNodeList<Item>(
  list: NodeList<Item>,
  files: RepositoryFiles,
  options: { readonly signal?: AbortSignal },
): Promise<DiscoveredNodes> {
  const nodes = await readEntries(list, files, options);
  return nodes instanceof UserError ? { nodes: [], ambiguous: [], problem: nodes } : { nodes, ambiguous: [] };
}

async function readEntries<Item>(
  { layout, file, schema, toEntries }: NodeList<Item>,
  files: RepositoryFiles,
  options: { readonly signal?: AbortSignal },
): Promise<readonly NodeEntry[] | UserError> {
  const text = await files.read(file, options);
  // SOPS turns a comment in a list into an item.
  const source = text?.replace(/^ *- ENC\[.*,type:comment\]$/gm, "") ?? "";
  const { documents, lineCounter } = parseWithMergeKeys(source);
  const invalid = (
    reason: string,
    offset = 0,
    hint = `Fix the file. See docs/guides/layouts.md for help with ${layout}.`,
  ) =>
    new UserError(`Cannot read the nodes in ${file}: ${reason}`, {
      code: "config_invalid",
      hint,
      location: { file, line: lineCounter.linePos(offset).line },
    });

  if (text === undefined)
    return new UserError(`Cannot find ${file}`, {
      code: "file_missing",
      hint: `Check config.${layout} in the settings. ${movedFileHint}`,
    });

  const invisible = findInvisible(source);
  if (invisible) return invalid(invisible.reason, invisible.offset, invisible.hint);

  const [document = new Document()] = documents;
  const [error] = document.errors;
  if (error) return invalid(describeYamlProblem(error.code), error.pos[0]);

  const offsetOf = (path: readonly PropertyKey[]) =>
    [path, path.slice(0, -1)].map((steps) => document.getIn(steps, true)).find(isNode)?.range?.[0];

  let data: unknown;
  try {
    data = document.toJS({ maxAliasCount: 1000 });
  } catch {
    return invalid("an alias can't be resolved");
  }

  const result = z.safeParse(schema, data);
  const [issue] = result.error?.issues ?? [];
  if (issue) return invalid(`${issue.path.join(".") || "it"} ${issue.message}`, offsetOf(issue.path));

  const nodes = new Map<string, NodeEntry>();
  for (const [index, item] of result.data?.nodes.entries() ?? []) {
    for (const entry of toEntries(item, index)) {
      if (nodes.has(entry.name)) return invalid("two nodes have the same host", offsetOf(["nodes", index]));
      nodes.set(entry.name, entry);
    }
  }
  return nodes.size > maxNodes ? invalid(`nodes must list at most ${maxNodes} nodes`) : [...nodes.values()];
}
