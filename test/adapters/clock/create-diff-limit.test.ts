import { once } from "node:events";
import { text } from "node:stream/consumers";
import { describe, expect, test } from "vitest";
import { spawnNode } from "../../../simulators/process/spawn-node.ts";
import { atEnd } from "../../support/at-end.ts";
import { withSpentCpu } from "../../support/with-spent-cpu.ts";

const source = new URL("../../../src/adapters/clock/create-diff-limit.ts", import.meta.url);
const endlessPattern = '/(a+)+$/.test("a".repeat(99) + "b")';

/** Runs the work in a process that listens for a cancel, as our programs do. By default, half a second is left. */
function start(work: string, { spent = 19.5, after = "" } = {}) {
  const script = `
    import { setTimeout as sleep } from "node:timers/promises";
    import { createDiffLimit } from "${source}";
    const spin = (seconds) => { for (const { user } = process.cpuUsage(); process.cpuUsage().user < user + seconds * 1e6; ); };
    for (const name of ["SIGINT", "SIGTERM"]) process.on(name, () => process.exit(7));
    const limit = createDiffLimit({ signal: new AbortController().signal, report: ({ code }) => console.log(code) });
    await limit.run(async () => { ${work} });
    ${after}`;
  const child = spawnNode(["--input-type=module", "-e", script], { environment: withSpentCpu(spent) });
  atEnd(async () => void child.kill("SIGKILL"));
  return child;
}

async function run(...given: Parameters<typeof start>) {
  const child = start(...given);
  const [[code], stdout, stderr] = await Promise.all([once(child, "close"), text(child.stdout), text(child.stderr)]);
  return { code, stdout, stderr };
}

describe("the limit of a diff", () => {
  test.for([
    { what: "a regular expression", work: endlessPattern },
    { what: "a loop that catches errors", work: "for (;;) try { for (;;); } catch {}" },
    { what: "a chain of promises", work: "for (;;) await null" },
    { what: "many small steps", work: "for (;;) { spin(0.01); await sleep(0); }" },
    { what: "growing memory", work: "globalThis.kept = Buffer.alloc(600 * 2 ** 20, 1); await sleep(1e9)", spent: -1e6 },
  ])("ends $what", async ({ work, spent }) => {
    expect(await run(work, { spent })).toEqual({ code: 1, stdout: "diff_too_large\n", stderr: "" });
  });

  test("kills native code that can't be interrupted", async () => {
    const { code, stderr } = await run('process.getBuiltinModule("crypto").pbkdf2Sync("", "", 2e9, 64, "sha512")');
    expect({ code, stderr }).toEqual({ code: null, stderr: expect.stringContaining("diff_too_large") });
  });

  test.for([
    { what: "waiting", work: "await sleep(1500)" },
    { what: "the time for its nodes", work: "limit.allowNodes(100); spin(1)" },
    { what: "what comes after it", work: "", after: "spin(1)" },
  ])("doesn't count $what", async ({ work, after }) => {
    expect(await run(work, { after })).toEqual({ code: 0, stdout: "", stderr: "" });
  });

  test.for(["SIGINT", "SIGTERM"] as const)("lets %s end a regular expression", async (signal) => {
    const child = start(`console.log("busy"); ${endlessPattern}`, { spent: -1e6 });
    child.stdout.once("data", () => child.kill(signal));
    expect(await once(child, "close")).toEqual([null, signal]);
  });

  test("gives a cancel back to the program afterwards", async () => {
    expect(await run("", { after: 'process.kill(process.pid, "SIGTERM"); await sleep(1e9)' })).toMatchObject({
      code: 7,
    });
  });
});
