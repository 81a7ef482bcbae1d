/**
 * Derives from the settings when the sync workflow runs.
 *
 * GitHub starts scheduled runs hours late, and drops some. So several runs are scheduled before each maintenance
 * window, and a run that finds a waiting sync stays until the window opens.
 */
import { type Cluster, hasChecks } from "./cluster.ts";
import { type MaintenanceWindow, weekdays } from "./windows.ts";

/** An entry under `on.schedule`. Without a time zone, GitHub uses UTC. */
export interface ScheduleEntry {
  readonly cron: string;
  readonly timezone?: string;
}

type ScheduledCluster = Pick<Cluster, "windows" | "after" | "onMerge" | "checks" | "jobs">;

/** How long before a window its first run is scheduled. */
export const leadHours = 8;

/** The minute of every generated cron entry. An entry with any other minute was written by the user. */
const generatedMinute = 7;

/** The limit on scheduled sync runs. With the daily drift check and backup, a week has at most 49 runs. */
const maxRunsPerDay = 5;

/** The default schedule, for a sync that has nothing to wait for. The user may choose another time. */
export const dailySync = spreadOverDay(1);

/** Derives the schedule. If there are too many windows to give each its own runs, the runs are spread over the day. */
export function syncSchedule(clusters: readonly ScheduledCluster[]): readonly ScheduleEntry[] {
  const windows = clusters.flatMap((cluster) => cluster.windows);
  const opensDaily = windows.some(({ days = weekdays }) => new Set(days).size === weekdays.length);

  // Use the shortest interval that stays within `maxRunsPerDay` on average, and still has a run on every day.
  for (const everyHours of [1, 2, 3]) {
    const entries = distinct(windows.flatMap((window) => leadUpTo(window, everyHours)));
    const sparePerDay = Math.floor(maxRunsPerDay - countWeeklyRuns(entries) / weekdays.length);
    // Without a reason to use all spare runs, a single run covers the days that have no window.
    const extraRuns = clusters.some(waitsAtAnyHour) ? sparePerDay : 1;
    if (sparePerDay > 0) return [spreadOverDay(extraRuns), ...entries];
    if (sparePerDay === 0 && opensDaily) return entries;
  }
  return [spreadOverDay(maxRunsPerDay)];
}

/** Checks whether a workflow's schedule has the entries that the settings need, and none from earlier settings. */
export function fitsSettings(schedule: readonly ScheduleEntry[], clusters: readonly ScheduledCluster[]): boolean {
  // Ignore the user's entries, and `dailySync`, which the user may have replaced.
  const keysOf = (entries: readonly ScheduleEntry[]) =>
    entries.filter(({ cron }) => isGeneratedCron(cron) && cron !== dailySync.cron).map(keyOf);
  return keysOf(schedule).sort().join() === keysOf(syncSchedule(clusters)).sort().join();
}

/** Checks whether a cron expression has the minute of the entries that `syncSchedule` derives. */
export function isGeneratedCron(cron: string): boolean {
  return Number.parseInt(cron, 10) === generatedMinute;
}

/** Checks whether a sync can be waiting for a check to recover or a soak time to end. Neither event starts a run. */
function waitsAtAnyHour(cluster: ScheduledCluster): boolean {
  return cluster.after !== undefined || (cluster.onMerge !== "plan" && hasChecks(cluster));
}

/** Spreads runs evenly over the day: three runs give `7 4,12,20 * * *`. */
function spreadOverDay(runs: number): ScheduleEntry {
  const firstHourUtc = 4;
  const hours = Array.from({ length: runs }, (_, index) => firstHourUtc + Math.round((index * 24) / runs));
  return { cron: `${generatedMinute} ${hours.join()} * * *` };
}

/**
 * Schedules runs from `leadHours` before the window until an hour into it. Hours on another day get their own entry.
 *
 * For Saturday at 02:00 and a run every 3 hours, the entries are `7 18,21 * * 5` and `7 0,3 * * 6`.
 */
function leadUpTo({ days = weekdays, from, timezone }: MaintenanceWindow, everyHours: number): ScheduleEntry[] {
  const openingHour = Number.parseInt(from, 10);
  const hours: number[] = [];
  for (let hour = openingHour - leadHours; hour <= openingHour + 1; hour += everyHours) hours.push(hour);

  const byDays = Map.groupBy(hours, (hour) => cronDays(days, Math.floor(hour / 24)));
  return [...byDays].map(([onDays, atHours]) => {
    const hoursOfDay = atHours.map((hour) => (hour + 24) % 24);
    return { cron: `${generatedMinute} ${hoursOfDay.join()} * * ${onDays}`, timezone };
  });
}

/** Formats days as cron's day-of-week field (0 is Sunday), shifted by `daysLater`. */
function cronDays(days: NonNullable<MaintenanceWindow["days"]>, daysLater: number): string {
  const numbers = new Set(days.map((day) => (weekdays.indexOf(day) + 1 + daysLater) % weekdays.length));
  return numbers.size === weekdays.length ? "*" : [...numbers].sort().join();
}

function countWeeklyRuns(entries: readonly ScheduleEntry[]): number {
  return entries.reduce((sum, { cron }) => {
    const [, hours = "", , , days = ""] = cron.split(" ");
    return sum + hours.split(",").length * (days === "*" ? weekdays : days.split(",")).length;
  }, 0);
}

function distinct(entries: readonly ScheduleEntry[]): readonly ScheduleEntry[] {
  return [...new Map(entries.map((entry) => [keyOf(entry), entry])).values()];
}

function keyOf({ cron, timezone = "UTC" }: ScheduleEntry): string {
  return `${cron} ${timezone}`;
}
