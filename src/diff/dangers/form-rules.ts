/** Rules for dangers that often come from a default and don't appear in a diff. They compare effective settings. */

import { findField } from "../../talos/fields/find-field.ts";
import { effectiveSettings } from "../../talos/forms/effective-config.ts";
import { controlPlaneRole } from "../../talos/forms/kubernetes-forms.ts";
import { flagOf } from "../../talos/forms/values.ts";
import { nodeAt } from "../../talos/tree/config-node.ts";
import type { ConfigDocument, MachineConfig } from "../../talos/tree/machine-config.ts";
import { role } from "./cluster-rules.ts";
import type { ConfigPair, ConfigRule } from "./config-rule.ts";
import { added, lost, type Read } from "./config-rule.ts";
import type { WatchedValue } from "./watched-value.ts";
import { valuesAt, valuesBelow } from "./watched-value.ts";

export const formRules: readonly ConfigRule[] = [
  {
    consent: "network",
    change: "kube-proxy or CoreDNS is enabled",
    reason: "Talos installs it alongside its replacement, and a rollback doesn't remove it.",
    isControlPlaneOnly: true,
    find: inWholeConfig(added(turnedOn("KubeProxyConfig"), turnedOn("KubeCoreDNSConfig"))),
  },
  {
    consent: "network",
    change: "The cluster network config is removed",
    reason: "Talos 1.14 starts neither the kubelet nor the control plane without it.",
    find: inWholeConfig(findLostNetwork),
  },
  {
    consent: "control-plane",
    change: "A control plane node becomes tainted",
    reason:
      "The node stops accepting workloads. Running pods aren't evicted, so the problem appears only when a pod has to be scheduled.",
    isControlPlaneOnly: true,
    find: inWholeConfig(added(nodeMark("taints", controlPlaneRole))),
  },
  {
    consent: "control-plane",
    change: "A control plane node loses its label",
    reason: "Pods that select the label can't be scheduled again. A KubeNodeConfig has to list it.",
    isControlPlaneOnly: true,
    find: inWholeConfig(lost(nodeMark("labels", controlPlaneRole))),
  },
  {
    consent: "network",
    change: "A node is excluded from load balancers",
    reason: "MetalLB stops announcing from the node. Services only fail once no node is left to announce them.",
    find: inWholeConfig(added(nodeMark("labels", "node.kubernetes.io/exclude-from-external-load-balancers"))),
  },
  {
    consent: "control-plane",
    change: "Pod Security is enforced at a stricter level",
    reason:
      "Privileged pods, such as those of a storage driver, keep running, but are rejected when they are replaced.",
    isControlPlaneOnly: true,
    find: inWholeConfig(added(enforcedLevels)),
  },
];

/**
 * Restricts `find` to complete configs whose role is unchanged.
 * A single file (which has no role) doesn't determine the defaults, and a role change has its own rule.
 */
function inWholeConfig(find: ConfigRule["find"]): ConfigRule["find"] {
  return (pair) => (pair.role === undefined || lost(role)(pair).length > 0 ? [] : find(pair));
}

function turnedOn(kind: string): Read {
  return (config) =>
    flagOf(effectiveSettings(config, kind), "enabled") === false ? [] : [{ text: "on", place: kind }];
}

/**
 * Returns a value if the cluster network settings are removed from a config for Talos 1.14 or later.
 * Such a config is recognized by a document kind that 1.14 introduced. Older versions have defaults for the network.
 * See Talos v1.14.0-rc.1, internal/app/machined/pkg/controllers/k8s/kubelet_config.go.
 */
function findLostNetwork({ live, desired }: ConfigPair): readonly WatchedValue[] {
  const place = "KubeNetworkConfig";
  const isLost = effectiveSettings(live, place) !== undefined && effectiveSettings(desired, place) === undefined;
  const isFromSameRelease = ({ id }: ConfigDocument) => findField(id.kind)?.since === findField(place)?.since;
  return isLost && [...live.documents, ...desired.documents].some(isFromSameRelease) ? [{ text: "", place }] : [];
}

/** Returns a reader that yields a value if the node has the given label or taint. */
function nodeMark(section: "labels" | "taints", key: string): Read {
  return (config) => {
    const marks = nodeAt(effectiveSettings(config, "KubeNodeConfig"), section);
    return marks?.kind === "map" && marks.entries.has(key) ? [{ text: "set", place: key }] : [];
  };
}

/** Reads the enforced Pod Security level and any weaker level that it implies. By default, none is enforced. */
function enforcedLevels(config: MachineConfig): readonly WatchedValue[] {
  const levels = ["baseline", "restricted"];
  return valuesAt(config, "cluster.apiServer.admissionControl.*", "KubeAdmissionControlConfig:")
    .flatMap((plugin) => valuesBelow(plugin, "configuration.defaults.enforce"))
    .flatMap(({ text, place, origin }) =>
      levels.slice(0, levels.indexOf(text) + 1).map((level) => ({ text: level, place, origin })),
    );
}
