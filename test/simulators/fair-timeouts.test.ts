import { once } from "node:events";
import { createServer } from "node:net";
import { text } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import { expect, onTestFinished, test, vi } from "vitest";
import { systemClock } from "../../simulators/clock.ts";
import { spawnNode } from "../../simulators/process/spawn-node.ts";
import { createTimers } from "../../src/adapters/kubernetes/lock/lease-clock.ts";

const timeoutMs = 200;

/** Blocks the process for longer than the timeout, and then lets the overdue timers run. */
async function stall(): Promise<void> {
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, timeoutMs + 10);
  await sleep(1);
}

test("a timeout survives a stall, and expires later unless it is cleared", async () => {
  const [kept, cleared] = [vi.fn(), vi.fn()];
  const timer = setTimeout(cleared, timeoutMs);
  setTimeout(kept, timeoutMs);
  const signal = AbortSignal.timeout(timeoutMs);

  await stall();
  expect(kept).not.toHaveBeenCalled();
  expect(signal.aborted).toBe(false);

  clearTimeout(timer);
  await once(AbortSignal.timeout(2 * timeoutMs), "abort");
  expect(kept).toHaveBeenCalledOnce();
  expect(cleared).not.toHaveBeenCalled();
  expect(signal.reason).toMatchObject({ name: "TimeoutError" });
});

test("a stall doesn't delay the simulators' clock or the lock's heartbeat", async () => {
  const action = vi.fn();
  systemClock.after(timeoutMs, action);
  createTimers().after(timeoutMs, action);

  await stall();
  expect(action).toHaveBeenCalledTimes(2);
});

test("a timeout in a spawned program survives a stall", async () => {
  const script = `setTimeout(console.log, ${timeoutMs}, "timeout");
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ${timeoutMs + 10});
    setTimeout(console.log, 1, "response");`;

  expect(await text(spawnNode(["-e", script]).stdout)).toBe("response\ntimeout\n");
});

test("a spawned program waits longer for a handshake with Kubernetes", async () => {
  const silent = createServer().listen(0, "127.0.0.1");
  await once(silent, "listening");
  onTestFinished(() => void silent.close());

  const client = new URL("../../src/adapters/kubernetes/connection/send-request.ts", import.meta.url);
  const script = `const { createHook } = await import("node:async_hooks");
    const { sendRequest } = await import("${client}");
    const init = (id, type, trigger, timer) => {
      if (type === "Timeout" && timer._repeat) process.stdout.write(String(timer._repeat), () => process.exit());
    };
    createHook({ init }).enable();
    const server = { url: new URL("https://127.0.0.1:${Object(silent.address()).port}"), headers: {} };
    const limits = { connectMs: 3000, callMs: 600000 };
    await sendRequest(server, { path: "/" }, { limits, signal: new AbortController().signal });`;

  // The client counts ten intervals.
  expect(await text(spawnNode(["--input-type=module", "-e", script]).stdout)).toBe("900");
});
