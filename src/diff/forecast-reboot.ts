import type { Note } from "../shared/errors.ts";
import { findField } from "../talos/fields/find-field.ts";
import { hasFeature } from "../talos/releases.ts";
import type { ConfigPath } from "../talos/tree/config-node.ts";
import { formatChangePath } from "./compare-configs.ts";
import { withoutPureMoves } from "./compare-forms.ts";
import { findDelays } from "./delayed-changes.ts";
import type { Change, DocumentDiff, RebootForecast } from "./node-diff.ts";

/**
 * Predicts whether a node with `talosVersion` reboots when these changes are applied in mode auto. With `automatic`,
 * Talos reboots it. With `manual`, Talos doesn't, but a change needs a reboot to take effect.
 * See Talos v1.13.9, internal/app/machined/internal/server/v1alpha1/v1alpha1_server.go.
 */
export function forecastReboot(
  documents: readonly DocumentDiff[],
  talosVersion: string,
  etcdAddresses?: readonly string[],
): RebootForecast {
  const forced = hasFeature(talosVersion, "applies-without-reboot")
    ? []
    : pathsOf(documents, ({ id }, { path }) => forcesReboot(id.kind, path));
  const unmoved = withoutPureMoves(documents);
  const delays = findDelays(unmoved, talosVersion, etcdAddresses).filter(({ waitsFor }) => waitsFor === "reboot");
  const delayed = pathsOf(unmoved, (_, change) => delays.some((delay) => delay.change === change));

  const paths = [...new Set([...forced, ...delayed])];
  if (paths.length === 0) return { kind: "none" };
  return { kind: forced.length > 0 ? "automatic" : "manual", paths };
}

/** Returns notes that explain why a reboot is planned for changes that Talos would apply immediately. */
export function explainReboot(documents: readonly DocumentDiff[], talosVersion: string): readonly Note[] {
  const reasons = new Set(findDelays(withoutPureMoves(documents), talosVersion).flatMap(({ reason }) => reason ?? []));
  return [...reasons].map((reason) => ({ code: "reboot_needed", severity: "info", ...reason }));
}

function pathsOf(documents: readonly DocumentDiff[], matches: (document: DocumentDiff, change: Change) => boolean) {
  return documents.flatMap((document) => {
    const changes = document.changes.filter((change) => matches(document, change));
    return changes.map(({ path }) => formatChangePath(document.id, path));
  });
}

/** Checks for a field of the root document that isn't `immediate`, and isn't inside such a field either. */
function forcesReboot(kind: string | undefined, path: ConfigPath): boolean {
  if (kind !== undefined) return false;

  const fieldsAlongPath = Array.from({ length: path.length + 1 }, (_, depth) => findField(kind, path.slice(0, depth)));
  return !fieldsAlongPath.some((field) => field?.immediate);
}
