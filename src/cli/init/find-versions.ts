/** Finds Talos and Kubernetes versions in a repository, and the keys that could define the nodes' versions. */

import { posix } from "node:path";
import type { VersionSource } from "../../desired/cluster/cluster.ts";
import type { RepositoryFiles } from "../../desired/cluster/repository-files.ts";
import { cannotAffectNodes } from "../../desired/config/talos-files.ts";
import { findBuilders } from "../../desired/layouts/programs/find-programs.ts";
import { findTupprFiles } from "../../desired/layouts/programs/tuppr.ts";
import { readTexts } from "../../desired/layouts/read-texts.ts";
import { listValues } from "../../desired/layouts/versions/list-values.ts";
import { keyOf, type NamedValue } from "../../desired/layouts/versions/named-value.ts";
import { asRelease } from "../../desired/layouts/versions/read-versions.ts";
import type { Texts } from "../../desired/recipes/trace.ts";
import { findNewVersions, maySetVersion } from "../../diff/files/find-version-changes.ts";
import { ignoreUserError, type Product } from "../../shared/errors.ts";
import { isWrittenByInit } from "./versions-file.ts";

export interface VersionMention {
  readonly product: Product;
  /** The version with a leading `v`, such as `v1.13.9`. */
  readonly version: string;
  readonly file: string;
  /** The file and key for the settings. Undefined if unsuitable, as for an image tag or a tuppr object. */
  readonly source?: VersionSource;
  /** The program that the file belongs to. `tool` is talhelper or topf, whose versions are always for the nodes. */
  readonly owner: "init" | "tool" | "other";
}

/**
 * Lists the versions in a repository.
 *
 * A Talos version that Terraform, Ansible or a similar program reads gets no source. For example, `talos_version`
 * can also choose the disk image of the VMs, so that a new value makes Terraform replace them.
 */
export function findVersions(texts: Texts): readonly VersionMention[] {
  const tupprFiles = findTupprFiles(texts);
  const builders = findBuilders(texts);
  const mayCreateMachines = (file: string, text: string) =>
    provisioningFile.test(file) || playbook.test(text) || builders.some(({ isInput }) => isInput(file));

  const mentions = [...texts].flatMap(([file, text]) => {
    if (!maySetVersion(file) || cannotAffectNodes(file)) return [];

    // `findNewVersions` compares two texts, so an empty old text makes it return every version.
    // Append the word "talos" to a `.tfvars` file, which may set a version without mentioning Talos.
    const found = findNewVersions(file, "", file.endsWith(".tfvars") ? `${text}\n# talos` : text);
    const values = found.length === 0 || tupprFiles.includes(file) ? [] : readValues(file, text);
    const owner = ownerOf(file, text);
    return found.map(({ product, to, location }): VersionMention => {
      const version = `v${to}`;
      const isUnsafe = product === "Talos" && owner !== "init" && mayCreateMachines(file, text);
      const source = isUnsafe ? undefined : findSource(file, values, { version, line: location.line });
      return { product, version, file, source, owner };
    });
  });
  return mentions.filter((mention) => !mentions.some((other) => overrides(other, mention)));
}

/** Lists the files that have a version of Talos or Kubernetes. */
export async function listVersionFiles(files: RepositoryFiles, { signal }: { readonly signal: AbortSignal }) {
  return [...new Set((await readVersionMentions(files, { signal })).map(({ file }) => file))];
}

/** Reads the files that may set a version, and lists their versions. */
export async function readVersionMentions(files: RepositoryFiles, { signal }: { readonly signal: AbortSignal }) {
  return findVersions(await readTexts({ files, signal }, (await files.list("", { signal })).filter(maySetVersion)));
}

function ownerOf(file: string, text: string): VersionMention["owner"] {
  if (isWrittenByInit(text)) return "init";
  return /(^|\/)(talenv|talconfig|topf)\./.test(file) ? "tool" : "other";
}

/** Matches Terraform and Ansible files. They count even if they build no configs, as for a PXE server. */
const provisioningFile =
  /\.(tf|tofu|hcl|tfvars)(\.json)?$|(^|\/)(terraform|ansible|playbooks?|roles|(group|host)_vars|inventor(y|ies)|hosts)[/.]/;
const playbook = /^(- | {2})hosts:/m;

/** Checks whether `value` is from a `.tfvars` file that overrides `other`, a default in the same folder. */
function overrides(value: VersionMention, other: VersionMention): boolean {
  const isAlike = value.product === other.product && posix.dirname(value.file) === posix.dirname(other.file);
  return isAlike && value.file.includes(".tfvars") && /\.(tf|tofu)$/.test(other.file);
}

function readValues(file: string, text: string): readonly NamedValue[] {
  try {
    return listValues(file, text);
  } catch (error) {
    return ignoreUserError(error) ?? [];
  }
}

function findSource(file: string, values: readonly NamedValue[], wanted: { version: string; line?: number }) {
  const value = values.find(({ line, text }) => line === wanted.line && asRelease(text) === wanted.version);
  if (value === undefined) return undefined;

  const key = keyOf(value);
  const isUnique = values.filter((other) => keyOf(other) === key).length === 1;
  return isUnique ? { file, key } : undefined;
}
