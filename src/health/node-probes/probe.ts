/** A probe tests whether a node can do something, such as pull from a registry, whatever its config says. */

import type { Node } from "../../desired/cluster/cluster.ts";
import type { ConsentName } from "../../shared/consents.ts";
import type { MachineConfig } from "../../talos/tree/machine-config.ts";
import type { MismatchSource } from "../effects/mismatch.ts";
import type { KubernetesNode, KubernetesPod, KubernetesReading, NodeFacts } from "../observation.ts";
import type { EffectProbe, KubernetesProbe, OutboundProbe } from "../probes.ts";
import type { PodTargets } from "./pod-targets.ts";
import type { PodCheck, TestPodRequest, TestPodResult } from "./test-pod.ts";

export interface Probe {
  /** For the reference. */
  readonly seen: string;
  /** Completes "Not tested: …". Default: "pods". */
  readonly topic?: string;
  /**
   * Every change uses every probe. This says who else does.
   *
   * - `always`: a node that fails it is unhealthy, so `status`, `health` and plans run it too.
   * - `health`: only `health` does, so a failure never blocks a plan.
   * - `change`: nobody, because it starts a pod, or means something only beside an earlier result.
   */
  readonly use: "always" | "health" | "change";
  /** `health` only warns, because a healthy cluster may fail it, such as one without a route to the internet. */
  readonly onlyWarns?: true;
  /** What there is to test on a node, such as its registries. Default: one test without a subject. */
  subjects?(source: ProbeSource): readonly string[];
  /** Set if it needs the test pod: what that pod has to try. */
  podChecks?(targets: PodTargets): readonly PodCheck[];
  /**
   * @param runPod runs one test pod for all probes that are tested together
   * @throws UserError if the node or Kubernetes doesn't answer
   */
  test(source: ProbeSource, subject: string, runPod: () => Promise<PodRun>): Promise<Outcome>;
  /** Completes "The node is unhealthy: …". */
  describeProbeFailure(subject: string): string;
  /** How to find the usual cause of a failure. It has to work after a revert too. */
  readonly advice?: string;
  /** It needs a host outside the node. So the node alone can't show whose fault a failure is. */
  readonly needsOtherHost?: true;
  /** Its recovery can take minutes, for example because a program has to start. */
  readonly isSlow?: true;
  /** It is about the whole cluster, so a test on another node may still lead through this one. */
  readonly isShared?: true;
  /** The runner calls the node's own API server for it. Not every runner has a route there. */
  readonly needsRoute?: true;
  /** With one of these consents, a change may make the probe fail. */
  readonly consents?: readonly ConsentName[];
}

export interface Outcome {
  /**
   * - `gone`: there is nothing to test, such as after a DaemonSet was deleted.
   * - `no-room`: not tested, because a node is too full for the test pod. The drain of another node can fill it.
   */
  readonly state: "works" | "fails" | "unknown" | "gone" | "no-room";
  /** Since when it fails, in Unix milliseconds, if that is known. */
  readonly since?: number;
  /** Takes the place of `describeProbeFailure`. */
  readonly text?: string;
  /** The pod that fails. */
  readonly pod?: KubernetesPod;
  /** Why the node may not be the cause, as the end of a sentence: "and has just got a new version". */
  readonly otherCause?: string;
  /** An API server has reported the failure, and may be its cause. */
  readonly isByApiServer?: boolean;
  /** `health` only warns about this failure, because the runner's own request may be the cause. */
  readonly onlyWarns?: true;
  /** Why the probe couldn't run. Completes "Not tested, because …". */
  readonly whyUntested?: string;
  /** For a probe that needs another host: an outage of that host doesn't explain the failure. */
  readonly hasOtherHostAnswered?: true;
}

export interface PodRun {
  readonly targets: PodTargets;
  readonly result: TestPodResult;
}

/** The node to probe, and the ways to do it. */
export interface ProbeSource extends MismatchSource {
  readonly nodes: EffectProbe & OutboundProbe;
  readonly kubernetes: KubernetesProbe;
  /** It has the pods on the node, and those that wait for a node. */
  readonly reading: KubernetesReading;
  readonly known: KubernetesNode | undefined;
  /** The pods on the node. Undefined if Kubernetes can't tell. */
  readonly pods: readonly KubernetesPod[] | undefined;
  /** Reads the node's active config, once. Undefined if our role may not. */
  readonly readConfig: () => Promise<MachineConfig | undefined>;
  /** Reads the control plane nodes that answer. */
  readonly readControlPlane: () => Promise<readonly NodeFacts[]>;
  /** A pod that has crashed after this time doesn't work yet. Unix milliseconds. */
  readonly steadySince: number;
  /** Its change has rebooted the node. */
  readonly hasRebooted?: boolean;
  /** The control plane node whose API server is asked. Default: any that answers. */
  readonly server?: Node;
  /** Names of the Nodes whose change isn't verified. */
  readonly suspects?: readonly string[];
  /** Only an operation has it. @throws UserError */
  readonly runTestPod?: (request: TestPodRequest) => Promise<TestPodResult>;
}

/** Turns an answer into an outcome. */
export function toOutcome(works: boolean | undefined): Outcome {
  if (works === undefined) return { state: "unknown" };
  return { state: works ? "works" : "fails" };
}
