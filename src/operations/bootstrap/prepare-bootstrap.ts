/** Plans the selected stages of `bootstrap`. All files and secrets are read before the first machine changes. */

import { type OperationCommandOf, type StageName, stageNames } from "../../chatops/command.ts";
import type { SecretStore } from "../../desired/secrets/secret-store.ts";
import type { Redactor } from "../../diff/redaction/create-redactor.ts";
import type { GateFinding } from "../../health/gate.ts";
import { gateIdentity } from "../../health/gates/gate-identity.ts";
import type { ClusterObservation, ObservedNode } from "../../health/observation.ts";
import type { Abortable } from "../../health/probes.ts";
import { ignoreKubernetesError } from "../../shared/errors.ts";
import { checkRunningVersion } from "../../talos/validation/check-supported.ts";
import { refuseUnsupported } from "../engine/gates/gate-older-talos.ts";
import { planInstalls } from "../engine/installs/plan-installs.ts";
import { bindParts } from "../engine/planning/bind-plan.ts";
import { type ExecutablePlan, intentOf, type PlanInputs, toPrepared } from "../engine/planning/executable-plan.ts";
import type { OperationSpec, PreparePorts } from "../engine/planning/operation-spec.ts";
import type { PlannedStage } from "../state/planned-stage.ts";
import { findEtcdStart } from "../steps/bootstrap-etcd.ts";
import { appPlanners, warnOfLeftovers } from "./apps/app-planners.ts";
import { planEtcd } from "./plan-etcd.ts";
import { planKubeconfig } from "./plan-kubeconfig.ts";
import { planTalos } from "./plan-talos.ts";
import { planWait } from "./plan-wait.ts";
import { needsApi, runStages, type SelectedStage } from "./run-stages.ts";
import type { Stage, StageSource } from "./stage.ts";

type BootstrapSpec = OperationSpec<OperationCommandOf<"bootstrap">>;

/** Plans the command's stages (default: all), and finds out which of them are done already. */
export async function prepareBootstrap(
  spec: BootstrapSpec,
  { traits, revision, nodes, bound, observation }: PlanInputs,
  ports: PreparePorts,
  { signal }: Abortable,
): Promise<ExecutablePlan> {
  const { command, cluster } = spec;
  const { access } = ports;
  const stores = access.stores.map((store) => withRedaction(store, bound.redactor));
  const { helmVersions, kustomize } = access;
  const source: StageSource = { cluster, context: revision.context, stores, helmVersions, kustomize };

  const planners: Record<StageName, () => Stage | Promise<Stage>> = {
    talos: async () => {
      const machines = await planInstalls(observation.nodes, {
        revision,
        access,
        redactor: bound.redactor,
        observation,
      });
      return planTalos(source, observation, machines);
    },
    kubernetes: () => planEtcd(source, observation),
    kubeconfig: () => planKubeconfig(source, ports.kubeconfigFile),
    wait: () => planWait(source),
    ...appPlanners(source, spec.defaultBranch),
  };

  const stages: SelectedStage[] = [];
  const selectedNames = command.stages.length === 0 ? stageNames : command.stages;
  for (const name of selectedNames) {
    const stage = await planners[name]();
    // The Kubernetes API may not exist yet. `whyDone` is called again before the stage runs.
    const skipReason = await stage.whyDone({ observation, probes: access, signal }).catch(ignoreKubernetesError);
    stages.push({ name, stage, skipReason });
  }

  const stagesToRun = stages.filter(({ skipReason }) => skipReason === undefined);
  const intent = intentOf(command, { traits, absences: [] }, []);
  const startsEtcd = stagesToRun.some(({ name }) => name === "kubernetes");
  const warnsOfLeftovers = stagesToRun.length > 0 && selectedNames.includes("resources");
  const findings = [
    ...observation.nodes.flatMap((node) => gateIdentity(observation, node, intent)),
    ...(startsEtcd ? observation.nodes.flatMap(gateOlderMember) : []),
    ...gateFirstStage(stagesToRun[0]?.name, observation),
    ...gateSkippedEtcd(stagesToRun, observation),
    ...stagesToRun.flatMap(({ stage }) => stage.findings ?? []),
    ...(warnsOfLeftovers ? await warnOfLeftovers(source, spec.defaultBranch) : []),
  ];

  const prepared = toPrepared(command, bindParts(bound, stages.flatMap(digestPartsOf)), {
    observation,
    tasks: [],
    findings,
  });
  const described = stages.map(describeStage);
  const closesJournal =
    stagesToRun.length === 0 &&
    observation.kubernetes.kind === "read" &&
    (await wasInterrupted(spec, ports, { signal }));
  return {
    prepared: { ...prepared, stages: closesJournal ? withClosing(described) : described },
    intent,
    nodes,
    runnerNode: undefined,
    takesSnapshot: false,
    changeNodes: (execution) => runStages(stages, execution),
  };
}

