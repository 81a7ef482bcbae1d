import type { Abortable } from "../../health/probes.ts";
import type { AdminKubeconfig } from "./kubernetes-control.ts";

/** The user's own kubeconfig. Both methods can throw a UserError. */
export interface KubeconfigFile {
  readonly path: string;
  /** Checks whether the file has a valid certificate for this cluster, and points to the best reachable server. */
  isCurrent(abortable: Abortable): Promise<boolean>;
  /** Saves the kubeconfig, and returns a description of what was saved and where. */
  save(kubeconfig: AdminKubeconfig): Promise<string>;
}
