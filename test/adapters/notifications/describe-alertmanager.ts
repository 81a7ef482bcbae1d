import { describe, expect, test, vi } from "vitest";
import type { NotificationTarget } from "../../../src/desired/cluster/cluster.ts";
import type { Notice } from "../../../src/operations/ports/notifier.ts";
import { alertmanagerClient } from "./alertmanager-client.ts";
import { failed, notifierFor, problemsOf } from "./notices.ts";

/** Starts an empty Alertmanager that stops with the test, and returns its URL. */
type Start = () => Promise<string>;

const minuteMs = 60_000;
const nodeAlerts = { alertname: "KubeNodeNotReady|KubeletDown" };
const cephWarnings = { severity: "warning", alertname: "Ceph.*" };

/** Declares the tests that both the simulator and a real Alertmanager must pass. */
export function describeAlertmanager(start: Start): void {
  describe("Notifier.send() to Alertmanager", () => describeAlerts(start));
  describe("Notifier.holdSilences() and endSilences()", () => describeSilences(start));
}

async function open(start: Start, silence: NotificationTarget["silence"] = [nodeAlerts, cephWarnings]) {
  const url = await start();
  const notifierOf = (cluster: string) => notifierFor([{ type: "alertmanager", url, silence }], cluster);
  const notifier = notifierOf("main");
  return {
    ...alertmanagerClient(url),
    notifierOf,
    send: async (change: Partial<Notice>) =>
      expect(await problemsOf(notifier.send({ ...failed, ...change }))).toEqual([]),
    hold: async (seconds = 600) => expect(await problemsOf(notifier.holdSilences(seconds))).toEqual([]),
    end: async () => expect(await problemsOf(notifier.endSilences())).toEqual([]),
  };
}

/** The simulator doesn't call `Date.now`, so it keeps the right time. */
function shiftOurClock(minutes: number): void {
  vi.spyOn(Date, "now").mockImplementation(() => performance.timeOrigin + performance.now() + minutes * minuteMs);
}

const minutesUntil = (time = "") => (Date.parse(time) - Date.now()) / minuteMs;

function describeAlerts(start: Start): void {
  test("fires an alert that has started, and that stays for weeks without a repeat", async () => {
    const { send, alerts } = await open(start);
    await send({});

    const [alert, ...others] = await alerts();
    expect(others).toEqual([]);
    expect(alert).toMatchObject({
      labels: { alertname: "TalosOperationFailed", severity: "critical", topic: "operation", cluster: "main" },
      annotations: { summary: failed.title, description: `${failed.text}\n\n${failed.hint}` },
      generatorURL: failed.url,
    });
    expect(minutesUntil(alert?.startsAt)).toBeLessThanOrEqual(0);
    expect(minutesUntil(alert?.endsAt)).toBeGreaterThan(29 * 24 * 60);
  });

  test("keeps the start of an alert that is repeated", async () => {
    const { send, alerts } = await open(start);
    await send({});
    const [first] = await alerts();

    shiftOurClock(1);
    await send({ isRepeat: true });
    expect(await alerts()).toMatchObject([{ startsAt: first?.startsAt }]);
  });

  test.for([0, 4, -4])("follows each outcome if our clock is off by %i minutes", async (minutes) => {
    const { send, audible } = await open(start);
    shiftOurClock(minutes);

    const story = [
      ["failed", ["TalosOperationFailed"]],
      ["started", ["TalosOperationFailed"]],
      ["blocked", ["TalosOperationFailed"]],
      ["paused", ["TalosOperationPaused"]],
      ["succeeded", []],
      ["failed", ["TalosOperationFailed"]],
      ["resolved", []],
    ] as const;
    for (const [event, expected] of story) {
      await send({ event });
      expect(await audible(), event).toEqual(expected);
    }
  });

  test("resolves only the alert of the notice's topic and cluster", async () => {
    const { send, alerts } = await open(start);
    await send({ topic: "backup" });
    await send({ topic: "drift", cluster: undefined, url: undefined });
    await send({ cluster: "lab" });

    await send({ event: "succeeded" });
    await send({ event: "resolved", topic: "drift", cluster: undefined });
    const left = (await alerts()).map(({ labels }) => `${labels["alertname"]} ${labels["topic"]} ${labels["cluster"]}`);
    expect(left.toSorted()).toEqual(["TalosOperationFailed operation lab", "TalosTaskFailed backup main"]);
  });

  test("fires a test alert that ends soon and resolves nothing", async () => {
    const { send, alerts, audible } = await open(start);
    await send({});
    await send({ event: "test" });

    expect(await audible()).toEqual(["TalosChatopsTest", "TalosOperationFailed"]);
    const alert = (await alerts()).find(({ labels }) => labels["alertname"] === "TalosChatopsTest");
    expect(minutesUntil(alert?.endsAt)).toBeLessThanOrEqual(5);
  });
}

