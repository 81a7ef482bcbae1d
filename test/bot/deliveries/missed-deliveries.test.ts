import { describe, expect, it } from "vitest";
import type { DeliveryAttempt } from "../../../src/adapters/github/webhook-deliveries.ts";
import {
  byUrgency,
  findMissed,
  isDue,
  type MissedRules,
  maxFetches,
} from "../../../src/bot/deliveries/missed-deliveries.ts";

const minute = 60_000;

const rules: MissedRules = {
  isWanted: (event) => event === "issue_comment",
  failedAt: () => undefined,
  isRecent: () => false,
  knows: () => false,
};

function attempt(id: string, at: number, status: number, guid = "g"): DeliveryAttempt {
  return { id, guid, at, status, event: "issue_comment", action: "created" };
}

describe("findMissed()", () => {
  it.each([
    { name: "was never accepted", attempts: [attempt("1", 0, 502), attempt("2", 5, 0)], reason: "missed" },
    { name: "was accepted", attempts: [attempt("1", 0, 202)], reason: undefined },
    { name: "was accepted on a retry", attempts: [attempt("2", 5, 202), attempt("1", 0, 503)], reason: undefined },
    { name: "failed here", attempts: [attempt("1", 0, 202)], failedAt: 3, reason: "failed" },
    { name: "this process has fetched", attempts: [attempt("1", 0, 502)], knows: true },
    { name: "was accepted just before the start", attempts: [attempt("1", 8, 202)], recentSince: 7, reason: "recent" },
    { name: "was accepted long before the start", attempts: [attempt("1", 6, 202)], recentSince: 7 },
    { name: "this process accepted", attempts: [attempt("1", 8, 202)], recentSince: 7, knows: true },
  ])("classifies a delivery that $name", ({ attempts, reason, failedAt, recentSince, knows }) => {
    const missed = findMissed(attempts, {
      ...rules,
      failedAt: () => failedAt,
      knows: () => knows ?? false,
      isRecent: (at) => recentSince !== undefined && at >= recentSince,
    });
    expect(missed.map((one) => one.reason)).toEqual(reason === undefined ? [] : [reason]);
  });

  it("returns the newest attempt", () => {
    expect(findMissed([attempt("2", 5, 502), attempt("1", 0, 502), attempt("3", 1, 502, "h")], rules)).toMatchObject([
      { guid: "g", id: "2", at: 5 },
      { guid: "h", id: "3", at: 1 },
    ]);
  });

  it("skips events without a handler", () => {
    expect(findMissed([{ ...attempt("1", 0, 502), event: "push" }], rules)).toEqual([]);
  });
});

describe("isDue()", () => {
  it("doesn't delay the first fetch", () => {
    expect(isDue(undefined, 0)).toBe(true);
  });

  it.each([
    { count: 1, after: 10_000 },
    { count: 2, after: 30_000 },
    { count: 7, after: 60 * minute },
  ])("waits longer after each fetch: $after ms after number $count", ({ count, after }) => {
    expect([after - 1, after].map((now) => isDue({ count, lastAt: 0 }, now))).toEqual([false, true]);
  });

  it("gives up after too many fetches", () => {
    expect(isDue({ count: maxFetches, lastAt: 0 }, Number.MAX_SAFE_INTEGER)).toBe(false);
  });
});

describe("byUrgency()", () => {
  it("puts fresh deliveries first, then commands, then the newest", () => {
    const one = (guid: string, event: string, minutesAgo: number) =>
      ({ ...attempt(guid, -minutesAgo * minute, 502, guid), event, reason: "missed" }) as const;
    const sorted = [
      { ...one("a", "pull_request", 1), action: "labeled" },
      one("b", "issue_comment", 5),
      { ...one("c", "issue_comment", 0), action: "edited" },
      one("d", "issue_comment", 60),
      one("e", "workflow_run", 20),
    ];
    expect(byUrgency(sorted.toReversed(), 0)).toEqual(sorted);
  });
});
