import { codeSpan } from "./text/escape-markdown.ts";
import { safeLink } from "./text/markdown.ts";

/** How long a job may be queued before we warn. GitHub itself waits a day for a runner without notifying anyone. */
export const runnerWaitMs = 120_000;

/** Warns that no runner has taken the job. */
export function renderRunnerNotice(labels: readonly string[], runUrl: string | undefined): string {
  const named = `${labels.length === 1 ? "label" : "labels"} ${labels.map(codeSpan).join(", ")}`;
  return [
    "> [!WARNING]",
    `> No runner with the ${named} picked up ${safeLink("this job", runUrl)} within two minutes. The job will start as soon as a runner is available.`,
    "",
    "Open *Settings → Actions → Runners*:",
    "",
    `- **Missing or offline:** start a runner with the ${named}. For a scale set, the label is its name.`,
    "- **Active:** wait for its job. To stop an operation on your only runner, comment `/talos abort`. The running job confirms it with 👍, and stops after the current node.",
    "",
  ].join("\n");
}

/** Reports a plan job that ended before it could reply. */
export function renderPlanFailure(runUrl: string): string {
  return `> [!CAUTION]\n> The workflow ended before it could answer your command, and no operation was started. See ${safeLink("the workflow run", runUrl)} for the reason.\n`;
}
