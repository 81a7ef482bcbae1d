import pMap from "p-map";
import type { DefaultBranch } from "../adapters/github/commits.ts";
import type { Cluster, Node } from "../desired/cluster/cluster.ts";
import { findOptionalWorkers } from "../desired/cluster/optional-workers.ts";
import { hasConfigs } from "../desired/cluster/require-configs.ts";
import { reviewedEnvironment } from "../desired/cluster/reviewed-environment.ts";
import { credentialsOf, hasBackups, storeCredentials } from "../desired/cluster/runner-needs.ts";
import { openRenderContext } from "../desired/config/open-render-context.ts";
import { identifyNodes, isNode } from "../desired/layouts/identify-nodes.ts";
import type { Abortable } from "../health/probes.ts";
import type { ReadAccess } from "../operations/engine/planning/operation-spec.ts";
import { type ClusterReadiness, hasPassed, type ReadinessCheck } from "../report/render-readiness.ts";
import { UserError } from "../shared/errors.ts";
import { plural } from "../shared/plain-text.ts";
import type { UnverifiedSetup } from "./find-setup.ts";
import { isHostedRunner } from "./job/inputs.ts";
import type { Job } from "./job/open-job.ts";
import { takeSnapshot } from "./operate-phase/scheduled-snapshot.ts";
import { diffCluster, selectDefaultBranch } from "./plan-phase/diff-cluster.ts";

type Result = Omit<ReadinessCheck, "subject">;

/** Checks that this runner can render a cluster's configs, reach its nodes and API servers, and store its backup. */
export async function checkReadiness(
  cluster: Cluster,
  branch: DefaultBranch,
  job: Job,
  { isRepeat }: Pick<UnverifiedSetup, "isRepeat">,
): Promise<ClusterReadiness> {
  const unset = listUnsetSecrets(cluster, job);
  if (!job.connector.hasTalosconfig) return { name: cluster.name, checks: checkSecrets(["TALOSCONFIG", ...unset]) };

  const configs = await attempt(hasConfigs(cluster) ? "Configs" : "Versions", () => renderNodes(cluster, branch, job));
  const checks = [configs, ...(await checkApis(cluster, branch, job))];

  // A runner may have other access to a secret store, so only report missing store credentials if a config fails.
  const missingSecrets = hasPassed(configs) ? unset.filter((name) => !storeCredentials.has(name)) : unset;
  checks.unshift(...checkSecrets(missingSecrets));

  // Each push repeats the checks until they pass, and a snapshot for each would fill the store.
  const postponesBackup = isRepeat && !checks.every(hasPassed);
  if (hasBackups(cluster))
    checks.push(postponesBackup ? waitingBackup : await attempt("Backup", () => storeBackup(cluster, branch, job)));
  return { name: cluster.name, checks, otherRunner: cluster.runner, otherEnvironment: reviewedEnvironment(cluster) };
}

function attempt(subject: string, check: () => Promise<Result>): Promise<ReadinessCheck> {
  return check().then(
    (result) => ({ subject, ...result }),
    (error) => failedCheck(subject, error),
  );
}

function failedCheck(subject: string, error: unknown): ReadinessCheck {
  if (!(error instanceof UserError)) throw error;
  return { subject, summary: "failed", problems: [{ message: error.message, hint: error.hint }] };
}

async function renderNodes(
  cluster: Cluster,
  { sha }: DefaultBranch,
  { connector, publisher, repository }: Job,
): Promise<Result> {
  const selection = await selectDefaultBranch(sha, repository);
  const request = { ...selection, cluster, seeksDrift: false };
  const { nodes } = (await diffCluster(request, repository, connector, publisher.log)).safe;

  const problems = nodes.flatMap((node) => {
    const error = node.kind === "invalid" ? node : node.notes.find(({ severity }) => severity === "error");
    return error ? { node: node.name, message: error.message, hint: error.hint } : [];
  });
  return { summary: `${countSuccesses(nodes, problems, "node")} rendered successfully`, problems };
}

