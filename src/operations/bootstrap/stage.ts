/** One stage of `bootstrap`. It is planned from the repository, and the cluster shows whether it is done. */

import type { Cluster } from "../../desired/cluster/cluster.ts";
import type { RenderContext } from "../../desired/config/open-render-context.ts";
import type { SecretStore } from "../../desired/secrets/secret-store.ts";
import type { GateFinding } from "../../health/gate.ts";
import type { ClusterObservation } from "../../health/observation.ts";
import type { ClusterProbes } from "../../health/observe-cluster.ts";
import type { Abortable } from "../../health/probes.ts";
import type { Execution } from "../execution/execution.ts";
import type { Detail } from "../execution/record-progress.ts";
import type { HelmVersions } from "../ports/helmfile.ts";
import type { Kustomize } from "../ports/kustomize.ts";
import type { GraphEntry } from "../state/planned-stage.ts";

export interface Stage {
  /** One line for the approver: `apply 12 namespaces`. */
  readonly summary: string;
  /** More lines, such as the disk of each machine. */
  readonly details?: readonly string[];
  /** What the stage installs, in order. */
  readonly graph?: readonly GraphEntry[];
  /** What the approval covers. Its hash is public, so it has no secret values. Running a stage must not change it. */
  readonly digestText: string;
  /** The work that the live state calls for, by name. An approval covers it, but resuming accepts that it is gone. */
  readonly pending?: Readonly<Record<string, string>>;
  /** What the stage destroys. */
  readonly consequences?: readonly string[];
  /** An error blocks the whole command, unless this stage is done. */
  readonly findings?: readonly GateFinding[];
  readonly timeoutSeconds: number;
  /** Its result has to last for a while, so it runs even if it has come to look done since the plan. */
  readonly stabilizes?: boolean;
  /**
   * Read-only. It is called for the plan, when there may be no Kubernetes API, and again before the stage runs.
   * @returns why there is nothing to do, such as `12 namespaces exist`. Undefined if there is, or if that is unknown.
   */
  whyDone(view: StageView): Promise<string | undefined>;
  /** Must be safe to repeat after a kill. @returns the result: `12 namespaces applied` @throws UserError */
  run(context: StageContext): Promise<string>;
}

/** What a stage is planned from. */
export interface StageSource {
  readonly cluster: Cluster;
  readonly context: RenderContext;
  /** Every value that they return is redacted from then on. */
  readonly stores: readonly SecretStore[];
  readonly helmVersions: HelmVersions;
  readonly kustomize: Kustomize;
}

export interface StageView extends Abortable {
  readonly observation: ClusterObservation;
  readonly probes: ClusterProbes;
}

/** `signal` also aborts at the stage's deadline. */
export interface StageContext extends Execution {
  /** Shows progress, or what the stage waits for. A timeout quotes the last text. */
  readonly detail: Detail;
}
