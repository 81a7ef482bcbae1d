/** What a pull request's plan says about a damaged cluster. */

import { describe, expect, it } from "vitest";
import { describePlan } from "../../src/action/plan-phase/describe-plan.ts";
import { forecastSync } from "../../src/action/plan-phase/forecast-sync.ts";
import { presentDiff } from "../../src/action/plan-phase/present-diff.ts";
import { errorsOf } from "../../src/health/gate.ts";
import type { ImageRegistry } from "../../src/health/probes.ts";
import { planChanges } from "../../src/plan/plan-changes.ts";
import { inComment } from "../../src/report/complete-hint.ts";
import { completeFindings } from "../../src/report/operation/operation-plan.ts";
import { isBlocking } from "../../src/report/render-findings.ts";
import { escapeMarkdown, hintText } from "../../src/report/text/escape-markdown.ts";
import { UserError } from "../../src/shared/errors.ts";
import { memoryFiles } from "../support/memory-files.ts";
import { inMemory, memoryPorts, startRequestScene } from "../support/request-scene.ts";
import { copyCommand } from "../support/shown-commands.ts";
import { starting } from "../support/world/app-scheduler.ts";
import { clusterToUpdate } from "../support/world/cluster-to-repair.ts";
import { sysctl, upgrade } from "../support/world/lacking.ts";
import { mergeScene, oneNode } from "../support/world/merge-scene.ts";
import { needsNoReboot, versionedConfig } from "../support/world/sync-configs.ts";
import { withMaintenance } from "../support/world/with-maintenance.ts";

type Scene = Awaited<ReturnType<typeof clusterToUpdate>>;

interface State {
  readonly parts?: Readonly<Record<string, string>>;
  readonly settings?: string;
  readonly prepare?: (scene: Scene) => unknown;
  readonly registry?: Partial<ImageRegistry>;
}

const degradeStorage = ({ longhorn }: Scene) => Object.assign(longhorn, { numberOfReplicas: 4 });
const changeSysctl = ({ repository }: Scene) => Object.assign(repository, { desired: sysctl.desired });
const closedWindow = '    windows: [{ days: [sun], from: "03:00", to: "03:01", timezone: UTC }]\n';

/** The release breaks the first node, and the pull request reverts it. */
async function revertRelease(scene: Scene, command = "sync") {
  scene.world.defects = ({ runs }) => (runs.version === "v1.13.9" ? [{ part: "kube-scheduler" }] : []);
  await scene.operate(command);
  scene.repository.desired = upgrade.config;
}

const withoutRollback = "    operations: { autoRevert: false }\n";
const states = {
  "an unhealthy node": { parts: { m2: "kube-scheduler" } },
  "a dead kubelet": { parts: { m3: "kubelet" } },
  "an etcd member down": { parts: { m3: "etcd" } },
  "an etcd member down, and a sysctl": { parts: { m3: "etcd" }, prepare: changeSysctl },
  "two unhealthy nodes": { parts: { m2: "kubelet", m3: "kubelet" } },
  "an unreachable node": { prepare: (scene) => [degradeStorage(scene), scene.world.unreachable.add("m3")] },
  "a cordoned node": { prepare: ({ world }) => Object.assign(world.at("m3"), { cordon: "other" }) },
  "degraded storage": { prepare: degradeStorage },
  "degraded storage, and a sysctl": { prepare: (scene) => [degradeStorage(scene), changeSysctl(scene)] },
  "degraded storage, and an unhealthy node": { parts: { m2: "kube-scheduler" }, prepare: degradeStorage },
  "a paused sync": {
    prepare: async (scene) => [degradeStorage(scene), await scene.operate("sync")],
  },
  "a revert": { settings: withoutRollback, prepare: revertRelease },
  "a revert in a closed window": {
    settings: withoutRollback + closedWindow,
    prepare: (scene) => revertRelease(scene, "sync --now"),
  },
} satisfies Record<string, State>;

