import type { GateRow } from "./gate-row.ts";

/** The gate codes about the checks and Jobs in the settings. */
export const checkCodes = {
  check_false: {
    areas: ["checks"],
    text: "a health check failed",
    severity: "error in `health`; an operation [waits](../guides/checks.md)",
    when: "the expression is false for an object",
    fix: "Repair the object. The message shows its values.",
  },
  check_error: {
    areas: ["checks"],
    text: "a health check can't be evaluated",
    severity: "error in `health`; an operation [waits](../guides/checks.md)",
    when: "the expression can't be evaluated",
    fix: "Use `has(…)` for a field that may be missing.",
  },
  check_matches_nothing: {
    areas: ["checks"],
    text: "a health check matches no objects",
    severity: "error in `health`; an operation [waits](../guides/checks.md)",
    when: "no object matches",
    fix: "Compare the kind, name, namespace and labels with the cluster. If no object is fine, set `allowEmpty`.",
  },
  check_not_run: {
    areas: ["checks"],
    text: "a check Job hasn't run",
    severity: "warning in `health`; an operation [waits](../guides/jobs.md#check-with-a-job)",
    when: "a check Job has no result. `health` only reads, so it never runs one",
    fix: "If an operation pauses, fix what keeps the pod from starting.",
  },
  check_still_false: {
    areas: ["checks"],
    text: "a check was false after the last node",
    severity: "warning at the end of an operation",
    when: "a check has turned false, and [no node is left](../guides/checks.md#after-the-last-node)",
    fix: "Repair the object. If a commit is the cause, revert it and run `sync`.",
  },
  job_due: {
    areas: ["checks"],
    text: "the Jobs after an operation have yet to run",
    severity: "error in `health`; a warning while the operation runs",
    when: "the `after` Jobs have yet to run",
    fix: "Run `continue`.",
  },
  job_invalid: {
    areas: [],
    text: "the manifest of a Job can't be used",
    severity: "error",
    when: "a Job's file is missing, or isn't one `batch/v1` Job with a name and a namespace",
    fix: "Fix the file on the default branch.",
  },
  job_skipped: {
    areas: [],
    text: "the operation doesn't run a Job",
    severity: "warning",
    when: "`--allow no-hooks` or `--allow failing-checks` leaves out a Job, or the operation drops an `after` Job that is still due",
    fix: "Do the Job's work yourself if you need it.",
  },
} satisfies Record<string, GateRow>;
