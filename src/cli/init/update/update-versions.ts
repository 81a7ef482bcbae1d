import type { VersionSource } from "../../../desired/cluster/cluster.ts";
import type { RawCluster } from "../../../desired/cluster/settings-schema.ts";
import { readVersions } from "../../../desired/layouts/versions/read-versions.ts";
import { ignoreUserError } from "../../../shared/errors.ts";
import { proposeVersionsFor, type Survey } from "../propose-settings.ts";
import { findNamesake } from "./follow-move.ts";

/**
 * Updates a cluster that has only versions. A key that can be read stays, also after its file has moved.
 *
 * If its file is gone, such as tuppr's, or `init` had no talosconfig the first time, the rules of a first `init` apply.
 */
export async function updateVersions(name: string, clusters: Readonly<Record<string, RawCluster>>, survey: Survey) {
  const own = clusters[name] ?? {};
  const others = JSON.stringify({ ...clusters, [name]: undefined });
  const unclaimed = survey.paths.filter((path) => !others.includes(JSON.stringify(path)));

  const kept: Partial<Record<"talos" | "kubernetes", VersionSource | "unset">> = {};
  for (const product of ["talos", "kubernetes"] as const) {
    const source = own.versions?.[product];
    kept[product] = source === undefined ? "unset" : await followSource(source, unclaimed, survey);
  }

  const nodes = Object.entries(own.nodes ?? {}).flatMap(([node, entry]) =>
    entry?.role && entry.address ? { name: node, role: entry.role, address: entry.address } : [],
  );
  const isComplete = own.nodes !== undefined && kept.talos !== undefined && kept.kubernetes !== undefined;
  const places = Object.keys(clusters).map((cluster) => ({ name: cluster, folder: "" }));
  // Without nodes, nothing tells which of several clusters the talosconfig is for.
  const live = isComplete || (places.length > 1 && nodes.length === 0) ? undefined : await survey.readLive();
  const { proposal, newFile } = await proposeVersionsFor({ name, folder: "", nodes, live, kept }, places, survey);

  const { todo: asked, ...config } = own.config ?? {};
  const todo = [...((isComplete ? asked : proposal.config.todo) ?? [])];
  const found = proposal.nodes.map(({ name: node, role, address }) => [node, { role, address }]);
  const cluster = {
    ...own,
    versions: own.versions && proposal.versions,
    config: orNothing({ ...config, ...(todo.length > 0 && { todo }) }),
    nodes: own.nodes ?? orNothing(Object.fromEntries(found)),
  };
  return { cluster, newFile };
}

const orNothing = (settings: object) => (Object.keys(settings).length > 0 ? settings : undefined);

async function followSource(source: VersionSource, candidates: readonly string[], { workTree, context }: Survey) {
  const text = await workTree.read(source.file, context);
  if (text !== undefined) return text.includes(`${source.key}: TODO`) ? undefined : source;

  const moved = { ...source, file: findNamesake(source.file, candidates) ?? source.file };
  return (await readVersions({ talos: moved }, context).catch(ignoreUserError)) && moved;
}
