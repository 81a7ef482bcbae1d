/** A probe tests whether a node can do something, such as pull from a registry, whatever its config says. */

import type { Node } from "../../desired/cluster/cluster.ts";
import type { ConsentName } from "../../shared/consents.ts";
import type { MachineConfig } from "../../talos/tree/machine-config.ts";
import type { MismatchSource } from "../effects/mismatch.ts";
import type { KubernetesNode, KubernetesPod, KubernetesReading, NodeFacts } from "../observation.ts";
import type { EffectProbe, KubernetesProbe, OutboundProbe, PodName } from "../probes.ts";
import type { PodTargets } from "./pod-targets.ts";
import type { PodCheck, TestPodRequest, TestPodResult } from "./test-pod.ts";

export interface Probe {
  /** What a passing probe shows, for the generated reference docs. */
  readonly description: string;
  /** Completes "Not tested: …". Default: "pods". */
  readonly topic?: string;
  /**
   * Where the probe runs, in addition to the verification of every change.
   *
   * - `always`: in `status`, `health` and plans, because a node that fails the probe is unhealthy.
   * - `health`: only in `health`, so a failure never blocks a plan.
   * - `change`: nowhere else, because the probe starts a pod or needs an earlier result to compare with.
   */
  readonly use: "always" | "health" | "change";
  /** A failure is only a warning in `health`, because a healthy cluster can fail too, such as without internet access. */
  readonly onlyWarns?: true;
  /** Lists the *subjects* to test on a node, such as its registries. Default: one test with an empty subject. */
  subjects?(source: ProbeSource): readonly string[];
  /** Lists the checks to run in the test pod. Only set for probes that need that pod. */
  podChecks?(targets: PodTargets): readonly PodCheck[];
  /**
   * Tests one subject.
   * @param runPod runs the test pod, which is shared by all probes that are tested together
   * @throws UserError if the node or Kubernetes is unreachable
   */
  test(source: ProbeSource, subject: string, runPod: () => Promise<PodRun>): Promise<Outcome>;
  /** Completes "The node is unhealthy: …". */
  describeProbeFailure(subject: string): string;
  /** How to diagnose the usual cause of a failure. The advice must still work after a rollback. */
  readonly advice?: string;
  /** The probe depends on another host, so a failure alone doesn't show that the node is at fault. */
  readonly needsOtherHost?: true;
  /** Recovery from a failure can take minutes, for example because a program has to start. */
  readonly isSlow?: true;
  /** The probe tests something cluster-wide, so a test on another node may still depend on the changed node. */
  readonly isShared?: true;
  /** The probe needs a direct route from the runner to the node's API server, which not every runner has. */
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
  /** When the failure started, in Unix milliseconds, if known. */
  readonly since?: number;
  /** Overrides the text from `describeProbeFailure`. */
  readonly text?: string;
  /** The pod that fails. */
  readonly pod?: KubernetesPod;
  /** The test pod, if it didn't start. */
  readonly testPod?: PodName;
  /** Why the node may not be the cause, as the end of a sentence, such as "and was just updated". */
  readonly otherCause?: string;
  /** An API server has reported the failure, and may be its cause. */
  readonly isByApiServer?: boolean;
  /** `health` only warns about this failure, because the runner's own request may be the cause. */
  readonly onlyWarns?: true;
  /** Why the probe couldn't run. Completes "Not tested, because …". */
  readonly whyUntested?: string;
  /** The test pod's image can't be pulled. */
  readonly lacksImage?: true;
  /** For a probe that needs another host: an outage of that host doesn't explain the failure. */
  readonly hasOtherHostAnswered?: true;
}

export interface PodRun {
  readonly targets: PodTargets;
  readonly result: TestPodResult;
}

/** The node to probe, with its current state and the clients that probes need. */
export interface ProbeSource extends MismatchSource {
  readonly nodes: EffectProbe & OutboundProbe;
  readonly kubernetes: KubernetesProbe;
  /** A reading that includes the node's pods and all unscheduled pods. */
  readonly reading: KubernetesReading;
  readonly kubernetesNode: KubernetesNode | undefined;
  /** The pods on the node. Undefined if Kubernetes can't be read. */
  readonly pods: readonly KubernetesPod[] | undefined;
  /** Reads and caches the node's active config. Undefined if the talosconfig's role may not read it. */
  readonly readConfig: () => Promise<MachineConfig | undefined>;
  /** Reads the reachable control plane nodes. */
  readonly readControlPlane: () => Promise<readonly NodeFacts[]>;
  /** A pod that crashed after this time (in Unix milliseconds) doesn't count as working yet. */
  readonly steadySince: number;
  /** The change rebooted the node. */
  readonly hasRebooted?: boolean;
  /** The control plane node whose API server to use. Default: any reachable API server. */
  readonly server?: Node;
  /** Names of the Nodes whose change isn't verified. */
  readonly suspects?: readonly string[];
  /** Runs a test pod. Only available during an operation. @throws UserError */
  readonly runTestPod?: (request: TestPodRequest) => Promise<TestPodResult>;
}

/** Maps true to `works`, false to `fails` and undefined to `unknown`. */
export function toOutcome(works: boolean | undefined): Outcome {
  if (works === undefined) return { state: "unknown" };
  return { state: works ? "works" : "fails" };
}
