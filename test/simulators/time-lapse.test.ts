import { text } from "node:stream/consumers";
import { expect, test } from "vitest";
import { spawnNode, timeLapseVariables } from "../../simulators/process/spawn-node.ts";

test("in a time lapse, a day passes for an operation, but not for the lock", async () => {
  const script = `import { realClock } from "./src/adapters/clock/real-clock.ts";
    const [hour, start, date] = [3_600_000, realClock.now(), new Date()];
    await realClock.sleep(25 * hour, new AbortController().signal);
    console.log(realClock.now() - start > 24 * hour, new Date() - date > hour);`;
  const child = spawnNode(["--input-type=module", "-e", script], { environment: timeLapseVariables(500_000) });

  expect(await text(child.stdout)).toBe("true false\n");
});
