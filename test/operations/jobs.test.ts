/** Kubernetes Jobs as checks, and before and after an operation. */
import { describe, expect, it } from "vitest";
import { readSettings } from "../../src/desired/settings/read-settings.ts";
import { errorsOf } from "../../src/health/gate.ts";
import { hasWork } from "../../src/report/operation/operation-plan.ts";
import { jobManifest } from "../support/job-manifest.ts";
import { memoryFiles } from "../support/memory-files.ts";
import { atStep } from "../support/world/at-step.ts";
import { inspect } from "../support/world/inspect.ts";
import { needsNoReboot, needsReboot, syncing, versionedConfig } from "../support/world/sync-configs.ts";
import type { JobScript, World } from "../support/world/world.ts";
import { clusterWithJobs, story } from "./cluster-with-jobs.ts";

const minute = 60_000;
const hooks = ["before", "after"];
const all = ["check", ...hooks];
const upgrade = syncing({}, { talos: "v1.13.9" });
const sysctl = syncing({}, { machine: needsNoReboot });
const fails: JobScript = { end: { kind: "failed", reason: "exit code 1" }, log: ["connecting", "no monitor answers"] };
const unpullable: JobScript = { ms: 0, end: { kind: "pending", reason: "ErrImagePull: not found" } };

function script(world: World, scripts: Readonly<Record<string, JobScript>>): void {
  world.runsJob = (name) => scripts[name] ?? {};
}

const having = ({ nodes }: World, text: string) =>
  nodes.filter(({ config }) => Buffer.from(config).includes(text)).map(({ node }) => node.name);

describe("the log of a Job", () => {
  const logOf = async (prepare: (world: World) => void, line: string) => {
    const { world, operate } = await clusterWithJobs(["before"]);
    script(world, { before: { ...fails, log: [line] } });
    prepare(world);
    return (await operate("reboot w1"))?.progress.reason?.log;
  };

  it.each(["config", "staged"] as const)("hides only the secret of an untouched node: %s", async (place) => {
    const config = `version: v1alpha1
machine:
  type: worker
  registries: { config: { r.example.com: { auth: { password: purplemonkeydishwasher } } } }
`;
    const log = await logOf((world) => {
      world.at("w2")[place] = Buffer.from(config);
    }, "purplemonkeydishwasher output=full");

    expect(log).toBe("Log of the Job default/before:\n<value> output=full");
  });

  it("hides a credential of the run", async () => {
    const { world, operate } = await clusterWithJobs(["before"]);
    script(world, { before: { ...fails, log: ["denied purplemonkeydishwasher"] } });
    const result = await operate("reboot w1", { probes: () => ({ credentials: ["purplemonkeydishwasher"] }) });

    expect(result?.progress.reason?.log).toMatch(/denied <[^<>]+>$/);
  });

  it("isn't shown if the secrets of a node are unknown", async () => {
    const { world, operate } = await clusterWithJobs(["before"]);
    script(world, { before: fails });
    const onOperation = (progress: unknown) => {
      if (JSON.stringify(progress).includes("job-before")) world.unreachable.add("w2");
    };
    const log = (await operate("reboot w1", { onOperation }))?.progress.reason?.log;

    expect(log).toMatch(/:\nnot shown, because w2 is unreachable[^\n]*$/);
  });
});

