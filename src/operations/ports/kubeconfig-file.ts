import type { Abortable } from "../../health/probes.ts";
import type { AdminKubeconfig } from "./kubernetes-control.ts";

/** The user's own kubeconfig. Both methods can throw a UserError. */
export interface KubeconfigFile {
  readonly path: string;
  /** Whether it has a valid certificate for this cluster, and the best server that answers now. */
  isCurrent(abortable: Abortable): Promise<boolean>;
  /** @returns what was saved where */
  save(kubeconfig: AdminKubeconfig): Promise<string>;
}
