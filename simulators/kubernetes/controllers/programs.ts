/** What the containers of some images do. */

import { objectsIn, valueAt } from "../../config-view.ts";
import { crashLog } from "../../defects.ts";
import type { KubeObject } from "../objects/kube-object.ts";
import { podSchema, viewAs } from "../objects/shapes.ts";
import type { MachineView } from "./machine-view.ts";
import type { ResolvConf } from "./resolv-conf.ts";
import { isTestPod, type TestPods } from "./test-pods.ts";

/** Runs once for each pod, as soon as the pod has started. Without an exit code, the pod keeps running. */
export type Program = () => { readonly exitCode?: number; readonly message?: string; readonly log?: readonly string[] };

/** For a Job whose image has no program. */
const succeed: Program = () => ({ exitCode: 0 });

export class Programs {
  readonly #byImage = new Map<string, Program>();
  /** By the uid of the pod. */
  readonly #runs = new Map<string, ReturnType<Program>>();
  readonly #testPods: TestPods;

  constructor(testPods: TestPods) {
    this.#testPods = testPods;
  }

  set(image: string, program: Program): void {
    this.#byImage.set(image, program);
  }

  /** Runs the program of the pod's first container, unless it has run. */
  run(pod: KubeObject, machine: MachineView, resolvConf: ResolvConf): ReturnType<Program> {
    const result = this.#runs.get(pod.metadata.uid) ?? this.#find(pod, machine, resolvConf)?.();
    if (result !== undefined) this.#runs.set(pod.metadata.uid, result);
    return result ?? {};
  }

  logOf({ metadata, status }: KubeObject): readonly string[] {
    const [container] = objectsIn(valueAt(status, "containerStatuses"));
    if (valueAt(container, "state.waiting.reason") === "CrashLoopBackOff") return crashLog(undefined, metadata.name);
    return this.#runs.get(metadata.uid)?.log ?? [];
  }

  #find(object: KubeObject, machine: MachineView, resolvConf: ResolvConf): Program | undefined {
    const pod = viewAs(podSchema, object);
    if (isTestPod(object)) return () => ({ exitCode: 0, message: this.#testPods.run(pod, machine, resolvConf) });

    const isOfJob = pod.metadata.ownerReferences.some(({ kind }) => kind === "Job");
    return this.#byImage.get(pod.spec.containers[0]?.image ?? "") ?? (isOfJob ? succeed : undefined);
  }
}
