/** Opens clusters with the runner's credentials. Never use it for content from a fork. */

import { existsSync } from "node:fs";
import { join } from "node:path";
import { getIDToken } from "@actions/core";
import { realClock } from "../../adapters/clock/real-clock.ts";
import { talosconfigPlaces } from "../../adapters/talos/talosconfig/find-talosconfig.ts";
import { findRunnerPlace } from "../../adapters/workspace/find-runner-place.ts";
import type { Cluster, NotificationTarget } from "../../desired/cluster/cluster.ts";
import type { RepositoryFiles } from "../../desired/cluster/repository-files.ts";
import { type SecretScope, withSecretScope } from "../../diff/redaction/secret-scope.ts";
import type { ClusterAccess, ClusterOptions } from "../../open-cluster.ts";
import type { OperatePorts } from "../../operations/engine/planning/operation-spec.ts";
import { retryOutage } from "../../operations/execution/poll.ts";
import type { Retry } from "../../operations/ports/clock.ts";
import type { Notice, Notifier } from "../../operations/ports/notifier.ts";
import { describeDeliveries } from "../../report/notice/describe-deliveries.ts";
import { logRetries } from "../../report/operation/describe-wait.ts";
import { UserError } from "../../shared/errors.ts";
import type { Inputs } from "./inputs.ts";
import type { RunLog } from "./run-log.ts";

export interface Connector {
  readonly hasTalosconfig: boolean;
  /** The names of the clusters whose credentials the job has used. */
  readonly usedClusters: ReadonlySet<string>;
  /**
   * Returns the options to open a cluster with, and adds the cluster to `usedClusters`.
   *
   * @throws UserError `talosconfig_invalid`
   */
  optionsFor(cluster: Cluster): Omit<ClusterOptions, keyof SecretScope>;
  /**
   * Opens the cluster, runs `work`, and closes the cluster. Resolved secrets are redacted from any thrown error.
   *
   * The runner masks those secrets only after approval. In a plan, a mask would confirm a guess or hide a change.
   */
  withCluster<T>(cluster: Cluster, files: RepositoryFiles, work: ClusterWork<T>): Promise<T>;
  /**
   * Sends a notice to the clusters' `notifications`. A shared target gets the notice once. A failure is a warning.
   *
   * @param files provides the node addresses, which are needed to reach an Alertmanager inside a cluster
   */
  notify(notice: Notice, clusters: readonly Cluster[], files: RepositoryFiles): Promise<void>;
}

export type ClusterPorts = Omit<OperatePorts, "holder" | "onOperation"> &
  Pick<ClusterAccess, "audit" | "notifier"> & { readonly timeLimitSeconds: number };

/** Work on an open cluster. Use `scope` to redact resolved secrets from errors that are reported instead of thrown. */
type ClusterWork<T> = (ports: ClusterPorts, scope: SecretScope) => Promise<T>;

interface ConnectorOptions extends Required<Pick<ClusterOptions, "signal" | "openArtifacts" | "workflow">> {
  readonly log: RunLog;
  readonly isPublicRepository: boolean;
  /** Whether a failed notification is retried for several minutes. */
  readonly outlastsOutages?: boolean;
}

