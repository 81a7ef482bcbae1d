/** Removes "standing" warnings from a plan, which are those that predate the change. `validate` still lists them. */

import type { RepositoryFiles } from "../desired/cluster/repository-files.ts";
import type { DesiredState } from "../desired/config/desired-node.ts";
import { blankCode } from "../desired/config/watch-blanks.ts";
import { parseLiveConfig } from "../diff/compare-node.ts";
import type { Change, NodeDiff } from "../diff/node-diff.ts";
import { isOldWarning } from "../diff/offline/note-changes.ts";
import { ignoreUserError, type Note } from "../shared/errors.ts";
import { componentPlaces } from "../talos/images/kubernetes-images.ts";
import { minorsBetween } from "../talos/images/talos-version.ts";
import { replacedBy } from "../talos/validation/find-new-errors.ts";
import { validateConfig } from "../talos/validation/validate-config.ts";
import type { Compared } from "./open-revision.ts";
import type { PlanRequest } from "./plan-request.ts";

interface Revisions {
  /** The desired states as `validate` renders them, by node name. Only their warnings can be dropped. */
  readonly heads: ReadonlyMap<string, DesiredState>;
  /** The desired states on the default branch before the change, by node name. */
  readonly bases: ReadonlyMap<string, DesiredState> | undefined;
  /** The change is measured against the default branch, instead of against the live nodes. */
  readonly isStepFromBase: boolean;
}

/**
 * Drops the warnings that predate the change.
 *
 * A warning that the base doesn't have always stays. The others are dropped if the change is measured against the base,
 * if it is only a patch update, or if the node's live config causes the same warning. Otherwise they stay: for example,
 * "talhelper ignores this key" may explain why a plan has no changes.
 */
export function dropStandingNotes(
  compared: readonly Compared[],
  { heads, bases, isStepFromBase }: Revisions,
): Promise<readonly Compared[]> {
  const isOnlyPatchUpdate = isPatchUpdate(compared.map(({ diff }) => diff));

  const findStanding = async (node: Compared): Promise<readonly Note[]> => {
    const rendered = heads.get(node.configs.name)?.notes ?? [];
    // Without a base, any warning may be old.
    const inBase = bases ? (bases.get(node.configs.name)?.notes ?? []) : rendered;
    const candidates = rendered.filter((note) => isOldWarning(note, inBase));
    if (candidates.length === 0 || isOnlyPatchUpdate || (bases && isStepFromBase)) return candidates;

    // A live config has no undefined variables, so skip the slow validation if all warnings are about those.
    if (candidates.every(({ code }) => code === blankCode)) return [];

    const onNode = await validateLive(node);
    return candidates.filter((note) => isOldWarning(note, onNode));
  };

  const drop = async ({ diff, configs }: Compared): Promise<Compared> => {
    if (diff.kind !== "changed" && diff.kind !== "unchanged") return { diff, configs };

    const standing = await findStanding({ diff, configs });
    return { diff: { ...diff, notes: diff.notes.filter((note) => !isOldWarning(note, standing)) }, configs };
  };
  return Promise.all(compared.map(drop));
}

/**
 * Drops the warnings about Jinja's settings, unless the change may have edited those settings.
 * @param notes only the notes about `.minijinja.toml`
 */
export async function dropStandingTemplateNotes(
  notes: readonly Note[],
  { files, base, defaultBranch, beforePush }: PlanRequest,
  diffs: readonly NodeDiff[],
  { signal }: { readonly signal: AbortSignal },
): Promise<readonly Note[]> {
  const withoutWarnings = notes.filter(({ severity }) => severity !== "warning");
  if (withoutWarnings.length === notes.length) return notes;

  const before = base ?? defaultBranch ?? beforePush;
  if (before === undefined) return isPatchUpdate(diffs) ? withoutWarnings : notes;

  const read = (revision: RepositoryFiles) => revision.read(".minijinja.toml", { signal }).catch(ignoreUserError);
  return (await read(before)) === (await read(files)) ? withoutWarnings : notes;
}

/** Checks whether the only change is a patch update of Talos or Kubernetes. */
function isPatchUpdate(diffs: readonly NodeDiff[]): boolean {
  const changed = diffs.filter((diff) => diff.kind === "changed");
  const images = diffs
    .flatMap((diff) => ("image" in diff && diff.image ? [diff.image] : []))
    .filter(({ upgrade }) => upgrade !== "none");
  const steps = [
    ...images.map(({ liveVersion, desiredVersion }) => ({ live: liveVersion, desired: desiredVersion })),
    ...changed.flatMap(({ kubernetes = [] }) => kubernetes),
  ];

  const arePatchSteps =
    steps.length > 0 && steps.every(({ live = "", desired = "" }) => minorsBetween(live, desired) === 0);
  const keepsSchematics = images.every(({ upgrade }) => upgrade === "version");
  if (!arePatchSteps || !keepsSchematics) return false;

  const documents = changed.flatMap((diff) => diff.documents);
  return documents.every(({ id, changes }) => changes.every((change) => isVersionImage(id.kind, change)));
}

/** The sections and documents whose `image` has the version of Talos or Kubernetes. */
const versioned = [
  "machine.install",
  "UnattendedInstallConfig.installer",
  ...Object.values(componentPlaces).flatMap(({ kind, section }) => [kind, section]),
];

function isVersionImage(documentKind: string | undefined, { kind, path }: Change): boolean {
  const field = (documentKind === undefined ? path : [documentKind, ...path]).join(".");
  return kind === "changed" && versioned.some((place) => field === `${place}.image`);
}

/** Validates the live values that the change keeps. Never show the resulting notes, which may quote those values. */
async function validateLive({ diff, configs: { desired, live } }: Compared): Promise<readonly Note[]> {
  if (desired?.config === undefined || live === undefined) return [];

  const { config } = parseLiveConfig(desired.node, live);
  const ignores = replacedBy(diff.kind === "changed" ? diff.documents : []);
  return validateConfig(config, { talosVersion: live.version, role: desired.node.role, ignores });
}
