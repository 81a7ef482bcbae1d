/** Finds the disks that a config's install section selects, by the same rules as Talos. */

import { Environment } from "@marcbachmann/cel-js";
import { UnsignedInt } from "@marcbachmann/cel-js/evaluator";
import { matchGlob } from "../../../chatops/select-nodes.ts";
import type { DiskSpec, MachineDisk } from "../../../health/bare-machine.ts";
import { UserError } from "../../../shared/errors.ts";
import { parseByteSize, sizeConstants } from "../../../talos/fields/parse-scalar.ts";
import { type ConfigNode, nodeAt, revealTextAt } from "../../../talos/tree/config-node.ts";
import { findUnattendedInstall, type MachineConfig, rootDocument } from "../../../talos/tree/machine-config.ts";

/**
 * Lists the disks that a config selects for the install. Talos installs on the first match.
 *
 * See Talos v1.13.9, internal/app/machined/pkg/runtime/v1alpha1/v1alpha1_sequencer_tasks.go, and
 * v1.14.0-rc.1, internal/app/machined/pkg/controllers/runtime/unattended_install.go.
 * @throws UserError `config_invalid`
 */
export function matchInstallDisks(config: MachineConfig, disks: readonly MachineDisk[]): readonly MachineDisk[] {
  const unattended = findUnattendedInstall(config);
  const expression = revealTextAt(unattended, "provisioning.diskSelector.match");
  const install = nodeAt(rootDocument(config)?.root, "machine.install");
  const selector = nodeAt(install, "diskSelector");
  const path = revealTextAt(install, "disk");

  return disks.filter(({ spec }) => {
    if (expression !== undefined) return matchesExpression(expression, spec);
    if (selector !== undefined) return matchesSelector(selector, spec);
    return path !== undefined && [spec.dev_path, ...spec.symlinks].includes(path);
  });
}

/**
 * Evaluates `machine.install.diskSelector` for one disk.
 * See `DiskMatchExpression` in Talos v1.13.9, pkg/machinery/config/types/v1alpha1/v1alpha1_provider.go.
 */
function matchesSelector(selector: ConfigNode, disk: DiskSpec): boolean {
  const { model, serial, modalias, uuid, wwid, bus_path: busPath, transport, rotational } = disk;
  if (transport === "" || disk.readonly || disk.cdrom) return false;

  const types: Readonly<Record<string, boolean>> = {
    nvme: transport === "nvme",
    sd: transport === "mmc",
    hdd: rotational,
    ssd: !rotational,
  };
  const type = revealTextAt(selector, "type");
  const size = revealTextAt(selector, "size");

  for (const [key, value] of Object.entries({ model, serial, modalias, uuid, wwid, busPath })) {
    if (!glob(revealTextAt(selector, key) ?? "*", value)) return false;
  }
  if (type !== undefined && types[type] !== true) return false;
  return size === undefined || matchesSize(size, disk.size);
}

/**
 * Matches a pattern with `*`. In Talos, `?` is an ordinary character, so NUL stands in for it.
 * See Talos v1.13.9, pkg/machinery/cel/celenv/celenv.go, which uses ryanuber/go-glob.
 */
const glob = (pattern: string, text: string) => matchGlob(pattern.replaceAll("?", "\0"), text.replaceAll("?", "\0"));

/** Checks a size against a condition such as `>= 500GB`. */
function matchesSize(condition: string, bytes: number): boolean {
  const [, operator = "==", size = ""] = /^(>=|<=|==|>|<)?\s*(.*)$/.exec(condition.trim()) ?? [];
  const limit = parseByteSize(size);
  if (limit === undefined) return false;

  const limitBytes = Math.floor(limit);
  if (bytes === limitBytes) return operator.includes("=");
  if (bytes > limitBytes) return operator.includes(">");
  return operator.includes("<");
}

/** Evaluates a CEL disk selector for one disk. */
function matchesExpression(expression: string, disk: DiskSpec): boolean {
  const environment = new Environment({ unlistedVariablesAreDyn: true }).registerFunction(
    "glob(string, string): bool",
    glob,
  );

  try {
    return (
      environment.evaluate(expression, {
        ...Object.fromEntries(sizeConstants.map((unit) => [unit, new UnsignedInt(parseByteSize(`1${unit}`) ?? 0)])),
        disk: { ...disk, size: new UnsignedInt(disk.size) },
        system_disk: false,
      }) === true
    );
  } catch (cause) {
    const hint = "Select the disk by its serial, model, wwid, size or path.";
    throw new UserError("Cannot evaluate the disk selector of UnattendedInstallConfig", {
      code: "config_invalid",
      hint,
      cause,
    });
  }
}