describe("a published report", () => {
  const log = ["curl -u admin:plum-tree-ladder"];

  it.each([
    { when: "before", job: { log } },
    { when: "before", job: { ...fails, log } },
    { when: "before", job: { ms: 60 * minute, log } },
    { when: "check", job: { ...fails, log } },
    { when: "after", job: { ...fails, log } },
  ])("has no line of the log of a $when Job: $job", async ({ when, job }) => {
    const { world, operate } = await clusterWithJobs(all);
    script(world, { [when]: job });
    const reports: unknown[] = [];
    await operate("reboot w1", { isPublished: true, onOperation: (progress) => reports.push(progress) });

    expect(story(world)).toContain(when);
    expect(JSON.stringify([reports, world.record])).not.toContain("plum");
  });

  it.each(all)("has only the first word of why the pod of a %s Job doesn't start", async (when) => {
    const { world, operate } = await clusterWithJobs(all);
    script(world, { [when]: { ms: 0, end: { kind: "pending", reason: 'RunContainerError: exec: "plum"' } } });
    const reports: unknown[] = [];
    await operate("reboot w1", { isPublished: true, onOperation: (progress) => reports.push(progress) });

    expect(JSON.stringify(reports)).toContain("RunContainerError");
    expect(JSON.stringify([reports, world.record])).not.toContain("plum");
  });

  it.each(all)(
    "has the command for the log of the last failed %s Job, which is the only one that stays",
    async (when) => {
      const { world, operate } = await clusterWithJobs(all);
      script(world, { [when]: fails });
      const { progress } = (await operate("reboot w1", { isPublished: true })) ?? {};

      const [name, ...others] = [...world.jobs].flatMap(([name, { isDeleted }]) => (isDeleted ? [] : name));
      expect(progress?.reason?.log).toContain(`kubectl logs --namespace default --all-containers job/${name}`);
      expect(others).toEqual([]);
    },
  );
});

describe("a plan", () => {
  it.each([
    { line: "reboot workers", change: {}, listed: all },
    { line: "sync workers", change: upgrade, listed: all },
    { line: "sync workers", change: sysctl, listed: ["check"] },
    { line: "upgrade-k8s v1.34.2 --accept-downtime", change: syncing({}, {}), listed: ["check"] },
    { line: "sync workers", change: syncing({}, {}), listed: [] },
    { line: "etcd snapshot", change: {}, listed: [] },
    { line: "reboot workers --allow no-hooks", change: {}, listed: ["check"] },
    { line: "reboot workers --allow failing-checks", change: {}, listed: hooks },
  ])("of $line lists $listed, and only those run (%#)", async ({ line, change, listed }) => {
    const { world, prepare, operate } = await clusterWithJobs(all, change);
    const { kubernetesJobs = [] } = await prepare(line);
    expect(kubernetesJobs).toEqual(
      listed.map((when) => ({ when, namespace: "default", name: when, images: [`${when}:v1`] })),
    );
    expect(world.log).toEqual([]);

    expect((await operate(line))?.progress.state).toBe("succeeded");
    expect(all.filter((when) => story(world).includes(when))).toEqual(listed);
    expect(world.jobs.size).toBe(0);
  });

  it("isn't executed if a manifest has changed since its approval", async () => {
    const { digest } = await (await clusterWithJobs(hooks)).prepare("reboot w1");
    const edited = await clusterWithJobs(hooks, {
      files: { "after.yaml": `${jobManifest("after")}          args: [x]\n` },
    });

    const result = await edited.operate("reboot w1", { approval: { digest: digest.value, parts: digest.parts } });
    expect(result?.progress.reason?.message).toBe("The plan differs from the approved one in the Kubernetes Jobs");
    expect(story(edited.world)).toBe("");
  });

  it("has the manifest of the settings' revision, and not that of the pull request", async () => {
    const settings = "clusters: { main: { config: { base: a }, nodes: { m1: }, jobs: [{ file: j, when: check }] } }";
    const trusted = memoryFiles({ ".github/talos-chatops.yaml": settings, j: "trusted" });
    const { clusters } = await readSettings(trusted, { nodesFrom: memoryFiles({ j: "proposed" }) });
    expect(clusters[0]?.jobs).toEqual([{ file: "j", when: "check", timeoutSeconds: 600, text: "trusted" }]);
  });

  it("is refused for a broken manifest, until the command does without that Job", async () => {
    const { prepare, operate } = await clusterWithJobs(hooks, { files: { "after.yaml": "\nkind: Pod\n" } });
    expect(errorsOf((await prepare("reboot w1")).findings)).toMatchObject([
      { code: "job_invalid", evidence: ["after.yaml:2"], hint: expect.stringContaining("--allow no-hooks") },
    ]);
    expect((await operate("reboot w1 --allow no-hooks"))?.progress.state).toBe("succeeded");
  });
});

