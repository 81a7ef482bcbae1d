import { parseLiveConfig } from "../../diff/compare-node.ts";
import type { DocumentDiff } from "../../diff/node-diff.ts";
import { runsTarget } from "../../health/node-state.ts";
import { minorsBetween } from "../../talos/images/talos-version.ts";
import { formatPath } from "../../talos/tree/config-node.ts";
import type { MachineConfig } from "../../talos/tree/machine-config.ts";
import { optionCode } from "../../talos/validation/check-options.ts";
import { addsUnknownNames, findNewErrors } from "../../talos/validation/find-new-errors.ts";
import type { NodeDrift } from "./node-goal.ts";

/**
 * Decides whether the config is applied before, with or after the Talos upgrade.
 * - `with` is the usual case, as for a sysctl. The config is staged, so that one reboot activates both.
 * - `after`: the running Talos can't read the config, such as a document that only the new version has. Or a worker's
 *   config needs the new Talos on the control plane, which is upgraded last.
 * - `before`: the installer needs the config, such as a registry mirror. That is also so for a downgrade to an older
 *   minor version.
 */
export async function chooseConfigTiming(drift: NodeDrift): Promise<"before" | "with" | "after"> {
  const { config, desired, documents, facts, live, target } = drift;
  if (drift.awaitsControlPlane && documents.length > 0) return "after";
  if (target === undefined || runsTarget(facts, target) || documents.length === 0) return "with";

  // The running Talos version validates even a staged config.
  // See Talos v1.13.9, internal/app/machined/internal/server/v1alpha1/v1alpha1_server.go.
  if (!(await isAlsoValid(config, { on: facts.version, writtenFor: target.version }))) return "after";

  // The installer parses the active config, and an older installer rejects unknown fields.
  // See Talos v1.13.9, cmd/installer/cmd/installer/install.go.
  const isDowngrade = (minorsBetween(facts.version, target.version) ?? 0) < 0;
  if (isDowngrade) return "before";

  // The target is newer than our tables, and the config adds a name that the running Talos may not know.
  if (await addsUnknownNames(config, parseLiveConfig(desired.node, live).config, target.version, documents))
    return "after";
  return documents.some(affectsInstaller) ? "before" : "with";
}

/** Checks that a config for the Talos version `writtenFor` has no additional errors on the version `on`. */
export async function isAlsoValid(
  config: MachineConfig,
  versions: { readonly on: string; readonly writtenFor: string },
) {
  if (versions.on === versions.writtenFor) return true;
  // The rounds of a sync keep Kubernetes within the support matrix.
  // Talos rejects a few reserved options, but doesn't check whether a component's version supports an option.
  // See Talos v1.14.0-rc.1, pkg/machinery/config/types/k8s/{apiserver,kubelet}.go.
  const ignoredCodes = ["kubernetes_unsupported", optionCode];
  return (await findNewErrors(config, versions)).every(({ code }) => ignoredCodes.includes(code));
}

/**
 * Matches the registries, `machine.install` as a whole, and its three boot loader fields, but not its image or disk.
 */
const installerPaths = /^machine\.(registries|install($|\.(extraKernelArgs|grubUseUKICmdline|legacyBIOSSupport)))/;

/** Checks whether a change affects the installer, or how its image is pulled. */
function affectsInstaller({ id: { kind }, changes }: DocumentDiff): boolean {
  // Only the main (v1alpha1) document has no kind.
  if (kind !== undefined) return /^(Registry|TrustedRoots|ImageVerification)/.test(kind);
  return changes.some(({ path }) => installerPaths.test(formatPath(path)));
}
