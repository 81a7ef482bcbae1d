/** The ports for helmfile. It executes templates and hooks, so a plan gets only `HelmVersions`. */
import type { Abortable } from "../../health/probes.ts";

/** Returns a version such as `1.5.2`, or undefined if the program doesn't start or prints none. */
export type HelmVersions = (program: "helm" | "helmfile", abortable: Abortable) => Promise<string | undefined>;

export interface HelmRelease {
  readonly name: string;
  /** Empty if the helmfile names none. */
  readonly namespace: string;
}

export interface HelmfileCall extends Abortable {
  readonly file: string;
  /** Text by path. helmfile runs in a folder that has only these files. */
  readonly inputs: ReadonlyMap<string, string>;
  readonly variables: Readonly<Record<string, string>>;
  readonly kubeconfig: string;
  /** Receives the log, not yet redacted. */
  readonly onLine: (line: string) => void;
}

/** All methods throw UserError `helmfile_failed`. */
export interface Helmfile {
  /** The releases that are enabled after the templates are evaluated. */
  list(call: HelmfileCall): Promise<readonly HelmRelease[]>;
  /** The manifests of all releases, including CRDs. They can contain secrets. */
  template(call: HelmfileCall): Promise<string>;
  sync(release: HelmRelease, call: HelmfileCall): Promise<void>;
}
