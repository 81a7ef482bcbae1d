/** Verifies a conversion by rendering the converted files and comparing each node's config with the original. */
import type { Cluster } from "../../desired/cluster/cluster.ts";
import type { RepositoryFiles } from "../../desired/cluster/repository-files.ts";
import { openRenderContext } from "../../desired/config/open-render-context.ts";
import { type Remarks, refusal } from "../../desired/config/remarks.ts";
import { desireNodes } from "../../desired/layouts/desire-nodes.ts";
import { identifyNodes } from "../../desired/layouts/identify-nodes.ts";
import { configuredSchemes } from "../../desired/secrets/configured-schemes.ts";
import { compareConfigs } from "../../diff/compare-configs.ts";
import { compareSettings } from "../../diff/compare-forms.ts";
import type { Note } from "../../shared/errors.ts";
import { firstWith } from "../../talos/releases.ts";
import { formatPath, mapScalars, withText } from "../../talos/tree/config-node.ts";
import { documentId, formatDocumentId, type MachineConfig } from "../../talos/tree/machine-config.ts";
import { validateConfig } from "../../talos/validation/validate-config.ts";

export interface Conversion {
  /** The new text of each file, by path. */
  readonly writes: ReadonlyMap<string, string>;
  readonly cluster: Cluster;
  /** The config that each node must still render to, by node name. */
  readonly expected: ReadonlyMap<string, Expectation>;
  readonly nextSteps: readonly string[];
}

export interface Expectation {
  readonly config: MachineConfig;
  /** Descriptions of the intended differences, which don't affect the node. */
  readonly explained: readonly string[];
}

export interface NodeProof {
  readonly name: string;
  readonly result: "identical" | "equivalent" | "different" | "invalid";
  readonly explained: readonly string[];
  /** Talos 1.14 accepts the config. */
  readonly accepted: boolean;
}

/** Returns a view of the files as they would be after the writes. */
export function withWrites(files: RepositoryFiles, writes: Conversion["writes"]): RepositoryFiles {
  const below = (folder: string) => [...writes.keys()].filter((path) => folder === "" || path.startsWith(`${folder}/`));
  return {
    revision: files.revision,
    read: async (path, options) => writes.get(path) ?? files.read(path, options),
    list: async (folder, options) => [...new Set([...(await files.list(folder, options)), ...below(folder)])].sort(),
  };
}

/** Renders every node of a cluster, without resolving secret references. */
export async function renderAll(cluster: Cluster, files: RepositoryFiles, signal: AbortSignal) {
  const context = await openRenderContext(files, { signal });
  return desireNodes(cluster, await identifyNodes(cluster, context), context, { concurrency: 4 });
}

/** Checks that each converted config is equivalent to the expected config. Reports problems to `remarks`. */
export async function prove(
  { writes, cluster, expected }: Conversion,
  files: RepositoryFiles,
  remarks: Remarks,
  signal: AbortSignal,
): Promise<readonly NodeProof[]> {
  const rendered = await renderAll(cluster, withWrites(files, writes), signal);

  const proofs: NodeProof[] = [];
  for (const name of new Set([...expected.keys(), ...rendered.map((node) => node.name)])) {
    const before = expected.get(name);
    const after = rendered.find((node) => node.name === name);
    if (before === undefined || after?.kind !== "built") {
      const unmatched = refusal(
        {},
        `The node ${name} is only in the old files, or only in the new files`,
        "List the same nodes in both.",
      );
      remarks.addError(after?.kind === "failed" ? after.error : unmatched, { origin: { file: cluster.config.base } });
      proofs.push({ name, result: "invalid", explained: [], accepted: false });
      continue;
    }

    const { config, notes } = after.desired;
    const [newConfig, oldConfig] = [withoutSopsFileNames(config), withoutSopsFileNames(before.config)];
    // `compareSettings` ignores whether a setting is an old field or a document. `compareConfigs` doesn't.
    const isEquivalent = compareSettings(newConfig, oldConfig).length === 0;
    const differences = isEquivalent ? [] : describeDifferences(newConfig, oldConfig);
    const errors = notes.filter(isError);
    const upgradeBlockers = errors.length > 0 ? errors : await checkUpgrade(config, cluster);
    // Of the warnings from rendering, only `address_secret` and `merge_key_secret` are passed on.
    const secretNotes = notes.filter(({ code }) => code.endsWith("_secret"));
    for (const note of [...differences, ...upgradeBlockers, ...secretNotes]) remarks.add(note);

    const isIdentical = before.explained.length === 0 && compareConfigs(newConfig, oldConfig).length === 0;
    const result = resultOf(differences, errors, isIdentical);
    proofs.push({ name, result, explained: before.explained, accepted: upgradeBlockers.length === 0 });
  }
  return proofs;
}

function resultOf(differences: readonly Note[], errors: readonly Note[], isIdentical: boolean): NodeProof["result"] {
  if (differences.length > 0) return "different";
  if (errors.length > 0) return "invalid";
  return isIdentical ? "identical" : "equivalent";
}

/** Checks whether a note is an error. */
export const isError = ({ severity }: Note): boolean => severity === "error";

/** Reports each difference as an error. Names only paths, because a value may be a secret. */
function describeDifferences(after: MachineConfig, before: MachineConfig): readonly Note[] {
  return compareConfigs(after, before).flatMap(({ id, changes }) =>
    changes.map(({ kind, path, live: oldValue, origin }) => ({
      code: "config_differs",
      severity: "error",
      message: `${`${formatDocumentId(id)} ${formatPath(path)}`.trim()} is ${kind} in the new files`,
      hint: "If the value is text that looks like a number, put it in quotes. Otherwise, set it in only one patch.",
      location: oldValue?.origin ?? origin,
    })),
  );
}

/**
 * Removes the file names from SOPS references, so that a copied SOPS file compares as equal.
 *
 * Each reference still contains a hash of the encrypted value.
 */
function withoutSopsFileNames({ documents }: MachineConfig): MachineConfig {
  const sopsFileName = /(?<=ref\+sops:\/\/)[^?+]*(?=\?version=)/g;
  const roots = documents.map(({ root }) =>
    mapScalars(root, (node) =>
      node.text.includes("ref+sops") ? withText(node, node.text.replace(sopsFileName, "")) : node,
    ),
  );
  return { documents: roots.flatMap((root) => (root.kind === "map" ? { id: documentId(root), root } : [])) };
}

/** Validates a config for Talos 1.14, the first release with Kubernetes documents. Errors become warnings. */
async function checkUpgrade(config: MachineConfig, { secrets }: Cluster): Promise<readonly Note[]> {
  const notes = await validateConfig(config, {
    talosVersion: firstWith("kubernetes-documents"),
    secretSchemes: configuredSchemes(secrets),
  });
  return notes.filter(isError).map((note) => ({
    ...note,
    severity: "warning",
    message: `Fix before the upgrade to Talos 1.14: ${note.message}`,
  }));
}