describe("a check Job", () => {
  it("passes once after each change, also between the hooks", async () => {
    const { world, operate } = await clusterWithJobs(all);
    await operate("reboot workers");
    expect(story(world)).toBe("check before check w1 check w2 check after");
  });

  it("gets our labels, and ends by itself", async () => {
    const { world, operate } = await clusterWithJobs(["check"]);
    const process = world.process("laptop");
    const manifests = new Set();
    process.afterWrite = () => [...world.jobs.values()].map(({ manifest }) => manifests.add(manifest));
    await operate("reboot w1", { process });

    const labels = { "app.kubernetes.io/managed-by": "talos-chatops", "talos-chatops/when": "check" };
    const template = { metadata: { labels }, spec: { restartPolicy: "Never" } };
    const spec = { backoffLimit: 0, activeDeadlineSeconds: 660, ttlSecondsAfterFinished: 86_400, template };
    expect([...manifests][0]).toMatchObject({ metadata: { labels }, spec });
  });

  it("is tried again until it passes", async () => {
    const { world, operate } = await clusterWithJobs(["check"]);
    const results = [{}, fails];
    world.runsJob = () => results.shift() ?? {};
    expect((await operate("reboot workers"))?.progress.state).toBe("succeeded");
    expect(story(world)).toBe("check w1 check check w2 check");
  });

  it("pauses the operation with its log if it keeps failing, after a few tries", async () => {
    const { world, operate, continue: resume } = await clusterWithJobs(all);
    world.runsJob = (name) => (name === "check" && story(world).includes("w1") ? fails : {});

    expect((await operate("reboot workers"))?.progress).toMatchObject({
      state: "paused",
      reason: {
        message: expect.stringContaining("The check Job default/check fails (it has failed (exit code 1))"),
        log: "Log of the Job default/check:\nconnecting\nno monitor answers",
      },
    });
    expect(story(world)).toMatch(/^check before check w1( check){10,20} after$/);

    script(world, {});
    expect((await resume())?.progress.state).toBe("succeeded");
    expect(story(world)).toMatch(/after check before check w2 check after$/);
  });

  it("that can't start holds up even a change without a reboot, and says why", async () => {
    const { world, operate } = await clusterWithJobs(["check"], sysctl);
    script(world, { check: unpullable });
    const { state, reason } = (await operate("sync workers"))?.progress ?? {};
    expect([state, having(world, "max_map"), world.jobs.size]).toEqual(["paused", [], 0]);
    expect(reason?.message).toContain("has no result yet (ErrImagePull: not found)");
  });

  it("that has failed before doesn't hold up a change without a reboot", async () => {
    const { world, operate } = await clusterWithJobs(["check"], sysctl);
    script(world, { check: fails });
    expect((await operate("sync workers"))?.progress.state).toBe("succeeded");
  });

  it("stops a bad config at its first node, and lets the revert through", async () => {
    const { world, operate, options } = await clusterWithJobs(["check"], sysctl);
    world.runsJob = () => (having(world, "max_map").length > 0 ? fails : {});
    await operate("sync workers");
    await operate("sync workers");
    expect(having(world, "max_map")).toEqual(["w1"]);

    options.desired = versionedConfig();
    expect([(await operate("sync workers"))?.progress.state, having(world, "max_map")]).toEqual(["succeeded", []]);
  });

  it("doesn't count a pass that began before a node changed", async () => {
    const settings = "    checks: [{ apiVersion: v1, kind: Backup, expr: status.ok }]\n";
    const { world, operate } = await clusterWithJobs(["check"], { settings });
    // The second copy starts during the backup, and would pass after the first node is back.
    const results: JobScript[] = [{}, { ms: 8 * minute }];
    world.runsJob = () => results.shift() ?? fails;
    world.resources = () => [{ status: { ok: results.length === 0 } }];

    expect((await operate("reboot workers"))?.progress.state).toBe("paused");
    expect(story(world)).toMatch(/^check check w1( check)+$/);
  });
});

