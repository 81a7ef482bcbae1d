import type { GateRow } from "./gate-row.ts";

/** The gate codes about other tools that manage the cluster. */
export const toolCodes = {
  upgrader_at_work: {
    isSurprise: false,
    areas: ["Kubernetes"],
    severity: "warning; an operation [waits](verification.md), unless it is a repair or a recovery",
    when: "tuppr or system-upgrade-controller is running an upgrade on any node",
    fix: "Let it finish. If it is stuck, [disable it](../guides/from-tuppr.md#keep-both-for-a-while).",
  },
  upgrader_conflict: {
    isSurprise: true,
    isAdvice: true,
    areas: ["Kubernetes"],
    severity: "warning for a command; error for a merge or a scheduled run",
    when: "one of these tools is active, selects a node, and manages the version that the plan changes there",
    fix: "Suspend or remove its object.",
  },
  upgrader_unreadable: {
    isSurprise: false,
    areas: ["Kubernetes"],
    severity: "error; warning in `health`, for a repair or a recovery, and with `--without-lock`",
    when: "Kubernetes is reachable, but fails to list the objects, Deployments or Jobs of these tools",
    fix: "Fix what Kubernetes reports.",
  },
  omni_managed: {
    isSurprise: false,
    areas: [],
    severity: "error",
    when: "a node is connected to a SideroLink server, such as Omni, which would undo the change. Read-only commands and `etcd snapshot` still work",
    fix: "Make the change in Omni.",
    otherCases: [
      {
        severity: "warning",
        when: "a node has SideroLink, but isn't connected",
        fix: "If you have left Omni, remove `siderolink.api` from the schematic, and any `SideroLinkConfig`.",
      },
    ],
  },
} satisfies Record<string, GateRow>;
