import { expect, test } from "vitest";
import { inComment } from "../../src/report/complete-hint.ts";
import { describeEnding } from "../../src/report/notice/describe-ending.ts";
import type { Ending } from "../../src/report/operation/ending-status.ts";

test("describeEnding() has a text also if no node needed a change", () => {
  const nodes = [{ name: "m2", state: "unchanged", expectsNoWork: true, steps: [] }];
  const times = { startedAt: 0, endedAt: 2_000 };
  const progress = { command: "upgrade m2", cluster: "main", state: "succeeded", requester: "alice", findings: [] };
  const ending = { ...progress, ...times, nodes } as unknown as Ending;

  expect(describeEnding(ending, { reader: inComment })?.text).toBe("Requested by alice. It took 2 s.");
});

test("describeEnding() covers the changes of all nodes", () => {
  const ending = { command: "sync", cluster: "main", state: "succeeded" } as Ending;
  const changes = new Map(Object.entries({ m2: "without a reboot", m3: "reboots", m1: "reboots" }));

  const { text } = describeEnding(ending, { reader: inComment }, { changes }) ?? {};
  expect(text).toBe("Plan for m2: without a reboot. Plan for m3, m1: reboots.");
});
