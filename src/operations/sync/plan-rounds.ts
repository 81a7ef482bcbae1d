/**
 * Orders the work of a sync into rounds. A round is one rollout across a set of nodes:
 * - `talos` upgrades to an intermediate Talos version.
 * - `nodes` upgrades to the target Talos version if needed, and usually applies the config.
 * - `config` only applies the config. With `isNetwork`, it only applies the network settings.
 * - `kubernetes` upgrades Kubernetes by one step.
 *
 * After each round, every node's Talos version supports its Kubernetes version.
 */

import { isRevert, kubernetesChanges } from "../../diff/changed-values.ts";
import { changesNetwork } from "../../diff/network-changes.ts";
import type { GateFinding } from "../../health/gate.ts";
import { supports } from "../../health/gates/gate-versions.ts";
import { kubernetesReleases } from "../../talos/kubernetes/kubernetes-releases.ts";
import { kubernetesRange, lastKnownPatch } from "../../talos/releases.ts";
import type { Round } from "../state/operation-record.ts";
import { findRefused } from "../upgrade-kubernetes/gate-upgrade.ts";
import { chooseConfigTiming } from "./choose-config-timing.ts";
import { chooseSyncTask } from "./choose-task.ts";
import { nameOf, predictDrift, withVersionAfter } from "./forecast-tasks.ts";
import type { NodeDrift } from "./node-goal.ts";
import { minorOf } from "./postpone-options.ts";
import { canTryNetworkFirst } from "./split-network.ts";
import { listRevertDrifts } from "./split-revert.ts";

export interface KubernetesDrift {
  /** The versions of all components, lowest first. */
  readonly running: readonly string[];
  /** The version to upgrade to. Undefined if Kubernetes doesn't change. */
  readonly target: string | undefined;
  /** The lowest version apart from the kubelets. */
  readonly controlPlaneVersion?: string;
}

export interface Route {
  readonly rounds: readonly Round[];
  /** Why the target can't be reached. */
  readonly findings: readonly GateFinding[];
}

/** Orders the work into rounds, starting with the rounds that revert a failed change. */
export async function planRounds(drifts: readonly NodeDrift[], kubernetes: KubernetesDrift): Promise<Route> {
  const reverts = [...(await revertRounds(drifts, kubernetes))];
  let driftsAfterReverts = drifts;
  for (const round of reverts)
    driftsAfterReverts = await Promise.all(driftsAfterReverts.map((drift) => predictDrift(round, drift)));

  const revertedKubernetes = findKubernetesRevert(driftsAfterReverts, kubernetes);
  if (revertedKubernetes)
    reverts.push({ kind: "kubernetes", version: revertedKubernetes, nodes: drifts.map(nameOf), isRevert: true });

  const { rounds, findings } = await planRoute(
    driftsAfterReverts,
    revertedKubernetes ? { running: [revertedKubernetes], target: undefined } : kubernetes,
  );
  return { rounds: [...reverts, ...(await withNetworkRounds(rounds, driftsAfterReverts))], findings };
}

/** Adds a round for the network settings before each round that would stage a network change for a reboot. */
async function withNetworkRounds(planned: readonly Round[], start: readonly NodeDrift[]): Promise<readonly Round[]> {
  const rounds: Round[] = [];
  let drifts = start.filter(({ documents }) => changesNetwork(documents));

  for (const round of planned) {
    const included = new Set(round.kind === "kubernetes" ? [] : round.nodes);
    const needsRound = async (drift: NodeDrift) =>
      included.has(nameOf(drift)) &&
      (await chooseSyncTask(round, drift)).networkChange === "untried" &&
      canTryNetworkFirst(drift);
    const due = await Promise.all(drifts.map(needsRound));
    const nodes = drifts.filter((_, index) => due[index]).map(nameOf);

    if (nodes.length > 0) rounds.push({ kind: "config", isNetwork: true, nodes });
    rounds.push(round);
    drifts = await Promise.all(drifts.map((drift) => predictDrift(round, drift)));
  }
  return rounds;
}

