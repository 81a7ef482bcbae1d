import { isCustomInstaller } from "../talos/images/image-reference.ts";
import { releaseOf } from "../talos/images/talos-version.ts";
import { type BootFacts, isInstallOf } from "./install-record.ts";

/**
 * Checks whether a node runs the Talos version of an installer.
 *
 * A custom build need not report its tag: `v1.13.9` can report `v1.13.9-2-gabc1234`, and `v1.13.9-rpi` can report
 * `v1.13.9`.
 *
 * If the tag is a plain release, any build of that release counts. If the tag names a build, such as `v1.13.9-rpi2`,
 * the node may report the same version with `-rpi1`. Then our record has to show that this very image was installed
 * before the current boot, and the node must not show the boot entry or the build that it had before.
 */
export function runsVersion(
  node: BootFacts & { readonly version: string },
  target: { readonly version: string; readonly image?: string },
): boolean {
  if (node.version === target.version) return true;

  const release = releaseOf(target.version);
  const isCustomBuild = target.image !== undefined && isCustomInstaller(target.image);
  if (!isCustomBuild || releaseOf(node.version) !== release) return false;

  const hasBuildSuffix = !release.endsWith(target.version);
  if (!hasBuildSuffix) return true;

  // A `started` install has an unknown result.
  const { install, bootId, version, entry } = node;
  if (install === undefined || install.state === "started" || !isInstallOf(install, target)) return false;
  if (entry !== undefined && entry === install.previous.entry) return false;

  const hasRebooted = install.bootId !== bootId;
  const reportsOldBuild = version !== release && version === install.previous.version;
  return hasRebooted && !reportsOldBuild;
}
