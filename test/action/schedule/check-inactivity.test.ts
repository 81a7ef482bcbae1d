import { expect, test } from "vitest";
import { scheduleEvent } from "../../../simulators/github/event-payloads.ts";
import { startActionScene } from "../../support/action-scene.ts";
import { nightly, problemsOf } from "../../support/dashboard.ts";

const dayMs = 86_400_000;

test("the drift check warns once before GitHub disables an idle public repository's schedules", async () => {
  const scene = await startActionScene();
  const { world, repository } = scene;
  const pushDaysAgo = (days: number) => {
    const at = Date.now() - days * dayMs;
    world.push(repository, "main", { "README.md": `${days}` });
    Object.assign(repository.activity[0] ?? {}, { timestamp: new Date(at).toISOString() });
    return at;
  };
  const checkDrift = async () => {
    // The permissions of the drift job in the workflows of earlier releases.
    const permissions = { contents: "read", pull_requests: "read", checks: "write", issues: "write" } as const;
    const result = await scene.run(scheduleEvent(scene.from, nightly), { inputs: { mode: "drift" }, permissions });
    expect(result.exitCode).toBe(0);
    return problemsOf(scene, "GitHub may disable");
  };

  const deadline = new Date(pushDaysAgo(45) + 60 * dayMs).toISOString().slice(0, 10);
  world.push(repository, "renovate", { "README.md": "Another branch doesn't count." });
  const warning = { state: "open", body: expect.stringContaining(`scheduled workflows on ${deadline}`) };
  expect(await checkDrift()).toEqual([warning]);
  expect(await checkDrift()).toEqual([warning]);

  pushDaysAgo(44);
  expect(await checkDrift()).toMatchObject([{ state: "ended" }]);

  pushDaysAgo(50);
  Object.assign(repository, { isPrivate: true });
  expect(await checkDrift()).toMatchObject([{ state: "ended" }]);
});
