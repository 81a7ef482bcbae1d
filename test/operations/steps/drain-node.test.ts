import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import type { KubernetesPod } from "../../../src/health/observation.ts";
import { type DrainPorts, drainNode } from "../../../src/operations/steps/drain-node.ts";
import { UserError } from "../../../src/shared/errors.ts";
import {
  type Answers,
  FakeClock,
  type FakePodOptions,
  type FakePods,
  fakePods,
  pod,
} from "../../support/fake-kubernetes.ts";

const signal = new AbortController().signal;

function scene(pods: readonly KubernetesPod[], options: FakePodOptions = {}) {
  const clock = new FakeClock();
  const fake = fakePods(pods, { clock, ...options });
  const details: string[] = [];
  const drain = (ports: Partial<DrainPorts> = {}, abortable = { signal }) =>
    drainNode(
      "talos-w01",
      {
        control: fake.control,
        clock,
        holdLock: async () => undefined,
        requireSpare: async () => [],
        seconds: 300,
        onDetail: (text) => details.push(text),
        ...ports,
      },
      abortable,
    );
  return { clock, fake, details, drain };
}

const blocked = { kind: "blocked" } as const;
const database = pod("db", { labels: { app: "db" } });
const unreachable = new UserError("Kubernetes is unreachable", { code: "kubernetes_unreachable" });
const names = (pods: readonly { readonly name: string }[]) => pods.map(({ name }) => name);

