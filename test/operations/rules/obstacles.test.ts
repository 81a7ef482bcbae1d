/** The table of obstacles decides. Each row is measured by what the rules do, and each cell has to change that. */

import { describe, expect, it } from "vitest";
import { toOperations } from "../../../src/desired/cluster/operation-settings.ts";
import type { GateFinding } from "../../../src/health/gate.ts";
import { parseProbeTargets } from "../../../src/health/node-probes/probe-node.ts";
import type { Symptom } from "../../../src/health/node-symptoms.ts";
import { attributeRegressions } from "../../../src/operations/rules/attribute-regressions.ts";
import { decide } from "../../../src/operations/rules/decide.ts";
import { toGateResult } from "../../../src/operations/rules/evaluate-gates.ts";
import {
  type Obstacle,
  type ObstacleName,
  obstacles,
  tolerateTransientErrors,
} from "../../../src/operations/rules/obstacles.ts";
import type { Failure, ObservedState } from "../../../src/operations/rules/rollout.ts";
import { toScope } from "../../../src/operations/rules/rollout-scope.ts";
import { waitOrPause } from "../../../src/operations/rules/wait-or-pause.ts";
import { begin, entryAfter } from "../../support/entry-after.ts";
import { emptyJournal } from "../../support/journals.ts";
import { intent, nodeIntent, observedCluster } from "../../support/observed-cluster.ts";
import { operateScene } from "../../support/world/operate-scene.ts";
import { needsNoReboot, syncing } from "../../support/world/sync-configs.ts";
import type { World, WorldNode } from "../../support/world/world.ts";

/** A node fails with this symptom after its change. */
const symptomRows = {
  node_broken: ["node", "harm"],
  controller_failed: ["controller", "harm"],
  not_in_effect: ["effect", "harm"],
  ability_lost: ["ability", "harm"],
  locked_out: ["locked-out", "harm"],
  node_lost: ["silent", "harm"],
  nodes_crash: ["crash", "harm"],
  rolled_back: ["system", "harm"],
  check_broken: ["check", "harm"],
  broken_elsewhere: ["elsewhere", "pause, after 5 min of probes"],
  controller_backing_off: ["backing-off", "pause"],
} as const satisfies Partial<Record<ObstacleName, readonly [Symptom["kind"], string]>>;

/** A gate reports one of these codes. The storage has its own limits, which start-next.test.ts covers. */
const codeRows = {
  check_false: ["check_false check_matches_nothing", "starts, pause at once"],
  apps_missing: ["apps_missing", "starts, pause after 15 min"],
  drain_blocked: ["drain_blocked", "starts, pause at once"],
  no_other_host: ["drain_without_target", "starts, pause after 15 min"],
  budget_exhausted: ["budget_blocks_drain", "refused, pause after 15 min"],
  etcd_settling: ["etcd_lag etcd_learner etcd_members_differ", "starts, pause after 15 min"],
  other_upgrader: ["upgrader_at_work", "starts, pause after 15 min"],
  no_spare_member: ["etcd_no_leader etcd_not_bootstrapped etcd_quorum etcd_quorum_lost", "refused, pause after 15 min"],
  others_down: ["node_not_ready services_unhealthy workers_unavailable", "refused, pause after 15 min"],
  damaged: ["node_damaged", "refused, pause after 15 min"],
  check_unreadable: ["check_error check_not_run", "starts, pause at once"],
  no_answer: [
    "etcd_unreadable kubernetes_unreachable kubernetes_unreadable node_unreachable unreachable upgrader_unreadable",
    "refused, pause after 15 min",
  ],
} as const satisfies Record<
  Exclude<ObstacleName, keyof typeof symptomRows | "storage_held">,
  readonly [string, string]
>;

const names = ["c-w1", "c-m1"];
const settings = toOperations(undefined);
const sync = intent(
  "sync",
  names.map((name) => nodeIntent(name)),
);
const tasks = sync.nodes.map((one) => ({ intent: one, summary: "", unchanged: false, revertible: true }));
const plan = { tasks, intent: sync, settings, owned: new Set(names) };
const journal = { ...emptyJournal, nodes: names.map((name) => entryAfter(name, [begin])) };
const state: ObservedState = {
  ...{ cluster: observedCluster(names), statuses: new Map(), failedChecks: [], running: new Set(), isFailing: false },
  ...{
    failures: new Map(),
    startedAt: 0,
    waitingSince: Object.assign(new Map(), { get: () => 0 }),
  },
};

