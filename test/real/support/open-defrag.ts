/** Runs `etcd defrag` on simulated machines, through the real adapters. */

import { onTestFinished } from "vitest";
import type { SimulatedCluster } from "../../../simulators/talos/start-simulated-cluster.ts";
import { operate, prepareOperation } from "../../../src/operations/operate.ts";
import type { OperationProgress } from "../../../src/operations/state/operation.ts";
import { openOperator } from "../../support/open-operator.ts";
import { placeOf, signals } from "../../support/operator-fixtures.ts";

export async function openDefrag(cluster: SimulatedCluster) {
  const operator = await openOperator(await placeOf(cluster), "laptop");
  onTestFinished(operator.close);

  const { ports, request } = operator;
  return {
    /** Plans the command, and executes it with an approval for that plan. */
    async run(line: string) {
      const { digest } = await prepareOperation(request(line), ports, signals);
      return (await operate(request(line), ports, { digest: digest.value }, signals)).progress;
    },
  };
}

/** Lists what each node reports as its sizes before and after. */
export function sizesOf({ nodes }: OperationProgress): readonly (string | undefined)[] {
  return nodes.map(({ steps }) => steps.findLast(({ name }) => name === "verify")?.detail);
}
