/** The dangers that no line of a diff shows, because they come from a default of the other form. */

import { once } from "../../shared/memoize.ts";
import { controlPlaneRole } from "../../talos/forms/kubernetes-forms.ts";
import { formatPath } from "../../talos/tree/config-node.ts";
import { compareConfigs } from "../compare-configs.ts";
import { compareForms, type Difference } from "../compare-forms.ts";
import type { ConfigPair, ConfigRule } from "./config-rule.ts";

export const formRules: readonly ConfigRule[] = [
  {
    consent: "network",
    change: "A default turns on kube-proxy or CoreDNS",
    reason: "Talos installs it next to its replacement, and a revert doesn't remove it.",
    isControlPlaneOnly: true,
    find: inMove(
      ({ kind, id, isImplicit }) =>
        isImplicit && kind === "turned-on" && /^Kube(Proxy|CoreDNS)Config$/.test(id.kind ?? ""),
    ),
  },
  {
    consent: "network",
    change: "A move forgets the cluster's network",
    reason: "Talos 1.14 starts neither the kubelet nor the control plane without it.",
    find: inMove(({ kind, id, path }) => id.kind === "KubeNetworkConfig" && path.length === 0 && /lost|off/.test(kind)),
  },
  {
    consent: "control-plane",
    change: "A move changes the control plane's label or taint",
    reason: "Running pods stay, so it shows only when one has to be scheduled. A KubeNodeConfig has to list both.",
    isControlPlaneOnly: true,
    find: inMove(({ id, path }) => id.kind === "KubeNodeConfig" && path[1] === controlPlaneRole),
  },
];

const differences = new WeakMap<ConfigPair, readonly Difference[]>();

/** A single file has no role, and says nothing about defaults. */
function inMove(matches: (difference: Difference) => boolean): ConfigRule["find"] {
  return (pair) => {
    const { desired, live, role } = pair;
    if (role === undefined) return [];

    return once(differences, pair, () => compareForms(desired, live, compareConfigs(desired, live)).differences)
      .filter(matches)
      .map(({ id, path }) => ({ text: "", place: `${id.kind} ${formatPath(path)}`.trim() }));
  };
}
