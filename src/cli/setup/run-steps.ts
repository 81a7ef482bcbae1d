/** Shows and applies the steps of `setup`, `renew` and `uninstall`. */

import { logLine, paint, wrapText } from "../../report/text/terminal.ts";
import { plural } from "../../shared/plain-text.ts";
import type { CommandCall } from "../terminal/command.ts";
import { confirm } from "../terminal/confirm.ts";
import { formatDiff } from "../terminal/format-diff.ts";
import type { SetupStep } from "./setup-step.ts";

/**
 * Asks for confirmation unless `--yes` is given, and offers to show the diff. `--dry-run` only prints the diff.
 *
 * @returns whether to apply the steps
 */
export async function confirmSteps(call: CommandCall, steps: readonly SetupStep[]): Promise<boolean> {
  const files = steps.flatMap(({ files = [] }) => files);
  const showDiff =
    files.length === 0 ? undefined : () => call.output.say(files.map((file) => formatDiff(call, file)).join("\n"));
  if (call.options.flag("dryRun")) {
    showDiff?.();
    return false;
  }

  if (steps.length > 0 && !call.options.flag("yes")) await confirm(call, { showDiff });
  return steps.length > 0;
}

/** Formats steps as a numbered list, with instructions for the manual steps. Empty if there are no steps. */
export function formatSteps(
  { output: { terminal } }: CommandCall,
  heading: string,
  steps: readonly SetupStep[],
): string {
  if (steps.length === 0) return "";

  const indent = "     ";
  const blocks = combineSimilarSteps(steps).flatMap(({ title, details = [], manual, command, apply }, index) => {
    const lines = [
      `${String(index + 1).padStart(3)}. ${logLine(title)}`,
      ...(apply ? details : [...details, manual]).filter(Boolean).map((line) => `${indent}${logLine(line)}`),
    ];
    const text = wrapText(lines.join("\n"), terminal.width, indent);
    return command && !apply ? [text, `${indent}  ${logLine(command)}`] : [text];
  });

  return `${paint(heading, "bold", terminal)}\n${blocks.join("\n")}\n`;
}

/** Combines the automatic steps that have the same `brief` lead into one item, for display only. */
function combineSimilarSteps(steps: readonly SetupStep[]): readonly SetupStep[] {
  // Any other step is its own key, so it stays alone and keeps its position.
  const groups = Map.groupBy(steps, (step) => (step.apply && step.brief?.[0]) ?? step);
  return [...groups].flatMap(([lead, group]) => {
    const [first] = group;
    if (typeof lead !== "string" || first === undefined) return group;

    const title = `${lead}: ${group.map(({ brief }) => brief?.[1]).join(", ")}`;
    return [{ ...first, title, details: group.flatMap(({ details = [] }) => details) }];
  });
}

/** Applies the steps in order. If a step fails, prints the remaining steps and rethrows the error. */
export async function applySteps(call: CommandCall, command: string, steps: readonly SetupStep[]): Promise<void> {
  for (const [index, { apply }] of steps.entries()) {
    try {
      await apply?.();
    } catch (error) {
      // Without `apply`, each step is printed with its manual instructions.
      const rest = steps.slice(index).map(({ title, manual, command }) => ({ title, manual, command }));
      call.output.say(
        formatSteps(call, `These steps were not completed. Run ${command} again, or complete them manually:`, rest),
      );
      throw error;
    }
  }
  call.output.say(`Completed ${plural(combineSimilarSteps(steps).length, "step")}.`);
}
