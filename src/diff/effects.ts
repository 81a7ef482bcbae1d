/** Looks up the observable effects that verify a config change on a node. */

import { type EffectName, effectNames, effectTable } from "../talos/changes/effect-table.ts";
import { isProxyDisabled } from "../talos/images/kubernetes-images.ts";
import type { Role } from "../talos/role.ts";
import { withoutPureMoves } from "./compare-forms.ts";
import { findDelays, sideOf, touchedBy } from "./delayed-changes.ts";
import type { DocumentDiff } from "./node-diff.ts";

/** How a change can be verified on one node. */
export interface ExpectedEffects {
  readonly names: readonly EffectName[];
  /** The controllers that may fail until the node has its new image. */
  readonly tolerated: readonly string[];
  /** The changed fields that become active without an observable effect. The names contain no text from a config. */
  readonly unverified: readonly string[];
}

export interface EffectOptions {
  readonly version: string;
  readonly platform: string;
  readonly role?: Role;
  /** The repository has another image for the node, which it gets only after this config. */
  readonly awaitsImage: boolean;
  /** That image has another schematic, whose driver may add a link that the config uses. */
  readonly awaitsSchematic?: boolean;
}

/** Looks up the effect of each change. Unknown fields are assumed to be from a newer Talos, and can't be verified. */
export function expectEffects(documents: readonly DocumentDiff[], options: EffectOptions): ExpectedEffects {
  const { version, platform, awaitsImage, awaitsSchematic } = options;
  const isVerifiable = (name: EffectName) => {
    const { needsImage, needsMachine } = effectTable[name];
    if (needsImage !== undefined && awaitsImage) return false;
    if (name === "network" && awaitsSchematic) return false;
    if (needsMachine && platform === "container") return false;
    return name !== "none";
  };

  const names = [...new Set(listEffects(documents, version).map(({ name }) => name))];
  const unused = listUnusedFields(documents, options);
  // A setting that only moves to its other form is still verified, but isn't reported if it can't be.
  const unverified = listEffects(withoutPureMoves(documents), version).filter(
    ({ name, field, isInactive }) => !isVerifiable(name) && !isInactive && !unused.includes(field),
  );
  return {
    names: names.filter(isVerifiable),
    tolerated: awaitsImage ? names.flatMap((name) => effectTable[name].needsImage ?? []) : [],
    unverified: [...new Set(unverified.map(({ field }) => field))],
  };
}

/** Lists the fields that have no effect to check. Only a control plane node deploys kube-proxy, unless it is disabled. */
function listUnusedFields(documents: readonly DocumentDiff[], { role }: EffectOptions): readonly string[] {
  const staysDisabled = isProxyDisabled(sideOf(documents, "live")) && isProxyDisabled(sideOf(documents, "desired"));
  return role === "worker" || staysDisabled ? ["cluster.proxy", "KubeProxyConfig"] : [];
}

function listEffects(documents: readonly DocumentDiff[], version: string) {
  // These changes get their own warning from `describeInactive`.
  const inactive = findDelays(documents, version).filter(({ waitsFor }) => waitsFor !== "reboot");
  return documents.flatMap((document) =>
    document.changes.flatMap((change) => {
      const isInactive = inactive.some((delay) => delay.change === change);
      return findEffects(touchedBy(document, change)).map((row) => ({ ...row, isInactive }));
    }),
  );
}

function findEffects(touches: (field: string) => boolean): readonly { name: EffectName; field: string }[] {
  const rows = effectNames.flatMap((name) =>
    effectTable[name].fields.filter(touches).map((field) => ({ name, field })),
  );
  return rows.length > 0 ? rows : [{ name: "none", field: "fields of a newer Talos" }];
}
