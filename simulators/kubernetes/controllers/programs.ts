/** What the containers of some images do. */
import type { KubeObject } from "../objects/kube-object.ts";
import { podSchema, viewAs } from "../objects/shapes.ts";

/** Runs once for each pod, as soon as the pod has started. Without an exit code, the pod keeps running. */
export type Program = () => { readonly exitCode?: number; readonly log?: readonly string[] };

/** For a Job whose image has no program. */
const succeed: Program = () => ({ exitCode: 0 });

export class Programs {
  readonly #byImage = new Map<string, Program>();
  /** By the uid of the pod. */
  readonly #runs = new Map<string, ReturnType<Program>>();

  set(image: string, program: Program): void {
    this.#byImage.set(image, program);
  }

  /** Runs the program of the pod's first container, unless it has run. Returns its exit code if it has ended. */
  run(pod: KubeObject): number | undefined {
    const { metadata, spec } = viewAs(podSchema, pod);
    const isOfJob = metadata.ownerReferences.some(({ kind }) => kind === "Job");
    const program = this.#byImage.get(spec.containers[0]?.image ?? "") ?? (isOfJob ? succeed : undefined);
    if (program && !this.#runs.has(pod.metadata.uid)) this.#runs.set(pod.metadata.uid, program());
    return this.#runs.get(pod.metadata.uid)?.exitCode;
  }

  logOf({ metadata }: KubeObject): readonly string[] {
    return this.#runs.get(metadata.uid)?.log ?? [];
  }
}
