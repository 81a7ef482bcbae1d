import { expect, it } from "vitest";
import { readMergedJobs } from "../../../src/action/plan-phase/add-receipt.ts";
import { jobManifest } from "../../support/job-manifest.ts";
import { memoryFiles } from "../../support/memory-files.ts";
import { mergeScene, oneNode } from "../../support/world/merge-scene.ts";

const job = (name: string, file = "job.yaml") =>
  ({ file, when: "before", timeoutSeconds: 60, text: jobManifest(name) }) as const;

it.each([
  { name: "the same", planned: [job("seen")], merged: [job("seen")], outcome: "succeeded" },
  { name: "a changed", planned: [job("seen")], merged: [job("unseen")], outcome: "asked" },
  { name: "a new", planned: [], merged: [job("unseen")], outcome: "asked" },
  { name: "a removed", planned: [job("seen")], merged: [], outcome: "asked" },
])("a merge with $name Job since its plan has $outcome", async ({ planned, merged, outcome }) => {
  const scene = await mergeScene();
  scene.cluster = { ...scene.cluster, jobs: planned };
  const pull = await scene.open({ talos: "v1.13.9" });

  scene.cluster = { ...scene.cluster, jobs: merged };
  scene.merge(pull);
  await scene.run();
  expect(pull.outcome).toBe(outcome);
});

it("a review doesn't approve a Job that only a later plan showed", async () => {
  const scene = await mergeScene(oneNode);
  scene.reviewers.logins = ["bob"];
  scene.review(await scene.open({ sysctl: 2 }), "bob");
  scene.cluster = { ...scene.cluster, jobs: [job("unseen")] };
  await scene.world.time.elapse(5_000);

  // The same pull request gets a second plan, which shows the Job.
  const { plans = [], reviews } = scene.pulls.pop() ?? {};
  const pull = await scene.open({ sysctl: 2 });
  scene.merge(Object.assign(pull, { plans: [...plans, ...pull.plans], reviews }));
  await scene.run();
  expect(pull).toMatchObject({ outcome: "asked", notice: { reason: expect.stringContaining("No reviewer") } });
});

it("readMergedJobs() takes only the manifests that a pull request changes from its branch", async () => {
  const files = memoryFiles({ "a.yaml": jobManifest("own"), "b.yaml": jobManifest("outdated") });
  const jobs = [job("main", "a.yaml"), job("main", "b.yaml")];

  const merged = await readMergedJobs(jobs, { files, changedPaths: ["a.yaml"] }, new AbortController().signal);
  expect(merged).toEqual([job("own", "a.yaml"), job("main", "b.yaml")]);
});