describe("drainNode()", () => {
  test("evicts movable pods and waits until they are gone", async () => {
    const { drain, fake, clock } = scene([pod("jellyfin"), pod("sonarr")], { graceMs: 30_000 });
    const { evicted, remaining } = await drain();
    expect(names(evicted)).toEqual(["jellyfin", "sonarr"]);
    expect(remaining).toEqual([]);
    expect(fake.evictions).toEqual(["jellyfin", "sonarr"]);
    expect(clock.now()).toBeGreaterThanOrEqual(30_000);
  });

  test("has nothing to do on an empty node", async () => {
    const { drain, details } = scene([]);
    expect(await drain()).toEqual({ evicted: [], deleted: [], remaining: [] });
    expect(details).toEqual([]);
  });

  test.each([
    { why: "daemon-set", changes: { owner: "DaemonSet" } },
    { why: "mirror", changes: { mirror: true, owner: "Node" } },
    { why: "finished", changes: { phase: "Succeeded" } },
    { why: "finished", changes: { phase: "Failed" } },
    { why: "own", changes: { namespace: "runners", name: "own" } },
  ] as const)("leaves a pod that is $why: $changes", async ({ why, changes }) => {
    const { drain, fake } = scene([pod("stays", changes), pod("goes")]);
    const { remaining } = await drain({ runnerPod: { namespace: "runners", name: "own" } });
    expect(remaining.map((one) => one.why)).toEqual([why]);
    expect(fake.evictions).toEqual(["goes"]);
  });

  test("waits for a terminating pod without evicting it", async () => {
    const { drain, fake, clock } = scene([pod("ending", { deleting: true })]);
    clock.at(40_000, () => fake.remove("ending"));
    const { evicted } = await drain();
    expect(names(evicted)).toEqual(["ending"]);
    expect(fake.evictions).toEqual([]);
  });

  test("waits for a pod that finishes while it terminates", async () => {
    const { drain, fake, clock } = scene([pod("pg-0")], { graceMs: 60_000 });
    clock.at(5_000, () => fake.change("pg-0", { phase: "Succeeded" }));
    await drain();
    expect(clock.now()).toBeGreaterThanOrEqual(60_000);
  });

  test("leaves a pod that finishes by itself while it is blocked", async () => {
    const { drain, fake, clock } = scene([pod("job")], { answers: { job: () => blocked } });
    clock.at(9_000, () => fake.change("job", { phase: "Succeeded" }));
    const { evicted, remaining } = await drain();
    expect(evicted).toEqual([]);
    expect(remaining).toEqual([{ namespace: "media", name: "job", why: "finished" }]);
  });

  test("retries a blocked eviction with growing pauses", async () => {
    const { drain, fake } = scene([pod("jellyfin")], {
      answers: { jellyfin: (tries) => (tries < 8 ? blocked : { kind: "evicted" }) },
    });
    const { evicted } = await drain();
    expect(names(evicted)).toEqual(["jellyfin"]);
    expect(fake.evictions).toHaveLength(8);
  });

  test("respects Retry-After", async () => {
    const { drain, fake, clock } = scene([pod("jellyfin")], {
      answers: { jellyfin: (tries) => (tries < 2 ? { ...blocked, retryAfterSeconds: 40 } : { kind: "gone" }) },
    });
    clock.at(41_000, () => fake.remove("jellyfin"));
    await drain();
    expect(fake.evictions).toHaveLength(2);
    expect(clock.now()).toBeGreaterThanOrEqual(40_000);
  });

  test("reports blocked pods only when they change", async () => {
    const { drain, details } = scene([pod("jellyfin"), pod("sonarr"), pod("radarr")], {
      answers: {
        jellyfin: (tries) => (tries < 4 ? blocked : { kind: "evicted" }),
        sonarr: (tries) => (tries < 4 ? { ...blocked, budget: "arr" } : { kind: "evicted" }),
      },
    });
    await drain();
    expect(details).toEqual([
      "3 pods left; media/jellyfin is blocked by its disruption budget; media/sonarr is blocked by the disruption budget arr",
      "2 pods left; media/jellyfin is blocked by its disruption budget; media/sonarr is blocked by the disruption budget arr",
      "2 pods left",
    ]);
  });

  test("lists the remaining pods after the timeout, and names the flag for the blocked one", async () => {
    const { drain, fake, clock } = scene([database, pod("slow"), pod("goes")], {
      answers: { db: () => blocked },
      graceMs: Number.POSITIVE_INFINITY,
    });
    clock.at(1_000, () => fake.remove("goes"));
    await expect(drain({ seconds: 60 })).rejects.toMatchObject({
      code: "drain_blocked",
      message:
        "Cannot drain talos-w01: media/db is blocked by its disruption budget; media/slow is still terminating (no progress for 60 s)",
      hint: expect.stringContaining("`<command> --drain-delete app=db"),
    });
    expect(fake.deletions).toEqual([]);
  });

  test("may take longer than its timeout while pods keep leaving", async () => {
    const pods = ["a", "b", "c", "d"].map((name) => pod(name));
    const answers = Object.fromEntries(pods.map(({ name }) => [name, () => blocked]));
    const { drain, fake, clock } = scene(pods, { answers });
    for (const [index, { name }] of pods.entries()) clock.at((index + 1) * 50_000, () => fake.remove(name));
    expect((await drain({ seconds: 60 })).evicted).toHaveLength(4);
  });

  test("gives a pod a grace period that is longer than the timeout", async () => {
    const { drain } = scene([pod("pg")], { graceSeconds: 1800, graceMs: 1_700_000 });
    expect(names((await drain({ seconds: 60 })).evicted)).toEqual(["pg"]);
  });

  test("fails for an evicted pod that outlasts its grace period, and goes on without it the next time", async () => {
    const { drain, fake } = scene([database], { graceMs: Number.POSITIVE_INFINITY });
    await expect(drain({ delete: ["app=db"] })).rejects.toMatchObject({ code: "drain_blocked" });
    expect((await drain()).remaining).toMatchObject([{ name: "db", why: "stuck" }]);
    expect(fake.deletions).toEqual([]);
  });

  test.each([
    { since: "long ago", endsAt: -3_600_000, evicted: [], remaining: ["old"] },
    { since: "within its grace period", endsAt: 900_000, evicted: ["old"], remaining: [] },
    { since: "near the end of its grace period", endsAt: 10_000, evicted: [], remaining: ["old"] },
  ])("doesn't fail for a pod that began to terminate $since", async ({ endsAt, evicted, remaining }) => {
    const { drain, fake, clock } = scene([pod("old", { deleting: true, grace: { seconds: 1800, endsAt } })]);
    clock.at(800_000, () => fake.remove("old"));
    const drained = await drain();
    expect([names(drained.evicted), names(drained.remaining)]).toEqual([evicted, remaining]);
  });

  test("deletes a selected pod only after the timeout", async () => {
    const { drain, fake, clock } = scene([database, pod("web")], { answers: { db: () => blocked } });
    const early: string[] = [];
    clock.at(299_000, () => early.push(...fake.deletions));
    const { evicted, deleted } = await drain({ delete: ["app"] });
    expect([early, names(evicted), names(deleted)]).toEqual([[], ["web"], ["db"]]);
  });

  test("deletes nothing after it has lost the lock", async () => {
    const { drain, fake, clock } = scene([database], {
      answers: { db: () => ({ ...blocked, retryAfterSeconds: 60 }) },
    });
    const lost = new UserError("Another operation has the lock", { code: "lock_held" });
    const holdLock = () => (clock.now() > 0 ? Promise.reject(lost) : Promise.resolve());
    await expect(drain({ seconds: 30, delete: ["app"], holdLock })).rejects.toBe(lost);
    expect([fake.evictions, fake.deletions]).toEqual([["db"], []]);
  });

  test("counts a pod of the same name with another uid as gone, and leaves the new one", async () => {
    const { drain, fake, clock } = scene([pod("tolerant")]);
    clock.at(400, () => fake.add(pod("tolerant", { uid: "uid-new" })));
    const { evicted, remaining } = await drain();
    expect(names(evicted)).toEqual(["tolerant"]);
    expect(remaining).toEqual([{ namespace: "media", name: "tolerant", why: "came-back" }]);
    expect(fake.evictions).toEqual(["tolerant"]);
  });

  test("evicts a pod that was bound just before the node was cordoned", async () => {
    const { drain, fake, clock } = scene([pod("first")]);
    clock.at(300, () => fake.add(pod("late")));
    const { evicted } = await drain();
    expect(names(evicted)).toEqual(["first", "late"]);
  });

  test("stops evicting pods that keep returning under new names", async () => {
    const { drain, fake, clock } = scene([pod("echo-0")]);
    const again = (count: number) => {
      fake.add(pod(`echo-${count}`));
      clock.at(clock.now() + 250, () => again(count + 1));
    };
    again(1);
    const { remaining } = await drain();
    expect(new Set(remaining.map(({ why }) => why))).toEqual(new Set(["came-back"]));
  });

  test("evicts no more than eight at a time", async () => {
    const { drain, fake } = scene(Array.from({ length: 40 }, (_, index) => pod(`pod-${index}`)));
    await drain();
    expect(fake.mostAtOnce()).toBe(8);
  });

  test("repeats an accepted eviction if the pod stays", async () => {
    const { drain, fake, clock } = scene([pod("odd")], { answers: { odd: () => ({ kind: "gone" }) } });
    clock.at(25_000, () => fake.remove("odd"));
    await drain();
    expect(fake.evictions.length).toBeGreaterThan(1);
  });

  test("survives a short Kubernetes outage", async () => {
    const { drain, details } = scene([pod("jellyfin")], {
      answers: { jellyfin: (tries) => (tries < 5 ? unreachable : { kind: "evicted" }) },
    });
    const { evicted } = await drain();
    expect(names(evicted)).toEqual(["jellyfin"]);
    expect(details[0]).toBe("Kubernetes is unreachable");
  });

  test("fails at its deadline when Kubernetes does not answer", async () => {
    const { drain, clock } = scene([pod("jellyfin")], { answers: { jellyfin: () => unreachable } });
    await expect(drain({ seconds: 30 })).rejects.toBe(unreachable);
    expect(clock.now()).toBe(30_000);
  });

  test("fails at once when a pod cannot be evicted at all", async () => {
    const failure = new UserError("Cannot evict media/two", { code: "kubernetes_failed" });
    const { drain, clock } = scene([pod("two")], { answers: { two: () => failure } });
    await expect(drain()).rejects.toBe(failure);
    expect(clock.now()).toBe(0);
  });

  test("stops retrying other evictions once it has failed", async () => {
    const failure = new UserError("Cannot evict media/two", { code: "kubernetes_failed" });
    const { drain, fake } = scene([pod("two"), pod("other")], {
      answers: { two: () => failure, other: () => unreachable },
    });
    await expect(drain()).rejects.toBe(failure);
    await new Promise((resolve) => setImmediate(resolve));
    expect(fake.evictions).toEqual(["two", "other"]);
  });

  test("ends with the signal's reason while it waits", async () => {
    const controller = new AbortController();
    const { drain, clock } = scene([pod("jellyfin")], { answers: { jellyfin: () => blocked } });
    clock.at(5_000, () => controller.abort("cancelled"));
    await expect(drain({}, { signal: controller.signal })).rejects.toBe("cancelled");
    expect(clock.now()).toBeLessThan(10_000);
  });

  test("makes no call if the signal has aborted", async () => {
    const { drain, fake } = scene([pod("jellyfin")]);
    await expect(drain({}, { signal: AbortSignal.abort("cancelled") })).rejects.toBe("cancelled");
    expect(fake.evictions).toEqual([]);
  });

  test("evicts every movable pod, even if budgets block for a while", async () => {
    const anyPod = fc.record({
      blockedTimes: fc.nat({ max: 5 }),
      owner: fc.constantFrom("ReplicaSet", "StatefulSet", "DaemonSet"),
      mirror: fc.boolean(),
      phase: fc.constantFrom("Running", "Pending", "Succeeded", "Failed"),
      deleting: fc.boolean(),
    });
    await fc.assert(
      fc.property(fc.array(anyPod, { maxLength: 20 }), async (kinds) => {
        const pods = kinds.map(({ blockedTimes: _, ...kind }, index) => pod(`pod-${index}`, kind));
        const answers = Object.fromEntries(
          kinds.map(({ blockedTimes }, index): [string, Answers[string]] => [
            `pod-${index}`,
            (tries) => (tries <= blockedTimes ? blocked : { kind: "evicted" }),
          ]),
        );
        const { drain, fake, clock } = scene(pods, { answers });
        clock.at(1_000, () => removeEnding(pods, fake));
        const { evicted, remaining: left } = await drain();
        const remaining = await fake.control.podsOn("talos-w01", { signal });
        expect(new Set(names(left))).toEqual(new Set(names(remaining)));
        expect(evicted.length + left.length).toBe(pods.length);
        expect(left.every(({ why }) => why === "daemon-set" || why === "mirror" || why === "finished")).toBe(true);
      }),
      { numRuns: 100 },
    );
  });
});

function removeEnding(pods: readonly KubernetesPod[], fake: FakePods): void {
  for (const { name, deleting, mirror, owner, phase } of pods) {
    if (deleting && !mirror && owner !== "DaemonSet" && phase !== "Succeeded" && phase !== "Failed") fake.remove(name);
  }
}
