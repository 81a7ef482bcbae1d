import { expect, it } from "vitest";
import { checkLaw, listInterruptions } from "./interruptions/law.ts";
import { runSubject } from "./interruptions/run-subject.ts";
import { subjects } from "./interruptions/subjects.ts";

/** It shares no factor with the ten kinds and delays, so it goes through them in turn. `npm run interrupt` tries all. */
const stride = 69;

it.each(subjects)("an interrupted operation ends as an undisturbed one does: $name", async (subject) => {
  const expected = await runSubject(subject);
  // Short operations get only a few kinds each, so they start at different ones.
  const first = (subjects.indexOf(subject) * 23) % stride;
  const sample = listInterruptions(expected).filter((_, index) => index % stride === first);

  const results = [];
  for (const interruption of sample) results.push(await checkLaw(subject, interruption, expected));
  expect(results.filter(({ kind }) => kind === "broken")).toEqual([]);
});

it.each([
  { name: "config", kind: "lost request", write: "save", end: "same" },
  { name: "Kubernetes", kind: "lost answer", write: "apply-no-reboot m2", end: "same" },
  { name: "Kubernetes", kind: "kill before", write: "apply-no-reboot m2", end: "same" },
  { name: "Kubernetes", kind: "lost answer", write: "apply DaemonSet", end: "same" },
  { name: "bad API server", kind: "kill after", write: "apply-no-reboot m2", end: "same" },
  { name: "bad controller manager that fails late", kind: "pause", write: "apply-no-reboot m1", end: "same" },
  { name: "bad Talos", kind: "kill after", write: "reboot w1", end: "same" },
  { name: "bad Talos", kind: "lost answer", write: "rollback w1", end: "same" },
  { name: "bad Talos that fails late", kind: "pause", write: "reboot m2", end: "same" },
  { name: "bad config", kind: "kill after", write: "apply-try w1", end: "same" },
  { name: "bad config on the last node", kind: "lost answer", write: "apply-no-reboot m2", end: "same" },
  { name: "bad config on the last node", kind: "pause", write: "apply-no-reboot m2", end: "previous config lost" },
  { name: "Talos", kind: "kill before", write: "install w1", end: "install unknown" },
] as const)("$name after $kind at $write ends as: $end", async ({ name, kind, write, end }) => {
  const subject = subjects.find((one) => one.name === name) ?? expect.unreachable();
  const expected = await runSubject(subject);
  expect(expected.writes).toContain(write);

  const result = await checkLaw(subject, { kind, at: expected.writes.indexOf(write), seconds: 70 }, expected);
  expect(result).toMatchObject({ kind: end });
});