/** Returns the cluster, and the comment on the pull request with its repository's change. */
async function openPull({ parts = {}, settings = "", prepare, registry }: State, onMerge: string) {
  const scene = await clusterToUpdate(parts, `${settings}    onMerge: ${onMerge}\n`);
  await prepare?.(scene);

  const { world } = scene;
  const { cluster, files } = scene.request("sync");
  const github = await startRequestScene();
  const job = github.run();
  const { signal } = job.repository;
  const defaultBranch = memoryFiles({ "talos/base.yaml": versionedConfig({}) });
  const request = { cluster, files, defaultBranch, selectors: ["all"], command: "diff all" };
  const result = await planChanges(
    request,
    { openAccess: async () => withMaintenance(memoryPorts(world).access) },
    { signal },
  );
  // The short configs of this world aren't valid for Talos, which would end the forecast early.
  const nodes = result.safe.nodes.map((node) => ({ ...node, notes: node.notes.filter((note) => !isBlocking(note)) }));
  const diff = { ...result, safe: { ...result.safe, nodes } };

  const target = { sha: github.sha, settingsSha: github.sha, trusted: true, readBase: async () => undefined };
  const selection = { ...request, target, clusters: [cluster] };
  const repository = { ...job.repository, filesAt: () => files };
  const { connector, access } = inMemory(job.connector, world);
  Object.assign(access.registry, registry);
  const forecast = await forecastSync(diff, selection, { ...job, connector, repository });
  const { check, comment } = presentDiff({ ...diff, review: { forecast } }, job.inputs, job.publisher);
  return { ...scene, check, comment: comment.join("") };
}

describe("the check of a blocked sync", () => {
  const desire = (desired: string) => (scene: Scene) => Object.assign(scene.repository, { desired });

  it.each<[string, State]>([
    ["Invalid config", { prepare: desire(`${upgrade.desired}  etcd: { extraArgs: { data-dir: /a } }\n`) }],
    ["v1.13.9", { registry: { hasImage: async () => false } }],
  ])("fails if only a commit can fix it: %s", async (reason, state) => {
    const { check } = await openPull(state, "plan");
    expect(check).toMatchObject({ conclusion: "failure", summary: expect.stringMatching(`blocked:.*${reason}`) });
  });

  it("doesn't fail for the state of the cluster, which the pull request may repair", async () => {
    const { check, comment } = await openPull({ parts: { m2: "etcd", m3: "etcd" } }, "plan");
    expect([comment.includes("Blocked"), check.conclusion]).toEqual([true, "success"]);
  });
});

const withoutIds = (text: string) => text.replaceAll(/@plan-\w+/g, "@plan");

