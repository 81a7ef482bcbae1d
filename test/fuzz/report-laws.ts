/** The laws for an operation's final reports, which every fault schedule checks. */

import assert from "node:assert";
import type { Cluster } from "../../src/desired/cluster/cluster.ts";
import type { OperationResult } from "../../src/operations/operate.ts";
import { isBetweenJobs } from "../../src/operations/state/operation-record.ts";
import { inComment, inTerminal } from "../../src/report/complete-hint.ts";
import { describeEnding } from "../../src/report/notice/describe-ending.ts";
import { eventOf } from "../../src/report/operation/ending-status.ts";
import { renderProgress } from "../../src/report/operation/render-progress.ts";
import { isActionRequired, statuses } from "../../src/report/status.ts";
import { pendingOperation } from "../../src/report/sync-state.ts";
import type { World, WorldNode } from "../support/world/world.ts";

type Progress = OperationResult["progress"];

/** Checks the final progress of a run against the simulated cluster. Call it as soon as the run has ended. */
export function checkReports(progress: Progress, world: World, cluster: Cluster): void {
  if (progress.state === "refused") return;
  checkWarnings(progress, world);
  checkAgreement(progress, world, cluster);
}

const isDown = ({ phase, kubeletReady, broken }: WorldNode) => phase !== "running" || !kubeletReady || broken.size > 0;
const hasLeftEtcd = ({ node }: WorldNode, { members }: World) =>
  node.role === "controlplane" && ![...members.values()].includes(node.name);

/** Says whether the simulated node still has the problem that a code reports. */
const stillHolds: Readonly<Record<string, (node: WorldNode, world: World) => boolean>> = {
  node_unreachable: isDown,
  node_not_ready: (one) => isDown(one) || [...one.components.values()].some(({ ready }) => !ready),
  services_unhealthy: (one, world) => isDown(one) || hasLeftEtcd(one, world),
  cordoned_by_other: ({ cordon }) => cordon !== undefined,
};

function checkWarnings({ state, findings }: Progress, world: World): void {
  for (const { code, node, message, hint = "" } of findings) {
    assert(!node || (stillHolds[code]?.(world.at(node), world) ?? true), `resolved warning: ${message}`);
    assert(!/operation waits/.test(hint), `resolved warning: nothing waits for "${message}" any more`);
    const describesObstacle = /^etcd_(degraded|lag|quorum)$/.test(code) && state === "succeeded";
    // The runner can't tell a node that is cut off from one that is down.
    const seemsDown = (one: WorldNode) => isDown(one) || world.unreachable.has(one.node.name);
    assert(!describesObstacle || world.nodes.some(seemsDown), `resolved warning: ${message}`);
  }
}

function checkAgreement(progress: Progress, world: World, cluster: Cluster): void {
  const now = world.time.now();
  const { record, lease } = world;
  const isOwnJournal = record?.id === progress.id && lease === undefined;
  const notice = describeEnding(progress, { reader: inComment });
  const inNotice = notice !== undefined && isActionRequired(notice);

  const inReport = /\[!(CAUTION|IMPORTANT)\]|done with a warning/.test(renderProgress(progress, { now }));
  assert.equal(inReport, inNotice, `the comment and the notification disagree after "${progress.state}"`);

  // Without a journal, the dashboard shows the health of the nodes instead of the operation.
  const shown = isOwnJournal ? pendingOperation({ lock: { kind: "free", record } }, { cluster, now }) : undefined;
  if (shown === undefined) return;

  // Only a workflow run has an approval or a time limit.
  const reader = record?.approval || isBetweenJobs(record) ? inComment : inTerminal;
  const isNotified = isActionRequired({ event: eventOf(progress, reader) });
  assert.equal(
    isActionRequired(statuses[shown.state]),
    isNotified,
    `the dashboard and the notification disagree: ${shown.text}`,
  );
}