async function revertRounds(drifts: readonly NodeDrift[], { running }: KubernetesDrift): Promise<readonly Round[]> {
  const reverting = listRevertDrifts(drifts);
  if (reverting.length === 0) return [];

  // If the previous Talos can't run the current Kubernetes, the ordinary rounds report that.
  const { rounds, findings } = await planRoute(reverting, { running, target: undefined });
  return findings.length > 0 ? [] : rounds.map((round) => ({ ...round, isRevert: true }));
}

/** Returns the Kubernetes target if it reverts a failed upgrade, unless unhealthy nodes must be repaired first. */
function findKubernetesRevert(drifts: readonly NodeDrift[], { running, target }: KubernetesDrift): string | undefined {
  if (target === undefined || drifts.some(({ needsRepair, documents }) => needsRepair && documents.length > 0))
    return undefined;

  const changes = kubernetesChanges(running, target);
  const failedValues = drifts[0]?.failedValues ?? []; // The same for all nodes.
  const revertsUpgrade = changes.length > 0 && changes.every((change) => isRevert(change, failedValues));
  return revertsUpgrade ? target : undefined;
}

/**
 * Orders the Talos upgrades, config changes and Kubernetes upgrades into rounds.
 *
 * Each Talos version supports only some Kubernetes versions, and both move one minor version at a time. The next Talos
 * round goes first if its version supports the running Kubernetes. Otherwise the next Kubernetes round goes first. If
 * neither can go, the result has an error.
 *
 * For example, a cluster runs Talos 1.11 with Kubernetes 1.30, and Git wants 1.13 with 1.32. Talos 1.13 needs at least
 * Kubernetes 1.31. So the order is Talos 1.12, Kubernetes 1.31, Talos 1.13, Kubernetes 1.32.
 */
async function planRoute(drifts: readonly NodeDrift[], kubernetes: KubernetesDrift): Promise<Route> {
  const remainingTalos = await talosRounds(drifts);
  const remainingKubernetes = kubernetesSteps(kubernetes);
  const rounds: Round[] = [];
  let current = drifts;
  let running = kubernetes.running;

  for (;;) {
    const [nextTalosRound] = remainingTalos;
    const [nextKubernetes] = remainingKubernetes;
    const afterTalosRound = current.map((drift) => (nextTalosRound ? withVersionAfter(nextTalosRound, drift) : drift));
    const upgraded = afterTalosRound.filter((drift, index) => drift.facts.version !== current[index]?.facts.version);
    const talosConflict = findConflict(upgraded, running);
    const kubernetesConflict = nextKubernetes === undefined ? undefined : findConflict(current, [nextKubernetes]);

    if (nextTalosRound !== undefined && talosConflict === undefined) {
      rounds.push(nextTalosRound);
      remainingTalos.shift();
      current = afterTalosRound;
    } else if (nextKubernetes !== undefined && kubernetesConflict === undefined) {
      rounds.push({ kind: "kubernetes", version: nextKubernetes, nodes: drifts.map(nameOf) });
      remainingKubernetes.shift();
      running = [nextKubernetes];
    } else {
      // Either all rounds are placed, or a conflict blocks the remaining ones.
      const conflict = kubernetesConflict ?? talosConflict;
      const ordered = await withOptionRounds([...rounds, ...remainingTalos], drifts);
      return { rounds: ordered, findings: conflict ? [conflict] : [] };
    }
  }
}

/**
 * Adds config rounds around each Kubernetes round, because a component exits on an unknown flag or feature gate.
 *
 * For example, one commit upgrades Kubernetes from 1.33 to 1.34, and adds a feature gate that is new in 1.34. The gate
 * is applied in a config round after the upgrade. If the commit removes a flag that 1.34 rejects, nodes that still have
 * the flag get a config round before the upgrade.
 */
