/** Converts single-document templates by replacing old v1alpha1 fields with separate config documents. */
import type { Cluster } from "../../../desired/cluster/cluster.ts";
import type { RepositoryFiles } from "../../../desired/cluster/repository-files.ts";
import { type Remarks, refusal } from "../../../desired/config/remarks.ts";
import type { Desired } from "../../../desired/layouts/desire-nodes.ts";
import { layoutOf } from "../../../desired/layouts/table.ts";
import { compareSettings } from "../../../diff/compare-forms.ts";
import { nameSetting } from "../../../diff/describe-forms.ts";
import { readInstallImage } from "../../../talos/images/read-install-image.ts";
import { hasFeature } from "../../../talos/releases.ts";
import { scalarsOf } from "../../../talos/tree/config-node.ts";
import { type Conversion, type Expectation, isError, renderAll, withWrites } from "../prove.ts";
import { moveLines } from "./move-lines.ts";
import { type Move, movesFor, usedFields } from "./moves.ts";

interface Templates {
  readonly files: RepositoryFiles;
  /** The files that only this cluster uses. */
  readonly paths: ReadonlySet<string>;
  readonly signal: AbortSignal;
}

/**
 * Moves a cluster's old fields to documents, in memory. A move that would change a node is skipped with a warning.
 * Files that `others` use stay as they are. Returns undefined if `remarks` has errors.
 */
export async function convertToDocuments(
  cluster: Cluster,
  others: readonly Cluster[],
  files: RepositoryFiles,
  remarks: Remarks,
  signal: AbortSignal,
): Promise<Conversion | undefined> {
  const baseLocation = { origin: { file: cluster.config.base } };
  if (layoutOf(cluster.config).isGenerated)
    throw refusal(
      baseLocation,
      `Cannot migrate ${cluster.name}: its base is generated`,
      "To keep its patches on Talos 1.14, see docs/guides/layouts.md#upgrade-to-talos-114.",
    );

  const rendered = await renderAll(cluster, files, signal);
  const otherClustersNodes = (await Promise.all(others.map((other) => renderAll(other, files, signal)))).flat();
  for (const node of [...rendered, ...otherClustersNodes])
    if (node.kind === "failed") remarks.addError(node.error, baseLocation);
  const built = rendered.flatMap((node) => (node.kind === "built" ? node.desired : []));
  for (const note of built.flatMap(({ notes }) => notes.filter(isError))) remarks.add(note);
  if (remarks.hasErrors) return undefined;

  const versions = built.flatMap(({ config }) => cluster.talosVersion ?? readInstallImage(config)?.tag ?? []);
  if (versions.length < built.length)
    throw refusal(baseLocation, "Cannot find the Talos version", "Set talosVersion in the settings.");

  const shared = filesOf(otherClustersNodes);
  const templates = { files, paths: new Set([...filesOf(rendered)].filter((path) => !shared.has(path))), signal };
  const expected = new Map(built.map(({ node, config }) => [node.name, { config, explained: [] }]));

  let conversion: Conversion = { cluster, writes: new Map(), expected, nextSteps: nextSteps(versions) };
  for (const move of movesFor(versions)) {
    const [firstUse] = built.flatMap(({ config }) => usedFields(config, move));
    if (firstUse === undefined) continue;
    const result = await tryMove(move, conversion, templates);
    if (typeof result !== "string") conversion = result;
    else remarks.warn("field_stays", firstUse.value, `${firstUse.field.from} isn't moved to ${move.kind}: ${result}`);
  }
  return conversion;
}

function filesOf(nodes: readonly Desired[]): ReadonlySet<string> {
  const documents = nodes.flatMap((node) => (node.kind === "built" ? node.desired.config.documents : []));
  return new Set(documents.flatMap(({ root }) => scalarsOf(root)).flatMap(({ origin }) => origin?.file ?? []));
}

/** Applies a move to all templates and verifies every node. Returns the reason as a string if the move is unsafe. */
async function tryMove(
  move: Move,
  conversion: Conversion,
  { files, paths, signal }: Templates,
): Promise<Conversion | string> {
  const writes = new Map(conversion.writes);
  for (const path of paths) {
    const source = writes.get(path) ?? (await files.read(path, { signal })) ?? "";
    const text = moveLines(source, move);
    if (text !== source) writes.set(path, text);
  }

  const expected = new Map<string, Expectation>();
  for (const after of await renderAll(conversion.cluster, withWrites(files, writes), signal)) {
    const before = conversion.expected.get(after.name);
    if (before === undefined || after.kind === "failed" || usedFields(after.desired.config, move).length > 0)
      return "its lines can't be moved as they are written";

    const [difference] = compareSettings(after.desired.config, before.config);
    if (difference !== undefined) return `that would change ${nameSetting(difference)}`;
    const error = after.desired.notes.find(isError);
    if (error !== undefined) return error.message;

    const moved = usedFields(before.config, move)
      .map(({ field }) => field.from)
      .join(", ");
    expected.set(after.name, {
      config: before.config,
      explained: before.explained.concat(moved ? `${move.kind} replaces ${moved}` : []),
    });
  }
  return { ...conversion, writes, expected };
}

function nextSteps(versions: readonly string[]): readonly string[] {
  const steps = ["Review the files, then run talos-chatops sync."];
  if (!versions.every((version) => hasFeature(version, "kubernetes-documents"))) {
    steps.push("After the upgrade to Talos 1.14, run migrate again. That version supports more document types.");
  }
  return steps;
}