describe("the Job before", () => {
  it.each([
    { before: fails, state: "failed", text: "has failed (exit code 1)" },
    { before: { ms: 60 * minute }, state: "failed", text: "hasn't ended within 600 seconds" },
    { before: unpullable, state: "paused", text: "hasn't started within 600 seconds (ErrImagePull: not found)" },
    { before: { end: { kind: "gone" } } as const, state: "paused", text: "has no result (something else deleted" },
  ])("lets no node change if it $text", async ({ before, state, text }) => {
    const { world, operate, continue: resume } = await clusterWithJobs(hooks);
    script(world, { before });
    const { progress } = (await operate("reboot workers")) ?? {};
    expect([progress?.state, story(world)]).toEqual([state, "before after"]);
    expect(progress?.reason?.message).toContain(`The Job default/before before the operation ${text}`);

    script(world, {});
    expect((await resume())?.progress.state).toBe("succeeded");
    expect(story(world)).toBe("before after before w1 w2 after");
  });

  it("doesn't run while the operation waits for its first checks", async () => {
    const { world, operate } = await clusterWithJobs(all);
    script(world, { check: fails });
    await operate("reboot workers");
    expect(story(world)).toMatch(/^check( check)+$/);
  });

  it("doesn't use up the time of a slow check", async () => {
    const { world, operate } = await clusterWithJobs(all);
    script(world, { check: { ms: 6 * minute }, before: { ms: 6 * minute } });
    expect((await operate("reboot w1"))?.progress.state).toBe("succeeded");
  });

  it("runs once for all rounds of a sync", async () => {
    const { world, operate } = await clusterWithJobs(hooks, syncing({}, { talos: "v1.13.9", kubernetes: "v1.34.2" }));
    expect((await operate("sync --accept-downtime"))?.progress.state).toBe("succeeded");
    expect(story(world)).toMatch(/^before( [mw]\d)+ after$/);
  });

  it("doesn't hold up a repair while Kubernetes is down", async () => {
    const { world, operate } = await clusterWithJobs(all, syncing({}, { machine: needsReboot }));
    const machine = "  nodeLabels: { a: breaks-kube-apiserver }\n";
    world.at("m1").config = Buffer.from(versionedConfig({ machine }));
    world.follow(world.at("m1"));
    await world.time.elapse(minute);
    world.violations.length = 0;

    expect((await operate("sync --accept-downtime"))?.progress.state).toBe("succeeded");
    expect(story(world)).toMatch(/^m1( check)+ before check w1 check w2 check after$/);
  });
});

