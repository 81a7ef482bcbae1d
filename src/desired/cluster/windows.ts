/** Maintenance windows follow the wall clock of their time zone, also when daylight saving time starts or ends. */

export const weekdays = ["mon", "tue", "wed", "thu", "fri", "sat", "sun"] as const;

export interface MaintenanceWindow {
  /** The days on which the window opens. Default: every day. */
  readonly days?: readonly (typeof weekdays)[number][];
  /** The local opening time, such as `02:00`. */
  readonly from: string;
  /** The local closing time. If this isn't later than `from`, the window closes on the next day. */
  readonly to: string;
  readonly timezone: string;
}

export interface WindowOpening {
  /** Unix milliseconds. */
  readonly opensAt: number;
  /** The opening time for display, such as `Sat 2026-03-28 02:00 Europe/Berlin`. */
  readonly text: string;
  /** The window's time zone. */
  readonly timezone: string;
}

const minuteMs = 60_000;
const dayMinutes = 24 * 60;

/** Checks whether any window is open at `now` (Unix milliseconds). Returns true if there are no windows. */
export function isWindowOpen(windows: readonly MaintenanceWindow[], now: number): boolean {
  return windows.length === 0 || windows.some((window) => contains(window, wallClock(now, window.timezone)));
}

/** Finds the next time that a window opens. Returns undefined if a window is open now, or if there are no windows. */
export function nextWindow(windows: readonly MaintenanceWindow[], now: number): WindowOpening | undefined {
  if (isWindowOpen(windows, now)) return undefined;
  return windows.map((window) => nextOpening(window, now)).sort((a, b) => a.opensAt - b.opensAt)[0];
}

/** Checks whether the runtime knows a time zone, such as `Europe/Berlin`. */
export function isTimezone(name: string): boolean {
  try {
    formatFor(name);
    return true;
  } catch {
    return false;
  }
}

/**
 * Finds a window's next opening by stepping forward in time.
 *
 * A window opens at `from`, or when a daylight saving change moves the clock into the window. Such changes only happen
 * on UTC half hours, so each step ends at `from` or at the next half hour.
 */
function nextOpening(window: MaintenanceWindow, now: number): WindowOpening {
  for (let minute = Math.floor(now / minuteMs); ;) {
    const clock = wallClock(minute * minuteMs, window.timezone);
    if (contains(window, clock)) return { opensAt: minute * minuteMs, text: clock.text, timezone: window.timezone };
    minute += Math.min(30 - (minute % 30), minutesUntil(clock.time, window.from));
  }
}

function contains({ days = weekdays, from, to }: MaintenanceWindow, { day, time }: WallClock): boolean {
  // Before `from`, only yesterday's window can still be open. On Monday, `at(-1)` wraps around to Sunday.
  const openedOn = weekdays.at(time >= from ? day : day - 1);
  const minutesSinceOpening = minutesUntil(from, time) % dayMinutes;
  return days.some((weekday) => weekday === openedOn) && minutesSinceOpening < minutesUntil(from, to);
}

/** Counts the minutes from one time of day to the next. Equal times are a whole day apart. */
function minutesUntil(from: string, to: string): number {
  const minutesOf = (time: string) => Number(time.slice(0, 2)) * 60 + Number(time.slice(3));
  return (minutesOf(to) - minutesOf(from) + dayMinutes) % dayMinutes || dayMinutes;
}

interface WallClock {
  /** Position in `weekdays`. */
  readonly day: number;
  readonly time: string;
  readonly text: string;
}

function wallClock(now: number, timezone: string): WallClock {
  const parts = formatFor(timezone).formatToParts(now);
  const { weekday, year, month, day, hour, minute } = Object.fromEntries(parts.map((part) => [part.type, part.value]));
  const time = `${hour}:${minute}`;
  return {
    day: weekdays.findIndex((name) => weekday?.toLowerCase().startsWith(name)),
    time,
    text: `${weekday} ${year}-${month}-${day} ${time} ${timezone}`,
  };
}

/** Caches the formatters by time zone, because creating a formatter is much slower than using it. */
const formats = new Map<string, Intl.DateTimeFormat>();
const dateParts = { weekday: "short", year: "numeric", month: "2-digit", day: "2-digit" } as const;
const timeParts = { hour: "2-digit", minute: "2-digit", hourCycle: "h23" } as const;

function formatFor(timeZone: string): Intl.DateTimeFormat {
  const key = timeZone.toLowerCase();
  const format = formats.get(key) ?? new Intl.DateTimeFormat("en-US", { timeZone, ...dateParts, ...timeParts });
  formats.set(key, format);
  return format;
}
