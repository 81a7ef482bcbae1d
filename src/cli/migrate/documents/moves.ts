/** Fields of the v1alpha1 document that Talos reads the same way from a document of their own. */
import { existsIn, findField } from "../../../talos/fields/find-field.ts";

export type FieldMove = { readonly from: string } & (
  | { readonly kind: "same" | "negated" | "addresses"; readonly to: string }
  /** The document has no such field, and behaves as if it had this value. */
  | { readonly kind: "implied"; readonly value: string }
);

export interface Move {
  readonly kind: string;
  readonly fields: readonly FieldMove[];
  /** Without these fields, the two forms have different defaults. */
  readonly needs?: readonly string[];
}

const same = (from: string, to: string): FieldMove => ({ kind: "same", from, to });
const keep = (parent: string, ...keys: string[]) => keys.map((key) => same(`${parent}.${key}`, key));
const enabled = (parent: string): FieldMove => ({ kind: "negated", from: `${parent}.disabled`, to: "enabled" });
const implied = (from: string, value = "true"): FieldMove => ({ kind: "implied", from, value });
const prism = "machine.features.kubePrism";
const access = "machine.features.kubernetesTalosAPIAccess";
const component = ["image", "extraArgs", "env", "resources"];

/**
 * Similar fields aren't enough. With a KubeClusterConfig, Talos 1.14.1 ignores `cluster.serviceAccount`. KubeProxyConfig
 * and KubeAPIServerConfig start their component in another way.
 */
const moves: readonly Move[] = [
  { kind: "HostnameConfig", fields: keep("machine.network", "hostname") },
  {
    kind: "ResolverConfig",
    fields: [
      { kind: "addresses", from: "machine.network.nameservers", to: "nameservers" },
      same("machine.network.searchDomains", "searchDomains.domains"),
      same("machine.network.disableSearchDomain", "searchDomains.disableDefault"),
      ...keep("machine.features", "hostDNS"),
    ],
  },
  {
    kind: "TimeSyncConfig",
    fields: [
      enabled("machine.time"),
      ...keep("machine.time", "bootTimeout"),
      same("machine.time.servers", "ntp.servers"),
    ],
    needs: ["machine.time.servers"],
  },
  { kind: "SysctlConfig", fields: [same("machine.sysctls", "params")] },
  { kind: "SysfsConfig", fields: [same("machine.sysfs", "params")] },
  { kind: "UdevRulesConfig", fields: keep("machine.udev", "rules") },
  {
    kind: "KubePrismConfig",
    fields: [implied(`${prism}.enabled`), ...keep(prism, "port")],
    needs: [`${prism}.enabled`],
  },
  {
    kind: "KubeTalosAPIAccessConfig",
    fields: [implied(`${access}.enabled`), ...keep(access, "allowedRoles", "allowedKubernetesNamespaces")],
    needs: [`${access}.enabled`],
  },
  {
    kind: "KubeNetworkConfig",
    fields: [
      implied("cluster.network.cni.name", "none"),
      ...keep("cluster.network", "dnsDomain", "podSubnets", "serviceSubnets"),
    ],
    needs: ["cluster.network.cni.name", "cluster.network.dnsDomain"],
  },
  { kind: "KubeControllerManagerConfig", fields: keep("cluster.controllerManager", ...component) },
  { kind: "KubeSchedulerConfig", fields: keep("cluster.scheduler", ...component, "config") },
  { kind: "KubeCoreDNSConfig", fields: [enabled("cluster.coreDNS"), ...keep("cluster.coreDNS", "image")] },
];

/** Lists the moves whose documents exist in all these Talos versions, without the fields that don't. */
export function movesFor(versions: readonly string[]): readonly Move[] {
  const exists = (kind: string, path?: string) =>
    versions.every((version) => existsIn(findField(kind, path?.split(".")) ?? {}, version));
  return moves
    .filter(({ kind }) => exists(kind))
    .map((move) => ({
      ...move,
      fields: move.fields.filter((field) => field.kind === "implied" || exists(move.kind, field.to)),
    }));
}
