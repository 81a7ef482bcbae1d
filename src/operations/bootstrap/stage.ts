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
  /** The input for the plan digest. It must not contain secrets (its hash is public), or change when a stage runs. */
  readonly digestText: string;
  /** Digest parts for work that depends on the live state, by name. A resumed run accepts that such parts are gone. */
  readonly pending?: Readonly<Record<string, string>>;
  /** What the stage destroys. */
  readonly consequences?: readonly string[];
  /** The stage's gate findings. An error blocks the whole command, unless the stage is done. */
  readonly findings?: readonly GateFinding[];
  readonly timeoutSeconds: number;
  /** The stage waits for a stabilization time, so a planned stage runs even if it looks done by then. */
  readonly stabilizes?: boolean;
  /**
   * Checks whether the stage is done, without changing anything.
   *
   * Called during planning, when there may be no Kubernetes API, and again before the stage runs.
   * @returns a reason such as `12 namespaces exist`, or undefined if work remains or the state is unknown
   */
  whyDone(view: StageView): Promise<string | undefined>;
  /**
   * Runs the stage, and returns a result such as `12 namespaces applied`. Must be safe to repeat after an interruption.
   * @throws UserError
   */
  run(context: StageContext): Promise<string>;
}

/** What a stage is planned from. */
export interface StageSource {
  readonly cluster: Cluster;
  readonly context: RenderContext;
  /** The secret stores. Every value that they return is registered for redaction. */
  readonly stores: readonly SecretStore[];
  readonly helmVersions: HelmVersions;
  readonly kustomize: Kustomize;
}

export interface StageView extends Abortable {
  readonly observation: ClusterObservation;
  readonly probes: ClusterProbes;
}

/** The context of a running stage. `signal` also aborts at the stage's deadline. */
export interface StageContext extends Execution {
  /** Shows progress, or what the stage waits for. A timeout quotes the last text. */
  readonly detail: Detail;
}
