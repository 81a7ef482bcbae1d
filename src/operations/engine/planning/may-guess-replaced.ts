/**
 * Keeps a pull request from guessing a secret that a failed operation replaced.
 *
 * A plan shows whether it is a revert, which could confirm such a guess. For example, a commit replaces
 * `ak://talos/SITE` with `lab`, and its sync fails. A pull request that sets the field to `orchard` would count as a
 * revert only if `orchard` is the secret. A real revert restores the text that the default branch had before.
 */

import type { RepositoryFiles } from "../../../desired/cluster/repository-files.ts";
import { configsOf, desireStates } from "../../../desired/layouts/desire-nodes.ts";
import { markReferences } from "../../../desired/secrets/resolve-secrets.ts";
import { parseSopsPlace } from "../../../desired/sops/sops-place.ts";
import { type ChangedValues, configChanges, hasFailedValue } from "../../../diff/changed-values.ts";
import { pairDocuments } from "../../../diff/compare-configs.ts";
import { parseLiveConfig } from "../../../diff/compare-node.ts";
import type { NodeConfigs } from "../../../diff/digest-plan.ts";
import { piecesOf, writtenText } from "../../../diff/redaction/placeholders.ts";
import { isPlainSetting } from "../../../diff/redaction/redact-live.ts";
import { readCiphertext } from "../../../plan/offline/note-unreadable.ts";
import { openBase } from "../../../plan/open-revision.ts";
import { isAboutFiles } from "../../../shared/errors.ts";
import { findReferences } from "../../../talos/references/find-references.ts";
import { type ConfigNode, type ScalarNode, scalarsOf } from "../../../talos/tree/config-node.ts";
import { type ConfigDocument, resolvedKey } from "../../../talos/tree/machine-config.ts";
import type { OperationSpec, PreparePorts } from "./operation-spec.ts";

interface Field {
  readonly document: ConfigDocument;
  readonly path: readonly string[];
}

/**
 * Checks whether a pull request replaces a failed value with text that the default branch hasn't had in that field.
 *
 * It compares only what is written in Git, so the answer is the same for a right and a wrong guess.
 */
export async function mayGuessReplaced(
  spec: OperationSpec,
  { configs, failed }: { readonly configs: readonly NodeConfigs[]; readonly failed: ChangedValues },
  ports: PreparePorts,
  signal: AbortSignal,
): Promise<boolean> {
  const isPullRequest = spec.defaultBranch !== undefined;
  // A resumed operation has failed values only if it was approved as a revert.
  if (!isPullRequest || spec.previous !== undefined) return false;

  const fields = configs.flatMap((node) => listComparedFields(node, failed));
  const paths = new Map(fields.map(({ path }) => [JSON.stringify(path), path]));
  const possibleGuesses = new Set(await serializeGitValues(fields, spec.files, signal));
  if (possibleGuesses.size === 0) return false;

  for await (const files of listTrustedRevisions(spec)) {
    const documents = await renderDocuments({ ...spec, files }, ports, signal);
    const trustedFields = documents.flatMap((document) => [...paths.values()].map((path) => ({ document, path })));
    for (const text of await serializeGitValues(trustedFields, files, signal)) possibleGuesses.delete(text);
    if (possibleGuesses.size === 0) return false;
  }
  return true;
}

/**
 * Lists the fields that replace a failed value, and the names of new documents, because a removed name can be secret.
 */
function listComparedFields({ desired, live }: NodeConfigs, failed: ChangedValues): readonly Field[] {
  if (desired?.config === undefined || live === undefined) return [];

  const { config } = parseLiveConfig(desired.node, live);
  const pairs = pairDocuments(desired.config, config);
  const changes = configChanges(config, desired.config);
  const replacing = changes.filter((change) => change.from !== change.to && hasFailedValue(change, failed));
  return desired.config.documents.flatMap((document) => {
    const own = replacing.filter((change) => resolvedKey(change.document) === resolvedKey(document));
    const namePathIfNew = pairs.has(document) ? [] : [["name"]];
    return [...namePathIfNew, ...own.map(({ path }) => path)].map((path) => ({ document, path }));
  });
}

/** Serializes each value's location and text in Git. Skips switches and official images, which aren't secret. */
function serializeGitValues(fields: readonly Field[], files: RepositoryFiles, signal: AbortSignal): Promise<string[]> {
  const describing = fields.flatMap(({ document, path }) => {
    const value = path.reduce(childOf, document.root);
    const scalars = value ? scalarsOf(value).filter((node) => !isPlainSetting(node, undefined)) : [];
    return scalars.map(async (node) =>
      JSON.stringify([document.id.kind, path, writtenText(node), await readCiphertexts(node, files, signal)]),
    );
  });
  return Promise.all(describing);
}

const childOf = (node: ConfigNode | undefined, key: string) =>
  node?.kind === "map" ? node.entries.get(key) : undefined;

/**
 * Reads the ciphertexts behind a value's unversioned SOPS references.
 * Comparing the references isn't enough, because anyone can encrypt a guess without changing the reference.
 */
function readCiphertexts(node: ScalarNode, files: RepositoryFiles, signal: AbortSignal) {
  const places = piecesOf(node)
    .flatMap(({ reference = "" }) => findReferences({ text: reference, quoted: false }, []))
    .filter(({ scheme }) => scheme === "ref+sops")
    .map(parseSopsPlace)
    .filter(({ version }) => version === undefined);
  return Promise.all(places.map((place) => readCiphertext(place, files, signal)));
}

async function* listTrustedRevisions({ defaultBranch, listEarlier }: OperationSpec): AsyncIterable<RepositoryFiles> {
  if (defaultBranch) yield defaultBranch;
  if (listEarlier) yield* listEarlier();
}

/** Renders a commit's configs without reading secrets. Empty if the commit doesn't render with today's settings. */
async function renderDocuments(spec: OperationSpec, { access, factory }: PreparePorts, signal: AbortSignal) {
  try {
    const { cluster, nodes, context } = await openBase(spec.cluster, spec.files, { factory }, signal);
    const built = await desireStates(cluster, nodes, context);
    return configsOf(built).flatMap((config) => markReferences(config, access.stores).documents);
  } catch (error) {
    if (isAboutFiles(error)) return [];
    throw error;
  }
}
