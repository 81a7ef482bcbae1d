/** Read-only access to the nodes. */

import type { Node } from "../desired/cluster/cluster.ts";
import type { Problem } from "../shared/errors.ts";
import type { BootFacts } from "./install-record.ts";

export interface LiveExtension {
  readonly name: string;
  readonly version: string;
}

/** How a node's kernel was started. */
export interface KernelFacts {
  /** False if the node boots with GRUB, or doesn't say how it boots. */
  readonly bootsUki: boolean;
  /** The running command line, which can contain secrets. Undefined before Talos 1.11. */
  readonly commandLine?: string;
}

export interface LiveNode extends BootFacts {
  readonly hostname: string;
  /** Booted Talos version, `v1.13.8`. */
  readonly version: string;
  /** `metal`, `nocloud`, `container` … */
  readonly platform: string;
  /** `amd64` or `arm64`. */
  readonly arch?: string;
  /** The active config as submitted. It contains secrets, and is kept as bytes to avoid printing it by accident. */
  readonly config: Uint8Array;
  /** The config on disk, where it differs from the active one (staged, or a pending try). */
  readonly persistentConfig?: Uint8Array;
  /** Undefined if the booted image isn't from an Image Factory. */
  readonly schematicId?: string;
  /** The booted schematic's YAML, as the factory embedded it. */
  readonly schematic?: string;
  readonly extensions: readonly LiveExtension[];
  readonly secureBoot: boolean;
  readonly kernel?: KernelFacts;
  /** The addresses that etcd advertises under the active config. Undefined on a worker. */
  readonly etcdAddresses?: readonly string[];
  /** Unix seconds; a changed value means that the node rebooted. */
  readonly bootTime?: number;
}

/** The reason that a node couldn't be read. Never contains secrets or text sent by the node. */
export interface NodeProblem extends Problem {
  readonly kind: "credential" | "unreachable" | "rebooting" | "maintenance" | "refused" | "unsupported" | "timeout";
}

export type LiveReading =
  { readonly kind: "read"; readonly live: LiveNode } | { readonly kind: "problem"; readonly problem: NodeProblem };

export interface LiveNodes {
  read(node: Node, options: { readonly signal: AbortSignal }): Promise<LiveReading>;
}
