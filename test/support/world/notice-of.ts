import type { OperationResult } from "../../../src/operations/operate.ts";
import { inComment } from "../../../src/report/complete-hint.ts";
import { describeEnding } from "../../../src/report/notice/describe-ending.ts";
import { readAftermath } from "../../../src/report/notice/read-aftermath.ts";
import { portsOf, type Scene } from "./operate-scene.ts";

/** Returns the notification that a workflow sends for the result of an operation. */
export async function noticeOf({ world, request }: Scene, result: OperationResult | undefined, signal?: AbortSignal) {
  if (result === undefined) throw new Error("killed");

  const ports = portsOf(world, world.process("runner"), {});
  const origin = {
    cluster: request("sync").cluster,
    reader: inComment,
    signal: signal ?? new AbortController().signal,
  };
  const aftermath = await world.time.pass(readAftermath(result, { ...ports, ...origin }));
  return describeEnding(result.progress, origin, aftermath);
}
