// Real Talos has judged these sequences. If a change to them is intended, `vitest -u` rewrites the files.

import { expect, it } from "vitest";
import { runSubject } from "./interruptions/run-subject.ts";
import { subjects } from "./interruptions/subjects.ts";

it.each(subjects)("operate() sends the recorded writes: $name", async (subject) => {
  const { outcome, reason, writes } = await runSubject(subject);

  const lines = [...writes.filter((write) => write !== "save"), `${outcome} ${reason?.code ?? ""}`.trim()];
  const file = subject.name.toLowerCase().replaceAll("'", "").replaceAll(" ", "-");
  await expect(`${lines.join("\n")}\n`).toMatchFileSnapshot(`interruptions/writes/${file}.txt`);
});
