/** A year of GitHub's late and dropped runs, with both changes of daylight saving time, on a virtual clock. */

import { describe, expect, it } from "vitest";
import { findMissedWindow, maxHostedWaitMs, nextStart } from "../../../src/action/schedule/next-start.ts";
import { fitsSettings, type ScheduleEntry, syncSchedule } from "../../../src/desired/cluster/sync-schedule.ts";
import { isWindowOpen, type MaintenanceWindow, nextWindow, weekdays } from "../../../src/desired/cluster/windows.ts";

const minuteMs = 60_000;
const hourMs = 60 * minuteMs;
const weekMs = 168 * hourMs;
const firstDay = Date.parse("2027-01-04T12:00Z");
const lastDay = firstDay + 52 * weekMs;

const night = { from: "02:00", to: "05:00", timezone: "Europe/Berlin" };
const evening = { from: "23:45", to: "02:45", timezone: "America/New_York" };
const clusterWith = (...windows: MaintenanceWindow[]) => ({ windows, onMerge: "sync", checks: [] }) as const;
const sunday = clusterWith({ ...night, days: ["sun"] });
const settings = {
  Sunday: sunday,
  "Sunday, after another cluster": { ...sunday, after: ["staging"] },
  weekend: clusterWith({ ...night, days: ["sat", "sun"] }),
  "six days": clusterWith({ ...evening, days: weekdays.slice(1) }),
  daily: clusterWith(night),
  "twice a day": clusterWith(night, { ...night, from: "13:30", to: "16:30" }),
};

/** Each turns the times of the schedule into the times at which runs start. */
const models: Record<string, (due: readonly number[], random: () => number) => readonly number[]> = {
  "on time": (due) => due,
  "always 7 h late": (due) => due.map((at) => at + 7 * hourMs),
  "up to 7 h late, 1 in 10 dropped": (due, random) =>
    due.filter(() => random() > 0.1).map((at) => at + random() * 7 * hourMs),
  "runs in a gap of 2 to 7 h come at its end": (due, random) => {
    let gapEnd = firstDay;
    return due.map((at) => {
      while (gapEnd < at) gapEnd += (2 + random() * 5) * hourMs;
      return gapEnd;
    });
  },
  "runs in a gap of 2 to 7 h are dropped": (due, random) => {
    let gapEnd = firstDay;
    return due.filter((at) => {
      if (at < gapEnd) return false;
      gapEnd = at + (2 + random() * 5) * hourMs;
      return true;
    });
  },
};

/** Lists the times of an entry. The time zones here differ from UTC by whole hours. */
function timesOf({ cron, timezone = "UTC" }: ScheduleEntry): number[] {
  const [minute, hours = "", , , days = ""] = cron.split(" ");
  const local = new Intl.DateTimeFormat("sv-SE", { timeZone: timezone, dateStyle: "short", timeStyle: "short" });
  const has = (field: string, value: number) => field === "*" || field.split(",").includes(String(value));

  return Array.from({ length: 53 * 168 }, (_, hour) => firstDay + hour * hourMs + Number(minute) * minuteMs).filter(
    (at) => {
      const wall = new Date(`${local.format(at)}Z`);
      return has(hours, wall.getUTCHours()) && has(days, wall.getUTCDay());
    },
  );
}

function seededRandom(): () => number {
  let state = 55;
  return () => {
    state = (state * 48_271) % 2_147_483_647;
    return state / 2_147_483_647;
  };
}

function listOpenings(windows: readonly MaintenanceWindow[], now = firstDay + 20 * hourMs): number[] {
  const { opensAt } = nextWindow(windows, now) ?? expect.fail("a window is open");
  return opensAt > lastDay ? [] : [opensAt, ...listOpenings(windows, opensAt + 5 * hourMs)];
}

