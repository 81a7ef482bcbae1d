/** Creates the notes about gaps in an offline diff: skipped nodes, unknown values and open layout questions. */

import type { Cluster } from "../../desired/cluster/cluster.ts";
import type { Note, UserError } from "../../shared/errors.ts";
import { shortList } from "../../shared/plain-text.ts";
import { hasPlaceholder } from "../../talos/tree/placeholder.ts";

export interface UncomparedNode {
  readonly name: string;
  /**
   * - `limit`: talos-chatops may be at fault
   * - `both`: the base and the head are broken
   * - `repaired`: only the base is broken
   * - `removed`: the base is broken, and the head lacks the node
   */
  readonly cause: "limit" | "both" | "repaired" | "removed";
  readonly error: UserError;
}

const maxNames = 6;
const maxQuestions = 4;

/** Says why nodes weren't compared. Nodes with the same reason share a note. */
export function noteUncompared(nodes: readonly UncomparedNode[]): readonly Note[] {
  const groups = Map.groupBy(nodes, ({ name, cause, error }) => `${cause} ${error.message.replaceAll(name, "")}`);
  return [...groups.values()].flatMap((group): Note[] => {
    const [first] = group;
    if (first === undefined) return [];

    const { cause, error } = first;
    const names = listSome(group.map(({ name }) => name));
    const them = group.length === 1 ? "that node" : "those nodes";
    const lead = {
      limit: `talos-chatops can't build ${names}, so this diff has no config for ${them}`,
      both: `${names} can't be built on the base either, so this diff has no config for ${them}`,
      repaired: `This change repairs ${names}, which can't be built on the base`,
      removed: `This change removes ${names}, which can't be built on the base`,
    }[cause];

    const message = `${lead}. ${error.message}`;
    if (cause === "repaired" || cause === "removed") return [{ code: "base_invalid", severity: "info", message }];
    return [{ code: "node_not_compared", severity: "warning", message, location: error.location }];
  });
}

/** Returns notes about a cluster's moved nodes, open layout questions and unknown values. */
export function noteGaps(cluster: Cluster): readonly Note[] {
  const questions = (cluster.config.todo ?? []).map(withoutAdvice).map(withoutArguments);
  const messages = questions.slice(0, maxQuestions);
  if (questions.length > maxQuestions) messages.push(`Open questions not shown: ${questions.length - maxQuestions}`);

  const names = listUnknownNames(cluster);
  if (names.length > 0) messages.push(`Placeholders are used for values that aren't in Git: ${listSome(names)}`);

  const unset = cluster.detected?.unset ?? [];
  if (unset.length > 0) messages.push(`No value was found for ${listSome(unset)}, so templates see no value`);
  const toNotes = (code: string, texts: readonly string[] = []) =>
    texts.map((message): Note => ({ code, severity: "info", message }));
  return [...toNotes("node_moved", cluster.detected?.moves), ...toNotes("layout_gap", messages)];
}

/** Lists the variables and definitions that placeholders stand for. */
export function listUnknownNames({ config: { variables, definitions } }: Cluster): readonly string[] {
  return Object.entries({ ...variables, ...definitions })
    .filter(([, value]) => value === null || hasPlaceholder(JSON.stringify(value)))
    .map(([name]) => name);
}

/** Drops a question's last sentence, which says what to change in the settings. */
function withoutAdvice(question: string): string {
  const end = question.lastIndexOf(". ");
  return end < 0 ? question : question.slice(0, end);
}

const stepName = /^[\w$(./-]*/;

/**
 * Shortens a quoted step such as `sops -d secrets.yaml` to `sops …`, because scripts have secrets in their arguments.
 *
 * The pattern must match the wording of the question in propose-base-and-patches.ts.
 */
function withoutArguments(question: string): string {
  return question.replace(/(?<=part of the recipe: ).*/s, (step) => {
    const [name = ""] = stepName.exec(step) ?? [];
    const hasArguments = name.length < step.replace(/\.$/, "").length;
    return hasArguments ? `${name} …` : step;
  });
}

function listSome(names: readonly string[]): string {
  return shortList(names, maxNames);
}
