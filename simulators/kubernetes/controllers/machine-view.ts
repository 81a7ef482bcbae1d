import type { BrokenParts } from "../../defects.ts";
import type { JsonObject } from "../objects/json.ts";
import type { StaticComponent } from "./static-components.ts";

/** What Talos has accepted for a static pod. It is older than the config while a controller refuses that. */
export interface PodManifest {
  readonly image: string;
  readonly labels: JsonObject;
  readonly annotations: JsonObject;
}

/** What Kubernetes sees of a machine. */
export interface MachineView {
  readonly name: string;
  readonly hostname: string;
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
  /** The kubelet runs, but refuses requests. Default: false. */
  readonly isKubeletUnreadable?: boolean;
  /** The user's own static pods, as the kubelet lists them. Default: none. */
  readonly userPods?: readonly JsonObject[];
  /** Provides the default Kubernetes version. */
  readonly profile: { readonly kubernetes: string };
  readonly activeConfig: Uint8Array | undefined;
  readonly broken?: BrokenParts;
  /** The image that the kubelet starts with. Default: the one in the config. */
  readonly kubeletImage?: string | undefined;
  /** Whether one of its nameservers answers. Default: true. */
  readonly hasNameserver?: boolean;
  /** Default: none. */
  readonly searchDomains?: readonly string[];
  /** Pulls a pod's image unless the machine has it, and returns whether it has it now. Default: true. */
  pullImage?(reference: string): boolean;
  /** Returns undefined if Talos has no manifest for the pod. Default: a manifest with the config's image. */
  manifestOf?(pod: StaticComponent): PodManifest | undefined;
  /** Returns a function that unsubscribes. */
  onChange(listener: () => void): () => void;
}

/** Containers run from boot until shutdown, even without the kubelet. */
export const runsPods = ({ power, stage, kubeletRunning }: MachineView): boolean =>
  power === "on" && (kubeletRunning || stage === "running");
