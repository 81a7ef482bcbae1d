import { text } from "node:stream/consumers";
import { expect, test } from "vitest";
import { spawnNode } from "../../simulators/process/spawn-node.ts";

/** Prints each pause instead of waiting. Node.js loads `NODE_OPTIONS` first, so this sees the shortened pauses. */
const printPauses = `import timers from "node:timers/promises";
  timers.setTimeout = async (ms) => console.log(String(ms));`;

const script = `import { realClock as clock } from "./src/adapters/clock/real-clock.ts";
  import { readUntilSure } from "./src/operations/execution/poll.ts";
  import { fetchRetrying } from "./src/shared/network/fetch-retrying.ts";
  const { signal } = new AbortController();
  await readUntilSure(async () => "down", () => true, { clock, signal });
  await fetchRetrying("http://localhost", {}, { signal, timeoutMs: 1000, fetch: async () => new Response("", { status: 503 }) });
  await clock.sleep(3000, signal);`;

test.each([
  { name: "shortens only the pauses between retries", QUICK_RETRIES: "1", pausesMs: [50, 50, 50, 50, 3000] },
  { name: "changes nothing if it is empty", QUICK_RETRIES: "", pausesMs: [3000, 3000, 250, 500, 3000] },
])("QUICK_RETRIES $name", async ({ QUICK_RETRIES, pausesMs }) => {
  const NODE_OPTIONS = `--import=data:text/javascript,${encodeURIComponent(printPauses)}`;
  const child = spawnNode(["--input-type=module", "-e", script], { environment: { NODE_OPTIONS, QUICK_RETRIES } });

  expect((await text(child.stdout)).trim().split("\n").map(Number)).toEqual(pausesMs);
});
