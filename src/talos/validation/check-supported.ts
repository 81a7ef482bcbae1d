import type { Note } from "../../shared/errors.ts";
import { atLeast, parseTalosVersion } from "../images/talos-version.ts";
import { oldestSupported } from "../releases.ts";

/** A warning in a diff or in `setup`. A command that would change the node reports it as an error. */
export interface UnsupportedNote extends Note {
  readonly code: "talos_unsupported";
}

const base = { code: "talos_unsupported", severity: "warning" } as const;
const limit = `talos-chatops only manages Talos ${oldestSupported} and later`;

/**
 * Before 1.8, an upgrade wipes EPHEMERAL unless it is asked to preserve it. Later installers never wipe it.
 * See Talos v1.7.7, internal/pkg/install/install.go, and v1.8.0, hack/release.toml.
 */
const upgradeAdvice =
  `Upgrade to Talos ${oldestSupported} with \`talosctl upgrade --preserve --nodes <address> --image <installer>\`, one node and one minor version at a time. ` +
  "Before Talos 1.8, an upgrade wipes /var unless it is told to preserve the data.";

/**
 * Checks that a node runs a Talos version that we can change. An invalid version isn't supported.
 * @param subject the start of the message, such as the node's name
 */
export function checkRunningVersion(subject: string, version: string): readonly UnsupportedNote[] {
  if (parseTalosVersion(version) === undefined) {
    const hint = "Check the node with `talosctl version`.";
    return [{ ...base, message: `${subject} doesn't report a valid Talos version, and ${limit}`, hint }];
  }
  if (atLeast(version, oldestSupported)) return [];
  return [{ ...base, message: `${subject} runs Talos ${version}, but ${limit}`, hint: upgradeAdvice }];
}

/** Checks that we could still change a node after it has booted `version`. Other checks report an invalid version. */
export function checkTargetVersion(subject: string, version = ""): readonly UnsupportedNote[] {
  if (atLeast(version, oldestSupported)) return [];

  const hint = `Use Talos ${oldestSupported} or later.`;
  return [{ ...base, message: `${subject} would run Talos ${version}, but ${limit}`, hint }];
}

/** Checks the Talos version that the repository specifies for a cluster, whose nodes probably run it. */
export function checkDesiredVersion(cluster: string, version = ""): readonly UnsupportedNote[] {
  if (atLeast(version, oldestSupported)) return [];
  return [{ ...base, message: `The cluster ${cluster} uses Talos ${version}, but ${limit}`, hint: upgradeAdvice }];
}
