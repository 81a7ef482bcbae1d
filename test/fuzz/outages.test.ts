import { inspect, isDeepStrictEqual } from "node:util";
import { describe, expect, it } from "vitest";
import { withCleanups } from "../support/at-end.ts";
import { faults, type Outage } from "./outages/network.ts";
import { planCommand, planSync, prepareSubject, runWithOutage, type Subject, subjects } from "./outages/subjects.ts";

/** It shares no factor with the number of faults, so it goes through them in turn. `npm run outages` tries all. */
const stride = Number(process.env["OUTAGE_STRIDE"] ?? 97);

type Result = Awaited<ReturnType<typeof runWithOutage>>;

/** Runs a subject with its own services and its own clock. */
async function run(subject: Subject, outage?: Outage): Promise<Result> {
  let result: Result | undefined;
  await withCleanups(async () => {
    const { action, job } = await prepareSubject(subject);
    result = await runWithOutage(action, job, outage);
  });
  return result ?? expect.unreachable();
}

it.each(subjects)("three minutes of outage don't change the ending: %s", { timeout: 7_200_000 }, async (subject) => {
  const { ending: expected, calls, log } = await run(subject);
  expect(expected.outcome, log).toBe(subject === "failing upgrade" ? "failed" : "succeeded");

  const outages = calls.flatMap((call) => faults.map((fault) => ({ ...call, fault, seconds: 180 })));
  const sample = outages.filter((_, index) => (index + subjects.indexOf(subject) * 23) % stride === 0);
  const broken: string[] = [];

  for (const outage of sample) {
    const { ending } = await run(subject, outage);
    const differences = Object.entries(ending).filter(
      ([key, value]) => !isDeepStrictEqual(value, Reflect.get(expected, key)),
    );
    if (differences.length > 0)
      broken.push(inspect([outage, ...differences], { breakLength: Infinity, compact: true, depth: 4 }));
  }
  expect(broken, `${broken.length} of ${sample.length} outages`).toEqual([]);
});

it.each<Omit<Outage, "seconds">>([
  { service: "GitHub", at: 28, fault: "late" },
  { service: "secrets", at: 1, fault: "hang" },
  { service: "factory", at: 0, fault: "5xx" },
  { service: "registry", at: 0, fault: "reset" },
  { service: "bucket", at: 2, fault: "rate limit" },
  { service: "webhook", at: 1, fault: "reset" },
])("an upgrade survives the fault '$fault' of $service", async (outage) => {
  const { ending } = await run("upgrade", { ...outage, seconds: 180 });

  expect(ending).toMatchObject({ outcome: "succeeded", hasFailed: false, backups: 2, pulls: 1 });
  expect([...ending.comments, ...ending.notifications]).toEqual([
    expect.any(String),
    expect.stringContaining("✅"),
    "succeeded",
  ]);
});

it("a sync survives an outage during the query that compares its pushes", async () => {
  const { ending } = await run("sync", { service: "GitHub", at: 5, fault: "rate limit", seconds: 180 });
  expect(ending.outcome).toBe("succeeded");
});

describe("a longer outage", () => {
  const lasting = { fault: "5xx", seconds: 86_400 } as const;
  const safe = { cordoned: 0, isLocked: false, isPushRefused: false, violations: [] };

  it.each([
    { service: "factory", at: 1 },
    { service: "registry", at: 0 },
    { service: "registry", at: 1 },
    { service: "bucket", at: 0 },
  ])("of $service at call $at pauses a command, which `continue` finishes", async (start) => {
    const { action, job } = await prepareSubject("upgrade");
    const paused = await runWithOutage(action, job, { ...start, ...lasting });
    expect(paused.ending).toMatchObject({ ...safe, outcome: "paused", journal: "paused", writes: [] });

    const { ending } = await runWithOutage(action, await planCommand(action, "continue"));
    expect(ending).toMatchObject({ ...safe, outcome: "succeeded" });
  });

  it.each([
    { service: "GitHub", at: 30 },
    { service: "secrets", at: 2 },
    { service: "factory", at: 1 },
    { service: "registry", at: 1 },
    { service: "bucket", at: 0 },
  ])("of $service leaves a sync to the next scheduled run", async (start) => {
    const { action, job } = await prepareSubject("sync");
    const stopped = await runWithOutage(action, job, { ...start, ...lasting });
    expect(stopped.ending).toMatchObject({ ...safe, outcome: expect.stringMatching(/paused|refused/) });

    const { ending } = await runWithOutage(action, await planSync(action));
    expect(ending).toMatchObject({ ...safe, outcome: "succeeded" });
  });

  it("of GitHub doesn't fail a command that has started, or hold back its notification", async () => {
    const { ending } = await run("upgrade", { service: "GitHub", at: 20, ...lasting, fault: "hang" });
    expect(ending).toMatchObject({
      ...safe,
      outcome: "succeeded",
      hasFailed: false,
      notifications: new Set(["succeeded"]),
    });
  });

  it("of GitHub never skips the check of the approval", async () => {
    const { calls } = await run("upgrade");
    const check = calls.find(({ name }) => name.endsWith("/approvals")) ?? expect.unreachable();
    expect((await run("upgrade", { ...check, ...lasting })).ending).toMatchObject({ outcome: "refused", writes: [] });
  });
});

it("an unhandled exception lets the current node finish, and then fails the operation", async () => {
  const { action, job } = await prepareSubject("sync");
  // `process.emit` would also reach Vitest's own listener.
  setTimeout(() => process.listeners("uncaughtException").at(-1)?.(new Error("hunter2"), "unhandledRejection"), 20_000);
  const { ending, log } = await runWithOutage(action, job);

  expect(ending).toMatchObject({ hasFailed: true, journal: "failed", cordoned: 0, isLocked: false });
  expect(ending.writes.filter((write) => write.startsWith("reboot"))).toHaveLength(1);
  expect(ending.notifications).toContain("failed");
  expect(log).not.toContain("hunter2");
});
