/**
 * Runs one script after the other for `run-script.ts`. What the scripts import is loaded and compiled only once.
 * It is JavaScript because stripping types slows every start.
 */
import { AsyncLocalStorage } from "node:async_hooks";
import { pathToFileURL } from "node:url";

const { exit, uptime } = process;
const caller = new AsyncLocalStorage();
let current = { number: 0, startedAt: 0 };

// The action leaves a timer that ends its process. That timer must not end a later script.
process.exit = (...code) => {
  if (code.length > 0 || caller.getStore() === current) exit(...code);
};
process.uptime = () => uptime() - current.startedAt;
process.on("disconnect", () => exit());

process.on("message", ({ script, environment, endMark }) => {
  current = { number: current.number + 1, startedAt: uptime() };
  for (const name of Object.keys(process.env)) delete process.env[name];
  Object.assign(process.env, environment);
  process.exitCode = 0;

  // As in a process of its own, the script ends when nothing is left to do, and crashes if it throws.
  let isSettled = false;
  caller.run(current, async () => {
    await import(`${pathToFileURL(script)}?${current.number}`);
    isSettled = true;
  });
  process.channel.unref();
  process.once("beforeExit", () => {
    // Node.js has this code for a top-level await that nothing can settle any more.
    if (!isSettled) exit(13);

    current = { ...current };
    process.channel.ref();
    for (const stream of [process.stdout, process.stderr]) stream.write(endMark);
    process.send(Number(process.exitCode));
  });
});