/** Refuses to start etcd on an unsupported Talos. A bootstrap has no tasks for `gateOlderTalos` to check. */
function gateOlderMember({ node, reading }: ObservedNode): readonly GateFinding[] {
  if (node.role !== "controlplane" || reading.kind !== "read") return [];
  return checkRunningVersion(node.name, reading.facts.version).map((note) => refuseUnsupported(node.name, note));
}

/** Checks whether the journal holds this command. A bootstrap of all stages covers any earlier bootstrap. */
async function wasInterrupted({ command, commandText }: BootstrapSpec, { access }: PreparePorts, abortable: Abortable) {
  const state = await access.lock.read(abortable);
  const unfinishedCommand = state.kind === "person" ? "" : (state.record?.command ?? "");
  const runsAllStages = command.stages.length === 0;
  return runsAllStages ? unfinishedCommand.startsWith(command.name) : unfinishedCommand === commandText;
}

/** Marks the last stage as having work, so that the plan is executed and closes an interrupted bootstrap's journal. */
function withClosing(stages: readonly PlannedStage[]): readonly PlannedStage[] {
  const closing = { unchanged: false, details: ["mark the interrupted bootstrap as finished"] };
  return stages.map((stage) => (stage === stages.at(-1) ? { ...stage, ...closing } : stage));
}

function withRedaction(store: SecretStore, redactor: Redactor): SecretStore {
  return {
    ...store,
    async read(references, waiting) {
      const lookups = await store.read(references, waiting);
      for (const lookup of lookups) if (lookup.kind === "found") redactor.learnValue(lookup.value);
      return lookups;
    },
  };
}

const earlierStagesHint = "Run the earlier stages too.";

function gateFirstStage(name: StageName | undefined, { kubernetes }: ClusterObservation): readonly GateFinding[] {
  if (name === undefined || !needsApi(name) || kubernetes.kind === "read") return [];

  const message = `The stage ${name} needs the Kubernetes API`;
  const evidence = [kubernetes.problem.message];
  return [{ code: "kubernetes_unreadable", severity: "error", message, evidence, hint: earlierStagesHint }];
}

/** Refuses to wait for a Kubernetes API whose etcd hasn't started, if no selected stage starts it. */
function gateSkippedEtcd(
  stagesToRun: readonly SelectedStage[],
  { nodes, kubernetes }: ClusterObservation,
): readonly GateFinding[] {
  // The stage `talos` needs no etcd, and the stage `kubernetes` starts it. All later stages need it.
  const next = stagesToRun.find(({ name }) => name !== "talos")?.name;
  if (next === undefined || next === "kubernetes" || kubernetes.kind === "read") return [];

  const configured = nodes.filter(({ reading }) => reading.kind !== "maintenance");
  if (findEtcdStart(configured).kind !== "waiting") return [];

  const message = `The stage ${next} needs etcd, which no node has started`;
  return [{ code: "kubernetes_unreadable", severity: "error", message, evidence: [], hint: earlierStagesHint }];
}

function digestPartsOf({ name, stage }: SelectedStage): readonly (readonly [string, string])[] {
  const liveParts = Object.entries(stage.pending ?? {}).map(([key, text]) => [`pending/${key}`, text] as const);
  return [[`stage/${name}`, stage.digestText], ...liveParts];
}

function describeStage({ name, stage, skipReason }: SelectedStage): PlannedStage {
  const { summary, details = [], graph = [], consequences = [] } = stage;
  if (skipReason === undefined) return { name, summary, details, unchanged: false, graph, consequences };
  return { name, summary: skipReason, details: [], unchanged: true, graph: [], consequences: [] };
}
