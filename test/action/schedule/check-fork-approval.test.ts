import { expect, test } from "vitest";
import { scheduleEvent } from "../../../simulators/github/event-payloads.ts";
import { startActionScene } from "../../support/action-scene.ts";
import { dashboardsOf } from "../../support/dashboard.ts";
import { allPermissions } from "../../support/github.ts";

test("the drift check reports weak approval for forks once, if its token can see the setting", async () => {
  const scene = await startActionScene();
  const { administration: _, ...withoutAdministration } = allPermissions;
  const checkDrift = async (options: Parameters<typeof scene.run>[1] = {}) => {
    const permissions = { ...withoutAdministration, administration: "read" } as const;
    const result = await scene.run(scheduleEvent(scene.from, "17 5 * * *"), {
      inputs: { mode: "drift" },
      permissions,
      ...options,
    });
    expect(result.exitCode).toBe(0);
    return dashboardsOf(scene).flatMap(({ comments }) =>
      comments.map(({ body }) => body).filter((body) => /forks/i.test(body)),
    );
  };
  scene.repository.forkApproval = "first_time_contributors";

  Object.assign(scene.repository, { isPrivate: true });
  expect(await checkDrift()).toEqual([]);

  Object.assign(scene.repository, { isPrivate: false });
  expect(await checkDrift({ permissions: withoutAdministration })).toEqual([]);
  expect(await checkDrift({ environment: { RUNNER_ENVIRONMENT: "github-hosted" } })).toEqual([]);
  const notices = await checkDrift();
  expect(notices).toEqual([expect.stringContaining("Require approval for all external contributors")]);
  expect(await checkDrift()).toEqual(notices);
  expect(await checkDrift({ permissions: withoutAdministration })).toEqual(notices);

  scene.repository.forkApproval = "all_external_contributors";
  expect(await checkDrift()).toEqual([expect.stringContaining("can no longer")]);
});
