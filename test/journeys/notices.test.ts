/** Notices without a pull request, alerts and silences, and the history, through the example workflows. */

import { describe, expect, it } from "vitest";
import { readExampleWorkflow } from "../../playground/example-workflow.ts";
import { scheduleEvent } from "../../simulators/github/event-payloads.ts";
import { installAlertmanager } from "../../simulators/kubernetes/install-alertmanager.ts";
import { startHttpService } from "../../simulators/services/start-http-service.ts";
import { findHelp } from "../../src/report/help-entries.ts";
import { atEnd } from "../support/at-end.ts";
import { statesIn } from "../support/comment-facts.ts";
import { nightly, problemsOf } from "../support/dashboard.ts";
import { beforeUpdate } from "../support/open-renovate-pull.ts";
import { type AnswerOptions, type Chatops, startChatops } from "../support/start-chatops.ts";
import { shortWait, startPendingUpgrade } from "./support/start-pending-upgrade.ts";

const noticesOf = (scene: Pick<Chatops, "repository">) => problemsOf(scene, "@alice");

/** A runner that dies later has the same help, but another sign. */
const noRunner = new RegExp(`✋ @alice @bob.*${findHelp("runner_lost").path}`, "s");

describe.concurrent("without a pull request", () => {
  it("a failed backup gets one comment, however often it fails", async () => {
    const phone = await startHttpService(() => ({ status: 200 }));
    atEnd(phone.close);
    const scene = await startChatops({ settings: (text) => `${text}    notifications: [{ type: ntfy }]\n` });
    const options = {
      workflow: readExampleWorkflow("schedule"),
      event: scheduleEvent(scene.from, "43 2 * * *"),
      environment: { TALOS_NTFY_URL: phone.url },
      allJobs: true,
    };

    for (let night = 0; night < 2; night++) await scene.dispatch({}, options);

    expect(noticesOf(scene)).toMatchObject([
      {
        state: "open",
        body: expect.stringMatching(/^<!-- [^\n]*backup.*❌ @alice.*main: /s),
      },
    ]);
    expect(phone.requests).toHaveLength(1);
  });

  it("a scheduled run whose runner dies is reported, and the next one resolves that", async () => {
    const scene = await startPendingUpgrade();
    const backup = () => scene.pull.schedule(scene.runner, "43 2 * * *");
    scene.kill("runner");
    await backup();
    // No job has got far enough to name the cluster.
    expect(noticesOf(scene)).toMatchObject([{ state: "open", body: expect.not.stringContaining("main: ") }]);

    scene.reviveRunner();
    scene.settle((text) => text.replace("onMerge: sync", `snapshots: { directory: ${scene.root}/../snapshots }`));
    await backup();
    expect(noticesOf(scene)).toMatchObject([{ state: "ended" }]);
    expect(scene.messages()).toMatchObject([{ event: "failed", topic: "backup" }]);
  });

  it("each failed operation gets a comment, which a success resolves", async () => {
    const scene = await startChatops({ speed: 200, drift: { "talos-m02": beforeUpdate["talos-m02"] } });
    const node = scene.cluster.node("talos-m02");
    await node.setFault({ kind: "pull-denied" });
    await scene.dispatch({ command: "upgrade talos-m02" });
    await scene.dispatch({ command: "upgrade talos-m02" });

    const mention = expect.stringContaining("@alice @bob");
    expect(noticesOf(scene)).toMatchObject([
      { state: "ended", body: mention },
      { state: "open", body: mention },
    ]);

    node.repair("pull-denied");
    await scene.dispatch({ command: "upgrade talos-m02" });
    expect(noticesOf(scene)).toMatchObject([{ state: "ended" }, { state: "ended" }]);
  });
});