function describeSilences(start: Start): void {
  test.for([0, 4, -4])("mute only what matches, until the end, if our clock is off by %i minutes", async (minutes) => {
    const { fire, send, hold, end, audible, muted } = await open(start);
    shiftOurClock(minutes);
    await fire(
      { alertname: "KubeletDown" },
      { alertname: "KubeletDownForGood" },
      { alertname: "CephMonDown", severity: "warning" },
      { alertname: "CephHealthError", severity: "critical" },
    );
    await send({});

    await hold();
    expect(await muted()).toEqual(["CephMonDown", "KubeletDown"]);
    expect(await audible()).toEqual(["CephHealthError", "KubeletDownForGood", "TalosOperationFailed"]);

    await end();
    expect(await muted()).toEqual([]);
  });

  test("move the end of a silence, and keep its id", async () => {
    const { hold, silences } = await open(start);
    const ids = async () => (await silences()).map(({ id }) => id).toSorted();
    await hold();
    const first = await ids();

    await hold(3_600);
    expect(first).toHaveLength(2);
    expect(await ids()).toEqual(first);
    for (const { endsAt } of await silences()) expect(minutesUntil(endsAt)).toBeGreaterThan(30);
  });

  test("leave silences that end by themselves, and start new ones later", async () => {
    const { fire, hold, muted, notifierOf } = await open(start);
    await fire({ alertname: "KubeletDown" });
    await hold();

    // A busy machine can take longer than this second.
    await expect.poll(() => problemsOf(notifierOf("main").holdSilences(1))).toEqual([]);
    await expect.poll(muted).toEqual([]);

    await hold();
    expect(await muted()).toEqual(["KubeletDown"]);
  });

  test("touch neither a person's silence nor that of another cluster", async () => {
    const { post, hold, end, silences, notifierOf } = await open(start, [nodeAlerts]);
    const matchers = [{ name: "alertname", value: nodeAlerts.alertname, isRegex: true }];
    const times = { startsAt: new Date(), endsAt: new Date(Date.now() + 60 * minuteMs) };
    await post("silences", { matchers, ...times, createdBy: "carol", comment: "New disks" });
    await notifierOf("main-2").holdSilences(1_800);
    const others = await silences();

    await hold();
    expect(await silences()).toHaveLength(3);
    await end();
    await end();
    expect(others).toHaveLength(2);
    expect(await silences()).toEqual(others);
  });

  test.for(["Ceph(", "(?!Watchdog).+", ".*"])("name the refused entry %s, and hold the others", async (alertname) => {
    const { fire, muted, notifierOf } = await open(start, [{ alertname }, nodeAlerts]);
    await fire({ alertname: "KubeletDown" }, { alertname: "DiskFull" });

    const problems = await problemsOf(notifierOf("main").holdSilences(600));
    expect(problems).toEqual([expect.stringContaining(`{"alertname":"${alertname}"}`)]);
    expect(await muted()).toEqual(["KubeletDown"]);
  });
}
