/** Says when a changed controller manager or scheduler has shown that it can lead, from the Lease of its election. */

import type { Node, OperationSettings } from "../../desired/cluster/cluster.ts";
import type { Consents } from "../../health/intent.ts";
import type { ElectedComponent, LeaderLease } from "../../health/probes.ts";
import type { Component } from "../../talos/images/kubernetes-images.ts";
import type { PlannedTask } from "../state/planned-task.ts";
import type { Regression } from "./attribute-regressions.ts";
import { acceptsAll } from "./obstacles.ts";

const elected: readonly ElectedComponent[] = ["kube-controller-manager", "kube-scheduler"];

/** Lists the restarted components that may work differently afterwards. A patch release keeps its flags and APIs. */
export function listUnproven({ restarts = [], patched = [] }: PlannedTask): readonly Component[] {
  return restarts.filter((component) => !patched.includes(component));
}

/**
 * Lists the components that have to lead on the first node with a change that restarts these. Without a watch, none has.
 *
 * The instance of the only control plane node leads anyway, so the watch sees it crash.
 * @param nodes all nodes of the cluster
 */
export function findLeaders(
  restarts: readonly Component[] = [],
  nodes: readonly Node[],
  settings: OperationSettings,
  consents: Pick<Consents, "allow">,
): readonly ElectedComponent[] {
  if (nodes.filter(({ role }) => role === "controlplane").length < 2) return [];
  if (settings.stabilizationSeconds === 0 || acceptsAll(["ability_lost"], consents)) return [];
  return elected.filter((component) => restarts.includes(component));
}

export interface LeaderTest {
  readonly component: ElectedComponent;
  readonly term?: Term;
  /** How often the changed instance has stopped leading. */
  readonly endedTerms: number;
  readonly elections: number;
}

/** The time in which the Lease has one holder. */
interface Term extends LeaderLease {
  readonly isOwn: boolean;
  /** When we first saw it, and when we last saw it renewed, in Unix milliseconds. */
  readonly seenAt: number;
  readonly aliveAt?: number;
  /** How many looks in a row have found it unchanged. The node was healthy at each of them. */
  readonly idleLooks: number;
  /** It was there at the first look. The holder may be the process from before the change. */
  readonly isInherited: boolean;
}

export const newLeaderTest = (component: ElectedComponent): LeaderTest => ({ component, endedTerms: 0, elections: 0 });

/**
 * Takes note of the Lease as it is now.
 * @param hostname of the changed node
 */
export function noteLease(leaderTest: LeaderTest, lease: LeaderLease, hostname: string, now: number): LeaderTest {
  const { term, endedTerms } = leaderTest;
  if (term?.holder === lease.holder) {
    const news =
      lease.renewedAt === term.renewedAt ? { idleLooks: term.idleLooks + 1 } : { idleLooks: 0, aliveAt: now };
    return { ...leaderTest, term: { ...term, ...lease, ...news } };
  }

  const hasEnded = term?.isOwn === true && (!term.isInherited || term.aliveAt !== undefined);
  const isOwn = firstLabel(lease.holder) === firstLabel(hostname);
  const next = { ...lease, isOwn, seenAt: now, idleLooks: 0, isInherited: term === undefined };
  return { ...leaderTest, term: next, endedTerms: endedTerms + Number(hasEnded) };
}

const firstLabel = (name: string) => name.toLowerCase().replace(/[._].*/, "");

/** A leader starts all its controllers within seconds. */
const leadSeconds = 15;
/** The time between two looks. */
const lookSeconds = 3;
/** A slow etcd can end one term. */
const maxEndedTerms = 2;
/** The winner is random. With this many elections for each candidate, one in 500 good changes or fewer never wins. */
const electionsPerCandidate = 6;

/** Returns the time after which an unchanged Lease shows that no instance wants it. */
export const freeAfterSeconds = ({ seconds }: LeaderLease) => 3 * seconds;

interface LeaderTestLimits {
  readonly settings: OperationSettings;
  /** The number of control plane nodes. */
  readonly candidates: number;
}

/**
 * Says what the changed instance has yet to show, and whether to start an election. An empty result means it has
 * passed.
 *
 * For example, the scheduler on m02 has a new flag, while the one on m01 leads. A scheduler that only waits is ready
 * whatever its flags are, so we start elections until m02 wins. m02 passes when it has renewed the Lease for 15
 * seconds. It fails if it stops leading twice, leaves a free Lease alone, or wins none of 18 elections among three
 * nodes.
 *
 * An election starts only while another node renews the Lease. Otherwise m02 leads already, or an election may be under
 * way.
 */
export function evaluateLeaderTest(
  leaderTest: LeaderTest,
  limits: LeaderTestLimits,
): { regression?: Regression; needsElection?: boolean } {
  const { component: name, term, endedTerms, elections } = leaderTest;
  const toRegression = (text: string, seconds: number): Regression => ({
    kind: "static-pod",
    name,
    text: `${name} ${text}`,
    seconds,
  });

  if (endedTerms >= maxEndedTerms) return { regression: toRegression("stops whenever it becomes the leader", 0) };
  // Further elections would only put the working instances into back-off.
  const isLeftFree = term !== undefined && term.idleLooks * lookSeconds >= freeAfterSeconds(term);
  if (isLeftFree)
    return { regression: toRegression("doesn't become the leader, although there is no other leader", 0) };
  if (term?.isOwn && (term.aliveAt ?? 0) - term.seenAt >= leadSeconds * 1000) return {};

  const needsElection = term?.isOwn === false && term.aliveAt !== undefined;
  if (needsElection && elections >= electionsPerCandidate * limits.candidates) {
    return { regression: toRegression(`hasn't won any of ${elections} elections`, 0) };
  }
  const count = elections === 0 ? "" : ` (election ${elections})`;
  return {
    regression: toRegression(`hasn't become the leader yet${count}`, limits.settings.restartSeconds),
    needsElection,
  };
}
