import { expect, it } from "vitest";
import { runSchedule, runVersionsSchedule } from "./run-schedule.ts";
import { seedsUpTo } from "./seeds-up-to.ts";

// Fixed seeds, so that a commit always gets the same result. `npm run fuzz` draws new ones.
const seeds = seedsUpTo(75);

// A resumed operation fails at its first journal write, with a node still cordoned.
const pastFailures = [197193883, 197195059, 197195209, 197197560, 197199805];
// A canary is still rebooting when it has to go back.
const lateCanaries = [4590, 7614];
// A revert is killed after its rollback, and an earlier kill has lost the old config.
const lostConfigs = [306];
// The operation succeeds, but the release of its lock gets no response.
const lostReleases = [905613881];
// A reset is killed after removing the etcd member. Another one ends while a member is cut off from the runner.
const removedMembers = [454157009, 454157073];
// A resumed run is cancelled just after it has uncordoned a node that was down.
const recoveredNodes = [787054921];
const regressions = [pastFailures, lateCanaries, lostConfigs, lostReleases, removedMembers, recoveredNodes].flat();

it.each([...seeds, ...regressions])("the fault schedule with seed %i breaks no invariant", async (seed) => {
  expect((await runSchedule(seed)).failure).toBeUndefined();
});

// A resumed run is cancelled while an API server is still starting.
const versionSeeds = [...seedsUpTo(12), 951437803];

it.each(versionSeeds)("the fault schedule with seed %i breaks no invariant without configs", async (seed) => {
  expect((await runVersionsSchedule(seed)).failure).toBeUndefined();
});
