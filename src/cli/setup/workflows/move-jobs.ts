/** Moves the jobs of a workflow to another runner. */

import { parseDocument } from "yaml";
import { isSelfHosted, type Workflow } from "../../../adapters/github/read-workflow.ts";
import { formatWorkflow } from "./format-workflow.ts";

/** The jobs of the templates that use the runner which the owner has chosen. */
const runnerJobs = ["plan", "operate", "wait", "drift", "snapshot"];

/**
 * Replaces one runner label with another.
 *
 * Between self-hosted runners, only the label changes: `[self-hosted, talos]` becomes `[self-hosted, nas]`.
 * That doesn't work for GitHub's runners. They take no second label, and the job `admit` has to stay on them, to keep
 * strangers off the owner's runner. So the jobs lose their `runs-on`, and `updateWorkflow` writes it again.
 */
export function moveJobs(workflow: Workflow, from: string, to: string): string {
  if (from === to) return workflow.text;
  return isSelfHosted([from, to]) ? replaceLabel(workflow.text, from, to) : removeRunners(workflow);
}

function replaceLabel(text: string, from: string, to: string): string {
  const runsOn = /^( +)runs-on:.*(?:\r?\n\1[ -].*)*/gm;
  const label = /(?<![\w.-]|group: )[\w.-]+/g;
  return text.replace(runsOn, (lines) => lines.replace(label, (word) => (word === from ? to : word)));
}

function removeRunners({ text, tasks }: Workflow): string {
  const document = parseDocument(text);
  for (const job of runnerJobs.filter((name) => tasks.has(name))) document.deleteIn(["jobs", job, "runs-on"]);
  return formatWorkflow(document, text);
}
