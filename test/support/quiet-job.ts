import { vi } from "vitest";
import { type Job, openJob } from "../../src/action/job/open-job.ts";
import { createRunLog } from "../../src/action/job/run-log.ts";
import { readRunner } from "../../src/action/main.ts";

/** A job of the action that discards its log. */
export function quietJob(environment: NodeJS.ProcessEnv = {}): Job {
  const defaults = {
    "INPUT_GITHUB-TOKEN": "test-token",
    GITHUB_API_URL: "http://127.0.0.1:9",
    GITHUB_REPOSITORY: "acme/home-ops",
  };
  hideWorkflowCommands();
  const log = createRunLog(() => undefined);
  const variables = { ...defaults, ...environment };
  const job = withVariables(variables, () => openJob(readRunner(), { log, signal: new AbortController().signal }));
  // Otherwise each comment or review that is missing on purpose would be awaited for four real seconds.
  Object.assign(job.repository.github, { secondMs: 1 });
  return job;
}

/** Drops lines such as `::add-mask::` until the next test. The toolkit writes them to stdout, where a runner obeys them. */
function hideWorkflowCommands(): void {
  if (vi.isMockFunction(process.stdout.write)) return;

  const write = process.stdout.write.bind(process.stdout);
  vi.spyOn(process.stdout, "write").mockImplementation(
    (text, ...rest) => String(text).startsWith("::") || text === "\n" || write(text, ...rest),
  );
}

/** Sets variables during one call, because the Actions toolkit reads only `process.env`. */
export function withVariables<Value>(variables: NodeJS.ProcessEnv, read: () => Value): Value {
  const original = process.env;
  process.env = variables;
  try {
    return read();
  } finally {
    process.env = original;
  }
}