function measureSymptom(kind: Symptom["kind"]): string {
  const failure: Failure = { code: "node_timeout", message: "", action: "change", symptoms: [{ kind, text: "" }] };
  const decision = decide(plan, journal, { ...state, failures: new Map([["c-w1", failure]]) }, 0);
  const outcome = decision.kind === "pause" ? "pause" : "harm";
  if (kind !== "elsewhere") return outcome;

  const lost = parseProbeTargets(["names:"]).map((ability) => ({ ...ability, state: "fails" as const }));
  const [regression] = attributeRegressions(lost, {
    onReferenceNodes: lost,
    changedAt: 0,
    hasRebooted: false,
    settings,
  });
  return `${outcome}, after ${(regression?.seconds ?? 0) / 60} min of probes`;
}

function measureCode(code: string): string {
  // Some of the codes are those of errors, which reach the rules in the same way.
  const finding = { code, severity: "error", message: "", evidence: [] } as GateFinding;
  const start =
    tolerateTransientErrors([finding], { hasStarted: false })[0]?.severity === "error" ? "refused" : "starts";
  const result = toGateResult([finding]);
  if (result.kind !== "wait") return `${start}, ${result.kind}`;

  const at = (minutes: number) => waitOrPause(result.waits, toScope(plan, journal, state), minutes * 60_000).kind;
  const minutes = Array.from({ length: 60 }, (_, index) => index).find((time) => at(time) !== "wait") ?? 60;
  return `${start}, ${at(minutes)} ${minutes === 0 ? "at once" : `after ${minutes} min`}`;
}

const rows = [
  ...Object.entries(symptomRows).map(([name, [kind, expected]]) => ({
    name,
    expected,
    measure: () => [measureSymptom(kind)],
  })),
  ...Object.entries(codeRows).map(([name, [codes, expected]]) => ({
    name,
    expected,
    measure: () => codes.split(" ").map(measureCode),
  })),
];

/** Runs a function while a row has other cells. */
async function withCells<T>(name: string, cells: Partial<Obstacle>, run: () => T | Promise<T>): Promise<T> {
  const row = obstacles[name as ObstacleName]; // `Object.entries` loses the type of the keys.
  const original = { limit: undefined, consent: undefined, refusesStart: undefined, ...row };
  try {
    Object.assign(row, cells);
    return await run();
  } finally {
    Object.assign(row, original);
  }
}

describe.each(rows)("the obstacle $name", ({ name, expected, measure }) => {
  const { meaning, limit, codes, refusesStart } = obstacles[name as ObstacleName];
  const edits: Partial<Obstacle>[] = [
    { meaning: meaning === "harm" ? "not-yet" : "harm" },
    ...(limit || codes ? [{ limit: limit === "rebootTimeout" ? "restartTimeout" : "rebootTimeout" } as const] : []),
    ...(codes ? [{ refusesStart: !refusesStart }] : []),
  ];

  it(`means: ${expected}`, () => expect(new Set(measure())).toEqual(new Set([expected])));

  it.each(edits)("means something else with %o", async (cells) => {
    expect(await withCells(name, cells, measure)).not.toContain(expected);
  });
});

describe("the consent of an obstacle", () => {
  const hasChange = ({ config }: WorldNode) => String(config).includes("max_map_count");
  const parameter = (type: string) =>
    type.startsWith("KernelParamSpecs")
      ? [{ id: "proc.sys.vm.max_map_count", version: 1, createdAt: 0, updatedAt: 0, spec: { value: "2" } }]
      : [];

  const cases: Record<string, { consent: string; bend: (world: World) => Partial<World> | undefined }> = {
    controller_failed: {
      consent: "no-effect",
      bend: () => ({ defects: (one) => (hasChange(one) ? [{ part: "controller" }] : []) }),
    },
    not_in_effect: {
      consent: "no-effect",
      bend: () => ({ talosResources: (one, type) => (hasChange(one) ? parameter(type) : []) }),
    },
    ability_lost: { consent: "no-effect", bend: ({ work }) => void Object.assign(work, { lacks: hasChange }) },
    damaged: {
      consent: "unhealthy-nodes",
      bend: (world) => void Object.assign(world.at("w1"), { kubeletReady: false }),
    },
  };

  it("is there only for these rows", () => {
    const withConsent = Object.entries(obstacles).flatMap(([name, { consent }]) => (consent ? [name] : []));
    // The consent of `check_broken` only prevents the revert. See accepted-failures.test.ts.
    expect(withConsent.sort()).toEqual([...Object.keys(cases), "check_broken"].sort());
  });

  it.each(Object.entries(cases))("lets a sync go on despite %s", async (name, { consent, bend }) => {
    const run = async () => {
      const { world, operate } = await operateScene(syncing({}, { machine: needsNoReboot }));
      Object.assign(world, bend(world));
      return (await operate(`sync --allow ${consent}`))?.progress.state;
    };

    expect(await run()).toBe("succeeded");
    expect(await withCells(name, { consent: undefined }, run)).not.toBe("succeeded");
  });
});
