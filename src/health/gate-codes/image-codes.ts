import type { GateRow } from "./gate-row.ts";

/** The gate codes about Talos versions, images and boot entries. */
export const imageCodes = {
  version_path: {
    areas: [],
    severity: "error",
    when: "the upgrade skips a minor Talos version, or the installer would refuse the node",
    fix: "Upgrade one minor version at a time.",
    otherCases: [
      {
        severity: "error",
        when: "the desired version is older than the live one, and doesn't undo the node's last upgrade",
        fix: "If Git is behind, commit the running version. To downgrade, check that the older version supports your config, and add `--allow downgrade`.",
      },
    ],
  },
  image_missing: {
    areas: [],
    severity: "error",
    when: "the registry doesn't have the image and can't build it",
    fix: "Check the version and the schematic.",
  },
  schematic_new: {
    isAdvice: true,
    areas: [],
    severity: "warning",
    when: "the Image Factory has no image for a schematic that no node runs yet",
    fix: "Check that the schematic contains no secrets. The approved operation submits it.",
  },
  release_changes: {
    areas: [],
    severity: "warning",
    when: "a new minor version of Talos changes a default or an extension that the node uses",
    fix: "Prepare for it before you approve.",
  },
  version_unchecked: {
    areas: [],
    severity: "warning",
    when: "Talos or Kubernetes is [newer than talos-chatops](../internals/operations.md#newer-versions), or the versions of a skipped worker are unknown",
    fix: "Check compatibility manually, or update talos-chatops.",
  },
  image_unverified: {
    areas: [],
    severity: "warning; info for the extensions of a custom installer",
    when: "the registry is unreachable or is only queried after approval, or a [custom installer](../internals/operations.md#custom-installers) can't be checked in advance",
    fix: "Check that the nodes can pull the image.",
  },
  schematic_drops_extensions: {
    areas: [],
    severity: "error",
    when: "the new image is missing extensions that the node runs, or its extensions are unknown. If the repository has only the id of the schematic, the Image Factory in the settings is asked for them",
    fix: "Add them to the schematic. To drop them, add `--allow extensions`.",
  },
  staged_upgrade: {
    areas: [],
    severity: "warning",
    when: "the reboot would start a staged upgrade. It is an error if `--stage` would install a second time",
    fix: "Run `sync`. It [verifies or discards](../internals/operations.md#boot-entries) the upgrade.",
  },
  change_not_active: {
    areas: [],
    severity: "warning",
    when: "the config is applied, but a change [needs more](../guides/sync.md#when-a-change-takes-effect) to take effect",
    fix: "Follow the hint.",
  },
  version_kept: {
    areas: [],
    severity: "warning",
    when: "a machine joins with a Talos version that isn't the desired one",
    fix: "Run `sync` after the node joins.",
  },
  rollback_unsafe: {
    areas: [],
    severity: "error",
    when: "the other boot entry failed, was rolled back, is unfinished, or can't read the config or etcd's data",
    fix: "Run `upgrade` or `sync` with the version that you need.",
  },
  meta_full: {
    areas: [],
    severity: "error",
    when: "other tools use the META keys `0x0c` to `0x0e`, so an install can't be recorded",
    fix: "List them with `talosctl get meta`, and delete one that no tool needs.",
  },
  fallback_lost: {
    areas: [],
    severity: "error",
    when: "the node hasn't been ready since its last upgrade, and an install would delete the previous Talos version",
    fix: "Run `rollback` first, or add `--allow lose-fallback`.",
  },
  secure_boot_installer: {
    areas: [],
    severity: "error; warning if the node already runs a custom installer",
    when: "only one of the node and the installer uses Secure Boot, or the signature is unknown",
    fix: "Use the matching installer, or add `--allow hardware`.",
  },
} satisfies Record<string, GateRow>;