describe.concurrent("an operation", () => {
  it("that is refused after its approval tells both people, and a dead target is only a warning", async () => {
    const scene = await startChatops({ settings: (text) => `${text}    notifications: [{ type: slack }]\n` });
    const node = scene.cluster.node("talos-m02");
    const meanwhile = () => node.setConfig(new TextDecoder().decode(node.config).replace('"8192"', '"4096"'));

    const { notices, jobs } = await scene.answer(scene.say("/talos apply talos-m02"), { meanwhile, allJobs: true });

    expect(notices).toEqual([expect.stringMatching(/✋ @alice @bob \*\*.*apply talos-m02 .*main/)]);
    expect(jobs.flatMap(({ step }) => step?.annotations ?? [])).toContainEqual(
      expect.objectContaining({
        annotation_level: "warning",
        message: expect.stringMatching(/slack .*: .*TALOS_SLACK_URL/),
      }),
    );
  });

  it("that gets no runner for a day says so", async () => {
    const scene = await startChatops();
    const review: AnswerOptions["review"] = async (run, name) => {
      scene.world.review(run, name, "bob", "approved");
      for (const job of run.jobs)
        Object.assign(job, { createdAt: new Date(Date.now() - 24 * 3_600_000).toISOString() });
      scene.world.cancelRun(run);
    };

    const answer = await scene.answer(scene.say("/talos apply talos-m02"), { review, allJobs: true });

    expect(answer.notices).toEqual([expect.stringMatching(noRunner)]);
    expect(statesIn(answer.comments)).toEqual(["refused"]);
  });

  it("is silenced while its node is down, an alert until it is resumed, and in the history and the Events", async () => {
    const silence = "[{ alertname: KubeNodeNotReady }]";
    const scene = await startPendingUpgrade({
      ...shortWait,
      targets: [`{ type: alertmanager, service: observability/alertmanager-operated, silence: ${silence} }`],
    });
    const { kubernetes } = scene.cluster;
    const alertmanager = await installAlertmanager(kubernetes, { replicas: 2 });
    atEnd(alertmanager.stop);
    const firing = () => [
      ...new Set(alertmanager.replicas.flatMap((one) => one.firing()).map(({ labels }) => labels["alertname"])),
    ];
    const silences = () => alertmanager.replicas[0]?.silences();

    scene.node.machine.faults.set({ kind: "never-returns" });
    await scene.upgrade("comment");
    const calls = alertmanager.replicas.flatMap(({ requests }) =>
      requests.map(({ method, path }) => `${method} ${path}`),
    );
    expect(calls).toContain("POST /api/v2/silences");
    expect(scene.pull.issue.comments.map(({ body }) => body).join()).toContain("KubeNodeNotReady");
    expect(silences()).toEqual([]);
    expect(firing()).toEqual(["TalosOperationFailed"]);

    for (const replica of alertmanager.replicas) replica.restart();
    await scene.pull.schedule(scene.runner, nightly);
    expect(firing()).toContain("TalosOperationFailed");
    expect(scene.messages().filter(({ topic }) => topic === "operation")).toHaveLength(1);

    scene.node.repair("never-returns");
    await scene.node.until(({ apiUp }) => apiUp);
    scene.settle((text) => text.replace(`${shortWait.operations}, `, ""));
    await scene.pull.say("/talos continue", scene.runner);
    expect(firing()).not.toContain("TalosOperationFailed");
    const progress = scene.pull.issue.comments.find(({ body }) => body.includes("<!-- failures -->"));
    expect(progress?.body).toMatch(/: ✅ .*<summary>[^\n]*❌ .*node_timeout.*<!-- plan -->/s);
    expect(scene.mentions().join()).toContain(`#issuecomment-${progress?.id})`);

    await scene.pull.say("/talos history talos-m02\n/talos history talos-m01", scene.runner);
    const answer = scene.pull.issue.comments.at(-1)?.body;
    expect(answer).toMatch(
      /✅ `continue: upgrade talos-m02`.*\n❌ `upgrade talos-m02`.*\n- talos-m02: v1\.11\.4 → v1\.11\.5.*alice.*bob/s,
    );
    expect(answer).toContain(`/commit/${scene.pull.issue.pull?.headSha})`);
    expect(answer).toMatch(/history talos-m01`\n\n[^`\n]+\n\n<sub>/);

    const reasons = kubernetes.list("events").filter((event) => Object(event["involvedObject"]).name === "talos-m02");
    expect(reasons.map((event) => event["reason"])).toEqual(
      expect.arrayContaining(["TalosCordon", "TalosUpgrade", "TalosChangeFailed", "TalosChangeDone"]),
    );
  });
});
