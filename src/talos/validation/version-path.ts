import type { Note } from "../../shared/errors.ts";
import {
  compareTalosVersions,
  formatTalosVersion,
  minorDistance,
  parseTalosVersion,
  releaseOf,
  type TalosVersion,
} from "../images/talos-version.ts";
import { oldestUpgradable } from "../releases.ts";

/**
 * Checks a direct upgrade or downgrade between two Talos versions, and returns any problem as a note.
 *
 * Skipping a minor version is an error. A downgrade that the installer accepts is only a warning.
 * Set `isOffline` if `from` is the previous version in Git instead of the running version.
 * Set `isRevert` if the change undoes the node's last upgrade.
 */
export function checkVersionPath(
  from: string,
  to: string,
  { isOffline = false, isRevert = false } = {},
): readonly Note[] {
  const [running, target] = [from, to].map((version) => parseTalosVersion(releaseOf(version)));
  if (running === undefined || target === undefined) {
    const which = running === undefined ? "The running Talos version" : "The target Talos version";
    return [
      { code: "version_unknown", severity: "error", message: `${which} isn't valid`, hint: "Write it as v1.13.8." },
    ];
  }

  if (!isAccepted(running, target)) {
    const message = `The installer of ${formatTalosVersion(target)} refuses a node that runs ${formatTalosVersion(running)}`;
    return [{ code: "version_path_refused", severity: "error", message, hint: stepHint(running, target) }];
  }

  const distance = minorDistance(running, target) ?? 0;
  if (distance > 1) {
    const message = `Upgrading from ${formatTalosVersion(running)} to ${formatTalosVersion(target)} skips ${distance - 1} minor version`;
    return [{ code: "version_skips_minor", severity: "error", message, hint: stepHint(running, target) }];
  }

  if (compareTalosVersions(target, running) >= 0) return [];
  const current = isOffline ? formatTalosVersion(running) : `the running ${formatTalosVersion(running)}`;
  const message = `${formatTalosVersion(target)} is older than ${current}`;
  const hint = isRevert
    ? revertHint
    : "If the repository is behind the node, commit the running version. A downgrade requires `--allow downgrade`, so automatic sync won't install it.";
  return [{ code: "version_downgrade", severity: "warning", message, hint }];
}

export const revertHint =
  "This undoes the node's last upgrade. If your branch or checkout is only behind, update it first.";

/**
 * Checks whether the target's installer accepts the running version.
 * See Talos v1.13.9, pkg/machinery/compatibility/talos_version.go.
 */
function isAccepted(running: TalosVersion, target: TalosVersion): boolean {
  if (running.major !== target.major) return false;
  return running.minor >= oldestUpgradable(target.minor) && running.minor <= target.minor + 1;
}

function stepHint(running: TalosVersion, target: TalosVersion): string {
  const step = target.minor > running.minor ? running.minor + 1 : running.minor - 1;
  return `Install the latest ${running.major}.${step} first.`;
}
