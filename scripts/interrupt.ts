/** Interrupts operations at every write, and compares their ends with those of undisturbed ones. */

import { checkLaw, type LawResult, listInterruptions } from "../test/fuzz/interruptions/law.ts";
import { runSubject } from "../test/fuzz/interruptions/run-subject.ts";
import { parseShard, selectShard } from "../test/fuzz/interruptions/shard.ts";
import { subjects } from "../test/fuzz/interruptions/subjects.ts";

const [pattern = "", shardText = "1/1"] = process.argv.slice(2);
const shard = parseShard(shardText);
const chosen = subjects.filter(({ name }) => new RegExp(pattern).test(name));
if (chosen.length === 0 || shard === undefined) {
  console.error("Usage: npm run interrupt -- [pattern for the subjects] [shard, such as 3/7]");
  process.exit(2);
}

for (const subject of chosen) {
  const expected = await runSubject(subject);
  const counts: Partial<Record<LawResult["kind"], number>> = {};
  for (const interruption of selectShard(listInterruptions(expected), shard)) {
    const { kind, text } = await checkLaw(subject, interruption, expected);
    counts[kind] = (counts[kind] ?? 0) + 1;
    if (kind === "broken") console.log(`  ${text}`);
  }
  console.log(`${subject.name}: ${JSON.stringify(counts)}`);
  if (counts.broken) process.exitCode = 1;
}