async function withOptionRounds(planned: readonly Round[], start: readonly NodeDrift[]): Promise<readonly Round[]> {
  if (planned.every(({ kind }) => kind !== "kubernetes")) return planned;

  const rounds: Round[] = [];
  let drifts = start;
  const add = async (round: Round) => {
    rounds.push(round);
    drifts = await Promise.all(drifts.map((drift) => predictDrift(round, drift)));
  };
  const addConfigRound = async (isDue: (drift: NodeDrift) => Promise<boolean> | boolean) => {
    const due = await Promise.all(drifts.map(isDue));
    const nodes = drifts.filter((_, index) => due[index]).map(nameOf);
    if (nodes.length > 0) await add({ kind: "config", nodes });
  };

  for (const round of planned) {
    if (round.kind !== "kubernetes") {
      await add(round);
      continue;
    }

    await addConfigRound((drift) => dropsRefusedOption(drift, round.version));
    const upToDateBefore = drifts.filter(({ documents }) => documents.length === 0).map(nameOf);
    await add(round);
    // If these nodes differ again, the upgrade has made their postponed options due.
    await addConfigRound((drift) => upToDateBefore.includes(nameOf(drift)) && drift.documents.length > 0);
  }
  return rounds;
}

/** Checks whether the node has an option that `version` rejects, and its new config can be applied now. */
async function dropsRefusedOption(drift: NodeDrift, version: string): Promise<boolean> {
  const { desired, current, documents } = drift;
  if (documents.length === 0 || findRefused({ node: desired.node, config: current }, version).length === 0)
    return false;
  return (await chooseConfigTiming(drift)) !== "after";
}

/**
 * Gives some nodes, such as unhealthy ones or a canary, their own rounds before all others.
 *
 * For example, with `--canary m02`, m02 gets both its config and its new Talos before m01 gets either. The rounds from
 * the first Kubernetes upgrade on stay as they are, because they may need that upgrade on all nodes. The reverts stay
 * ahead of all other work.
 */
export function nodesFirst(rounds: readonly Round[], first: readonly string[] = []): readonly Round[] {
  if (first.length === 0) return rounds;

  const upgradeAt = rounds.findIndex(({ kind }) => kind === "kubernetes");
  const movable = upgradeAt === -1 ? rounds : rounds.slice(0, upgradeAt);
  const limitTo = (some: readonly Round[], includes: (name: string) => boolean) =>
    some.map((round) => ({ ...round, nodes: round.nodes.filter(includes) })).filter(({ nodes }) => nodes.length > 0);
  const isFirst = (name: string) => first.includes(name);

  const parts = [movable.filter(({ isRevert }) => isRevert), movable.filter(({ isRevert }) => !isRevert)];
  const moved = parts.flatMap((part) => [...limitTo(part, isFirst), ...limitTo(part, (name) => !isFirst(name))]);
  return [...moved, ...rounds.slice(movable.length)];
}

/** Lists a round for each intermediate Talos minor version, the `nodes` round, and the config rounds around them. */
async function talosRounds(drifts: readonly NodeDrift[]): Promise<Round[]> {
  const intermediateMinors = ({ facts, target }: NodeDrift) =>
    minorsInBetween(facts.version, target?.version ?? facts.version);
  const steps = [...new Set(drifts.flatMap(intermediateMinors))]
    .sort((a, b) => a - b)
    .map((minor): Round => {
      const nodes = drifts.filter((drift) => intermediateMinors(drift).includes(minor)).map(nameOf);
      return { kind: "talos", version: lastKnownPatch(minor), nodes };
    });
  const upgrades: readonly Round[] = [...steps, { kind: "nodes", nodes: drifts.map(nameOf) }];

  const positions = await Promise.all(drifts.map((drift) => placeConfig(drift, steps)));
  const configRound = (position: number): readonly Round[] => {
    const nodes = drifts.filter((_, index) => positions[index] === position).map(nameOf);
    return nodes.length === 0 ? [] : [{ kind: "config", nodes }];
  };
  return [...upgrades.flatMap((round, index) => [...configRound(index), round]), ...configRound(upgrades.length)];
}

