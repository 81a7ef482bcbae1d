/** How close a rollout comes to the shortest schedule, if its nodes need different times. The clock is virtual. */
import assert from "node:assert/strict";
import * as fc from "fast-check";
import { sampler } from "../test/support/sample.ts";
import { nodesOf } from "../test/support/world/large-cluster.ts";
import { nextImage, operateScene } from "../test/support/world/operate-scene.ts";
import { report } from "./measure.ts";

const size = 100;
const maxUnavailable = 10;
const meanSeconds = 240;
/** The standard deviation of a node's time, as a share of the mean. */
const deviation = 0.25;
const seeds = [1, 2, 3];

const installSeconds = 30;
/** What a node needs apart from its boot: its pod's end, the install, its services, its kubelet, and `stabilization`. */
const fixedSeconds = 2 + installSeconds + 5 + 3 + 30;
/** A control plane node is watched until Talos has asked the kubelet about its static pods again. */
const podStatusSeconds = 15;

export async function benchOverlap(): Promise<boolean> {
  console.log("\nTalos upgrade of 100 nodes whose times vary by 25 %, 10 at a time");
  console.log("(baseline: the same order and limits, calculated without any delay between two steps or two nodes)");
  const results: boolean[] = [];
  for (const seed of seeds) results.push(await compare(seed));
  return results.every(Boolean);
}

async function compare(seed: number): Promise<boolean> {
  const times = drawSeconds(seed);
  const workers = times.slice(3);
  const controlPlane = sum(times.slice(0, 3)) + 3 * podStatusSeconds;
  const minutes = (workerSeconds: number) => (controlPlane + workerSeconds) / 60;

  const shortest = minutes(withoutDelay(workers));
  const batches = minutes(inBatches(workers)) / shortest;
  const sorted = minutes(withoutDelay(bestOrder(workers))) / shortest;
  return report({
    name: `cluster ${seed}`,
    value: await upgrade(times),
    unit: "min",
    budget: { times: 1.1, of: shortest },
    detail: `calculated: ${batches.toFixed(2)} × in batches, ${sorted.toFixed(2)} × if all times were known ahead`,
  });
}

/** Draws each node's whole time. The sum of four even draws is close to a normal distribution. */
function drawSeconds(seed: number): readonly number[] {
  const draws = fc.array(fc.integer({ min: -1000, max: 1000 }), { minLength: 4, maxLength: 4 });
  const offsets = Array.from({ length: size }, sampler(draws, seed)).map(sum);
  const spread = Math.sqrt(sum(offsets.map((offset) => offset ** 2)) / size);
  return offsets.map((offset) => Math.max(fixedSeconds + 10, meanSeconds * (1 + (deviation * offset) / spread)));
}

/** Pulls take no time here, because they would add the same minutes to every schedule. @returns minutes */
async function upgrade(times: readonly number[]): Promise<number> {
  const settings = `    operations: { maxUnavailable: ${maxUnavailable} }\n`;
  const { world, operate } = await operateScene({ nodes: nodesOf(size), settings });
  for (const [index, one] of world.nodes.entries()) one.bootMs = ((times[index] ?? 0) - fixedSeconds) * 1000;

  const slowWrite = (what: string) => (what.startsWith("install ") ? installSeconds * 1000 : 0);
  const startedAt = world.time.now();
  const result = await operate(`upgrade all --image ${nextImage}`, { process: { ...world.process("job"), slowWrite } });

  assert.equal(result?.progress.state, "succeeded", result?.progress.reason?.message);
  assert.equal(world.mostDown, maxUnavailable);
  return (world.time.now() - startedAt) / 60_000;
}

/**
 * Starts each worker at the first moment that the limits allow. No schedule with this order is shorter.
 *
 * The canary goes alone. After it, one worker more may be under way than are done, up to `maxUnavailable`.
 */
function withoutDelay(workers: readonly number[]): number {
  const ends: number[] = [];
  let [now, done] = [0, 0];
  for (const seconds of workers) {
    while (ends.length >= Math.min(maxUnavailable, done + 1)) {
      now = ends.sort((a, b) => a - b).shift() ?? now;
      done++;
    }
    ends.push(now + seconds);
  }
  return Math.max(...ends);
}

/** Batches of 1, 2, 4, 8 and then `maxUnavailable` workers. Each one waits for its slowest node. */
function inBatches(workers: readonly number[]): number {
  let seconds = 0;
  for (let done = 0; done < workers.length;) {
    const batch = workers.slice(done, done + Math.min(maxUnavailable, done + 1));
    seconds += Math.max(...batch);
    done += batch.length;
  }
  return seconds;
}

/** A good order for one who knows all times: the quickest workers until the limit is reached, then the slowest first. */
function bestOrder(workers: readonly number[]): readonly number[] {
  const sorted = workers.toSorted((a, b) => a - b);
  return [...sorted.slice(0, maxUnavailable - 1), ...sorted.slice(maxUnavailable - 1).reverse()];
}

function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0);
}
