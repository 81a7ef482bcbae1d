import type { Product } from "../../../shared/errors.ts";
import { UserError } from "../../../shared/errors.ts";
import { movedFileHint } from "../../../shared/init-hints.ts";
import { once } from "../../../shared/memoize.ts";
import { shortList } from "../../../shared/plain-text.ts";
import type { VersionSource, VersionSources } from "../../cluster/cluster.ts";
import type { RepositoryFiles } from "../../cluster/repository-files.ts";
import type { DesiredVersion, DesiredVersions } from "../../config/desired-node.ts";
import { listValues } from "./list-values.ts";
import { findByKey, keyOf, type NamedValue } from "./named-value.ts";

type ReadContext = { readonly files: RepositoryFiles; readonly signal: AbortSignal };

/** Caches the versions by revision and settings, because every node in a cluster needs them. */
const cache = new WeakMap<RepositoryFiles, WeakMap<VersionSources, Promise<DesiredVersions>>>();

/**
 * Reads the versions from the files and keys that the settings name.
 *
 * @throws UserError `version_invalid` if a file or key is missing, a key is ambiguous, or its value isn't a version.
 *   It never quotes a value, because the key may name a secret.
 */
export function readVersions(sources: VersionSources, reading: ReadContext): Promise<DesiredVersions> {
  const { talos, kubernetes } = sources;
  const bySources = once(cache, reading.files, () => new WeakMap());
  return once(bySources, sources, async () => ({
    talos: talos && (await readVersion("Talos", talos, reading)),
    kubernetes: kubernetes && (await readVersion("Kubernetes", kubernetes, reading)),
  }));
}

const release = /^v?([1-9]\d?(?:\.(?:0|[1-9]\d{0,2})){2}(?:-(?:alpha|beta|rc)\.\d{1,3})?)$/;

/** Returns a release such as `1.13.9` with a leading `v`, or undefined for any other text. */
export function asRelease(text: string | undefined): string | undefined {
  return text !== undefined && release.test(text) ? text.replace(release, "v$1") : undefined;
}

async function readVersion(
  product: Product,
  source: VersionSource,
  { files, signal }: ReadContext,
): Promise<DesiredVersion> {
  const { file, key } = source;
  const setting = `versions.${product.toLowerCase()}`;
  const fail = (reason: string, hint: string, line?: number) =>
    new UserError(`Cannot read the ${product} version: ${reason}`, {
      code: "version_invalid",
      hint,
      location: { file, line },
    });

  const text = await files.read(file, { signal });
  if (text === undefined)
    throw fail(`there is no ${file}`, `Commit the file, or change ${setting}.file in the settings. ${movedFileHint}`);

  const values = listValues(file, text);
  const [found, ...others] = findByKey(values, key);
  if (found === undefined) {
    const versions = values.filter((value) => /version/i.test(keyOf(value)) && asRelease(value.text));
    const candidates = versions.length === 0 ? "" : ` The file has versions in ${listKeys(versions)}.`;
    throw fail(
      `${file} has no value for ${key}`,
      `Add it, or change ${setting}.key in the settings.${candidates}`,
      versions[0]?.line,
    );
  }
  if (others.length > 0) {
    const hint = `Set ${setting}.key to the whole path of one value, or remove the others.`;
    throw fail(`${key} matches ${listKeys([found, ...others])}`, hint, found.line);
  }

  const version = asRelease(found.text);
  if (version !== undefined) return { version, location: { file, line: found.line } };
  const example = product === "Talos" ? "v1.13.9" : "v1.35.4";
  const hint = `Write a version with three numbers, such as ${example}. Expressions and encrypted values aren't evaluated.`;
  throw fail(`${key} isn't a version`, hint, found.line);
}

/** Sanitizes a key for display. Keys are untrusted, and backticks in a hint would look like a command to run. */
function showKey(value: NamedValue): string {
  return keyOf(value)
    .slice(0, 100)
    .replace(/[^\w.:/-]/g, "?");
}

function listKeys(values: readonly NamedValue[]): string {
  const maxListed = 4;
  // `shortList` shows up to `maxListed + 1` values. Skip the others, because reading `line` searches a whole TOML file.
  const describe = (value: NamedValue, index: number) =>
    index <= maxListed ? `${showKey(value)} (line ${value.line})` : "";
  return shortList(values.map(describe), maxListed);
}
