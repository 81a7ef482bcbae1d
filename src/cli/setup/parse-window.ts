import { isTimezone, type MaintenanceWindow, weekdays } from "../../desired/cluster/windows.ts";

const time = String.raw`(?:[01]?\d|2[0-3]):[0-5]\d`;
const window = new RegExp(`^([a-z, ]*)(${time}) ?- ?(${time})(?:[, ]+(\\S+))?$`, "i");

/**
 * Reads a text such as `sat,sun 02:00-05:00 Europe/Berlin`. The days and the time zone are optional.
 *
 * @returns the value of the setting `windows`, or undefined for an invalid text
 */
export function parseWindow(text: string, defaultZone: string): readonly MaintenanceWindow[] | undefined {
  const [, dayList = "", from, to, timezone = defaultZone] = window.exec(text.trim()) ?? [];
  const named = new Set(dayList.toLowerCase().match(/\w+/g));
  const days = weekdays.filter((day) => named.has(day));
  if (from === undefined || to === undefined || days.length < named.size || !isTimezone(timezone)) return undefined;

  return [{ ...(days.length > 0 && { days }), from: from.padStart(5, "0"), to: to.padStart(5, "0"), timezone }];
}
