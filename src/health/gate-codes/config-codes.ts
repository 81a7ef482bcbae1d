import type { GateRow } from "./gate-row.ts";

/** The gate codes about machine configs. */
export const configCodes = {
  change_not_verified: {
    isSurprise: false,
    areas: [],
    severity: "info",
    when: "Talos [doesn't show](verification.md) whether a changed field works, such as a logging destination",
    fix: "Test the change manually.",
  },
  config_not_in_effect: {
    isSurprise: true,
    areas: ["nodes"],
    severity: "warning",
    when: "a node doesn't run its stored config. A plan reports it if the node may not come back from its reboot, or if the change depends on the failing controller",
    fix: "Fix the config, and run `sync`.",
    otherCases: [
      {
        severity: "error; warning with `--allow control-plane`",
        when: "`restore` would wipe a node whose etcd settings fail, or differ from the repository's",
        fix: "If the settings have stopped etcd, correct them and run `sync` instead.",
      },
    ],
  },
  effect_unreadable: {
    isSurprise: false,
    areas: ["nodes"],
    severity: "warning",
    when: "a node doesn't show whether its config is in effect",
    fix: "Run the command again.",
  },
  dangerous_change: {
    isSurprise: false,
    areas: [],
    severity: "error",
    when: "the plan has a [dangerous change](../guides/commands.md)",
    fix: "Revert it, or add the `--allow` flag shown in the error.",
  },
  key_in_use: {
    isSurprise: false,
    isInRepository: true,
    areas: [],
    severity: "error",
    when: "the repository has an older CA than the nodes, or lacks the key that encrypts their Secrets",
    fix: "[Store the nodes' keys](../guides/rotate-keys.md) in Git or your secret store.",
  },
  grants_access: {
    isSurprise: false,
    areas: [],
    severity: "warning",
    when: "a change [grants access](consents.md#changes-that-grant-access) to another host or user",
    fix: "Check the host or the secret before you approve.",
  },
  config_invalid: {
    isSurprise: false,
    isInRepository: true,
    areas: [],
    severity: "error",
    when: "a node's config is invalid, or its role or address is unknown",
    fix: "Run `talos-chatops validate`.",
  },
  reboot_needed: {
    isSurprise: false,
    areas: [],
    severity: "error; warning from Talos 1.14",
    when: "the change needs a reboot, but the mode is `no-reboot` or `try`",
    fix: "Use `--mode auto`.",
  },
  staged_config: {
    isSurprise: true,
    areas: [],
    severity: "warning",
    when: "the reboot would activate a staged config",
    fix: "Run `diff` first.",
    otherCases: [
      {
        severity: "error",
        when: "`apply --mode try` or `upgrade-k8s` finds a staged config, or a config in Talos' try mode",
        fix: "Wait until Talos restores the previous config, or run a plain `apply`.",
      },
      {
        severity: "error",
        when: "`sync` would change a node with a staged config, and Git has only versions",
        fix: "Run `reboot` for that node first.",
      },
    ],
  },
} satisfies Record<string, GateRow>;