/** Checks whether a run gets a waiting sync started in this window. It takes five minutes to change the first node. */
function usesWindow(runAt: number, opensAt: number, cluster: typeof sunday, limitMs?: number): boolean {
  if (runAt < opensAt - 10 * hourMs || runAt > opensAt + 4 * hourMs) return false;

  const startsAt = isWindowOpen(cluster.windows, runAt) ? runAt : nextStart([cluster], [cluster], runAt, limitMs);
  if (startsAt === undefined || startsAt < opensAt || startsAt > opensAt + 4 * hourMs) return false;
  return isWindowOpen(cluster.windows, startsAt + 5 * minuteMs);
}

describe.each(Object.entries(settings))("syncSchedule() for the window: %s", (_, cluster) => {
  const openings = listOpenings(cluster.windows);
  const due = syncSchedule([cluster])
    .flatMap(timesOf)
    .sort((a, b) => a - b);

  it("has a run every day, and at most 50 a week with the drift checks and backups", () => {
    expect(due.filter((at) => at < firstDay + weekMs).length + 14).toBeLessThanOrEqual(50);
    expect(Math.max(...due.map((at, index) => at - (due[index - 1] ?? at)))).toBeLessThanOrEqual(24 * hourMs);
  });

  it.for(Object.entries(models))("uses 49 of 50 windows: %s", async ([, deliver], { annotate }) => {
    const runs = deliver(due, seededRandom());
    const used = openings.filter((opensAt) => runs.some((runAt) => usesWindow(runAt, opensAt, cluster)));
    const share = used.length / openings.length;

    await annotate(`${(share * 100).toFixed(1)} % used, ${Math.round(due.length / 53) + 14} runs a week`);
    expect(share).toBeGreaterThanOrEqual(0.98);
  });

  // docs/guides/runners.md states these shares.
  it.for(Object.entries(models))("uses most windows on GitHub's runner: %s", async ([, deliver], { annotate }) => {
    const runs = deliver(due, seededRandom());
    const used = openings.filter((opensAt) =>
      runs.some((runAt) => usesWindow(runAt, opensAt, cluster, maxHostedWaitMs)),
    );

    await annotate(`${used.length} of ${openings.length} used`);
    expect(used.length / openings.length).toBeGreaterThanOrEqual(cluster.windows.length === 1 ? 0.95 : 0.86);
  });

  it("fits its own settings, also beside the owner's entries, and no others", () => {
    const schedule = [...syncSchedule([cluster]), { cron: "0 3 * * *" }];
    expect(Object.values(settings).filter((other) => fitsSettings(schedule, [other]))).toEqual([cluster]);
  });
});

const onSunday = (time: string) => Date.parse(`2027-01-10T${time}+01:00`);

describe("nextStart()", () => {
  it.each([
    { name: "the opening", now: "00:10", start: onSunday("02:00") },
    { name: "the next half hour in the window", now: "02:00", start: onSunday("02:30") },
    { name: "nothing at the end of the window", now: "04:31", start: undefined },
    { name: "nothing a week ahead", now: "12:00", start: undefined },
  ])("chooses $name", ({ now, start }) => {
    expect(nextStart([sunday], [sunday, clusterWith()], onSunday(now))).toBe(start);
  });

  it("chooses nothing if no sync waits", () => {
    expect(nextStart([], [sunday], onSunday("01:00"))).toBeUndefined();
  });

  it("doesn't pass over the earlier window of another cluster", () => {
    const earlier = clusterWith({ ...night, from: "01:00" });
    expect(nextStart([sunday], [sunday, earlier], onSunday("00:10"))).toBe(onSunday("01:00"));
  });
});

it.each([
  { pausedFor: "outside_window", now: "01:59", missed: undefined },
  { pausedFor: "outside_window", now: "04:59", missed: undefined },
  { pausedFor: "outside_window", now: "05:00", missed: onSunday("02:00") },
  { pausedFor: "waiting", now: "05:00", missed: undefined },
])("findMissedWindow() at $now, after a pause for $pausedFor", ({ pausedFor, now, missed }) => {
  expect(findMissedWindow({ pausedFor, pausedAt: firstDay }, sunday, onSunday(now))?.opensAt).toBe(missed);
});
