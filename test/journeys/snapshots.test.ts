/** examples/workflows/schedule.yaml, unchanged, and the commands that answer with files or credentials. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { pullRequestEvent, scheduleEvent } from "../../simulators/github/event-payloads.ts";
import type { JobResult } from "../../simulators/runner/run-workflow.ts";
import { startArtifactService } from "../../simulators/services/start-artifact-service.ts";
import { startImageFactory } from "../../simulators/services/start-image-factory.ts";
import { atEnd } from "../support/at-end.ts";
import { startChatops } from "../support/start-chatops.ts";

const workflow = readFileSync("examples/workflows/schedule.yaml", "utf8");
const started = (jobs: readonly JobResult[]) => jobs.filter(({ state }) => state !== "skipped");

test("a scheduled run saves an artifact without an approval or an admin, and a comment lists it", async () => {
  const scene = await startChatops({
    settings: (text) => text.replace("snapshots: {", "snapshots: { artifact: true, keep: { last: 1 },"),
  });
  const { artifacts, id: headRepositoryId } = scene.repository;
  const name = "main-20200101T000000Z.db.gz.age";
  artifacts.set(1, { id: 1, name, bytes: 1, contentUrl: "", runId: 1, branch: "main", headRepositoryId });
  const { environment, close } = await startArtifactService(scene.repository);
  atEnd(close);
  const secrets = { TALOSCONFIG: scene.cluster.createTalosconfig({ roles: ["os:reader", "os:etcd:backup"] }) };
  const options = { workflow, environment, secrets, approver: undefined };

  for (let count = 0; count < 3; count++) {
    await scene.dispatch({ mode: "snapshot" }, options);
    // Snapshots of the same second have the same name.
    await expect.poll(() => Date()).not.toBe(Date());
  }
  expect([...artifacts.keys()]).toEqual(expect.arrayContaining([1, 2, 3, 6, 7]));

  const { jobs, run } = await scene.dispatch({}, { ...options, event: scheduleEvent(scene.from, "43 2 * * *") });
  expect(started(jobs)).toMatchObject([
    { state: "done", step: { summary: expect.stringMatching(/main-\d+T\d+Z.*artifacts\/8\D+\d/) } },
  ]);
  expect(
    [1, 2, 8].filter((id) => artifacts.has(id)),
    "a foreign file and today's earliest backup stay",
  ).toEqual([1, 2, 8]);

  const { comments } = await scene.answer(scene.say("/talos etcd snapshots"));
  expect(comments[0]).toContain(artifacts.get(8)?.name.replace(".db.gz.age", ""));
  expect(comments[0]).toContain(`/actions/runs/${run.id}/artifacts/8)`);
});

test("a run fails if its snapshot wouldn't outlive the job, or if a pull request started it", async () => {
  const scene = await startChatops();
  const { jobs } = await scene.dispatch({}, { workflow, event: scheduleEvent(scene.from, "43 2 * * *") });
  expect(started(jobs)).toMatchObject([
    { state: "failed", step: { summary: expect.stringMatching(/main-\d+T\d+Z.* \/\S+\.db/) } },
  ]);
  const opened = pullRequestEvent(scene.from, { issue: scene.issue, action: "opened" });
  expect((await scene.run(opened, { inputs: { mode: "snapshot" } })).outputs["result"]).toContain("ref_refused");
});

test("a comment gets links to images, but no credentials", async () => {
  const factory = await startImageFactory({ versions: [] });
  atEnd(factory.close);
  const scene = await startChatops({ settings: (text) => `${text}    factory: ${factory.url}\n` });
  const { comments } = await scene.answer(scene.say("/talos download-image\n/talos talosconfig --role os:admin"));
  expect(comments[0]).toMatch(/\/image\/[0-9a-f]{64}\/v1\.11\.\d+\/metal-amd64\.iso\) \| `talos-m01`/);
  expect(comments[0]).toContain("`talos-chatops talosconfig --role os:admin`");
  expect(scene.cluster.nodes.flatMap(({ calls }) => calls)).toEqual([]);
});
