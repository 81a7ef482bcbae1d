import { isRefused } from "../../adapters/github/github-error.ts";
import { logLine, paint, wrapText } from "../../report/text/terminal.ts";
import { UserError } from "../../shared/errors.ts";
import type { CommandCall } from "../../terminal/command.ts";
import type { SetupStep } from "./setup-step.ts";

/** Applies the steps in order. If one fails, it lists those that are left. */
export async function applySteps(call: CommandCall, steps: readonly SetupStep[], command: string): Promise<void> {
  for (const [index, { title, apply }] of steps.entries()) {
    try {
      await apply?.();
      call.output.say(`done: ${logLine(title)}`);
    } catch (error) {
      const rest = steps.slice(index).map(({ title, manual }) => ({ title, manual }));
      call.output.say(formatSteps(call, `Not done. Run ${command} again, or do it by hand:`, rest));
      throw error;
    }
  }
}

/** Formats the steps as a numbered list. Without steps, the text is empty. */
export function formatSteps(
  { output: { terminal } }: CommandCall,
  heading: string,
  steps: readonly SetupStep[],
): string {
  if (steps.length === 0) return "";

  const indent = "     ";
  const lines = steps.flatMap(({ title, details = [], manual, apply }, index) => [
    `${String(index + 1).padStart(3)}. ${logLine(title)}`,
    ...(apply ? details : [...details, manual]).map((line) => `${indent}${logLine(line)}`),
  ]);

  return `${paint(heading, "bold", terminal)}\n${wrapText(lines.join("\n"), terminal.width, indent)}\n`;
}

/** Replaces the hint if GitHub refused the token. The adapter's hints are about a workflow's token. */
export function withUserTokenHint(error: unknown): unknown {
  if (!(error instanceof UserError) || error.code !== "github_failed" || !isRefused(error)) return error;

  const hint =
    "Use a repository admin's token with the scopes repo and workflow. With gh, run gh auth refresh -s workflow.";
  return new UserError(error.message, { code: error.code, hint, cause: error.cause });
}
