import { expect, it } from "vitest";
import { changedParts, changedSince, describeParts } from "../../../src/operations/engine/planning/compare-digests.ts";
import type { OperationRecord } from "../../../src/operations/state/operation-record.ts";
import { entryAfter } from "../../support/entry-after.ts";
import { emptyJournal, pausedFor } from "../../support/journals.ts";

it("describeParts() doesn't blame the secrets for a change of the live config", () => {
  expect(describeParts(["live/a", "secrets/a", "secrets/b"])).toBe("the live config of a, the secrets of b");
});

it.each(["", "3fa9c1d2"])("changedParts() doesn't accept the prefix '%s' of a digest", (digest) => {
  expect(changedParts({ digest }, { value: "3fa9c1d2".padEnd(64, "0"), parts: {} })).toEqual(["digest"]);
});

it.each<{ name: string; part: string; parts: Record<string, string> }>([
  { name: "a new address of a node that the operation has changed", part: "place/m1", parts: { "place/m1": "b" } },
  { name: "Jobs that were removed", part: "jobs", parts: {} },
])("changedSince() reports $name", ({ part, parts }) => {
  const record: OperationRecord = {
    ...emptyJournal,
    id: "1",
    command: "sync",
    cluster: "main",
    revision: "abc",
    requester: "alice",
    startedAt: 1,
    status: pausedFor("waiting"),
    digest: "",
    digestParts: { [part]: "a" },
    nodes: [{ ...entryAfter("m1"), changedEarlier: true }],
  };

  expect(changedSince(record, { value: "", parts })).toEqual([part]);
});