describe("the Job after", () => {
  it("runs after a failure, which stays the reason", async () => {
    const { world, operate } = await clusterWithJobs(hooks, { faults: { w1: "never-returns" } });
    script(world, { after: fails });
    expect((await operate("reboot workers"))?.progress.reason).toMatchObject({
      code: "node_timeout",
      message: expect.stringContaining("The Job default/after after the operation has failed"),
      log: expect.stringContaining("no monitor answers"),
    });
    expect(story(world)).toBe("before w1 after");
  });

  it("runs after a stop", async () => {
    const { world, operate } = await clusterWithJobs(hooks);
    const stop = new AbortController();
    const result = await operate("reboot workers", { stop: stop.signal, ...atStep("w1", "drain", () => stop.abort()) });
    expect([result?.progress.state, story(world)]).toEqual(["cancelled", "before w1 after"]);
  });

  it("is named if the process has to end at once, and continue runs it", async () => {
    const { world, operate, continue: resume } = await clusterWithJobs(hooks);
    const end = new AbortController();
    const result = await operate("reboot w1", { signal: end.signal, ...atStep("w1", "verify", () => end.abort()) });
    expect(result?.progress.reason?.message).toContain("The Job default/after after the operation hasn't run yet");

    await resume();
    expect(story(world)).toBe("before w1 after");
  });

  it.each([
    { line: "reboot w1", change: {} },
    { line: "sync workers", change: upgrade },
    { line: "upgrade workers", change: upgrade },
    { line: "shutdown w1 --confirm w1", change: {} },
    { line: "reset w1 --confirm w1", change: {} },
  ])("fails $line if it fails, and continue repeats nothing else", async ({ line, change }) => {
    const { world, operate, continue: resume } = await clusterWithJobs(hooks, change);
    script(world, { after: fails });
    expect((await operate(line))?.progress).toMatchObject({ state: "failed", reason: { code: "job_failed" } });

    script(world, {});
    world.log.length = 0;
    expect((await resume())?.progress.reason).toBeUndefined();
    expect([story(world), world.record]).toEqual(["after", undefined]);
  });

  it("makes the cluster unhealthy for as long as it is due", async () => {
    const scene = await clusterWithJobs(hooks);
    script(scene.world, { after: fails });
    await scene.operate("reboot w1");
    expect(await inspect(scene)).toMatchObject({ healthy: false, findings: [{ code: "job_due" }] });

    script(scene.world, {});
    await scene.continue();
    expect(await inspect(scene)).toMatchObject({ healthy: true, findings: [] });
  });

  it("turns a pause into a failure if it fails", async () => {
    const { world, operate } = await clusterWithJobs(hooks, { faults: { w1: "drain-stuck" } });
    script(world, { after: fails });
    expect((await operate("reboot w1"))?.progress).toMatchObject({ state: "failed", reason: { code: "job_failed" } });
  });

  it("is run by the next operation, even if a revert has left nothing else to do", async () => {
    const options = syncing({}, { machine: `${needsReboot}  nodeLabels: { a: breaks-kubelet }\n` });
    const { world, prepare, operate } = await clusterWithJobs(hooks, options);
    script(world, { after: fails });
    expect((await operate("sync w1"))?.progress.reason?.code).toBe("canary_failed");

    script(world, {});
    world.log.length = 0;
    expect(hasWork(await prepare("upgrade w1"))).toBe(true);
    await operate("upgrade w1");
    expect([story(world), world.record]).toEqual(["after", undefined]);
  });

  it("doesn't run under an approval from before it became due", async () => {
    const { world, prepare, operate } = await clusterWithJobs(hooks, sysctl);
    const { digest } = await prepare("apply w2");
    script(world, { after: fails });
    await operate("reboot w1");

    const result = await operate("apply w2", { approval: { digest: digest.value, parts: digest.parts } });
    expect(result?.progress.reason?.message).toMatch(/differs .* in the pending Jobs of an earlier operation$/);
    expect(story(world)).toBe("before w1 after");
  });

  it.each(["bootstrap", "reset-cluster"])(
    "that is due gets a warning in the plan of %s, which drops it",
    async (line) => {
      const { world, prepare, operate } = await clusterWithJobs(hooks);
      const warnings = async () => (await prepare(line)).findings.filter(({ code }) => code === "job_skipped");
      expect(await warnings()).toEqual([]);

      script(world, { after: fails });
      await operate("reboot w1");
      expect(await warnings()).toMatchObject([{ severity: "warning" }]);
    },
  );

  it.each([
    { namespace: "games", name: "before-0123abcd" },
    { namespace: "default", name: "backup-0123abcd" },
  ])("leaves $namespace/$name alone, whatever its labels and the journal say", async (other) => {
    const { world, operate, continue: resume } = await clusterWithJobs(hooks);
    script(world, { after: fails });
    await operate("reboot w1");

    const metadata = { ...other, labels: { "talos-chatops/when": "before" } };
    const manifest = { apiVersion: "batch/v1", kind: "Job", metadata };
    world.jobs.set(other.name, { manifest, endsAt: Number.POSITIVE_INFINITY });
    world.record = world.record && { ...world.record, carryover: { ...world.record.carryover, runningHook: other } };
    script(world, {});

    expect((await resume())?.progress.state).toBe("succeeded");
    expect(world.jobs.get(other.name)).toEqual({ manifest, endsAt: Number.POSITIVE_INFINITY });
  });

  it("doesn't start while the pod of the Job before still runs", async () => {
    const { world, operate } = await clusterWithJobs(hooks);
    script(world, { before: { ms: 60 * minute, stopMs: 60 * minute } });
    const result = await operate("reboot w1");
    expect(result?.progress.reason?.message).toMatch(/can't start \(the pod of the earlier Job \S+ doesn't stop/);
    expect([story(world), world.record?.carryover.afterJobsDue]).toEqual(["before", true]);
  });
});
