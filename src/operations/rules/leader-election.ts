/** Tests whether a changed controller manager or scheduler works as the leader, by watching its election Lease. */

import type { Node, OperationSettings } from "../../desired/cluster/cluster.ts";
import type { Consents } from "../../health/intent.ts";
import type { ElectedComponent, LeaderLease } from "../../health/probes.ts";
import type { Component } from "../../talos/images/kubernetes-images.ts";
import type { Regression } from "./attribute-regressions.ts";
import { acceptsAll } from "./obstacles.ts";

const elected: readonly ElectedComponent[] = ["kube-controller-manager", "kube-scheduler"];

/**
 * Lists the restarted components that must become leader on the first changed node.
 *
 * The list is empty if the stabilization time is zero, or a consent waives the test. It is also empty with one control
 * plane node, whose instance leads anyway, so that normal verification detects a crash.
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

/** A period in which the Lease has one holder. `isOwn` means that the holder is on the changed node. */
interface Term extends LeaderLease {
  readonly isOwn: boolean;
  /** When the term was first seen, and (`aliveAt`) when it was last seen renewed, in Unix milliseconds. */
  readonly seenAt: number;
  readonly aliveAt?: number;
  /** The number of consecutive polls without a renewal. The node was healthy at each poll. */
  readonly idlePolls: number;
  /** The term already existed at the first poll, so the holder may be the process from before the change. */
  readonly isInherited: boolean;
}

export const newLeaderTest = (component: ElectedComponent): LeaderTest => ({ component, endedTerms: 0, elections: 0 });

/**
 * Updates the test with the current state of the Lease.
 * @param hostname the hostname of the changed node
 */
export function noteLease(leaderTest: LeaderTest, lease: LeaderLease, hostname: string, now: number): LeaderTest {
  const { term, endedTerms } = leaderTest;
  if (term?.holder === lease.holder) {
    const renewal =
      lease.renewedAt === term.renewedAt ? { idlePolls: term.idlePolls + 1 } : { idlePolls: 0, aliveAt: now };
    return { ...leaderTest, term: { ...term, ...lease, ...renewal } };
  }

  // An inherited term that was never renewed may belong to the process from before the change, so it doesn't count.
  const hasOwnTermEnded = term?.isOwn === true && (!term.isInherited || term.aliveAt !== undefined);
  const isOwn = firstLabel(lease.holder) === firstLabel(hostname);
  const next = { ...lease, isOwn, seenAt: now, idlePolls: 0, isInherited: term === undefined };
  return { ...leaderTest, term: next, endedTerms: hasOwnTermEnded ? endedTerms + 1 : endedTerms };
}

/** Returns `m02` for both the hostname `m02.example.com` and the Lease holder `m02_<uuid>`. */
const firstLabel = (name: string) => name.toLowerCase().replace(/[._].*/, "");

/** How long the changed instance must lead. A leader starts all its controllers within seconds. */
const leadSeconds = 15;
/** The time between two calls of `noteLease`. It must match `sampleMs`, at which verify-node.ts polls. */
const pollSeconds = 3;
/** The number of lost terms that fails the test. One is tolerated, because a slow etcd can end a term. */
const maxEndedTerms = 2;
/** The most elections per candidate. The winner is random, so at most 1 in 500 good changes fails by chance. */
const electionsPerCandidate = 6;

/** Returns how long a Lease must go without renewal to show that no instance is trying to acquire it. */
export const freeAfterSeconds = ({ seconds }: LeaderLease) => 3 * seconds;

interface LeaderTestLimits {
  readonly settings: OperationSettings;
  /** The number of control plane nodes. */
  readonly candidates: number;
}

/**
 * Returns why the changed instance hasn't passed yet, and whether to start an election. An empty result is a pass.
 *
 * For example, the scheduler on m02 has a new flag, while the scheduler on m01 leads. A standby scheduler is ready
 * regardless of its flags, so we start elections until m02 wins. m02 passes when it has renewed the Lease for 15
 * seconds. It fails if it stops leading twice, doesn't acquire a free Lease, or wins none of 18 elections among three
 * nodes.
 *
 * An election only starts while another node renews the Lease. Otherwise, m02 already leads, or an election may be in
 * progress.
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
  const failNow = (text: string) => ({ regression: toRegression(text, 0) });

  if (endedTerms >= maxEndedTerms) return failNow("stops whenever it becomes the leader");
  // Further elections would only put the working instances into back-off.
  const isLeftFree = term !== undefined && term.idlePolls * pollSeconds >= freeAfterSeconds(term);
  if (isLeftFree) return failNow("doesn't become the leader, although there is no other leader");

  const hasLedLongEnough = term?.isOwn && (term.aliveAt ?? 0) - term.seenAt >= leadSeconds * 1000;
  if (hasLedLongEnough) return {};

  const needsElection = term?.isOwn === false && term.aliveAt !== undefined;
  if (needsElection && elections >= electionsPerCandidate * limits.candidates) {
    return failNow(`hasn't won any of ${elections} elections`);
  }
  const count = elections === 0 ? "" : ` (election ${elections})`;
  return {
    regression: toRegression(`hasn't become the leader yet${count}`, limits.settings.restartSeconds),
    needsElection,
  };
}
