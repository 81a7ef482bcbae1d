/** Warns about changes that are still inactive after the config is applied, including any reboot for the apply. */

import { restartCoreDns, type Trigger } from "../talos/changes/delay-rules.ts";
import type { Role } from "../talos/role.ts";
import { withoutPureMoves } from "./compare-forms.ts";
import { findDelays } from "./delayed-changes.ts";
import type { DocumentDiff } from "./node-diff.ts";

export interface InactiveNote {
  readonly code: "change_not_active";
  readonly severity: "warning";
  readonly message: string;
  readonly hint: string;
}

export interface InactiveOptions {
  readonly role: Role;
  readonly version: string;
  /** The events that need no warning, such as those that the operation causes after it has applied the config. */
  readonly planned?: readonly Trigger[];
  /** Uses hints that don't mention our commands, which the reader of an offline diff may not have. */
  readonly isOffline?: boolean;
}

const grubAdvice = "GRUB only uses a schematic's kernel arguments with `machine.install.grubUseUKICmdline: true`.";

/** Only these events get a note. `reboot` is missing, because `forecastReboot` makes it a part of the plan. */
const hints: ReadonlyMap<Trigger, string> = new Map([
  ["restart", "Run `reboot <nodes>`. Until then, running services and mounted volumes can keep the old value."],
  ["dns-restart", `Run \`${restartCoreDns}\` afterwards. CoreDNS keeps its old upstream until it restarts.`],
  ["manifests", "Run `upgrade-k8s` afterwards. Talos doesn't change or delete existing Kubernetes objects."],
  ["upgrade", "Upgrade Talos. Only the installer reads this setting."],
  ["schematic", `Put it in the schematic instead. ${grubAdvice} \`sync\` then installs the new image.`],
  ["first-install", "Reinstall Talos if you need the change now. An installed node ignores this setting."],
  [
    "new-volume",
    "Wipe the volume if you need the change now. Talos doesn't move, shrink or format an existing volume.",
  ],
]);

const offlineHints: ReadonlyMap<Trigger, string> = new Map([
  ["restart", "Until the node reboots, running services and mounted volumes can keep the old value."],
  ["manifests", "Talos doesn't change or delete existing Kubernetes objects. `talosctl upgrade-k8s` updates them."],
  ["schematic", `Put it in the schematic instead, and upgrade to the new image. ${grubAdvice}`],
]);

/** Returns one note for each event that some change is waiting for, except for the `planned` events. */
export function describeInactive(
  documents: readonly DocumentDiff[],
  { role, version, planned = [], isOffline }: InactiveOptions,
): readonly InactiveNote[] {
  const delays = findDelays(withoutPureMoves(documents), version);
  // Only control plane nodes apply manifests, because that needs a local etcd.
  // See Talos v1.13.9, internal/app/machined/pkg/controllers/k8s/manifest_apply.go.
  const ignored = role === "worker" ? [...planned, "manifests"] : planned;

  return [...hints].flatMap(([trigger, hint]): readonly InactiveNote[] => {
    const fields = new Set(delays.filter(({ waitsFor }) => waitsFor === trigger).map(({ field }) => field));
    if (fields.size === 0 || ignored.includes(trigger)) return [];

    const message = `Not yet active after the config is applied: ${[...fields].join(", ")}`;
    const offlineHint = isOffline ? offlineHints.get(trigger) : undefined;
    return [{ code: "change_not_active", severity: "warning", message, hint: offlineHint ?? hint }];
  });
}

/** The maximum number of node names in a hint's command. */
const maxNames = 20;

/** Joins the notes that several nodes share, and puts the names of those nodes in place of `<nodes>`. */
export function joinInactive(byNode: readonly (readonly [string, readonly InactiveNote[]])[]): readonly InactiveNote[] {
  const all = byNode.flatMap(([name, notes]) => notes.map((note) => ({ name, note })));
  return [...Map.groupBy(all, ({ note }) => `${note.message} ${note.hint}`).values()].flatMap((group) => {
    const names = group.length > maxNames ? "<nodes>" : group.map(({ name }) => name).join(" ");
    return group.slice(0, 1).map(({ note }) => ({ ...note, hint: note.hint.replace("<nodes>", names) }));
  });
}
