import { isMap } from "yaml";
import { dailySync, isGeneratedCron } from "../../../desired/cluster/sync-schedule.ts";
import { taskCrons } from "./render-workflow.ts";

/** Merges the schedules. A user's entry replaces its task's default time, but not times that the settings require. */
export function mergeSchedules(existing: readonly unknown[], desired: readonly unknown[]): unknown[] {
  const defaults: readonly string[] = [...Object.values(taskCrons), dailySync.cron];
  const hasOnlyCron = (entry: unknown) => isMap(entry) && entry.items.length === 1;
  const isDefault = (entry: unknown) => defaults.includes(cronOf(entry)) && hasOnlyCron(entry);
  const userEntries = existing.filter((entry) => !isDefault(entry) && !isGeneratedCron(cronOf(entry)));
  const userTasks = new Set(userEntries.map(taskOf));

  const isOverridden = (entry: unknown) => userTasks.has(taskOf(entry)) && isDefault(entry);
  return [...desired.filter((entry) => !isOverridden(entry)), ...userEntries];
}

function cronOf(entry: unknown): string {
  return isMap(entry) ? String(entry.get("cron")) : "";
}

/** Identifies a schedule's task (drift, snapshot or sync) by the cron minute, as the templates do. */
function taskOf(entry: unknown): string {
  const minuteOf = (cron: string) => cron.split(" ")[0];
  return Object.entries(taskCrons).find(([, cron]) => minuteOf(cron) === minuteOf(cronOf(entry)))?.[0] ?? "sync";
}
