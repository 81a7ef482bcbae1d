import type { GateRow } from "./gate-row.ts";

/** The gate codes about replicated storage. */
export const storageCodes = {
  storage_needs_node: {
    isSurprise: false,
    areas: ["Kubernetes"],
    severity: "error in `health` and `restore`; an operation [waits](../guides/storage.md)",
    when: "a node has a volume's last healthy copy, one of its volumes is being rebuilt, or a disk on another node isn't ready",
    fix: "Wait for the rebuild, or repair the storage. To accept the loss, use `--allow last-copy`.",
  },
  storage_unreadable: {
    isSurprise: false,
    areas: ["Kubernetes"],
    severity:
      "error in `health`, in `restore` and while Kubernetes is down; otherwise an operation [waits](../guides/storage.md)",
    when: "the storage can't be read, or its status is outdated",
    fix: "Repair Kubernetes or the storage's operator. To accept the risk, use `--allow last-copy`.",
  },
  storage_degraded: {
    isSurprise: false,
    areas: ["Kubernetes"],
    severity: "warning in `health`; error if data is unavailable",
    when: "the storage reports a problem that holds no node, such as a Ceph warning or a faulted volume",
    fix: "Repair the storage. The message lists its problems.",
  },
  storage_single_copy: {
    isSurprise: false,
    isAdvice: true,
    areas: [],
    severity: "info",
    when: "a node that goes down has the only copy of a volume that is meant to have one",
    fix: "Expect the volume's app to be unavailable until the node is back.",
  },
  storage_blocks_drain: {
    isSurprise: false,
    isAdvice: true,
    areas: [],
    severity: "warning",
    when: "a node that the plan drains has the [only replica of a volume](../troubleshooting.md#the-drain-is-stuck)",
    fix: "Add a replica, or change the storage's drain policy.",
  },
} satisfies Record<string, GateRow>;
