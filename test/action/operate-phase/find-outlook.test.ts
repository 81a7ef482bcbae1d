import { describe, expect, it } from "vitest";
import { outlookOf } from "../../../src/action/operate-phase/find-outlook.ts";
import { describeOutlook } from "../../../src/report/operation/describe-outlook.ts";

const given = { at: Date.parse("2026-11-01T08:30:00Z"), requester: { login: "alice", id: 1 }, approvedBy: ["bob"] };
const unscheduled = { ...given, kind: "command", approvalSettings: "" } as const;
const approval = { ...unscheduled, desiredStateHash: "" };

const scheduled = "The next scheduled run will try again. To retry now, comment `/talos continue`.";
const byCommand = "This operation won't resume automatically. When the problem is resolved, comment `/talos continue`.";
const valid = "The approval is valid until 2026-11-15 08:30 UTC.";

describe("outlookOf()", () => {
  it.each([
    { command: "sync", approval, onMerge: "sync", next: `${scheduled} ${valid}` },
    { command: "sync", approval, onMerge: "plan", next: `${byCommand} ${valid}` },
    { command: "upgrade all", onMerge: "sync", next: `${byCommand} ${valid}` },
    { command: "reset w1 --confirm w1", onMerge: "sync", next: `${byCommand} Resuming requires a new approval.` },
  ] as const)("says how $command goes on with onMerge: $onMerge", ({ onMerge, next, ...record }) => {
    const outlook = outlookOf({ approval: unscheduled, ...record }, { onMerge, windows: [] });
    expect(describeOutlook(outlook)).toBe(`${next} To cancel, comment \`/talos abort\`.`);
  });
});
