/** Finds the file and key that most likely hold the version which the nodes should run. */

import type { VersionSource } from "../../desired/cluster/cluster.ts";
import { isForOthers } from "../../desired/config/talos-files.ts";
import { findTupprFiles } from "../../desired/layouts/programs/tuppr.ts";
import { listValues } from "../../desired/layouts/versions/list-values.ts";
import { keyOf, type NamedValue } from "../../desired/layouts/versions/named-value.ts";
import { asRelease } from "../../desired/layouts/versions/read-versions.ts";
import type { Texts } from "../../desired/recipes/trace.ts";
import { findNewVersions, maySetVersion } from "../../diff/files/find-version-changes.ts";
import { ignoreUserError, type Product } from "../../shared/errors.ts";

export interface VersionMention {
  readonly product: Product;
  /** `v1.13.9` */
  readonly version: string;
  readonly file: string;
  /** Undefined if the settings can't name it, such as the tag of an image, or the version in tuppr's object. */
  readonly source?: VersionSource;
}

/** Lists the versions in a repository, the most likely one first. */
export function findVersions(texts: Texts): readonly VersionMention[] {
  const ofTuppr = findTupprFiles(texts);
  const mentions = [...texts].flatMap(([file, text]) => {
    if (!maySetVersion(file) || isForOthers(file)) return [];

    // A file of variables need not say that it is about Talos.
    const found = findNewVersions(file, "", file.endsWith(".tfvars") ? `${text}\n# talos` : text);
    const values = found.length === 0 || ofTuppr.includes(file) ? [] : readValues(file, text);
    return found.map(({ product, to, location }): VersionMention => {
      const version = `v${to}`;
      return { product, version, file, source: findSource(file, values, { version, line: location.line }) };
    });
  });
  return mentions.toSorted((a, b) => rankOf(a.file) - rankOf(b.file));
}

function readValues(file: string, text: string): readonly NamedValue[] {
  try {
    return listValues(file, text);
  } catch (error) {
    return ignoreUserError(error) ?? [];
  }
}

/** In these blocks of Terraform, the version only says which fields a config has. It is rarely raised. */
const configContract = /\btalos_machine_(configuration|secrets)\./;

function findSource(file: string, values: readonly NamedValue[], wanted: { version: string; line?: number }) {
  const value = values.find(({ line, text }) => line === wanted.line && asRelease(text) === wanted.version);
  if (value === undefined) return undefined;

  const key = keyOf(value);
  const isUnique = values.filter((other) => keyOf(other) === key).length === 1;
  const isContract = configContract.test(key) && key.endsWith("talos_version");
  return isUnique && !isContract ? { file, key } : undefined;
}

/** A tool's own file comes first, and values come before the defaults that they override. */
const likelyFiles = [
  /(^|\/)(talenv|talconfig|topf)\./,
  /\.tfvars|(^|\/)versions?\.ya?ml$/,
  /_vars\/|\.(tf|tofu|hcl)$/,
  /talos/i,
  /./,
];

const rankOf = (file: string) => likelyFiles.findIndex((pattern) => pattern.test(file));
