/** Removes talos-chatops from a workflow that `setup` wrote, and keeps the user's own jobs. */

import { type Alias, type Document, isMap, type Node, parseDocument, visit } from "yaml";
import { callingJob, type Workflow } from "../../adapters/github/read-workflow.ts";
import { versionVariable } from "../../shared/workflow-version.ts";
import { formatWorkflow } from "../setup/workflows/format-workflow.ts";

export interface RemainingWorkflow {
  readonly text: string;
  /** The user's jobs that lost a `needs` dependency on one of our jobs. */
  readonly detached: readonly string[];
}

/** Removes the jobs that use the action. Returns undefined if no job is left. */
export function removeJobs({ text, tasks, call }: Workflow): RemainingWorkflow | undefined {
  // `tasks` has the jobs that use the action. The sync workflow also has a job that only calls our commands workflow.
  const ourJobs = [...tasks.keys(), ...(call && tasks.has("wait") ? [callingJob] : [])];
  const document = parseDocument(text);
  const userJobs = Object.entries<{ needs?: string | string[] }>(document.toJS().jobs)
    .filter(([name]) => !ourJobs.includes(name))
    .map(([name, job]) => ({ name, needed: [job?.needs ?? []].flat() }));
  if (userJobs.length === 0) return undefined;

  // Resolve the aliases first, because their anchors may be in the jobs that are removed.
  const targets = resolveAliases(document);
  removeEntries(document, "jobs", ourJobs);
  removeEntries(document, "env", [versionVariable]);
  replaceBrokenAliases(document, targets);

  // GitHub rejects a workflow in which a job needs one that doesn't exist.
  const detached = userJobs.filter(({ needed }) => needed.some((job) => ourJobs.includes(job)));
  for (const { name, needed } of detached) {
    const rest = needed.filter((job) => !ourJobs.includes(job));
    if (rest.length === 0) document.deleteIn(["jobs", name, "needs"]);
    else document.setIn(["jobs", name, "needs"], document.createNode(rest, { flow: true }));
  }

  return { text: formatWorkflow(document, text), detached: detached.map(({ name }) => name) };
}

/** Removes entries of a top-level mapping with their comments, and the mapping itself if it is then empty. */
function removeEntries(document: Document, section: string, keys: readonly string[]): void {
  const entries = document.get(section);
  if (!isMap(entries)) return;

  // The YAML library attaches the first entry's comment to the mapping.
  if (keys.includes(String(entries.items[0]?.key))) entries.commentBefore = null;
  for (const key of keys) entries.delete(key);
  if (entries.items.length === 0) document.delete(section);
}

function resolveAliases(document: Document): ReadonlyMap<Alias, Node | undefined> {
  const targets = new Map<Alias, Node | undefined>();
  visit(document, { Alias: (_, alias) => void targets.set(alias, alias.resolve(document)) });
  return targets;
}

/** Repairs aliases whose anchor was in a removed job. The first such alias becomes the value and its anchor. */
function replaceBrokenAliases(document: Document, targets: ReadonlyMap<Alias, Node | undefined>): void {
  visit(document, { Alias: (_, alias) => (alias.resolve(document) ? undefined : targets.get(alias)) });
}
