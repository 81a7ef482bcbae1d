import type { GateRow } from "./gate-row.ts";

/** The gate codes about the checks and Jobs in the settings. */
export const checkCodes = {
  check_false: {
    isSurprise: false,
    areas: ["checks"],
    severity: "error in `health`; an operation [waits](../guides/checks.md)",
    when: "the expression is false for an object, or a change has [made replicated storage worse](../guides/storage.md#changes-without-a-reboot)",
    fix: "Repair the object. The message shows its values.",
  },
  check_error: {
    isSurprise: false,
    areas: ["checks"],
    severity: "error in `health`; an operation [waits](../guides/checks.md)",
    when: "the expression can't be evaluated, or a change is waiting for a current status of the storage",
    fix: "Use `has(…)` for a field that may be missing. For an outdated status, check the storage's operator.",
  },
  check_matches_nothing: {
    isSurprise: false,
    areas: ["checks"],
    severity: "error in `health`; an operation [waits](../guides/checks.md)",
    when: "no object matches",
    fix: "Compare the kind, name, namespace and labels with the cluster. To let the check pass without objects, set `allowEmpty`.",
  },
  check_not_run: {
    isSurprise: false,
    areas: ["checks"],
    severity: "warning in `health`; an operation [waits](../guides/checks.md#check-with-a-job)",
    when: "a check Job has no result. `health` only reads, so it never runs one",
    fix: "If an operation pauses, fix what prevents the pod from starting.",
  },
  check_still_false: {
    isSurprise: false,
    areas: ["checks"],
    severity: "warning at the end of an operation",
    when: "a check starts failing [after the last node](../guides/checks.md#after-the-last-node)",
    fix: "Repair the object. If a commit is the cause, revert it and run `sync`.",
  },
  job_due: {
    isSurprise: false,
    areas: ["checks"],
    severity: "error in `health`; a warning while the operation runs",
    when: "the `after` Jobs haven't run yet",
    fix: "Run `continue`.",
  },
  job_invalid: {
    isSurprise: false,
    isInRepository: true,
    areas: [],
    severity: "error",
    when: "a Job's file is missing, or isn't one `batch/v1` Job with a name and a namespace",
    fix: "Fix the file on the default branch.",
  },
  job_skipped: {
    isSurprise: true,
    areas: [],
    severity: "warning",
    when: "`--allow no-hooks` or `--allow failing-checks` skips a Job, or the operation drops an `after` Job that is still due",
    fix: "Run the Job manually if you need it.",
  },
} satisfies Record<string, GateRow>;
