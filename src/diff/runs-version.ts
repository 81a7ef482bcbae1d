import { isCustomInstaller } from "../talos/images/image-reference.ts";
import { releaseOf } from "../talos/images/talos-version.ts";
import { areKnownToDiffer, type BootFacts, isInstallOf } from "./install-record.ts";

/**
 * Checks whether a node runs the Talos version of an installer.
 *
 * A custom build need not report its tag: `v1.13.9` can report `v1.13.9-2-gabc1234`, and `v1.13.9-rpi` can report
 * `v1.13.9`.
 *
 * If its tag is a plain release, any build of that release counts. If the tag names a build, such as `v1.13.9-rpi2`,
 * the reported version can't tell it from `-rpi1`, so our record of the last install decides.
 */
export function runsVersion(
  node: BootFacts & { readonly version: string },
  target: { readonly version: string; readonly image?: string },
): boolean {
  if (node.version === target.version) return true;

  const release = releaseOf(target.version);
  const isCustomBuild = target.image !== undefined && isCustomInstaller(target.image);
  if (!isCustomBuild || releaseOf(node.version) !== release) return false;

  const isPlainRelease = target.version === release || `v${target.version}` === release;
  if (isPlainRelease) return true;

  const { install, bootId, version, entry } = node;
  if (install === undefined || install.bootId === bootId || !isInstallOf(install, target)) return false;

  const { previous } = install;
  if (entry !== undefined && entry === previous.entry) return false;
  if (version !== previous.version) return true;

  // An unchanged `v1.13.9-2-gabc1234` reveals the old build. An unchanged `v1.13.9` doesn't, as both may report it.
  return version === release && (install.state !== "started" || areKnownToDiffer(entry, previous.entry));
}
