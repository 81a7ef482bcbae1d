import { expect, it } from "vitest";
import {
  type Explanations,
  explainDifferences,
  findUnexplainedOutages,
} from "../../src/action/plan-phase/judge-drift.ts";
import type { Conflict } from "../../src/operations/rules/last-applied.ts";
import type { PendingOperation, PendingPush } from "../../src/report/sync-state.ts";
import { complete, entryAfter } from "../support/entry-after.ts";
import { emptyJournal } from "../support/journals.ts";

const names = ["m1", "m2", "m3"];

/** An operation on m1 and m2 that has got as far as m1. */
function operation(state: PendingOperation["state"], command = "sync"): PendingOperation {
  const nodes = [entryAfter("m1", [state === "waits" ? complete : { kind: "fail" }]), entryAfter("m2")];
  return { state, text: "", record: Object({ ...emptyJournal, command, nodes }) };
}

const push = (state: PendingPush["state"]) => ({ name: "#1", sha: "", state });
const onM2 = (cause: Conflict["cause"]) => [{ cause, node: "m2", field: "machine.sysctls", id: "a" }];

it.each<[string, Partial<Explanations>, string, string]>([
  ["nothing", {}, "m1 m2 m3", "m1 m2 m3"],
  ["an upgrade without its config", { upgraded: ["m1", "m2"] }, "m3", "m1 m2 m3"],
  ["a failure", { operation: operation("stuck") }, "m3", "m2 m3"],
  ["a failed reboot", { operation: operation("stuck", "reboot all") }, "m1 m2 m3", "m2 m3"],
  ["a failure and a change by hand", { operation: operation("stuck"), conflicts: onM2("by_hand") }, "m2 m3", "m2 m3"],
  ["an abort", { operation: operation("ended"), isAborted: true }, "", "m1 m2 m3"],
  ["an abort of an earlier commit", { operation: operation("ended") }, "m1 m2 m3", "m1 m2 m3"],
  ["a scheduled sync", { operation: operation("waits") }, "m3", "m1 m2 m3"],
  [
    "a scheduled sync and a new secret",
    { operation: operation("waits"), conflicts: onM2("not_from_git") },
    "m2 m3",
    "m1 m2 m3",
  ],
  ["a push that waits", { push: push("waits") }, "", "m1 m2 m3"],
  ["a push that will have to ask", { push: push("waits"), conflicts: onM2("failed") }, "m2", "m1 m2 m3"],
  ["a push that was reverted", { push: push("failed"), conflicts: onM2("failed") }, "", "m1 m2 m3"],
  ["a push that asks", { push: push("asks") }, "m1 m2 m3", "m1 m2 m3"],
  ["a blocked push", { push: push("blocked") }, "m1 m2 m3", "m1 m2 m3"],
])("the nightly news after %s", (_, given, differing, silent) => {
  const known = { conflicts: [], changes: new Map(), pulls: new Map(), ...given };
  const news = explainDifferences(names, known).flatMap((one) => ("isNews" in one && one.isNews ? one.node : []));
  expect([news.join(" "), findUnexplainedOutages(names, known).join(" ")]).toEqual([differing, silent]);
});
