import type { VersionSource } from "../../../desired/cluster/cluster.ts";
import type { RawCluster } from "../../../desired/cluster/settings-schema.ts";
import { proposeVersionsFor, type Survey } from "../propose-settings.ts";
import { isWrittenByInit } from "../versions-file.ts";

/**
 * Updates the settings of a versions-only cluster, and keeps the version sources that the user has chosen.
 *
 * If a source's file is missing (such as a deleted tuppr manifest) or still contains our TODO, the running version is
 * written to our own versions file.
 */
export async function updateVersions(name: string, clusters: Readonly<Record<string, RawCluster>>, survey: Survey) {
  const own = clusters[name] ?? {};

  // "unset" leaves a version unmanaged. Undefined asks `proposeVersionsFor` for a new source.
  const kept: Partial<Record<"talos" | "kubernetes", VersionSource | "unset">> = {};
  for (const product of ["talos", "kubernetes"] as const) {
    const source = own.versions?.[product];
    kept[product] = source === undefined ? "unset" : await keepSource(source, survey);
  }

  const nodes = Object.entries(own.nodes ?? {}).flatMap(([node, entry]) =>
    entry?.role && entry.address ? { name: node, role: entry.role, address: entry.address } : [],
  );
  const isComplete = own.nodes !== undefined && kept.talos !== undefined && kept.kubernetes !== undefined;
  const places = Object.keys(clusters).map((cluster) => ({ name: cluster, folder: "" }));
  // Without node addresses, we can't tell which of several clusters the talosconfig is for.
  const canIdentifyCluster = places.length <= 1 || nodes.length > 0;
  const live = !isComplete && canIdentifyCluster ? await survey.readLive() : undefined;
  const { proposal, newFile } = await proposeVersionsFor({ name, folder: "", nodes, live, kept }, places, survey);

  const { todo: existingTodo, ...config } = own.config ?? {};
  const todo = [...((isComplete ? existingTodo : proposal.config.todo) ?? [])];
  const proposedNodes = proposal.nodes.map(({ name: node, role, address }) => [node, { role, address }]);
  const cluster = {
    ...own,
    versions: own.versions && proposal.versions,
    config: undefinedIfEmpty({ ...config, ...(todo.length > 0 && { todo }) }),
    nodes: own.nodes ?? undefinedIfEmpty(Object.fromEntries(proposedNodes)),
  };
  return { cluster, newFile };
}

const undefinedIfEmpty = (settings: object) => (Object.keys(settings).length > 0 ? settings : undefined);

async function keepSource(source: VersionSource, { workTree, context }: Survey) {
  const text = await workTree.read(source.file, context);
  const needsNewSource = text === undefined || (isWrittenByInit(text) && text.includes(`${source.key}: TODO`));
  return needsNewSource ? undefined : source;
}
