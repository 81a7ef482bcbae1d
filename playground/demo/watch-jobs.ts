/** Reads the steps from the logs of running jobs. A comment would be too slow: it changes only every five seconds. */
import { createInterface } from "node:readline";
import type { ActionRun } from "../../simulators/runner/run-action.ts";
import type { PageStep } from "../page/page-model.ts";

export interface Jobs {
  readonly onStart: NonNullable<ActionRun["onStart"]>;
  /** The steps of a node in the latest operation. */
  stepsOf(node: string): readonly PageStep[];
  stage(name: string): PageStep;
  /** Like a power loss of the runner: the operation's post step doesn't run either. */
  kill(): void;
}

const stepLine = /^(talos-[mw]\d+): (?!done|failed)([a-z-]+)(?: (done|failed)[^:]*)?(?:: (.*))?$/;
const stageLine = /^([a-z]+): (?:(done|failed) after .*|(nothing to do).*|(.*))$/;

export function watchJobs(): Jobs {
  let steps: (PageStep & { readonly node?: string })[] = [];
  let current: { readonly run: ActionRun; readonly kill: () => void } | undefined;
  let killed: ActionRun | undefined;
  return {
    stepsOf: (name) => steps.filter(({ node }) => node === name),
    stage: (name) => steps.find((step) => !step.node && step.name === name) ?? { name, state: "waiting", detail: "" },
    kill() {
      killed = current?.run;
      current?.kill();
    },
    onStart({ child, ended }, run) {
      // After this step has ended, its process may run a step of another job.
      let hasEnded = false;
      const kill = () => {
        if (!hasEnded) child.kill("SIGKILL");
      };
      if (run === killed) return kill();
      if (run.inputs["phase"] !== "operate" || child.stdout === null) return;

      const lines = createInterface({ input: child.stdout }).on("line", (line) => {
        const step = parseStep(line);
        if (step === undefined) return;
        if (current?.run !== run) steps = [];
        current = { run, kill };
        const index = steps.findIndex(
          ({ node, name, state }) => node === step.node && name === step.name && state !== "failed",
        );
        steps[index < 0 ? steps.length : index] = step;
      });

      void ended.then(() => {
        hasEnded = true;
        // Closing the reader also pauses the stream, which the next step needs.
        lines.close();
        child.stdout?.resume();

        if (current?.run !== run) return;
        steps = steps.map((step) => (step.state === "running" ? { ...step, state: "failed" } : step));
      });
    },
  };
}

function parseStep(line: string): (PageStep & { readonly node?: string }) | undefined {
  const [, node, name, end, detail = ""] = stepLine.exec(line) ?? [];
  if (node && name) return { node, name, state: stateOf(end), detail };
  const [, stage, stageEnd, skipped, stageDetail = ""] = stageLine.exec(line) ?? [];
  return stage ? { name: stage, state: stateOf(stageEnd ?? skipped), detail: stageDetail } : undefined;
}

function stateOf(end: string | undefined): PageStep["state"] {
  if (end === undefined) return "running";
  return end === "failed" ? "failed" : "done";
}
