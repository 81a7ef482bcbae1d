/** What a sync may change without asking. */
import { describe, expect, it } from "vitest";
import type { ComparedField } from "../../../src/diff/compare-fields.ts";
import { followGit, matchFailures, withFailed, withoutRetried } from "../../../src/operations/rules/failed-changes.ts";
import {
  findConflicts,
  recordFor,
  withFinalValues,
  withGit,
  withSent,
} from "../../../src/operations/rules/last-applied.ts";
import { node } from "../../support/observed-cluster.ts";

/** A field that Git changes from 10 to 20. */
function field(changes: Partial<ComparedField> = {}): ComparedField {
  return { id: "a", name: "a", part: "config", wanted: "20", written: "20", live: ["10"], ...changes };
}

const on = (name: string, ...fields: readonly ComparedField[]) => [{ node: node(name), fields }];
const change = on("c-w1", field());
const reverted = on("c-w1", field({ wanted: "10", written: "10" }));

describe("findConflicts()", () => {
  const inSync = withGit(
    recordFor(undefined, () => "key"),
    reverted,
  );
  const sent = withSent(withGit(inSync, change), change, ["config"]);
  const left = (value: string) => withFinalValues(sent, on("c-w1", field({ live: [value] })), () => false);

  it.each([
    { name: "a change in Git", causes: [] },
    { name: "a value set by hand", now: { live: ["7"] }, causes: ["by_hand"] },
    { name: "a value staged by hand", now: { live: ["10", "7"] }, causes: ["by_hand"] },
    { name: "a secret that has changed in its store", now: { written: "10" }, causes: ["not_from_git"] },
    { name: "a record with another key", applied: recordFor(inSync, () => "other"), causes: ["no_record"] },
    { name: "a value that a lost runner has sent", applied: sent, now: { wanted: "30", live: ["20"] }, causes: [] },
    { name: "a change that was undone by hand", applied: left("20"), causes: ["by_hand"] },
    { name: "a value set by hand during a sync", applied: left("7"), now: { live: ["7"] }, causes: ["by_hand"] },
  ])("finds $causes for $name", ({ applied = inSync, now, causes }) => {
    const nodes = on("c-w1", field(now));
    expect(findConflicts(withGit(applied, nodes), nodes).map(({ cause }) => cause)).toEqual(causes);
  });
});

describe("a failed change", () => {
  const failed = withFailed([], change, { wasInGit: true });
  const trial = withFailed([], change, {});

  it.each([
    { name: "a sysctl", part: "config", edited: "config", stays: false },
    { name: "the version of Talos", part: "talos", edited: "config", stays: true },
    { name: "the version of Talos", part: "talos", edited: "talos", stays: false },
    { name: "the schematic", part: "talos", edited: "talos", stays: true },
  ] as const)(
    "of $name stays after Git edits another of its fields in $edited: $stays",
    ({ edited, stays, ...own }) => {
      const kept = field({ id: "b", ...own });
      const failures = withFailed([], on("c-w1", field({ part: edited }), kept), { wasInGit: true });
      const next = on("c-w1", field({ part: edited, written: "30" }), kept);
      expect(matchFailures(followGit(failures, next), next)(kept) !== undefined).toBe(stays);
    },
  );

  it("waits on the other nodes too, even if its own can't be read", () => {
    expect(matchFailures(failed, on("c-w2", field()))(field())).toBe(failed[0]);
  });

  it("is forgotten only if the default branch has wanted it, and no longer does", () => {
    expect(followGit(followGit(trial, change), reverted)).toEqual([]);
    expect(followGit(followGit(trial, on("c-w2", field())), reverted)).toEqual(trial);
  });

  it("isn't pushed out by many trials", () => {
    expect(withFailed([...failed, ...Array(20).fill(trial).flat()], change, {})[0]).toEqual(failed[0]);
  });

  it("is freed only by a command for the same change on the same node", () => {
    const commands = [change, reverted, on("c-w2", field())];
    expect(commands.map((nodes) => withoutRetried(failed, nodes))).toEqual([[], failed, failed]);
  });
});