/** Creates the job's access to clusters, with the talosconfig from the inputs or the runner. Connects on demand. */
export function createConnector(
  inputs: Inputs,
  environment: NodeJS.ProcessEnv,
  { log, signal, openArtifacts, workflow, isPublicRepository, outlastsOutages }: ConnectorOptions,
): Connector {
  const { timeLimitSeconds } = inputs;
  const talosconfig = locateTalosconfig(inputs.talosconfig, environment);
  const usedClusters = new Set<string>();
  const optionsFor: Connector["optionsFor"] = (cluster) => {
    if (talosconfig === undefined) throw talosconfigMissing(cluster);
    usedClusters.add(cluster.name);
    return {
      talosconfig,
      environment: withoutRunnerVariables(environment),
      root: environment["GITHUB_WORKSPACE"] ?? process.cwd(),
      temporaryFolder: temporaryFolder(),
      jobFolders: [environment["RUNNER_TEMP"] ?? ".", environment["GITHUB_WORKSPACE"] ?? "."],
      openArtifacts,
      workflow,
      getIdToken: getIDToken,
      onSecret: log.addSecret,
      signal,
    };
  };
  const openNotifiers = new Map<string, Notifier>();
  const withCluster: Connector["withCluster"] = (cluster, files, work) =>
    withSecretScope(async (scope) => {
      const { openCluster } = await import("../../open-cluster.ts");
      const { onVisible } = scope;
      const onResolved = (secret: string) => {
        scope.onResolved(secret);
        if (inputs.phase === "operate") log.maskHighEntropyLines(secret);
      };
      const options = { ...optionsFor(cluster), onResolved, onVisible };
      const { factory, read, write, audit, notifier, close } = await openCluster(cluster, files, options);
      openNotifiers.set(cluster.name, notifier);
      try {
        const onRetry = logRetries((line) => log.info(scope.redactText(line)));
        const job = { runner: findRunnerPlace(environment), clock: realClock, timeLimitSeconds, onRetry };
        const redaction = { hidesLiveOnlyText: true, isPublished: isPublicRepository, onVisible };
        return await work({ factory, access: read, write, audit, notifier, ...job, ...redaction }, scope);
      } finally {
        openNotifiers.delete(cluster.name);
        close();
      }
    });

  const retry: Retry = (call) =>
    outlastsOutages && !signal.aborted ? retryOutage(call, { clock: realClock, signal }) : call();

  /** Sends a notice for one cluster. Prefers an open connection, which still works after the run was cancelled. */
  const send = async (notice: Notice, cluster: Cluster, files: RepositoryFiles) => {
    const notifier = openNotifiers.get(cluster.name);
    if (notifier !== undefined) return notifier.send(notice, retry);

    const { openNotifier } = await import("../../open-cluster.ts");
    const sendWithoutCluster = async () => (await openNotifier(cluster, { environment })).send(notice, retry);
    const hasInClusterTarget = cluster.notifications?.some(({ address }) => "service" in address);
    if (!hasInClusterTarget) return sendWithoutCluster();
    // Whatever keeps the cluster from opening, the targets outside it can still get the notice.
    return withCluster(cluster, files, (ports) => ports.notifier.send(notice, retry)).catch(sendWithoutCluster);
  };

  return {
    hasTalosconfig: talosconfig !== undefined,
    usedClusters,
    optionsFor,
    withCluster,
    async notify(notice, clusters, files) {
      for (const cluster of withDistinctTargets(clusters)) {
        for (const line of describeDeliveries(await send(notice, cluster, files))) log.warn(line);
      }
    },
  };
}

/** Removes each shared notification URL from all clusters but the first, and drops clusters with no target left. */
function withDistinctTargets(clusters: readonly Cluster[]): readonly Cluster[] {
  const seen = new Set<string>();
  const isFirst = ({ address }: NotificationTarget) => {
    const isUrl = "secret" in address; // The settings name the secret that holds the URL.
    if (!isUrl) return true;
    if (seen.has(address.secret)) return false;
    seen.add(address.secret);
    return true;
  };
  return clusters
    .map((cluster) => ({ ...cluster, notifications: cluster.notifications?.filter(isFirst) ?? [] }))
    .filter(({ notifications }) => notifications.length > 0);
}

/** Builds the error for a run that needs nodes but has no talosconfig. */
export function talosconfigMissing({ name }: Cluster): UserError {
  return new UserError(`Cannot reach ${name}: the run has no talosconfig`, {
    code: "talosconfig_invalid",
    hint: "Set the input talosconfig or the variable TALOSCONFIG. Reading a machine config needs the role os:admin.",
  });
}

/** Returns our folder in `RUNNER_TEMP`, which the runner empties between jobs. */
export function temporaryFolder(): string {
  return join(process.env["RUNNER_TEMP"] ?? ".", "talos-chatops");
}

function locateTalosconfig(input: string | undefined, { TALOSCONFIG, TALOS_HOME, HOME }: NodeJS.ProcessEnv) {
  if (input !== undefined) {
    const isContent = input.startsWith("{") || input.includes("\n");
    return isContent ? { text: input } : { path: input };
  }

  const search = { TALOSCONFIG, TALOS_HOME, home: HOME };
  return talosconfigPlaces(search).some((place) => existsSync(place)) ? search : undefined;
}

/** Removes the runner's variables. No setting may expose the run's token or inputs to a template. */
function withoutRunnerVariables(environment: NodeJS.ProcessEnv): NodeJS.ProcessEnv {
  const reserved = /^(ACTIONS|GITHUB|INPUT|RUNNER)_/i;
  return Object.fromEntries(Object.entries(environment).filter(([name]) => !reserved.test(name)));
}
