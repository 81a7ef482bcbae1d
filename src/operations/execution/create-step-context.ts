import type { Node } from "../../desired/cluster/cluster.ts";
import { sha256 } from "../../diff/digest-plan.ts";
import type { Write } from "../state/node-lifecycle.ts";
import { shortHash } from "../state/operation-record.ts";
import type { Execution } from "./execution.ts";
import { guardedWrite } from "./guarded-write.ts";
import type { StepRecord } from "./journal.ts";
import type { ConfigWrite, StepContext } from "./node-task.ts";

/**
 * Creates the context that connects the steps on one node to the journal, the lock and the progress display.
 *
 * @param first the node's starting state, which is stored in the journal together with the first write
 */
export function createStepContext(node: Node, execution: Execution, first?: Write["first"]): StepContext {
  const { cluster, ports, progress, journal, clock, signal } = execution;
  const { name } = node;
  let unwritten = first;
  const markFailing = (error: unknown) => {
    execution.failing.add(name);
    throw error;
  };

  return {
    node,
    ports,
    limits: cluster.operations,
    clock,
    signal,
    step: (step, run) => progress.step(name, step, run).catch(markFailing),
    write: (write, run) => {
      const record = typeof write === "string" ? { step: write } : withoutSecrets(write);
      return guardedWrite(execution, { ...record, name, first: unwritten }, (detail) => {
        unwritten = undefined;
        return run(detail);
      }).catch(markFailing);
    },
    skip: (step, detail) => progress.skip(name, step, detail),
    holdLock: () => journal.hold({ signal }),
  };
}

function withoutSecrets({ step, config, revertsAt }: ConfigWrite): StepRecord {
  return { step, revertsAt, sends: config && shortHash(sha256(config)) };
}
