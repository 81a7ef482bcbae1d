import type { GateRow } from "./gate-row.ts";

/** The gate codes about etcd and its snapshots. */
export const etcdCodes = {
  etcd_quorum: {
    areas: ["etcd"],
    severity: "error",
    when: "too few voting members are healthy, now or without this node",
    fix: "Bring the other members back.",
    otherCases: [
      {
        severity: "warning",
        when: "the members left after a `reset` can't survive a failure",
        fix: "Replace the node soon.",
      },
    ],
  },
  etcd_two_members: {
    areas: ["etcd"],
    severity: "error",
    when: "etcd has two voting members, and one would go down",
    fix: "Add a third control plane node.",
  },
  downtime_not_accepted: {
    areas: [],
    severity: "error; info if you have accepted it",
    when: "the only control plane node would go down",
    fix: "Add `--accept-downtime`.",
  },
  etcd_degraded: {
    areas: ["etcd"],
    severity: "error, only in reports such as `health`",
    when: "a member is unhealthy, but the quorum holds",
    fix: "[Repair](../guides/recovery.md#repair-an-etcd-member) or [replace](../guides/recovery.md#replace-a-failed-node) it before you change another control plane node.",
  },
  etcd_quorum_lost: {
    areas: ["etcd"],
    severity: "error",
    when: "etcd has lost its quorum",
    fix: "Run `etcd snapshot` **before you restart a surviving node**.",
  },
  etcd_no_leader: {
    areas: ["etcd"],
    severity: "error",
    when: "enough members are running, but there is no leader",
    fix: "Try again, then check the network between them.",
  },
  etcd_not_bootstrapped: {
    areas: ["etcd"],
    severity: "error",
    when: "the control plane nodes are waiting to be bootstrapped",
    fix: "For a new cluster, run `bootstrap`. For an existing cluster, run `restore`.",
  },
  etcd_split: {
    areas: ["etcd"],
    severity: "error",
    when: "the nodes run separate etcd clusters",
    fix: "Choose the cluster to keep. Wipe `EPHEMERAL` on the other nodes.",
  },
  etcd_foreign_member: {
    areas: ["etcd"],
    severity: "error",
    when: "a node has another cluster's data, or was removed from this one",
    fix: "Check that the other members have your data. Save that node's local volumes, then wipe its `EPHEMERAL` (or `ETCD`) partition with `talosctl reset --system-labels-to-wipe EPHEMERAL --graceful=false --reboot`.",
  },
  etcd_members_differ: {
    areas: ["etcd"],
    severity: "error",
    when: "the nodes disagree about the members or the leader",
    fix: "Try again in a few seconds.",
  },
  etcd_members_unexpected: {
    areas: ["etcd"],
    severity: "error",
    when: "the members don't match the control plane nodes",
    fix: "Wait for new nodes to join. Remove members whose nodes no longer exist.",
  },
  etcd_learner: {
    areas: ["etcd"],
    severity: "error",
    when: "a member is joining and doesn't vote yet",
    fix: "Wait until Talos promotes it.",
  },
  etcd_alarm: {
    areas: ["etcd"],
    severity: "error",
    when: "etcd has raised an alarm",
    fix: "`NOSPACE`: [defragment etcd](../guides/maintenance.md#if-etcd-is-out-of-space). `CORRUPT`: replace the member.",
    otherCases: [
      {
        severity: "warning",
        when: "`etcd defrag` finds the `NOSPACE` alarm",
        fix: "No action required. The operation disarms it at the end.",
      },
    ],
  },
  etcd_fragmented: {
    areas: ["etcd"],
    severity: "warning, only in reports such as `health`",
    when: "much of a member's database is unused",
    fix: "[Defragment etcd](../guides/maintenance.md).",
  },
  etcd_lag: {
    areas: ["etcd"],
    severity: "error",
    when: "a member is over 5,000 entries behind, or has over 1,000 left to apply",
    fix: "Wait. If it doesn't catch up, check for a slow disk.",
  },
  snapshot_refused: {
    areas: [],
    severity: "error; info if the approved job may have access to the missing secret",
    when: "the plan's snapshot would be unencrypted in a public repository, a key is missing, or the snapshot to restore is damaged",
    fix: "See [Snapshots](../guides/snapshots.md).",
  },
  snapshot_outdated: {
    areas: [],
    severity: "warning",
    when: "`latest` is more than 30 hours old, or skips newer files without a valid signature",
    fix: "Look for a newer snapshot, and specify it by name.",
  },
  snapshot_unsigned: {
    areas: [],
    severity: "warning",
    when: "the snapshot to restore has no [signature](../guides/snapshots.md#signatures) of this cluster",
    fix: "Check where it comes from.",
  },
  etcd_unreadable: {
    areas: ["etcd"],
    severity: "error",
    when: "etcd's state can't be read",
    fix: "Check the connection to the control plane nodes, and `talosctl logs etcd`.",
  },
} satisfies Record<string, GateRow>;
