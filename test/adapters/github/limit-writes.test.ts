import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { connectToolkit } from "../../../src/adapters/github/connect-toolkit.ts";
import { limitWrites } from "../../../src/adapters/github/limit-writes.ts";

beforeEach(() => void vi.useFakeTimers({ toFake: ["setTimeout", "Date"] }));
afterEach(() => void vi.useRealTimers());

describe("connectToolkit()", () => {
  it("sends a job's first 20 writes at once, and no more than 80 in a minute", async () => {
    const sent = vi.spyOn(globalThis, "fetch").mockImplementation(async () => new Response(null, { status: 204 }));
    const github = connectToolkit({ token: "t", apiUrl: "http://limits.invalid", repository: "a/b", log: console });
    const client = await github.octokit();

    const writes = Array.from({ length: 90 }, () => client.request("POST /repos/a/b/issues/1/comments"));
    await vi.advanceTimersByTimeAsync(900);
    expect(sent).toHaveBeenCalledTimes(20);
    await vi.advanceTimersByTimeAsync(60_000);
    expect(sent).toHaveBeenCalledTimes(80);

    await vi.advanceTimersByTimeAsync(20_000);
    await Promise.all(writes);
  });
});

describe("limitWrites()", () => {
  it("saves up one burst at most, and one for each installation", async () => {
    const { write } = limitWrites(1000);
    const passed: string[] = [];
    const send = async (id: string) => {
      await write.key(id).schedule(async () => undefined);
      passed.push(id);
    };

    await send("one");
    await vi.advanceTimersByTimeAsync(3_600_000);
    for (let count = 0; count < 30; count++) void send("one");
    await send("other");

    expect(passed).toEqual([...Array(21).fill("one"), "other"]);
  });
});
