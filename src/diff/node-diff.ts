import type { Node } from "../desired/cluster/cluster.ts";
import type { Note, UserError } from "../shared/errors.ts";
import type { ConfigNode, ConfigPath, MapNode, Origin } from "../talos/tree/config-node.ts";
import type { DocumentId } from "../talos/tree/machine-config.ts";
import type { KubernetesChange } from "./compare-kubernetes.ts";
import type { NodeProblem } from "./live-nodes.ts";

/** One leaf (or whole branch) that differs. */
export interface Change {
  readonly kind: "added" | "removed" | "changed";
  readonly path: ConfigPath;
  readonly desired?: ConfigNode;
  readonly live?: ConfigNode;
  readonly origin?: Origin;
  /** The default branch would make this change too. */
  readonly isPending?: boolean;
}

/** The changes of one document. Both trees are normalized and have the same key order. */
export interface DocumentDiff {
  readonly id: DocumentId;
  readonly kind: "added" | "removed" | "changed";
  readonly desired?: MapNode;
  readonly live?: MapNode;
  readonly changes: readonly Change[];
}

/** Whether applying the changes reboots the node, by the rules of its Talos version. */
export type RebootForecast =
  | { readonly kind: "none" }
  /**
   * Talos (up to 1.13) reboots the node automatically in mode `auto`, without a drain.
   * See Talos v1.13.9, internal/app/machined/internal/server/v1alpha1/v1alpha1_server.go.
   */
  | { readonly kind: "automatic"; readonly paths: readonly string[] }
  /** Talos applies the changes without rebooting, but they only take effect after a reboot. */
  | { readonly kind: "manual"; readonly paths: readonly string[] };

/** A node's running and desired Talos image. In an offline diff, "live" is the base revision. */
export interface ImageComparison {
  readonly liveVersion: string;
  readonly desiredVersion?: string;
  readonly liveSchematic?: string;
  readonly desiredSchematic?: string;
  readonly desiredImage?: string;
  /** The upgrade needed. `discard` means that the node runs the desired image, but has a pending install. */
  readonly upgrade: "none" | "discard" | "version" | "schematic" | "version-and-schematic";
  /** Why the schematics differ: "adds the extension i915", "has the same content in another order". */
  readonly reasons: readonly string[];
}

export type NodeDiff =
  | UnchangedNode
  | ChangedNode
  | {
      readonly kind: "unreachable";
      readonly node: Node;
      readonly problem: NodeProblem;
      readonly notes: readonly Note[];
    }
  /** The desired config can't be built, or the live config can't be parsed. */
  | { readonly kind: "invalid"; readonly node: { readonly name: string }; readonly error: UserError };

export interface UnchangedNode {
  readonly kind: "unchanged";
  /** The default branch has the same desired image, so the pull request isn't the cause of an upgrade. */
  readonly isUpgradePending?: boolean;
  readonly node: Node;
  readonly image?: ImageComparison;
  readonly notes: readonly Note[];
}

export interface ChangedNode {
  readonly kind: "changed";
  readonly node: Node;
  /** Empty if Git has only versions, or offline if only the schematic file or the encryption of secrets changes. */
  readonly documents: readonly DocumentDiff[];
  /** Set if only one revision of an offline diff has the node. */
  readonly presence?: "added" | "removed" | "renamed";
  readonly reboot: RebootForecast;
  readonly isUpgradePending?: boolean;
  /** The Kubernetes version changes. Only set in a diff against a live node. */
  readonly kubernetes?: readonly KubernetesChange[];
  readonly image?: ImageComparison;
  readonly notes: readonly Note[];
}