describe.each(["plan", "ask", "sync"])("with `onMerge: %s`", (onMerge) => {
  it.each(Object.entries(states))("every warning of the dry run reaches the comment: %s", async (_, state) => {
    const { comment, prepare } = await openPull(state, onMerge);
    expect(comment).not.toContain("<command>");
    const findings = completeFindings(await prepare("sync --dry-run"), { command: "sync" }, inComment);
    const warnings = findings.filter(({ severity }) => severity === "warning");
    expect(warnings).not.toEqual([]);

    for (const { code, message, hint = "", node } of warnings) {
      // The diff has its own note about a downgrade.
      if (code === "version_path" && comment.includes(message.replace(`${node}: `, ""))) continue;

      const isMerged = new RegExp(`\`${code}\`\n>\n> Also affects .*\`${node}\``).test(comment);
      if (!isMerged) expect(comment).toContain(escapeMarkdown(message));
      expect(withoutIds(comment)).toContain(withoutIds(hintText(hint)));
    }
  });

  it("a routine update has no warning", async () => {
    const { comment } = await openPull({}, onMerge);
    expect(comment).not.toMatch(/WARNING|⏳|@plan/);
  });

  it("the offered repair needs no consent, and offers one only for the nodes that the storage holds", async () => {
    const { comment } = await openPull(states["an unhealthy node"], onMerge);
    expect([copyCommand(comment, "sync"), comment.includes("--allow")]).toEqual(["/talos sync", false]);

    const prepare = ({ longhorn }: Scene) => Object.assign(longhorn, { replicaNodes: ["m2"] });
    const held = await openPull({ ...states["an unhealthy node"], prepare }, onMerge);
    expect(held.comment).toMatch(/can't spare m2.*risk of losing data, run `[^`]+--allow last-copy/s);
    expect(copyCommand(held.comment, "sync")).toBe("/talos sync");
  });

  it("a flag that only a warning offers isn't part of the command", async () => {
    const { comment, prepare } = await openPull(states["an etcd member down, and a sysctl"], onMerge);
    const offered = copyCommand(comment, "sync");
    expect([offered, errorsOf((await prepare(offered)).findings)]).toEqual(["/talos sync", []]);
    expect(comment.includes("Merging starts a sync")).toBe(onMerge === "sync");
  });

  it("a flag that the command needs comes with its risk", async () => {
    const downgrade = upgrade.config?.replaceAll("v1.13.8", "v1.13.7");
    const { comment } = await openPull({ prepare: (scene) => (scene.repository.desired = downgrade) }, onMerge);
    expect(comment).toMatch(/Merging won't change.*sync --allow downgrade @plan.*accepts this risk: Talos/s);
  });
});

it("the comment starts with the advice for a node with a new disk, and has it once", async () => {
  const prepare = ({ world }: Scene) => {
    world.swapMachine(world.at("m3"));
    return world.time.elapse(60_000);
  };
  const { comment } = await openPull({ prepare }, "sync");
  expect(comment.split("\n\n")[1]).toMatch(/replace m3 --confirm m3.*Merge any changes/);
  expect(comment.match(/`(\/talos )?(join|replace)\b/g)).toHaveLength(1);
});

describe("the comment says what an automatic sync waits for", () => {
  const forecastOf = async (state: State) => (await openPull(state, "sync")).comment.split("\n\n")[1];

  it.each(["an unhealthy node", "degraded storage"] as const)("all nodes wait for %s", async (name) => {
    expect(await forecastOf(states[name])).toContain("The sync would have to wait");
  });

  it.each(["a revert in a closed window", "degraded storage, and a sysctl"] as const)(
    "no node waits: %s",
    async (name) => {
      expect(await forecastOf(states[name])).not.toContain("wait");
    },
  );

  it("the nodes before a blocked drain don't wait", async () => {
    const prepare = ({ world }: Scene) =>
      ["m2", "m3"].map((name) => Object.assign(world.at(name), { cordon: "other" }));
    expect(await forecastOf({ prepare })).toContain("changes `m2`, `m3` first, but `m1` would have to wait");
  });

  it("a config change goes ahead of a Kubernetes upgrade that waits", async () => {
    const desired = versionedConfig({ machine: needsNoReboot, kubernetes: "v1.34.4" });
    const prepare = (scene: Scene) => [degradeStorage(scene), Object.assign(scene.repository, { desired })];
    expect(await forecastOf({ prepare })).toContain("first, but its later steps would have to wait");
  });

  it("no node changes before a Kubernetes upgrade that waits", async () => {
    const desired = versionedConfig({ kubernetes: "v1.34.4" });
    const prepare = ({ repository }: Scene) => Object.assign(repository, { desired });
    expect(await forecastOf({ prepare, settings: closedWindow })).toContain("The sync would have to wait");
  });

  it("the healthy nodes wait for a repair without a reboot", async () => {
    const forecast = await forecastOf(states["an etcd member down, and a sysctl"]);
    expect(forecast).toContain("changes `m3` first, but `m2`, `m1` would have to wait");
  });

  it("a blocked sync doesn't claim to wait", async () => {
    const settings = "    approvals: { change: none }\n";
    const { comment } = await openPull({ ...states["an unreachable node"], settings }, "sync");
    expect(comment).toMatch(/Merging starts.*Blocked.*etcd_quorum/s);
    expect(comment).not.toContain("waits until this is resolved");
  });

  it("a registry's outage blocks the sync", async () => {
    const hasImage = () => Promise.reject(new UserError("503", { code: "factory_failed", isOutage: true }));
    expect(await forecastOf({ registry: { hasImage } })).toMatch(/Blocked.*registry is unavailable/);
  });

  it("the sync that an environment's reviewers approve waits for an unhealthy node", async () => {
    const { comment } = await openPull({ ...states["an unhealthy node"], settings: "    environment: prod\n" }, "ask");
    expect(comment).toMatch(/requests approval.*would have to wait.*only applies to the command.*This is a repair/s);
  });

  it("a config change doesn't wait for the apps that an earlier sync is missing", async () => {
    const prepare = async (scene: Scene) => {
      const { world } = scene;
      world.apps.addToEachNode("web");
      world.apps.stateOf = ({ name }) => (name === "web-m1" ? starting : undefined);
      await scene.operate("sync");
      scene.repository.desired = versionedConfig({ machine: needsNoReboot, talos: "v1.13.9" });
    };
    expect(await forecastOf({ prepare })).toContain("first, but its later steps would have to wait");
  });

  it("only the first node of a revert starts despite the storage", async () => {
    const prepare = async ({ world, longhorn, operate, repository }: Scene) => {
      const faulted = { state: "detached", robustness: "faulted" };
      Object.defineProperty(longhorn, "status", { get: () => (world.reboots.includes("m3") ? faulted : {}) });
      await operate("sync");
      repository.desired = upgrade.config;
    };
    const { comment, operate, world } = await openPull({ prepare }, "sync");
    await operate("sync");

    expect(comment).toMatch(/update `m3`, then `m2`.*changes `m3` first, but `m2` would have to wait/);
    expect(world.reboots.slice(2)).toEqual(["m3"]);
  });
});

it("a drain's loss is listed before the warnings that only apply to the command", async () => {
  const prepare = ({ world }: Scene) => world.at("m3").pods.map((pod) => Object.assign(pod, { owner: undefined }));
  const { comment } = await openPull({ ...states["an unhealthy node"], prepare }, "sync");
  expect(comment).toMatch(/The drain of m3.*The next warning only applies to the command/s);
});

it("the command that overwrites a manual change has the plan's ID", async () => {
  const scene = await mergeScene(oneNode);
  scene.drift("m1");
  const plan = await scene.plan("sync");
  expect(describePlan(plan, { command: "sync" }).command).toBe(`sync @plan-${plan.id}`);
});

it("a manual change is named while automatic sync is suspended, because the offered command overwrites it", async () => {
  const prepare = async ({ world, operate, repository }: Scene) => {
    // The token is the key of the record.
    for (const one of world.nodes) one.config = Buffer.from(versionedConfig({ machine: "  token: abc.def\n" }));
    repository.desired = versionedConfig({ machine: `  token: abc.def\n${needsNoReboot}` });
    await operate("sync");
    world.at("m2").config = Buffer.from(String(world.at("m2").config).replace(/count: \S+/, 'count: "999"'));
    await memoryPorts(world).write.lock.requestAbort("bob", { signal: new AbortController().signal });
  };
  expect((await openPull({ prepare }, "sync")).comment).toMatch(/suspended.*sync @plan-.*changed_by_hand/s);
});

it("a blocked sync shows the way out, and offers no flag that would be refused", async () => {
  const { comment } = await openPull(states["an unreachable node"], "plan");
  expect(comment).toMatch(/CAUTION.*etcd_quorum.*Bring the other members back/s);
  expect(comment).not.toContain("--allow");
});

it("a warning about many nodes is shown once, without evidence", async () => {
  const { comment } = await openPull(
    { parts: { m1: "kube-scheduler", m2: "kube-scheduler", m3: "kube-scheduler" } },
    "plan",
  );
  expect(comment.match(/node_not_ready/g)).toHaveLength(1);
  expect(comment).not.toContain("kube-scheduler");
});

it("a check's advice doesn't confirm a pull request's guess at a secret", async () => {
  const secret = "hunter2-prod-pass";
  const prepare = ({ world, longhorn, repository }: Scene) => {
    for (const one of world.nodes) one.config = Buffer.from(versionedConfig({ machine: `  token: ${secret}\n` }));
    repository.desired = versionedConfig({ machine: `  nodeLabels: { guess: ${secret} }\n`, talos: "v1.13.9" });
    longhorn.unready.disks.set("m1", "DiskFilesystemChanged");
    const { resources } = world;
    world.resources = (query) => JSON.parse(JSON.stringify(resources(query)).replaceAll("longhorn-system", secret));
  };
  expect((await openPull({ prepare }, "plan")).comment).toContain("kubectl -n <secret> describe");
});
