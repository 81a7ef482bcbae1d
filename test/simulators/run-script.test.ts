import { once } from "node:events";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { runInNewProcess, runInReusedProcess } from "../../simulators/process/run-script.ts";
import { clockAheadVariables, recordingVariables } from "../../simulators/process/spawn-node.ts";
import { temporaryFolder } from "../support/temporary-folder.ts";

const write = async (source: string) => join(await temporaryFolder({ "script.mjs": source }), "script.mjs");

describe.each([runInNewProcess, runInReusedProcess].map((run) => ({ name: run.name, run })))("$name()", ({ run }) => {
  it.each([
    { does: "sets an exit code", source: "console.error('a'); process.exitCode = 3", exitCode: 3, output: /^a\n$/ },
    { does: "works on after its last line", source: "setTimeout(console.log, 20, 'a')", exitCode: 0, output: /^a\n$/ },
    { does: "throws", source: "throw new Error('broken')", exitCode: 1, output: /broken/ },
    { does: "awaits what never happens", source: "await new Promise(() => {})", exitCode: 13, output: /^/ },
    { does: "is killed", source: "process.kill(process.pid, 'SIGKILL')", exitCode: null, output: /^$/ },
    { does: "exits with a leak", source: "setInterval(() => {}, 9); process.exit()", exitCode: 0, output: /^$/ },
  ])("ends a script that $does", async ({ source, exitCode, output }) => {
    expect(await run(await write(source), {}).ended).toEqual({ exitCode, output: expect.stringMatching(output) });
  });

  it("records the requests of a script", async () => {
    const file = join(await temporaryFolder(), "requests");
    const script = await write("await fetch('https://example.net/a', { method: 'POST', body: 'b' })");
    await run(script, recordingVariables(file)).ended;

    expect(readFileSync(file, "utf8")).toBe("https://example.net/a b\n");
  });
});

describe("runInReusedProcess()", () => {
  it("gives the next script the same process, without the variables of the last", async () => {
    const script = await write("console.log(process.env.TOKEN)");
    const first = runInReusedProcess(script, { TOKEN: "secret" });
    expect((await first.ended).output).toBe("secret\n");

    const second = runInReusedProcess(script, {});
    expect((await second.ended).output).toBe("undefined\n");
    expect(second.child).toBe(first.child);
  });

  it("reuses a process at an earlier date for another GitHub API", async () => {
    const script = await write("");
    const first = runInReusedProcess(script, { ...clockAheadVariables(60_000), GITHUB_API_URL: "http://first" });
    await first.ended;

    const second = runInReusedProcess(script, { GITHUB_API_URL: "http://second" });
    await second.ended;
    expect(second.child).toBe(first.child);
  });

  it("lets no timer of an earlier script end a later one", async () => {
    const leavesTimer = "setInterval(() => process.env.LATER && process.exit(), 1).unref()";
    await runInReusedProcess(await write(leavesTimer), {}).ended;

    const { child, ended } = runInReusedProcess(await write("setTimeout(console.log, 20, 'done')"), { LATER: "1" });
    expect((await ended).output).toBe("done\n");
    child.kill();
    await once(child, "close");
  });

  it.each([
    { name: "a proxy", before: {}, after: { https_proxy: "http://127.0.0.1:1" } },
    { name: "an option of Node.js", before: {}, after: { NODE_OPTIONS: "--no-warnings" } },
    { name: "an earlier date", before: clockAheadVariables(60_000), after: {} },
  ])("takes another process for $name", async ({ before, after }) => {
    const script = await write("");
    const first = runInReusedProcess(script, before);
    await first.ended;

    const second = runInReusedProcess(script, after as Record<string, string>);
    await second.ended;
    expect(second.child).not.toBe(first.child);
  });
});