/** Checks the Talos API and the Kubernetes API. Skips nodes without a role or address, which `renderNodes` reports. */
async function checkApis(cluster: Cluster, { sha }: DefaultBranch, { connector, repository }: Job) {
  const files = repository.filesAt(sha);
  try {
    return await connector.withCluster(cluster, files, async ({ access, factory }) => {
      const context = await openRenderContext(files, { signal: repository.signal, factory });
      const nodes = (await identifyNodes(cluster, context)).filter(isNode);
      return [
        await attempt("Talos API", () => reachNodes(cluster, nodes, access, repository)),
        await attempt("Kubernetes API", () => reachApiServers(nodes, access, repository)),
      ];
    });
  } catch (error) {
    return [failedCheck("Talos API", error), failedCheck("Kubernetes API", error)];
  }
}

async function reachNodes(
  cluster: Cluster,
  nodes: readonly Node[],
  access: ReadAccess,
  abortable: Abortable,
): Promise<Result> {
  const probe = async (node: Node) => {
    const reading = await access.liveNodes.read(node, abortable);
    if (reading.kind === "read") return [];

    const { kind, message, hint } = reading.problem;
    return { node: node.name, message, hint: kind === "unreachable" || kind === "timeout" ? networkHint(50000) : hint };
  };
  const unreachable = (await pMap(nodes, probe, { concurrency: 16 })).flat();

  const { excluded, mayBeOff } = findOptionalWorkers(cluster, nodes);
  const problems = unreachable.filter(({ node }) => !excluded.includes(node) && !mayBeOff.includes(node));
  return { summary: `${countSuccesses(nodes, unreachable, "node")} responded`, problems };
}

async function reachApiServers(
  nodes: readonly Node[],
  { kubernetes }: ReadAccess,
  abortable: Abortable,
): Promise<Result> {
  const servers = nodes.filter(({ role }) => role === "controlplane");
  const isServing = await Promise.all(servers.map((node) => kubernetes.isServing(node, abortable)));

  const problems = servers
    .filter((_, index) => !isServing[index])
    .map(({ name }) => ({ node: name, message: "The API server is unreachable", hint: networkHint(6443) }));
  return { summary: `${countSuccesses(servers, problems, "API server")} responded`, problems };
}

function networkHint(port: number): string {
  const requirement = isHostedRunner()
    ? "the tunnel step succeeded and its access rules allow"
    : "the runner can reach";
  return `Check that each node is running, and that ${requirement} port ${port}.`;
}

function countSuccesses(all: readonly unknown[], failed: readonly unknown[], noun: string): string {
  return `${all.length - failed.length} of ${plural(all.length, noun)}`;
}

/** Lists the job's missing secrets. `SOPS_AGE_KEY` is required only if the workflow defines it, even as empty. */
function listUnsetSecrets(cluster: Cluster, { inputs }: Job): readonly string[] {
  const values: NodeJS.ProcessEnv = { ...process.env, TEAM_TOKEN: inputs.teamToken };
  const names = [...("SOPS_AGE_KEY" in values ? ["SOPS_AGE_KEY"] : []), ...credentialsOf(cluster)];
  return names.filter((name) => !values[name]);
}

function checkSecrets(names: readonly string[]): readonly ReadinessCheck[] {
  if (names.length === 0) return [];

  const problem = {
    message: `The job has no secret ${names.join(", ")}`,
    hint: "Run `talos-chatops setup` again. It creates missing secrets, or explains why it can't.",
  };
  return [{ subject: "Secrets", summary: `${names.length} missing`, problems: [problem] }];
}

const waitingBackup = { subject: "Backup", summary: "will be retried once the checks above pass", problems: undefined };

async function storeBackup(cluster: Cluster, branch: DefaultBranch, job: Job): Promise<Result> {
  // The plan job has no permission to delete artifacts, so retention is left to the next backup.
  const snapshots = { ...cluster.snapshots, keep: undefined };
  const { isSuccess, text } = await takeSnapshot({ ...cluster, snapshots }, branch, job);
  return isSuccess ? { summary: text, problems: [] } : { summary: "failed", problems: [{ message: text }] };
}
