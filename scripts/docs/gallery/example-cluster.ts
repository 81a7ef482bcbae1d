/** Runs real operations on an in-memory cluster with a virtual clock, so that the gallery shows what users will read. */

import { findOutlook } from "../../../src/action/operate-phase/find-outlook.ts";
import type { OperatePorts } from "../../../src/operations/operate.ts";
import { operate } from "../../../src/operations/operate.ts";
import type { HistoryEntry } from "../../../src/operations/state/history.ts";
import { announceOperation } from "../../../src/report/announce/announce-operation.ts";
import { inComment } from "../../../src/report/complete-hint.ts";
import { describeEnding } from "../../../src/report/notice/describe-ending.ts";
import { readAftermath } from "../../../src/report/notice/read-aftermath.ts";
import { describeSnapshot } from "../../../src/report/operation/describe-snapshot.ts";
import { renderProgress } from "../../../src/report/operation/render-progress.ts";
import { announcerFor, commandApproval } from "../../../test/support/world/announcer-for.ts";
import { operateScene, portsOf, type Scene, type SceneOptions } from "../../../test/support/world/operate-scene.ts";
import { syncing } from "../../../test/support/world/sync-configs.ts";

export const revision = "5f0c3a9be1d24c7b8a6f1e0d9c8b7a6f5e4d3c2b";

const nodes = ["talos-m01", "talos-m02", "talos-m03"].map((name) => ({ name, role: "controlplane" as const }));
const notifications = "    notifications: [{ type: ntfy, also: [started, succeeded] }]\n";
const { signal } = new AbortController();

/** Like `syncing`, but with the fields that a valid config requires. */
export function changing(...values: Parameters<typeof syncing>): SceneOptions {
  const { config, desired } = syncing(...values);
  const complete = (text: string) =>
    text
      .replace(
        "  install:\n",
        "  type: controlplane\n  ca: { crt: Y2VydA==, key: c2VjcmV0 }\n  install:\n    disk: /dev/sda\n",
      )
      .replace("cluster:\n", 'cluster:\n  controlPlane: { endpoint: "https://10.0.0.10:6443" }\n');
  return { config: complete(config), desired: complete(desired) };
}

/** Starts three nodes. By default, Git has the next Talos patch release. */
export function startCluster({ settings = "", ...options }: SceneOptions = {}): Promise<Scene> {
  return operateScene({ ...changing({}, { talos: "v1.13.9" }), nodes, ...options, settings: notifications + settings });
}

/** Runs a command as a workflow would, and returns its final comment, its notice and its history entry. */
export async function runCommand(scene: Scene, line: string, onOperation?: OperatePorts["onOperation"]) {
  const { world } = scene;
  const spec = { ...scene.request(line, revision), requester: "alice" };
  const { cluster } = spec;
  const approval = commandApproval(world, spec.requester);
  const ports = { ...portsOf(world, world.process("job"), { onOperation }), approvalFor: () => approval };
  const entries: HistoryEntry[] = [];
  const announcer = { ...announcerFor(cluster, entries), requester: spec.requester };

  const execute = (announced: OperatePorts) => operate(spec, announced, undefined, { signal, stop: signal });
  const result = await world.time.pass(announceOperation(ports, announcer, execute));
  if (result === undefined) throw new Error(`${line} didn't finish`);

  const { progress, prepared, snapshot } = result;
  const aftermath = await world.time.pass(readAftermath(result, { ...ports, cluster, reader: inComment, signal }));
  const comment = renderProgress(progress, {
    now: world.time.now(),
    outlook: await findOutlook(progress, ports.write.lock, cluster),
    snapshot: snapshot && prepared.redactor.text(describeSnapshot(snapshot)),
  });
  return {
    ...result,
    comment,
    notice: describeEnding(progress, { reader: inComment }, aftermath),
    history: entries.slice(-1),
  };
}
