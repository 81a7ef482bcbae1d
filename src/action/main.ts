/** The action's two steps. Both entry points load this file only if there may be work to do. */
import { info } from "@actions/core";
import { context } from "@actions/github";
import { useProxy } from "../shared/proxy/use-proxy.ts";
import { chooseTask } from "./choose-task.ts";
import type { Runner } from "./job/open-job.ts";

/** Runs the task that the workflow's event asks for. */
export async function runMainStep(): Promise<void> {
  const runner = readRunner();
  const { eventName: name, payload, sha, ref } = runner.context;
  const task = chooseTask({ name, payload, sha, ref });
  if (task.kind === "ignored") return info(`Nothing to do: ${task.reason}`);

  await useProxy(process.env);
  const { runTask } = await import("./run-task.ts");
  await runTask(task, runner);
}

/** Cleans up after a main step that was cancelled or killed. */
export async function runPostStep(): Promise<void> {
  const runner = readRunner();
  await useProxy(process.env);
  const { cleanUp } = await import("./operate-phase/clean-up.ts");
  await cleanUp(runner);
  const { closeDiff } = await import("./plan-phase/close-diff.ts");
  await closeDiff(runner);
}

/** Reads the runner's context afresh, because the simulated runner in tests executes many steps in one process. */
export function readRunner(): Runner {
  // The toolkit exports an instance that has read the event at import, but not its class.
  const Context = context.constructor as new () => typeof context;
  return { context: new Context(), environment: process.env };
}
