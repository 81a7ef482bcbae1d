import { readFileSync } from "node:fs";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { nodeSchema } from "../../../src/operations/state/journal-schema.ts";
import { type NodeEvent, newEntry, transition } from "../../../src/operations/state/node-lifecycle.ts";
import type { NodeRecord } from "../../../src/operations/state/operation-record.ts";

const before = { config: "old", system: "v1.13.8", symptoms: [], passedChecks: true };
const begin = { kind: "begin", before } as const;
const revertible = { before, system: "v1.13.9", hasRebooted: true };
const verify = { kind: "complete", hasWorked: true, verified: { boot: "a", passedPodProbes: [] }, revertible } as const;
const revert = { kind: "revert", cause: "harm", failure: "it is unhealthy", before } as const;
const first = newEntry("m1", "kubernetes");

const events: readonly NodeEvent[] = [
  begin,
  verify,
  revert,
  { ...revert, cause: "other-node" },
  { ...revert, cause: "inconclusive" },
  { kind: "advance", work: "config" },
  { kind: "assign", work: "kubelet" },
  { kind: "inherit", before },
  { kind: "resume", afterStop: true, sentConfigs: [] },
  { kind: "postpone", earlier: first },
  { kind: "write", step: "apply", at: 1, sends: "new", revertsAt: 2 },
  { kind: "written", step: "confirm" },
  { kind: "outage", step: "upgrade" },
  ...[true, false].map((hasWorked) => ({ kind: "complete", hasWorked }) as const),
  ...[true, false].map((hasTask) => ({ kind: "watched", boot: "b", hasTask }) as const),
  ...(["hand-over", "checks-passed", "reopen", "fail", "keep", "restored"] as const).map((kind) => ({ kind })),
];

const play = (...some: readonly NodeEvent[]) => some.reduce(transition, first);

describe("transition()", () => {
  it("has each arrow of the diagram, which shows all phases and all events that change one", () => {
    const entries = events.flatMap((one) => events.map((other) => play(one, other)));
    const moves = entries
      .flatMap((entry) => events.map((event) => [entry.phase.kind, transition(entry, event).phase.kind, event.kind]))
      .filter(([from, to]) => from !== to);

    const text = readFileSync("docs/internals/operations.md", "utf8")
      .replaceAll("handed_over", "handed-over")
      .replace("[*]", "done");
    const arrows = [...text.matchAll(/(\S+) --> (\S+): (.*)/g)].flatMap(([, from, to, labels = ""]) =>
      labels.split(", ").map((label) => [from, to, label]),
    );

    expect(moves).toEqual(expect.arrayContaining(arrows));
    expect(new Set(arrows.flat())).toEqual(new Set(moves.flat()));
  });

  it("gives the same entry whether or not the journal is stored between the events", async () => {
    const stored = (entry: NodeRecord) => nodeSchema.parse(JSON.parse(JSON.stringify(entry)));
    await fc.assert(
      fc.property(fc.array(fc.constantFrom(...events)), (some) => {
        expect(some.reduce((entry, event) => transition(stored(entry), event), first)).toEqual(play(...some));
      }),
    );
  });

  it.each([
    { work: "kubernetes", kind: "stable" },
    { work: "kube-apiserver", kind: "pending" },
  ] as const)("counts a verified node as $kind for the work $work", ({ work, kind }) => {
    expect(play(begin, verify, { kind: "assign", work }).phase).toMatchObject({ work, kind });
  });

  it.each<NodeEvent>([{ kind: "assign", work: "kubelet" }, { kind: "hand-over" }, { kind: "fail" }, { kind: "begin" }])(
    "keeps the baseline of an unverified change after $kind",
    (event) => expect(play(begin, event).phase).toMatchObject({ before }),
  );

  it.each<NodeEvent>([
    begin,
    verify,
    { kind: "fail" },
    { kind: "keep" },
    { kind: "resume", afterStop: true, sentConfigs: [] },
  ])("doesn't let a harmed node go on after $kind", (event) =>
    expect(play(begin, revert, event).phase.kind).toBe("reverting"),
  );

  it.each<[NodeEvent, boolean]>([
    [{ kind: "advance", work: "config" }, true],
    [{ kind: "advance", work: "kube-apiserver" }, false],
    [{ kind: "resume", afterStop: false, sentConfigs: [] }, true],
    [{ kind: "resume", afterStop: true, sentConfigs: [] }, false],
  ])("after %j, a verified change may still be reverted: %s", (event, expected) => {
    expect(play(begin, verify, event).revertible !== undefined).toBe(expected);
  });
});
