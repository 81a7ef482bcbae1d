import type { Note } from "../../shared/errors.ts";
import { imagePlace, versionOf } from "../images/kubernetes-images.ts";
import { findRefusal, type OptionChange } from "../kubernetes/judge-option.ts";
import { type ComponentOption, describeOption, readOptions } from "../kubernetes/read-options.ts";
import { defaultKubernetes } from "../releases.ts";
import { type Role, roleOfType } from "../role.ts";
import { scalarAt } from "../tree/config-node.ts";
import { type MachineConfig, rootDocument } from "../tree/machine-config.ts";

/** The note code for a flag or feature gate that prevents a Kubernetes component from starting. */
export const optionCode = "component_refuses";

/**
 * Checks each component's flags and feature gates against the version in its image, or else Talos' default.
 *
 * Messages quote only names from our table. They omit the component's version, so that an existing error has the same
 * text after an upgrade.
 */
export function checkOptions(config: MachineConfig, talosVersion: string | undefined, role?: Role): readonly Note[] {
  const type = scalarAt(rootDocument(config)?.root, "machine.type")?.text;

  return readOptions(config, role ?? roleOfType(type) ?? "controlplane").flatMap((option) => {
    const image = imagePlace(config, option.component).node;
    const refusal = findRefusal(option, image ? versionOf(image.text) : defaultKubernetes(talosVersion ?? ""));
    if (refusal === undefined) return [];

    const { reason, hint } = explain(option, refusal);
    const message = `${option.component} won't start with the ${describeOption(option)}, which ${reason}`;
    return [{ code: optionCode, severity: "error", message, hint, location: option.origin }];
  });
}

function explain({ isOn }: ComponentOption, { kind, minor }: OptionChange) {
  const version = `Kubernetes 1.${minor}`;
  switch (kind) {
    case "added":
      return { reason: `is new in ${version}`, hint: `Remove it, or set ${version} in the same commit.` };
    case "locked":
      return { reason: `must be ${!isOn} in ${version} and later`, hint: "Remove it." };
    case "removed":
      return { reason: `${version} has removed`, hint: "Remove it." };
  }
}
