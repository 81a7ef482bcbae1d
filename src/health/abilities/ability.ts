/** An ability is something that a node can do, whatever its config says. A probe finds out whether it can. */

import type { ConsentName } from "../../shared/consents.ts";
import type { MachineConfig } from "../../talos/tree/machine-config.ts";
import type { MismatchSource } from "../effects/mismatch.ts";
import type { KubernetesPod, NodeFacts } from "../observation.ts";
import type { EffectProbe, KubernetesProbe, OutboundProbe } from "../probes.ts";

export interface Probe {
  /** For the reference. */
  readonly seen: string;
  /** What there is to test on a node, such as its registries. Default: one test without a subject. */
  subjects?(source: AbilitySource): readonly string[];
  /** @throws UserError if the node or Kubernetes doesn't answer */
  test(source: AbilitySource, subject: string): Promise<Outcome>;
  /** Completes "The node is unhealthy: …". */
  describeLoss(subject: string): string;
  /** It needs a host outside the node. So the node alone can't show whose fault a failure is. */
  readonly needsOtherHost?: true;
  /** It comes back only when a program has started, which can take minutes. */
  readonly isSlow?: true;
  /** A cluster may be healthy without it, such as one without a route to the internet. */
  readonly isOptional?: true;
  /** The runner calls the node's own API server for it. Not every runner has a route there. */
  readonly needsRoute?: true;
  /** While that probe fails too, it explains this one's failure. */
  readonly dependsOn?: Probe;
  /** With one of these consents, a change may take the ability away. */
  readonly consents?: readonly ConsentName[];
}

export interface Outcome {
  /** `gone`: there is nothing to test, such as after a DaemonSet was deleted, or our role may not test it. */
  readonly state: "works" | "fails" | "unknown" | "gone";
  /** Since when it fails, in Unix milliseconds, if that is known. */
  readonly since?: number;
  /** Something else has changed what was tested, such as Flux with a new version of a DaemonSet. */
  readonly wasReplaced?: boolean;
}

/** The node to probe, and the ways to do it. */
export interface AbilitySource extends MismatchSource {
  readonly nodes: EffectProbe & OutboundProbe;
  readonly kubernetes: KubernetesProbe;
  /** The pods on the node. Undefined if Kubernetes can't tell. */
  readonly pods: readonly KubernetesPod[] | undefined;
  /** Reads the node's active config, once. Undefined if our role may not. */
  readonly readConfig: () => Promise<MachineConfig | undefined>;
  /** Reads the control plane nodes that answer. */
  readonly readControlPlane: () => Promise<readonly NodeFacts[]>;
  /** A pod that has crashed after this time doesn't work yet. Unix milliseconds. */
  readonly steadySince: number;
}

/** Turns an answer into an outcome. */
export function toOutcome(works: boolean | undefined): Outcome {
  if (works === undefined) return { state: "unknown" };
  return { state: works ? "works" : "fails" };
}
