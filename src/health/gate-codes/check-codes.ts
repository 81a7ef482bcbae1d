import type { GateRow } from "./gate-row.ts";

/** The gate codes about the checks and Jobs in the settings. */
export const checkCodes = {
  check_false: {
    areas: ["checks"],
    severity: "error in `health`; an operation [waits](../guides/checks.md)",
    when: "the expression is false for an object, or the checked storage has an unusable disk or a volume that is down to its last healthy replica",
    fix: "Repair the object. The message shows its values.",
  },
  check_error: {
    areas: ["checks"],
    severity: "error in `health`; an operation [waits](../guides/checks.md)",
    when: "the expression can't be evaluated, or the storage's status is outdated",
    fix: "Use `has(…)` for a field that may be missing. For an outdated status, check the storage's operator.",
  },
  check_matches_nothing: {
    areas: ["checks"],
    severity: "error in `health`; an operation [waits](../guides/checks.md)",
    when: "no object matches",
    fix: "Compare the kind, name, namespace and labels with the cluster. To let the check pass without objects, set `allowEmpty`.",
  },
  check_not_run: {
    areas: ["checks"],
    severity: "warning in `health`; an operation [waits](../guides/checks.md#check-with-a-job)",
    when: "a check Job has no result. `health` only reads, so it never runs one",
    fix: "If an operation pauses, fix what prevents the pod from starting.",
  },
  check_still_false: {
    areas: ["checks"],
    severity: "warning at the end of an operation",
    when: "a check starts failing [after the last node](../guides/checks.md#after-the-last-node)",
    fix: "Repair the object. If a commit is the cause, revert it and run `sync`.",
  },
  storage_unchecked: {
    areas: [],
    severity: "warning",
    when: "the plan reboots a node, and no check covers the cluster's [replicated storage](../guides/checks.md#replicated-storage)",
    fix: "Add the check that the warning shows.",
  },
  storage_blocks_drain: {
    isAdvice: true,
    areas: [],
    severity: "warning",
    when: "a node that the plan drains has the [only replica of a volume](../troubleshooting.md#the-drain-is-stuck)",
    fix: "Add a replica, or change the storage's drain policy.",
  },
  storage_unreadable: {
    isAdvice: true,
    areas: [],
    severity: "warning",
    when: "the plan takes a node down, and Kubernetes doesn't list the objects of a storage system",
    fix: "Make sure that your storage is healthy, and that a check covers it.",
  },
  job_due: {
    areas: ["checks"],
    severity: "error in `health`; a warning while the operation runs",
    when: "the `after` Jobs haven't run yet",
    fix: "Run `continue`.",
  },
  job_invalid: {
    areas: [],
    severity: "error",
    when: "a Job's file is missing, or isn't one `batch/v1` Job with a name and a namespace",
    fix: "Fix the file on the default branch.",
  },
  job_skipped: {
    areas: [],
    severity: "warning",
    when: "`--allow no-hooks` or `--allow failing-checks` skips a Job, or the operation drops an `after` Job that is still due",
    fix: "Run the Job manually if you need it.",
  },
} satisfies Record<string, GateRow>;
