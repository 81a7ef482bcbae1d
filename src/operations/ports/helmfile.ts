/** The ports for helmfile. Planning may only use `HelmVersions`, because helmfile executes templates and hooks. */
import type { Abortable } from "../../health/probes.ts";

/** Returns a version such as `1.5.2`, or undefined if the program doesn't start or prints none. */
export type HelmVersions = (program: "helm" | "helmfile", abortable: Abortable) => Promise<string | undefined>;

export interface HelmRelease {
  readonly name: string;
  /** Empty if the helmfile doesn't set a namespace. */
  readonly namespace: string;
}

export interface HelmfileCall extends Abortable {
  readonly file: string;
  /** The file contents by path. helmfile runs in a folder that only contains these files. */
  readonly inputs: ReadonlyMap<string, string>;
  readonly variables: Readonly<Record<string, string>>;
  readonly kubeconfig: string;
  /** Receives the log, not yet redacted. */
  readonly onLine: (line: string) => void;
}

/** All methods throw UserError `helmfile_failed`. */
export interface Helmfile {
  /** Lists the releases that are enabled after the templates are evaluated. */
  list(call: HelmfileCall): Promise<readonly HelmRelease[]>;
  /** Renders the manifests of all releases, including CRDs. The result can contain secrets. */
  template(call: HelmfileCall): Promise<string>;
  sync(release: HelmRelease, call: HelmfileCall): Promise<void>;
}
