import { text } from "node:stream/consumers";
import { expect, test } from "vitest";
import { spawnNode, timeLapseVariables } from "../../simulators/process/spawn-node.ts";

test("in a time lapse, a program sleeps for a day, and its clock shows that day", async () => {
  const script = `import { setTimeout } from "node:timers/promises";
    const start = Date.now();
    await setTimeout(25 * 3_600_000);
    console.log(JSON.stringify([Date.now() - start, new Date() - start].map((ms) => ms > 24 * 3_600_000)), new Date(0));`;
  const child = spawnNode(["--input-type=module", "-e", script], { environment: timeLapseVariables(500_000) });

  expect(await text(child.stdout)).toBe("[true,true] 1970-01-01T00:00:00.000Z\n");
});
