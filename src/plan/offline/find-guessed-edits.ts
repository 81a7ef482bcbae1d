import type { Cluster } from "../../desired/cluster/cluster.ts";
import { layerPath } from "../../desired/cluster/node-sources.ts";
import type { Revisions } from "../../desired/cluster/repository-files.ts";
import { goEnvironment } from "../../desired/templates/go/outline-go.ts";
import type { Outline, Slot } from "../../shared/template-outline.ts";
import { listUnknownNames } from "./note-gaps.ts";
import { readOutlines } from "./read-outlines.ts";

/** Checks whether a guess may hide an edit of a file. A path is undefined if that revision lacks the file. */
type HasGuessedEdit = (headPath: string | undefined, basePath: string | undefined) => boolean;

interface Build {
  /** The cluster in both revisions, because an edit can remove the last use of an unknown variable. */
  readonly clusters: readonly Cluster[];
  /** The files that were read to build the nodes. */
  readonly read: ReadonlySet<string>;
  readonly signal: AbortSignal;
}

interface Guesses {
  readonly all: readonly Slot[];
  /** The guesses that a config shows by name if they are printed. */
  readonly placeholders: ReadonlySet<Slot>;
}

/** `from` affects `to`. Each is a slot or a statement. */
interface Edge {
  readonly from: Slot;
  readonly to: Slot;
}

/**
 * Finds the edits that the node diffs may miss, because rendering had to guess a value that isn't in Git.
 *
 * A statement is uncertain if it depends on a guess, or if such a statement depends on it. For example, both statements
 * in `{% set big = 10 %}{{ big if ENV.BIG else 20 }}` are uncertain, but the text around them isn't. Variables are
 * matched by name regardless of scope, which at worst shows a file's diff unnecessarily.
 */
export async function findGuessedEdits(
  revisions: Revisions,
  { clusters, read, signal }: Build,
): Promise<HasGuessedEdit> {
  const guesses = listGuesses(clusters);
  if (guesses.all.length === 0) return () => false;

  const envFiles = new Set(clusters.flatMap(({ config }) => config.envFiles ?? []));
  const definitionFiles = new Set(clusters.flatMap(listDefinitionFiles));
  const options = { read, envFiles, definitionFiles, signal };

  const inHead = serializeUncertain(await readOutlines(revisions.head, options), guesses);
  const inBase = serializeUncertain(await readOutlines(revisions.base, options), guesses);
  return (headPath, basePath) => inHead(headPath) !== inBase(basePath);
}

function listGuesses(clusters: readonly Cluster[]): Guesses {
  // A computed lookup such as `ENV[name]` reads `ENV` as a whole.
  const slotsOf = (name: string) => [name, `ENV.${name}`, "ENV"];
  const unset = clusters.flatMap(({ detected }) => detected?.unset ?? []).flatMap(slotsOf);
  const placeholders = new Set(clusters.flatMap(listUnknownNames).flatMap(slotsOf));
  // Without settings, every environment variable in a Go template is assumed to be set.
  if (clusters.some(({ detected }) => detected)) placeholders.add(goEnvironment);
  return { all: [...unset, ...placeholders], placeholders };
}

function listDefinitionFiles({ nodes, config: { definitionFiles = [], roleNames } }: Cluster): readonly string[] {
  const roles = ["controlplane", "worker"] as const;
  const candidates = nodes.flatMap(({ name, fileName }) => roles.map((role) => ({ name: fileName ?? name, role })));
  return candidates.flatMap((node) => definitionFiles.map((path) => layerPath(path, node, roleNames)));
}

/** Returns a function that serializes a file's uncertain statements and how they are nested. */
function serializeUncertain(outlines: ReadonlyMap<string, Outline>, { all, placeholders }: Guesses) {
  const edges = [...outlines].flatMap(([path, outline]) => listEdges(path, outline, placeholders));
  const reversed = edges.map(({ from, to }) => ({ from: to, to: from }));
  const uncertain = findReachable(findReachable(all, edges), reversed);

  return (path = "") => {
    const statements = (outlines.get(path) ?? []).filter((statement) => uncertain.has(statement));
    const indexes = new Map(statements.map((statement, index) => [statement, index]));
    return JSON.stringify(
      statements.map(({ syntax, parent, isInElse }) => [syntax, parent && indexes.get(parent), isInElse]),
    );
  };
}

function listEdges(path: string, outline: Outline, placeholders: Guesses["placeholders"]): readonly Edge[] {
  const file = `file ${path}`;
  return outline.flatMap((statement) => {
    const { reads, writes, parent = file, prints, includes } = statement;
    // Printing a placeholder selects nothing, and the node diffs show it.
    const inputs = prints !== undefined && placeholders.has(prints) ? [parent] : [parent, ...reads];
    const outputs = includes === undefined ? writes : [...writes, `file ${includes}`];
    return [...inputs.map((from) => ({ from, to: statement })), ...outputs.map((to) => ({ from: statement, to }))];
  });
}

/** Follows each edge at most once, so that a fork's template can't cause more than linear work. */
function findReachable(starts: Iterable<Slot>, edges: readonly Edge[]): ReadonlySet<Slot> {
  const outgoing = Map.groupBy(edges, ({ from }) => from);
  const reached = new Set(starts);
  for (const slot of reached) {
    for (const { to } of outgoing.get(slot) ?? []) reached.add(to);
  }
  return reached;
}
