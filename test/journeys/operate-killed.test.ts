/** Kills a real process during an upgrade. test/operations/continue-after-kills.test.ts simulates a kill at every write. */

import { once } from "node:events";
import { expect, it } from "vitest";
import { spawnNode } from "../../simulators/process/spawn-node.ts";
import { createTimers } from "../../src/adapters/kubernetes/lock/lease-clock.ts";
import { continueOperation } from "../../src/operations/operate.ts";
import { operateDriver } from "../support/bundles.ts";
import { memoryFiles } from "../support/memory-files.ts";
import { type OperatorOptions, openOperator } from "../support/open-operator.ts";
import type { DriverOptions } from "../support/operate-driver.ts";
import { imageOf, placeOf, signals } from "../support/operator-fixtures.ts";
import { startCluster } from "../support/start-cluster.ts";

const nodes = ["m1", "m2", "m3"].map((name) => ({ name, role: "controlplane" as const }));
const line = `upgrade m1 --image ${imageOf("v1.13.9")} --allow kubernetes-version`;

it.each(["drain", "install", "reboot"] as const)(
  "continue completes an upgrade that was killed after its %s",
  async (killAfter) => {
    const cluster = await startCluster({ nodes });
    const place = await placeOf(cluster);
    expect(await drive({ place, line, identity: "killed", killAfter })).toBe("SIGKILL");

    const { progress } = await resume(place, "continued");

    expect(progress.reason).toBeUndefined();
    expect(cluster.node("m1").machine.version).toBe("v1.13.9");
    expect(cluster.writes().filter(({ method }) => method === "Reboot")).toHaveLength(1);
    expect(await cordoned(place)).toEqual([]);
  },
);

async function cordoned(place: OperatorOptions): Promise<readonly string[]> {
  const operator = await openOperator(place, "observer");
  const reading = await operator.ports.access.kubernetes.observe(signals);
  operator.close();
  if (reading.kind === "problem") throw new Error(reading.problem.message);
  return reading.facts.nodes.flatMap(({ name, unschedulable }) => (unschedulable ? [name] : []));
}

/** Runs the operation in another process, and returns the signal that ended it. */
async function drive(order: DriverOptions): Promise<string | null> {
  const child = spawnNode([operateDriver, JSON.stringify(order)]);
  child.stderr.pipe(process.stderr);
  await once(child, "close");
  return child.signalCode;
}

/** Resumes as another user, after the killed process's lock has expired. */
async function resume(place: OperatorOptions, identity: string) {
  let later = 0;
  const { elapsedMs, after } = createTimers();
  const operator = await openOperator(place, identity, { timers: { elapsedMs: () => elapsedMs() + later, after } });
  await operator.ports.write.lock.read(signals);
  later = 600_000;
  const openFiles = async (revision: string) => memoryFiles({ "talos/base.yaml": "machine: {}\n" }, revision);
  const request = { cluster: operator.cluster, openFiles, requester: identity };
  return continueOperation(request, operator.ports, signals).finally(() => operator.close());
}
