/** Workers in batches, from a comment, through the example workflows and the built bundles. */

import { expect, it } from "vitest";
import { addWorkers, workerDrift, workers } from "../../playground/demo/workers.ts";
import { statesIn } from "../support/comment-facts.ts";
import { startWhole, type WholeScene } from "../support/whole-scene.ts";

const chosen = workers.slice(0, 4);

/** Collects the names of the Nodes that are cordoned or uncordoned, in that order. */
function watchCordons({ cluster }: WholeScene): (string | undefined)[] {
  const names: (string | undefined)[] = [];
  cluster.kubernetes.log.onRequest(({ verb, resource, name }) => {
    if (verb === "patch" && resource === "nodes") names.push(name);
  });
  return names;
}

it("a comment upgrades the workers in batches, without the one that it excludes", async () => {
  const scene = await startWhole({
    speed: 200,
    editExample: (root) => addWorkers(root, chosen),
    drift: workerDrift,
    workerLimit: { workers: 2 },
  });
  const cordons = watchCordons(scene);
  const comment = scene.say("/talos upgrade all --exclude talos-w04");
  const request = await scene.requestOf(comment);

  await scene.inReview(request);
  expect(scene.answersTo(comment).join()).toMatch(/talos-w04 .*`node_left_out`.*\b2 .* a: 1, 2\..*\b8 min/s);

  await scene.approve(request);
  expect(await scene.concluded(request)).toBe("success");
  expect(statesIn(scene.answersTo(comment))).toEqual(["done 3/3"]);
  expect(scene.answersTo(comment).join()).toMatch(/talos-w04 .*`node_left_out`/);
  // A cordon and an uncordon each.
  expect(cordons.slice(0, 4).sort()).toEqual(["talos-w01", "talos-w01", "talos-w02", "talos-w03"]);
  expect(chosen.map(({ name }) => scene.cluster.node(name).machine.booted.version)).toEqual([
    "v1.11.5",
    "v1.11.5",
    "v1.11.5",
    "v1.11.4",
  ]);
});