/**
 * Returns the position of a node's config round among the Talos upgrades. See `chooseConfigTiming` for the rules.
 *
 * For example, m02 goes from Talos 1.11 via 1.12 to 1.13. A new registry mirror returns 0, because the first installer
 * already needs it. A document that only 1.13 can read returns 2. A new sysctl needs no separate round.
 * @param steps the intermediate upgrades
 * @returns the number of upgrades before the config round, or undefined if the config comes with the last upgrade
 */
async function placeConfig(start: NodeDrift, steps: readonly Round[]): Promise<number | undefined> {
  let drift = start;
  for (const [index, step] of steps.entries()) {
    if (step.nodes.includes(nameOf(drift)) && (await chooseConfigTiming(drift)) === "before") return index;
    drift = withVersionAfter(step, drift);
  }

  const timing = await chooseConfigTiming(drift);
  if (timing === "before") return steps.length;
  if (timing === "after") return steps.length + 1;
  return undefined;
}

/**
 * Lists the Kubernetes versions on the way to the target, one for each minor version.
 *
 * If some components run a version on the way already, that version is the step. For example, an upgrade from 1.32 to
 * v1.33.2 was interrupted, and Git now wants 1.34. The first step is then v1.33.2, whatever `kubernetesReleases` says.
 *
 * No step is older than the control plane's minor version. So if a worker comes back with kubelet 1.31 while the
 * control plane runs the target 1.34, the only step is 1.34.
 */
function kubernetesSteps({ running, target, controlPlaneVersion = "" }: KubernetesDrift): string[] {
  if (target === undefined) return [];

  const patchOf = (minor: number) => kubernetesReleases.find((release) => release.minor === minor)?.patch ?? 0;
  const stepTo = (minor: number) =>
    running.findLast((version) => minorOf(version) === minor) ?? `v1.${minor}.${patchOf(minor)}`;
  const isPassed = (minor: number) => minor < minorOf(controlPlaneVersion);
  const minors = minorsInBetween(running[0] ?? target, target).filter((minor) => !isPassed(minor));
  return [...minors.map(stepTo), target];
}

/** The maximum number of intermediate versions. More suggests a typo, which the gates report as skipped versions. */
const maxSteps = 12;

/** Returns `[12, 13]` for v1.11 to v1.14. Empty for a downgrade or an invalid version. */
function minorsInBetween(from: string, to: string): readonly number[] {
  const length = minorOf(to) - minorOf(from) - 1;
  return length > maxSteps ? [] : Array.from({ length }, (_, index) => minorOf(from) + 1 + index);
}

/** Reports the first node whose Talos doesn't support one of these Kubernetes versions. */
function findConflict(drifts: readonly NodeDrift[], versions: readonly string[]): GateFinding | undefined {
  for (const { facts, desired } of drifts) {
    const version = versions.find((kubernetes) => !supports(facts.version, kubernetes));
    const range = kubernetesRange(facts.version);
    if (version === undefined || range === undefined) continue;

    const nearestKubernetesMinor = minorOf(version) > range.newest ? range.newest : range.oldest;
    // Assume that each Talos minor version moves the supported range by one.
    const suggestedTalosMinor = minorOf(facts.version) + minorOf(version) - nearestKubernetesMinor;
    return {
      code: "kubernetes_version",
      severity: "error",
      message: `Talos ${facts.version} does not support Kubernetes ${version}`,
      evidence: [`${desired.node.name}: Talos ${facts.version} supports 1.${range.oldest} to 1.${range.newest}`],
      hint: `Set Kubernetes 1.${nearestKubernetesMinor} or Talos 1.${suggestedTalosMinor} in the repository, then sync all nodes.`,
    };
  }
  return undefined;
}
