/** What a world needs from a stand-in for replicated storage, and what those stand-ins share. */
import type { KubernetesPod } from "../../../src/health/observation.ts";
import type { StorageName } from "../../../src/shared/storage-names.ts";
import type { WorldNode } from "./world.ts";

export interface ResourceQuery {
  readonly apiVersion: string;
  readonly kind: string;
  readonly name?: string;
  readonly namespace?: string;
  /** A label selector, such as `app=rook-ceph-osd`. */
  readonly labels?: string;
}

/** What an operation does to a node. `evicted` also covers a pod that it deletes. */
export type Disruption =
  | { readonly how: "down" }
  | { readonly how: "evicted"; readonly pod: KubernetesPod }
  | { readonly how: "wiped"; readonly partitions: readonly string[] };

/** An operation has stopped or wiped a last copy. */
export interface Loss {
  readonly system: StorageName;
  /** A Longhorn volume's name. For Ceph, `pool` or `monitors`. */
  readonly volume: string;
  /** The node's name in the settings. */
  readonly node: string;
  readonly how: Disruption["how"];
}

/** Each system knows where its data really is, and shares no rule with the product. */
export interface StorageSystem {
  readonly name: Loss["system"];
  /** Returns undefined if the query isn't for this system. */
  list(query: ResourceQuery): readonly StorageObject[] | undefined;
  /** Catches up with the world's nodes, pods and clock. */
  follow(): void;
  /** Lists the volumes that the disruption would cost their last copy. */
  endangeredBy(one: WorldNode, disruption: Disruption): readonly string[];
  wipe(one: WorldNode, partitions: readonly string[]): void;
  /** Lists the directories in which it keeps data on a node. */
  foldersOn(one: WorldNode): readonly string[];
}

export interface StorageObject {
  readonly metadata: {
    readonly namespace: string;
    readonly name: string;
    readonly labels?: Readonly<Record<string, string>>;
  };
}

/** Supports the selectors `key`, `key=value` and `key in (a,b)`, joined by commas. */
export function matchesQuery({ metadata }: StorageObject, { name, namespace, labels = "" }: ResourceQuery): boolean {
  const hasLabels = [...labels.matchAll(/([\w./-]+)(?:=([^,]+)| in \(([^)]+)\))?/g)].every(
    ([, key = "", value, values]) => {
      const actual = metadata.labels?.[key];
      return actual !== undefined && ((value ?? values)?.split(/, */).includes(actual) ?? true);
    },
  );
  return (
    hasLabels && (name ?? metadata.name) === metadata.name && (namespace ?? metadata.namespace) === metadata.namespace
  );
}

export const kubernetesName = ({ hostname, node }: WorldNode): string => hostname ?? node.name;

/** Whether Kubernetes shows the Node as Ready. It notices a few seconds late that a node is down. */
export const isNodeReady = ({ registered, kubeletReady, broken }: WorldNode): boolean =>
  registered && kubeletReady && !broken.has("kubelet") && !broken.has("node");

/** Whether a container can start on the node. One that already runs doesn't need the kubelet. */
export const startsContainers = (one: WorldNode): boolean => one.phase === "running" && isNodeReady(one);

/** Formats a time as Kubernetes objects have it. */
export const timestamp = (ms: number): string => new Date(ms).toISOString().replace(/\.\d+/, "");
