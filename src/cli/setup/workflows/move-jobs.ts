/** Moves the jobs of a workflow to another runner. */

import { parseDocument } from "yaml";
import { isSelfHosted, type Workflow } from "../../../adapters/github/read-workflow.ts";
import { formatWorkflow } from "./format-workflow.ts";

/** The template jobs that run on the user's chosen runner. */
const runnerJobs = ["plan", "operate", "wait", "drift", "snapshot"];

/**
 * Returns the workflow's text with its jobs moved from one runner label to another.
 *
 * Between self-hosted runners, only the label changes: `[self-hosted, talos]` becomes `[self-hosted, nas]`.
 *
 * If either runner is GitHub-hosted, `runs-on` is removed, and `updateWorkflow` must add it again. GitHub-hosted
 * runners accept no second label, and the `admit` job must stay on them to keep strangers off the user's runner.
 */
export function moveJobs(workflow: Workflow, from: string, to: string): string {
  if (from === to) return workflow.text;
  const areBothSelfHosted = isSelfHosted([from]) && isSelfHosted([to]);
  return areBothSelfHosted ? replaceLabel(workflow.text, from, to) : removeRunners(workflow);
}

function replaceLabel(text: string, from: string, to: string): string {
  // The `runs-on:` line, with the list items or more deeply indented lines below it.
  const runsOn = /^( +)runs-on:.*(?:\r?\n\1[ -].*)*/gm;
  // A whole word, unless it is the name of a runner group (`group: talos`).
  const label = /(?<![\w.-]|group: )[\w.-]+/g;
  return text.replace(runsOn, (lines) => lines.replace(label, (word) => (word === from ? to : word)));
}

function removeRunners({ text, tasks }: Workflow): string {
  const document = parseDocument(text);
  for (const job of runnerJobs.filter((name) => tasks.has(name))) document.deleteIn(["jobs", job, "runs-on"]);
  return formatWorkflow(document, text);
}
