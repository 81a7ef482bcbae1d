/** Warns about changes that are still inactive after the config is applied, including any reboot for the apply. */

import { restartCoreDns, type Trigger } from "../talos/changes/delay-rules.ts";
import type { Role } from "../talos/role.ts";
import { withoutPureMoves } from "./compare-forms.ts";
import { type Delay, findDelays } from "./delayed-changes.ts";
import type { DocumentDiff } from "./node-diff.ts";

export interface InactiveNote {
  readonly code: "change_not_active" | "change_still_inactive";
  readonly severity: "warning" | "info";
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

/** Lists the changes that wait for an event other than the `planned` ones. */
export function listInactive(
  documents: readonly DocumentDiff[],
  { role, version, planned = [] }: InactiveOptions,
): readonly Delay[] {
  // Only control plane nodes apply manifests, because that needs a local etcd.
  // See Talos v1.13.9, internal/app/machined/pkg/controllers/k8s/manifest_apply.go.
  const ignored = role === "worker" ? [...planned, "manifests"] : planned;
  const delays = findDelays(withoutPureMoves(documents), version);
  return delays.filter(({ waitsFor }) => hints.has(waitsFor) && !ignored.includes(waitsFor));
}

/** Returns one note for each event that some change is waiting for, except for the `planned` events. */
export function describeInactive(
  documents: readonly DocumentDiff[],
  options: InactiveOptions,
): readonly InactiveNote[] {
  return groupByEvent(listInactive(documents, options)).map(({ trigger, fields, hint }) => {
    const message = `Not yet active after the config is applied: ${fields}`;
    const offlineHint = options.isOffline ? offlineHints.get(trigger) : undefined;
    return { code: "change_not_active", severity: "warning", message, hint: offlineHint ?? hint };
  });
}

/** Returns one note for each event that the changes of earlier operations are still waiting for. */
export function describeStillInactive(changes: readonly Pick<Delay, "field" | "waitsFor">[]): readonly InactiveNote[] {
  return groupByEvent(changes).map(({ trigger, fields, hint }) => ({
    code: "change_still_inactive",
    // A new selector for the install disk often means the same disk, and nobody should reinstall to end a warning.
    severity: trigger === "first-install" ? "info" : "warning",
    message: `Applied, but not active yet: ${fields}`,
    hint: hint.replace(" afterwards", ""),
  }));
}

function groupByEvent(changes: readonly Pick<Delay, "field" | "waitsFor">[]) {
  return [...hints].flatMap(([trigger, hint]) => {
    const fields = new Set(changes.filter(({ waitsFor }) => waitsFor === trigger).map(({ field }) => field));
    return fields.size === 0 ? [] : [{ trigger, fields: [...fields].join(", "), hint }];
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
