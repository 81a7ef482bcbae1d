import type { BrokenParts } from "../../defects.ts";

/** What Kubernetes sees of a machine. */
export interface MachineView {
  readonly name: string;
  /** Name of its Kubernetes Node. */
  readonly nodeName: string;
  readonly role: "controlplane" | "worker";
  /** Its InternalIP. */
  readonly address: string;
  /** Talos, `v1.13.8`. */
  readonly version: string;
  readonly bootId: string;
  readonly uuid: string;
  /** Pods stop when the machine leaves the stage `running`. */
  readonly stage: string;
  readonly power: "on" | "restarting" | "off";
  readonly kubeletRunning: boolean;
  /** Provides the default Kubernetes version. */
  readonly profile: { readonly kubernetes: string };
  readonly activeConfig: Uint8Array | undefined;
  readonly broken?: BrokenParts;
  /** Version of the Talos resource behind a static pod's manifest, if the machine has resources. */
  manifestVersion?(pod: string): number | undefined;
  /** Returns a function that unsubscribes. */
  onChange(listener: () => void): () => void;
}

/** Containers run from boot until shutdown, even without the kubelet. */
export const runsPods = ({ power, stage, kubeletRunning }: MachineView): boolean =>
  power === "on" && (kubeletRunning || stage === "running");
