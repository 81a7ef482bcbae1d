/** Git doesn't always say in which form a config is generated. A guess at the form must not look like a change. */

import { builtOf, type Desired } from "../../desired/layouts/desire-nodes.ts";
import type { Note } from "../../shared/errors.ts";
import { hasFeature } from "../../talos/releases.ts";
import type { Revision } from "../open-revision.ts";

type Render = (revision: Revision) => Promise<readonly Desired[]>;

/**
 * Renders both revisions.
 *
 * Only a newer topf generates the form of Talos 1.14. So patches that don't fit it get the older form, and a warning.
 */
export async function renderInFittingForm(head: Revision, base: Revision, render: Render) {
  const [first, second] = await Promise.all([render(head), render(base)]);
  const [now, old] = await Promise.all([inFormOf(second, head, first, render), inFormOf(first, base, second, render)]);
  const hasProvedNewForm = old.some(hasNewForm) && countErrors(old) === 0;
  if (hasProvedNewForm) return { now, old, notes: [] };

  const [olderNow, olderOld] = await Promise.all([tryOlderForm(head, now, render), tryOlderForm(base, old, render)]);
  const isNews = olderNow !== undefined && olderOld === undefined;
  return { now: olderNow ?? now, old: olderOld ?? old, notes: isNews ? [olderForm] : [] };
}

/** If only the other side names its Talos version, this side gets the same form. */
async function inFormOf(others: readonly Desired[], revision: Revision, nodes: readonly Desired[], render: Render) {
  const versionOf = (side: readonly Desired[]) => side.flatMap(builtOf).find((node) => node.talosVersion)?.talosVersion;
  const assumedVersion = versionOf(others);
  if (assumedVersion === undefined || versionOf(nodes) !== undefined) return nodes;
  return render({ ...revision, context: { ...revision.context, assumedVersion } });
}

/** Returns the nodes in the older form, if that has fewer errors. */
async function tryOlderForm(revision: Revision, nodes: readonly Desired[], render: Render) {
  const { cluster, context } = revision;
  if (cluster.detected === undefined || cluster.config.topf === undefined || countErrors(nodes) === 0) return undefined;

  const older = await render({ ...revision, context: { ...context, hasOlderTopf: true } });
  return countErrors(older) < countErrors(nodes) ? older : undefined;
}

const hasNewForm = (node: Desired) =>
  node.kind === "built" && hasFeature(node.desired.talosVersion ?? "1.0", "kubernetes-documents");

/** A node that can't be built is worse than any that can. */
const errorsOfFailure = 1000;

function countErrors(nodes: readonly Desired[]): number {
  const count = (node: Desired) =>
    node.kind === "failed" ? errorsOfFailure : node.desired.notes.filter(({ severity }) => severity === "error").length;
  return nodes.reduce((sum, node) => sum + count(node), 0);
}

const olderForm: Note = {
  code: "older_form",
  severity: "warning",
  message: "The patches don't fit the config that Talos 1.14 generates, so this diff keeps the form of Talos 1.13",
  hint: "With a topf that is built for Talos 1.14, convert the patches to the new documents before you apply them.",
};
