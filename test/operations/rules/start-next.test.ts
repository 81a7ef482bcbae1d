/** Whether the next node starts. Unless a case says otherwise, that node is c-w1, and its task reboots it. */

import { describe, expect, it } from "vitest";
import { toOperations } from "../../../src/desired/cluster/operation-settings.ts";
import type { NodeIntent } from "../../../src/health/intent.ts";
import { findNext } from "../../../src/operations/rules/order-work.ts";
import type { Decision, ObservedState } from "../../../src/operations/rules/rollout.ts";
import { type RolloutJournal, toScope } from "../../../src/operations/rules/rollout-scope.ts";
import { startNext } from "../../../src/operations/rules/start-next.ts";
import type { NodeEvent } from "../../../src/operations/state/node-lifecycle.ts";
import type { Reason } from "../../../src/operations/state/operation.ts";
import type { TaskStatus } from "../../../src/operations/state/planned-task.ts";
import { entryAfter } from "../../support/entry-after.ts";
import { emptyJournal, withCheckBaseline } from "../../support/journals.ts";
import {
  type ClusterChanges,
  intent,
  nodeIntent,
  observedCluster,
  silentKubernetes,
} from "../../support/observed-cluster.ts";

const controlPlanes = ["c-m1", "c-m2", "c-m3"];
const names = ["c-w1", "c-w2", "c-w3", ...controlPlanes];

interface Case {
  readonly name: string;
  /** What the tasks do to their nodes. */
  readonly work?: Partial<NodeIntent>;
  /** The status of c-w1's task. */
  readonly status?: TaskStatus | Reason;
  /** What the journal has on c-w1. */
  readonly events?: readonly NodeEvent[];
  readonly repairs?: readonly string[];
  readonly withoutLock?: boolean;
  readonly journal?: Partial<RolloutJournal>;
  readonly cluster?: ClusterChanges;
  readonly isApiUnreachable?: boolean;
  readonly state?: Partial<ObservedState>;
  readonly expected: string;
}

function decideFor(one: Case): Decision {
  const { work, repairs, withoutLock = false, events, status = "pending" } = one;
  const nodes = names.map((name) => nodeIntent(name, work));
  const sync = { ...intent("sync", nodes, { withoutLock }), repairs };
  const tasks = nodes.map((node) => ({ intent: node, summary: "", unchanged: false }));
  const plan = { tasks, intent: sync, settings: toOperations(undefined), owned: new Set(names) };

  const entries = names.map((name) => entryAfter(name, name === "c-w1" ? events : []));
  const journal = { ...emptyJournal, nodes: entries, carryover: withCheckBaseline([]), ...one.journal };

  const cluster = observedCluster(names, one.cluster);
  const state: ObservedState = {
    cluster: one.isApiUnreachable ? { ...cluster, kubernetes: silentKubernetes } : cluster,
    statuses: new Map(names.map((name) => [name, name === "c-w1" ? status : "pending"])),
    failedChecks: one.isApiUnreachable ? undefined : [],
    running: new Set(),
    isFailing: false,
    failures: new Map(),
    waitingSince: new Map(),
    startedAt: 0,
    ...one.state,
  };

  const scope = toScope(plan, journal, state);
  return startNext(findNext(scope), scope, 0);
}

function describeDecision(decision: Decision): string {
  if (decision.kind === "start") return decision.actions.map(({ kind, node }) => `${kind} ${node}`).join(", ");
  if (decision.kind === "wait") return ["wait", ...new Set(decision.waits.map(({ obstacle }) => obstacle))].join(" ");
  if (decision.kind === "blame") return `blame ${decision.nodes.join(" ")} ${decision.failure.code}`;
  return "reason" in decision ? `${decision.kind} ${decision.reason.code}` : decision.kind;
}

const brokenKubelet = { "c-w1": { services: [{ id: "kubelet", state: "Failed", healthy: false }] } };
const noApiServers = Object.fromEntries(controlPlanes.map((name) => [name, { reachesApi: false }]));
const repair = { repairs: ["c-w1"], cluster: { facts: brokenKubelet } };
const repairInOutage = { ...repair, isApiUnreachable: true, cluster: { facts: { ...brokenKubelet, ...noApiServers } } };

// A started task skips the gates, so no other rule would make it wait for the API.
const resumedWithoutApi = { status: "started", isApiUnreachable: true } as const;

const tables: Readonly<Record<string, readonly Case[]>> = {
  "without the Kubernetes API": [
    {
      name: "resumes a repair if the API is down on every control plane node",
      ...resumedWithoutApi,
      ...repairInOutage,
      expected: "change c-w1",
    },
    {
      name: "holds a repair if another process may still reach the API",
      ...resumedWithoutApi,
      ...repair,
      expected: "wait no_answer",
    },
    {
      name: "holds other work even if the API is down on every control plane node",
      ...resumedWithoutApi,
      cluster: { facts: noApiServers },
      expected: "wait no_answer",
    },
    {
      name: "resumes work that runs without the lock",
      ...resumedWithoutApi,
      withoutLock: true,
      expected: "change c-w1",
    },
  ],
};

describe.each(Object.entries(tables))("startNext() %s", (_, cases) => {
  it.each(cases)("$name", (one) => {
    expect(describeDecision(decideFor(one))).toBe(one.expected);
  });
});
