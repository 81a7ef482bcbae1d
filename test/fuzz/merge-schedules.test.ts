import { expect, it } from "vitest";
import { basicEvents, runMergeSchedule, runSoloSchedule, runVersionsMergeSchedule } from "./run-merge-schedule.ts";
import { seedsUpTo } from "./seeds-up-to.ts";

// Fixed seeds, so that a commit always gets the same result. `npm run fuzz -- --merges` draws 2,000 new ones.
const seeds = seedsUpTo(8);

// Killed after the journal recorded a cordon that never happened, and resumed outside the window.
const pastFailures = [1674];
// An unapproved commit arrives in the middle of an operation.
const rareCases = [76, 147];
// The window closes during a test pod.
const closingWindow = 503;

// A sync is overtaken by a merge that has to ask, and the check that says so expires.
const lostCheck = 273;
// A push without a review reverts a sync that waits.
const plainRevert = 5001;
// Killed before a config that the journal has noted. That is no change by hand.
const neverSent = 5014;
// A Kubernetes upgrade is aborted when only kube-proxy is left, which suspends automatic sync.
const abortedBeforeProxy = 996375599;

it.each([...seeds, closingWindow, lostCheck, plainRevert, neverSent, abortedBeforeProxy])(
  "the merge schedule with seed %i breaks no invariant",
  async (seed) => {
    expect((await runMergeSchedule(seed)).failure).toBeUndefined();
  },
);

it.each([...pastFailures, ...rareCases])("the basic merge schedule with seed %i breaks no invariant", async (seed) => {
  expect((await runMergeSchedule(seed, basicEvents)).failure).toBeUndefined();
});

it.each(seedsUpTo(3))("the merge schedule with seed %i breaks no invariant without configs", async (seed) => {
  expect((await runVersionsMergeSchedule(seed)).failure).toBeUndefined();
});

// Two syncs in a row get a newer commit just after they have started a node.
const overtakenTwice = 355208819;
// Killed just before the first node gets its new API server.
const killedBeforeApiServer = 611946394;
// Killed twice at the install of a bad release. The next release must not boot that install unasked.
const killedTwice = 7126;
// Killed before sending a noted change, and resumed after the window has closed. No action is required.
const unsentAtWindowEnd = 469130487;
// A trial follows an abort before any run has resumed automatic sync.
const trialAfterAbort = 476037142;
// A push supersedes another one from the same second.
const sameSecond = 245278658;
// Killed twice at an uncordon. The node stays unverified until the revert runs in the next window.
const lostUncordon = 400672519;
// A config goes to a node together with a bad release, so the next push has to ask.
const sharedFailure = 996375638;
const kills = [killedBeforeApiServer, killedTwice, unsentAtWindowEnd, lostUncordon];

it.each([...seeds, ...kills, overtakenTwice, trialAfterAbort, sameSecond, sharedFailure])(
  "the pushes of one owner with seed %i break no invariant",
  async (seed) => {
    expect((await runSoloSchedule(seed)).failure).toBeUndefined();
  },
);
