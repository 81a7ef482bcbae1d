/**
 * Chooses the "form" for an offline diff: the Talos version whose config format is generated.
 * Git doesn't always specify the form, and a wrong guess must not show up as a change.
 */

import { builtOf, type Desired } from "../../desired/layouts/desire-nodes.ts";
import type { Note } from "../../shared/errors.ts";
import { minorsBetween } from "../../talos/images/talos-version.ts";
import { hasFeature, releases } from "../../talos/releases.ts";
import type { Revision } from "../open-revision.ts";

type Render = (revision: Revision) => Promise<readonly Desired[]>;

/**
 * Renders both revisions, each in a form that fits its patches.
 *
 * topf can't generate forms that are newer than its own release. If the patches don't fit the form of their Talos
 * version, older forms are tried, with a warning. If the base renders without errors, its form is the oldest to try.
 */
export async function renderInFittingForm(head: Revision, base: Revision, render: Render) {
  const [initialHead, initialBase] = await Promise.all([render(head), render(base)]);
  const [headNodes, baseNodes] = await Promise.all([
    inFormOf(initialBase, head, initialHead, render),
    inFormOf(initialHead, base, initialBase, render),
  ]);
  const workingBaseForm = countErrors(baseNodes) === 0 ? versionOf(baseNodes) : undefined;
  const isOlderThanBase = (form: string) =>
    workingBaseForm !== undefined && (minorsBetween(workingBaseForm, form) ?? 0) < 0;
  const forms = topfForms.filter((form) => !isOlderThanBase(form));

  const [olderHead, olderBase] = await Promise.all([
    tryOlderForms(forms, head, headNodes, render),
    tryOlderForms(forms, base, baseNodes, render),
  ]);
  // Warn only if it is the change that makes an older form necessary.
  const notes = olderHead && !olderBase ? [noteOlderForm(olderHead.form)] : [];
  return { headNodes: olderHead?.nodes ?? headNodes, baseNodes: olderBase?.nodes ?? baseNodes, notes };
}

/** The forms to try, newest first, back to the last form without separate Kubernetes documents. */
const topfForms = releases
  .filter(({ minor }) => hasFeature(`1.${minor + 1}`, "kubernetes-documents"))
  .map(({ minor }) => `v1.${minor}.0`)
  .toReversed();

const versionOf = (side: readonly Desired[]) => side.flatMap(builtOf).find((node) => node.talosVersion)?.talosVersion;

/** Renders `revision` again in the form of `others`, if only `others` specify a Talos version. */
async function inFormOf(others: readonly Desired[], revision: Revision, nodes: readonly Desired[], render: Render) {
  const assumedVersion = versionOf(others);
  if (assumedVersion === undefined || versionOf(nodes) !== undefined) return nodes;
  return render({ ...revision, context: { ...revision.context, assumedVersion } });
}

/** Returns the form with the fewest errors and its nodes, or undefined if no form has fewer errors than `initial`. */
async function tryOlderForms(
  forms: readonly string[],
  revision: Revision,
  initial: readonly Desired[],
  render: Render,
) {
  const { cluster, context } = revision;
  const isDetectedTopf = cluster.detected !== undefined && cluster.config.topf !== undefined;
  if (!isDetectedTopf || countErrors(initial) === 0) return undefined;

  let best: { readonly form: string; readonly nodes: readonly Desired[] } | undefined;
  for (const form of forms.filter((candidate) => initial.some((node) => mayUseNewerForm(node, candidate)))) {
    const nodes = await render({ ...revision, context: { ...context, newestForm: form } });
    if (countErrors(nodes) < countErrors(best?.nodes ?? initial)) best = { form, nodes };
  }
  return best;
}

/** Checks whether a node's own form is newer than `form`. The form of a node that failed to render is unknown. */
function mayUseNewerForm(node: Desired, form: string): boolean {
  const version = versionOf([node]);
  const minorsAhead = version === undefined ? undefined : minorsBetween(form, version);
  return minorsAhead === undefined || minorsAhead > 0;
}

/** The error count for a node that can't be built, which ranks it below any node that can. */
const errorsOfFailure = 1000;

function countErrors(nodes: readonly Desired[]): number {
  const count = (node: Desired) =>
    node.kind === "failed" ? errorsOfFailure : node.desired.notes.filter(({ severity }) => severity === "error").length;
  return nodes.reduce((sum, node) => sum + count(node), 0);
}

function noteOlderForm(form: string): Note {
  return {
    code: "older_form",
    severity: "warning",
    message: `This diff keeps the config format of Talos ${form.slice(1, -2)}, because no valid config could be built in the newer format`,
    hint: "With a topf that is built for the newer Talos, check that the patches match its documents before you apply them.",
  };
}
