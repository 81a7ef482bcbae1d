import type { GateRow } from "./gate-row.ts";

/** The gate codes about Talos versions, images and boot entries. */
export const imageCodes = {
  version_path: {
    areas: [],
    text: "unsupported Talos upgrade path",
    severity: "error",
    when: "the upgrade skips a minor Talos version, or the installer would refuse the node",
    fix: "Install each minor version in turn.",
    otherCases: [
      {
        severity: "error",
        when: "the desired version is older than the live one, and doesn't undo the node's last upgrade",
        fix: "If Git is behind, commit the running version. To go back, check that the older version supports your config, and add `--allow downgrade`.",
      },
    ],
  },
  image_missing: {
    areas: [],
    text: "the installer image doesn't exist",
    severity: "error",
    when: "the registry doesn't have the image and can't build it",
    fix: "Check the version and the schematic.",
  },
  schematic_new: {
    areas: [],
    text: "the Image Factory doesn't know the schematic yet",
    severity: "warning",
    when: "the Image Factory lacks the image of a schematic that no node runs yet",
    fix: "Check that the schematic holds no secret. The approved operation submits it.",
  },
  version_unchecked: {
    areas: [],
    text: "a version is newer than talos-chatops knows",
    severity: "warning",
    when: "Talos or Kubernetes is [newer than talos-chatops](../internals/operations.md#newer-versions), or the versions of a left-out worker are unknown",
    fix: "Make the named check yourself, or update talos-chatops.",
  },
  image_unverified: {
    areas: [],
    text: "the installer image couldn't be verified",
    severity: "warning; info for the extensions of a custom installer",
    when: "the registry doesn't answer or is asked only after the approval, or a [custom installer](../internals/operations.md#custom-installers) can't be checked in advance",
    fix: "Check that the nodes can pull the image.",
  },
  schematic_drops_extensions: {
    areas: [],
    text: "the new image lacks extensions that a node runs",
    severity: "error",
    when: "the new image lacks extensions that the node runs, or its extensions are unknown. If the repository has only the id of the schematic, the Image Factory in the settings is asked for them",
    fix: "Add them to the schematic. To drop them, add `--allow extensions`.",
  },
  staged_upgrade: {
    areas: [],
    text: "a node has a staged upgrade",
    severity: "warning",
    when: "the reboot would start a staged upgrade. It is an error if `--stage` would install a second time",
    fix: "Run `sync`. It [verifies or discards](../internals/operations.md#boot-entries) the upgrade.",
  },
  change_not_active: {
    areas: [],
    text: "a change isn't active yet",
    severity: "warning",
    when: "the config is applied, but a change [needs more](sync-rules.md#when-a-change-takes-effect) to take effect",
    fix: "Follow the hint.",
  },
  version_kept: {
    areas: [],
    text: "a machine keeps its installed Talos version",
    severity: "warning",
    when: "a machine joins with an installed Talos that isn't the desired version",
    fix: "Run `sync` when it has joined.",
  },
  rollback_unsafe: {
    areas: [],
    text: "a node's other boot entry isn't safe to start",
    severity: "error",
    when: "the other boot entry failed, was rolled back, is unfinished, or can't read the config or etcd's data",
    fix: "Run `upgrade` or `sync` with the version that you need.",
  },
  meta_full: {
    areas: [],
    text: "a node has no free META key",
    severity: "error",
    when: "other tools use the META keys `0x0c` to `0x0e`, so an install can't be recorded",
    fix: "List them with `talosctl get meta`, and delete one that no tool needs.",
  },
  fallback_lost: {
    areas: [],
    text: "an install would delete the last Talos that worked",
    severity: "error",
    when: "the node hasn't been ready since its last upgrade, and an install would delete the Talos before it",
    fix: "Run `rollback` first, or add `--allow lose-fallback`.",
  },
  secure_boot_installer: {
    areas: [],
    text: "the installer doesn't match a node's Secure Boot state",
    severity: "error; warning if the node already runs a custom installer",
    when: "only one of the node and the installer uses Secure Boot, or the signature is unknown",
    fix: "Use the matching installer, or add `--allow hardware`.",
  },
} satisfies Record<string, GateRow>;
