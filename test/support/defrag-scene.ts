/** Runs `etcd defrag` on simulated machines, through the real adapters. */

import { onTestFinished } from "vitest";
import type { SimulatedCluster } from "../../simulators/talos/start-simulated-cluster.ts";
import { operate, prepareOperation } from "../../src/operations/operate.ts";
import type { OperationProgress } from "../../src/operations/state/operation.ts";
import { openOperator } from "./open-operator.ts";
import { placeOf, signals } from "./upgrade-scene.ts";

/** @param limits replaces some of the settings under `operations` */
export async function openDefrag(cluster: SimulatedCluster, limits: { readonly rebootSeconds?: number } = {}) {
  const operator = await openOperator(await placeOf(cluster), "laptop");
  onTestFinished(operator.close);

  const request = (line: string) => {
    const spec = operator.request(line);
    return { ...spec, cluster: { ...spec.cluster, operations: { ...spec.cluster.operations, ...limits } } };
  };
  const plan = (line: string) => prepareOperation(request(line), operator.ports, signals);
  return {
    operator,
    plan,
    /** Plans the command, and executes it with an approval for that plan. */
    async run(line: string) {
      const { digest } = await plan(line);
      return (await operate(request(line), operator.ports, { digest: digest.value }, signals)).progress;
    },
  };
}

/** Lists the nodes that were asked to defragment, in order. */
export function defragmented(cluster: SimulatedCluster): readonly string[] {
  return cluster.writes().flatMap(({ method, node }) => (method === "EtcdDefragment" ? [node] : []));
}

/** Lists what each node reports as its sizes before and after. */
export function sizesOf({ nodes }: OperationProgress): readonly (string | undefined)[] {
  return nodes.map(({ steps }) => steps.findLast(({ name }) => name === "verify")?.detail);
}
