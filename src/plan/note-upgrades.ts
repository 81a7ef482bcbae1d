/** Compares the versions in changed files with the nodes' desired versions. Git doesn't show whether tuppr runs. */
import { ownerOf } from "../desired/cluster/neighbors.ts";
import type { DesiredNode } from "../desired/config/desired-node.ts";
import { findPrograms } from "../desired/layouts/programs/find-programs.ts";
import { findTupprFiles } from "../desired/layouts/programs/tuppr.ts";
import type { FileChange } from "../diff/files/compare-file.ts";
import { findNewVersions, type NewVersion } from "../diff/files/find-version-changes.ts";
import type { Note, Product } from "../shared/errors.ts";
import { parseTalosVersion } from "../talos/images/talos-version.ts";
import { kubernetesRange } from "../talos/releases.ts";
import { type BuiltCluster, findStrayVersions, listVersions, noteStrayVersion } from "./followed-versions.ts";

/** Notes the versions in tuppr's objects, and warns about new versions that won't be applied to the nodes. */
export async function noteUpgrades(changes: readonly FileChange[], built: BuiltCluster): Promise<readonly Note[]> {
  const strays = await Promise.all(changes.map((change) => findStrayVersions(change, built)));
  const warnings = await Promise.all(strays.flat().map((stray) => noteStrayVersion(stray, built)));
  const notes = [...changes.flatMap((change) => noteChangedTuppr(change, built)), ...warnings];

  const isTupprChanged = changes.some(({ head, base }) => (head ?? base)?.kind === "tuppr");
  return isTupprChanged ? notes : [...notes, ...(await noteUnchangedTuppr(built))];
}

function noteChangedTuppr({ head, base }: FileChange, built: BuiltCluster): readonly Note[] {
  if (head?.kind !== "tuppr") return [];

  const { path, text } = head;
  // Don't compare with our nodes if the file may belong to another cluster.
  const nodes = ownerOf(built.cluster, path) === "own" ? built.nodes : [];
  const versions = findNewVersions(path, base?.text ?? "", text);

  // Skip a new object that only specifies the nodes' current version, as most new objects do.
  const isWorthNoting = ({ product, from, to }: NewVersion) =>
    from || listVersions(product, nodes).some((one) => one !== to);
  return versions.filter(isWorthNoting).flatMap((version) => [noteTuppr(version), ...checkSupport(version, nodes)]);
}

/** Warns if the configs change to a version that differs from the version in tuppr's object. */
async function noteUnchangedTuppr({ cluster, files, nodes, diffs = [], signal }: BuiltCluster) {
  const changesVersionOf = (product: Product) =>
    diffs.some((diff) =>
      product === "Talos"
        ? "image" in diff && diff.image?.upgrade.startsWith("version")
        : "notes" in diff && diff.notes.some(({ code }) => code === "kubernetes_change"),
    );
  if (!changesVersionOf("Talos") && !changesVersionOf("Kubernetes")) return [];

  const { texts } = await findPrograms(files, signal);
  return findTupprFiles(texts)
    .filter((file) => ownerOf(cluster, file) === "own")
    .flatMap((file) => findNewVersions(file, "", texts.get(file) ?? ""))
    .filter(({ product }) => changesVersionOf(product))
    .flatMap((version) => compareWithTuppr(version, nodes));
}

function compareWithTuppr({ product, to, location }: NewVersion, nodes: readonly DesiredNode[]): readonly Note[] {
  const [desired] = listVersions(product, nodes);
  if (desired === undefined || desired === to) return [];

  const message = `tuppr's object specifies ${product} ${to}, and the configs have ${desired}`;
  const hint = "If you use tuppr, set the same version in both.";
  return [{ code: "version_differs", severity: "warning", message, hint, location }];
}

function noteTuppr({ product, to, location }: NewVersion): Note {
  return { code: "tuppr_version", severity: "info", message: `tuppr's object specifies ${product} ${to}`, location };
}

/** Warns if tuppr's new version is incompatible with the other product's version in the head's configs. */
function checkSupport({ product, to, location }: NewVersion, nodes: readonly DesiredNode[]): readonly Note[] {
  const [talos] = product === "Talos" ? [to] : listVersions("Talos", nodes);
  const [kubernetes] = product === "Talos" ? listVersions("Kubernetes", nodes) : [to];
  const range = kubernetesRange(`v${talos}`);
  const minor = parseTalosVersion(`v${kubernetes}`)?.minor;
  if (range === undefined || minor === undefined || (minor >= range.oldest && minor <= range.newest)) return [];

  const message = `Talos ${talos} supports Kubernetes 1.${range.oldest} to 1.${range.newest}, but not ${kubernetes}`;
  const hint = "Check which versions the nodes run, and upgrade in steps that both support.";
  return [{ code: "kubernetes_unsupported", severity: "warning", message, hint, location }];
}
