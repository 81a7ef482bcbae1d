import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);

// src/cluster/windows.ts
var weekdays = ["mon", "tue", "wed", "thu", "fri", "sat", "sun"];
var minuteMs = 6e4;
var dayMinutes = 24 * 60;
function isWindowOpen(windows, now) {
  return windows.length === 0 || windows.some((window) => contains(window, wallClock(now, window.timezone)));
}
function nextWindow(windows, now) {
  if (isWindowOpen(windows, now)) return void 0;
  return windows.map((window) => nextOpening(window, now)).sort((a, b) => a.opensAt - b.opensAt)[0];
}
function isTimezone(name) {
  try {
    formatFor(name);
    return true;
  } catch {
    return false;
  }
}
function nextOpening(window, now) {
  for (let minute = Math.floor(now / minuteMs); ; ) {
    const clock = wallClock(minute * minuteMs, window.timezone);
    if (contains(window, clock)) return { opensAt: minute * minuteMs, text: clock.text };
    minute += Math.min(30 - minute % 30, minutesUntil(clock.time, window.from));
  }
}
function contains({ days = weekdays, from, to }, { day, time }) {
  const openedOn = weekdays.at(time >= from ? day : day - 1);
  return days.some((one) => one === openedOn) && minutesUntil(from, time) % dayMinutes < minutesUntil(from, to);
}
function minutesUntil(from, to) {
  const minutesOf = (time) => Number(time.slice(0, 2)) * 60 + Number(time.slice(3));
  return (minutesOf(to) - minutesOf(from) + dayMinutes) % dayMinutes || dayMinutes;
}
function wallClock(now, timezone) {
  const parts = formatFor(timezone).formatToParts(now);
  const { weekday, year, month, day, hour, minute } = Object.fromEntries(parts.map((part) => [part.type, part.value]));
  const time = `${hour}:${minute}`;
  return {
    day: weekdays.findIndex((name) => weekday?.toLowerCase().startsWith(name)),
    time,
    text: `${weekday} ${year}-${month}-${day} ${time} ${timezone}`
  };
}
var formats = /* @__PURE__ */ new Map();
var dateParts = { weekday: "short", year: "numeric", month: "2-digit", day: "2-digit" };
var timeParts = { hour: "2-digit", minute: "2-digit", hourCycle: "h23" };
function formatFor(timeZone) {
  const key = timeZone.toLowerCase();
  const format = formats.get(key) ?? new Intl.DateTimeFormat("en-US", { timeZone, ...dateParts, ...timeParts });
  formats.set(key, format);
  return format;
}

export {
  weekdays,
  isWindowOpen,
  nextWindow,
  isTimezone
};
