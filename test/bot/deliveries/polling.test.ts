/** The sweep over hours of simulated time, against a log of deliveries in memory. */
import { describe, expect, it } from "vitest";
import type { AppClient } from "../../../src/adapters/github/webhook-deliveries.ts";
import { createDeliveryJournal } from "../../../src/bot/deliveries/delivery-queue.ts";
import { maxFetches } from "../../../src/bot/deliveries/missed-deliveries.ts";
import { sweepDeliveries } from "../../../src/bot/deliveries/sweep-deliveries.ts";
import { createLog } from "../../../src/bot/telemetry/create-log.ts";
import { unreachableWebhook } from "../../../src/shared/app-needs.ts";

/** All times are seconds after the bot's start. */
interface Sent {
  readonly guid: string;
  readonly at: number;
  readonly listedAt?: number;
  readonly event?: string;
  readonly status?: number;
  readonly fails?: boolean;
}

const startMs = Date.parse("2026-11-02T08:00:00Z");

function answer(route: string, cursor: number, log: readonly Sent[]) {
  if (!route.endsWith("/deliveries")) return { data: JSON.stringify({ request: { payload: {} } }), headers: {} };

  const page = log.slice(cursor, cursor + 100).map(({ guid, at, event = "issue_comment", status = 502 }) => ({
    ...{ id: guid, guid, event, action: "created", status_code: status },
    delivered_at: new Date(startMs + at * 1000).toISOString(),
  }));
  const link = cursor + 100 < log.length ? `<https://github.test/?cursor=${cursor + 100}>; rel="next"` : undefined;
  return { data: JSON.stringify(page), headers: { link } };
}

/** Returns the times at which each delivery was queued, and the number of API calls. */
async function sweepFor(seconds: number, sent: readonly Sent[], url = unreachableWebhook) {
  const newestFirst = sent.toSorted((a, b) => b.at - a.at);
  const journal = createDeliveryJournal(20_000);
  const stop = new AbortController();
  const result = { queued: {} as Record<string, number[]>, calls: 0, givenUp: 0 };
  let now = 0;

  const request = async (route: string, { cursor = "0" }) => {
    result.calls++;
    if (route.endsWith("/config")) return { data: { url } };
    return answer(
      route,
      Number(cursor),
      newestFirst.filter(({ at, listedAt = at }) => listedAt <= now),
    );
  };
  const offer = ({ id }: { readonly id: string }) => {
    result.queued[id] = [...(result.queued[id] ?? []), now];
    if (sent.some(({ guid, fails }) => fails && guid === id)) journal.failed(id, now);
    return true;
  };
  const sleep = async (ms: number) => {
    now += ms / 1000;
    if (now >= seconds) stop.abort();
  };

  const nothing = () => undefined;
  const options = {
    app: async () => ({ request }) as unknown as AppClient,
    queue: { offer },
    journal,
    isWanted: () => true,
    metrics: { gaveUp: () => void result.givenUp++, fetched: nothing, swept: nothing },
    log: createLog({ level: "error", secrets: [], write: nothing }),
    clock: { now: () => startMs + now * 1000, sleep },
  };
  await sweepDeliveries(options, stop.signal);
  return result;
}

const many = (length: number, make: (index: number) => Omit<Sent, "guid">) =>
  Array.from({ length }, (_, index) => ({ guid: `g${index}`, ...make(index) }));

describe("sweepDeliveries() without a public address", () => {
  it("queues a delivery once, within five seconds", async () => {
    expect((await sweepFor(3_600, [{ guid: "a", at: 11 }])).queued).toEqual({ a: [15] });
  });

  it("finds a delivery that GitHub lists late, behind many newer ones", async () => {
    const jobs = many(150, (index) => ({ at: 2 + index, event: "workflow_job" }));
    expect((await sweepFor(600, [{ guid: "a", at: 1, listedAt: 200 }, ...jobs])).queued["a"]).toEqual([360]);
  });

  it("takes a new command before the backlog of a restart, and then all of the backlog", async () => {
    const { queued } = await sweepFor(600, [{ guid: "a", at: 7 }, ...many(300, (index) => ({ at: -60 * index }))]);
    expect(queued["a"]).toEqual([10]);
    expect(Object.values(queued).flat()).toHaveLength(301);
  });

  it("takes a command and a run's event at once in the middle of a flood of comments", async () => {
    const own = [
      { guid: "a", at: 101 },
      { guid: "run", at: 201, event: "workflow_run" },
    ];
    const { queued } = await sweepFor(450, [...own, ...many(1_500, (index) => ({ at: index / 5 }))]);
    expect(queued).toMatchObject({ a: [105], run: [205] });
  });

  it("stays below GitHub's usual rate limit in a flood that doesn't end", async () => {
    const flood = many(5_400, (index) => ({ at: index / 1.5 }));
    expect((await sweepFor(3_600, flood)).calls).toBeLessThan(5_000);
  });

  it("retries a delivery whose handler fails, and then gives up", async () => {
    const { queued, givenUp } = await sweepFor(4 * 3_600, [{ guid: "a", at: 0, fails: true }]);
    expect(queued["a"]?.slice(0, 3)).toEqual([0, 10, 40]);
    expect([queued["a"]?.length, givenUp]).toEqual([maxFetches, 1]);
  });
});

describe("sweepDeliveries() with webhooks", () => {
  const url = "https://bot.example.com/";

  it("checks only every three minutes", async () => {
    const sent = [
      { guid: "a", at: 1 },
      { guid: "b", at: 100, status: 202 },
    ];
    expect(await sweepFor(360, sent, url)).toMatchObject({ queued: { a: [180] }, calls: 5 });
  });

  it("recovers a long-dead process's last deliveries in batches", async () => {
    const accepted = many(130, (index) => ({ at: -3_600 - index, status: 202 }));
    const { queued } = await sweepFor(600, [...accepted, { guid: "old", at: -4_000, status: 202 }], url);
    expect(Object.keys(queued).toSorted()).toEqual(accepted.map(({ guid }) => guid).toSorted());
    expect(Object.values(queued).flat()).toHaveLength(130);
  });
});
