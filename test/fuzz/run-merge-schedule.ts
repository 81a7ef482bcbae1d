/** Random merges, pushes, kills and window edges. The invariants are the rules in docs/guides/sync.md, and a true dashboard. */

import * as fc from "fast-check";
import { readBranchState } from "../../src/action/command/read-sync-state.ts";
import { hasConfigs } from "../../src/desired/cluster/require-configs.ts";
import { cancelOpenPush } from "../../src/operations/on-merge/on-merge.ts";
import { transitionStatus } from "../../src/operations/state/operation-status.ts";
import { sample } from "../support/sample.ts";
import { type MergeScene, mergeScene, type Shown, type Values } from "../support/world/merge-scene.ts";
import type { SceneOptions } from "../support/world/operate-scene.ts";
import { readDashboard } from "../support/world/read-dashboard.ts";
import { firstVersions } from "../support/world/sync-configs.ts";
import type { Process, WorldNode } from "../support/world/world.ts";

const change = fc.constantFrom<Values>(
  { talos: "v1.13.9" },
  { talos: "v1.13.10" },
  { talos: "v1.13.8" },
  { kubernetes: "v1.34.2" },
  { sysctl: 2 },
  { sysctl: 3 },
  {},
);
/** `open` leaves the pull request for a later event to merge. */
export const basicEvents = {
  kinds: ["merge", "merge", "merge", "merge", "open", "push", "schedule", "drift"],
  flaws: [...Array.from({ length: 7 }, () => "none"), "no permission", "no plan", "edited"],
};
const allEvents = {
  kinds: [
    ...basicEvents.kinds,
    "merge",
    "merge",
    "merge",
    "force push",
    "abort",
    "abort on GitHub",
    "checks expire",
    "weeks pass",
  ],
  flaws: [...basicEvents.flaws, "none", "none", "none", "no reviewer", "none"],
};

/** Without a reviewer, it doesn't matter who pushes. */
const soloEvents = {
  kinds: [
    ...allEvents.kinds,
    "push",
    "push",
    "push",
    "push",
    "force push",
    "force push",
    "bad release",
    "trial",
    "good trial",
  ],
  flaws: [...basicEvents.flaws.filter((flaw) => flaw === "none"), "no permission"],
};

function schedules({ kinds, flaws }: typeof allEvents) {
  const event = fc.record({
    afterSeconds: fc.oneof(fc.nat(90), fc.nat(400), fc.nat(3600)),
    kind: fc.constantFrom(...kinds),
    change,
    flaw: fc.constantFrom(...flaws),
    runs: fc.constantFrom(0, 1, 1, 1, 1, 2),
    kill: fc.option(fc.record({ at: fc.oneof(fc.nat(5), fc.nat(60)), after: fc.boolean() }), { freq: 2 }),
  });
  return fc.record({
    /** Each hour has one window. The world starts at minute 40. */
    window: fc.record({ from: fc.integer({ min: 36, max: 44 }), minutes: fc.constantFrom(2, 4, 15) }),
    events: fc.array(event, { minLength: 2, maxLength: 6 }),
  });
}

type Schedule = ReturnType<typeof schedules> extends fc.Arbitrary<infer Value> ? Value : never;

/** What the test knows without asking the code under test. */
interface Model {
  readonly scene: MergeScene;
  readonly window: Schedule["window"];
  /** For each approved config, the values that its merge has set itself. It is removed when that approval ends. */
  readonly approved: Map<string, readonly string[]>;
  /** The config of the default branch when a pull request that stayed open got its plan. */
  readonly bases: Map<Shown, string>;
  /** By config, the nodes that got it while the default branch had another. Only the node that had started may. */
  readonly lateNodes: Map<string, ReadonlySet<string>>;
  readonly cordoned: Set<string>;
  readonly running: Set<Process>;
  readonly failures: string[];
  /** The values that have failed, until the default branch has dropped them. */
  readonly stopped: Set<string>;
  /** An abort has left something behind, and Git has differed from the nodes ever since. */
  isSuspended?: boolean;
  /** A node runs an open pull request. */
  hasTrial?: boolean;
  /** No run has handled a push since the last abort. */
  hasAbortSincePush?: boolean;
  hasDrifted?: boolean;
  hasLostChecks?: boolean;
  /** By an abort or an expiry. What a killed run has left then waits for a person. */
  wasStopped?: boolean;
  /** Only approved pushes and merges have happened since the cluster matched the default branch. This is the latest. */
  mustSucceed?: Shown;
}

const badRelease = "v1.13.11";
const hourMs = 3_600_000;

/** Runs the same events for a repository that has only versions. A change of a config is then an unrelated one. */
export const runVersionsMergeSchedule = (seed: number) =>
  runMergeSchedule(seed, allEvents, { versions: firstVersions });

/** Runs the events of an owner who needs no reviewer. */
export const runSoloSchedule = (seed: number) =>
  runMergeSchedule(seed, soloEvents, { settings: "    approvals: { change: none }\n" });

export async function runMergeSchedule(seed: number, events = allEvents, options: SceneOptions = {}) {
  const sampled = sample(schedules(events), seed);
  const model = await createModel(sampled, options);
  const { world, pulls, pushes } = model.scene;
  for (const event of sampled.events) {
    const next = options.versions && event.change.sysctl ? { ...event, change: {} } : event;
    await world.time.elapse(next.afterSeconds * 1000);
    world.log.push(`${new Date(world.time.now()).toISOString()} ${JSON.stringify(next)}`);
    await applyEvent(next, model);
    for (let run = 0; run < next.runs; run++) startRun(model, run === 0 ? next.kill : null);
  }
  const early = await readAfterRun(model);
  await runUntilQuiet(model);
  model.failures.push(...checkDashboards(early, await readDashboard(model.scene), model));
  const [problem] = [...model.failures, ...world.violations.map(({ rule }) => rule), ...checkEnd(model)];
  const log = [
    ...world.log,
    ...[...pulls, ...pushes].map(({ merge, outcome, notice }) => `${merge?.id} ${outcome} ${JSON.stringify(notice)}`),
  ];
  return { failure: problem && `Seed ${seed}: ${problem}`, log };
}

async function createModel({ window }: Schedule, options: SceneOptions): Promise<Model> {
  const scene = await mergeScene(options);
  const windows = Array.from({ length: 24 }, (_, hour) => {
    const time = (minute: number) => `${String(hour).padStart(2, "0")}:${minute}`;
    return { from: time(window.from), to: time(window.from + window.minutes), timezone: "UTC" };
  });
  scene.cluster = { ...scene.cluster, windows };
  scene.permitted.add("dave");
  scene.world.work.lacks = ({ runs }, skill) => skill === "agent" && runs.version === badRelease;
  return {
    scene,
    window,
    approved: new Map(),
    bases: new Map(),
    lateNodes: new Map(),
    cordoned: new Set(),
    running: new Set(),
    failures: [],
    stopped: new Set(),
  };
}

async function applyEvent(next: Schedule["events"][number], model: Model): Promise<void> {
  const { kind, change } = next;
  const { scene } = model;
  if (kind === "merge") return mergeNext(next, model);
  if (kind === "open") return void model.bases.set(await scene.open(change), scene.configAt(scene.head));
  if (kind === "push" || kind === "force push") return pushNext(next, model);
  if (kind === "bad release") return pushNext({ ...next, kind: "push", change: { talos: badRelease } }, model);
  if (kind === "schedule" || !isIdle(model)) return;
  return interfere(kind, model);
}

/** Applies an event that is no push, while nothing runs. */
async function interfere(kind: string, model: Model): Promise<void> {
  const { scene } = model;
  if (kind === "weeks pass" && isSolo(scene)) return scene.world.time.elapse(15 * 24 * hourMs);

  model.mustSucceed = undefined;
  if (kind === "checks expire") {
    model.hasLostChecks = true;
    return scene.expireChecks();
  }
  if (kind === "drift") {
    if (scene.world.record !== undefined) return;
    model.hasDrifted = true;
    return scene.drift("w1");
  }

  model.wasStopped = true;
  if (kind === "trial") {
    if ((await scene.command("upgrade w1", { talos: badRelease })) === "failed") model.stopped.add(badRelease);
    return;
  }

  if (kind === "good trial") {
    if (!isInOrder(model)) return;

    // Only a run can see that the nodes match Git. If the trial comes first, an earlier abort stays in effect.
    const isStillAborted = model.hasAbortSincePush && (await isAbortRecorded(scene));
    model.hasTrial = (await scene.comment("apply w1", { sysctl: 4 })) === "succeeded";
    model.isSuspended ||= model.hasTrial && isStillAborted;
    return;
  }

  model.approved.clear();
  if (kind !== "weeks pass") {
    model.isSuspended = findBehind(scene.configAt(scene.head), scene).length > 0;
    model.hasAbortSincePush = true;
    await scene.abort();
    // The command also gives up a journal that no process is running.
    scene.world.record &&= transitionStatus(scene.world.record, { kind: "discard", by: "bob" });
  }
  if (kind === "abort on GitHub") await cancelOpenPush("bob", scene.contextOf(scene.process()));
  await scene.world.time.elapse(kind === "weeks pass" ? 15 * 24 * hourMs : 1000);
}

async function isAbortRecorded(scene: MergeScene): Promise<boolean> {
  const { isAborted = false } = await readBranchState(scene.contextOf(scene.process()), scene.world.time.now());
  return isAborted;
}

function pushNext({ kind, change, flaw }: Schedule["events"][number], model: Model): void {
  const { scene } = model;
  if (kind === "push" && Object.keys(change).length === 0) return void scene.push({});

  const before = scene.configAt(scene.head);
  const isOrdinary = isInOrder(model);
  const login = flaw === "no permission" ? "mallory" : "alice";
  const push = kind === "push" ? scene.push(change, login) : scene.forcePush(change, login);

  model.mustSucceed = undefined;
  noteCommit(before, model);
  if (isSolo(scene) && isOrdinary) model.mustSucceed = push;
}

const isSolo = ({ cluster }: MergeScene) => cluster.approvals.change === "none";

/** Checks that the nodes match the default branch, or have only approved changes to come. */
function isInOrder(model: Model): boolean {
  const { scene, mustSucceed } = model;
  const isSynced = scene.world.record === undefined && findBehind(scene.configAt(scene.head), scene).length === 0;
  return (isIdle(model) && isSynced) || (isSolo(scene) && mustSucceed !== undefined);
}

function noteCommit(before: string, model: Model): void {
  const { scene, stopped } = model;
  if ([before, scene.configAt(scene.head)].some((config) => findBehind(config, scene).length === 0))
    model.isSuspended = false;

  const wanted = valuesOf(scene.configAt(scene.head));
  for (const value of valuesOf(before)) if (!wanted.includes(value)) stopped.delete(value);
}

async function mergeNext({ change, flaw }: Schedule["events"][number], model: Model): Promise<void> {
  const { scene } = model;
  const before = scene.configAt(scene.head);
  const isOrdinary = isInOrder(model);
  const earlier = scene.pulls.find(({ merge }) => merge === undefined);
  const pull = earlier ?? (await scene.open(change));
  const isComplete = pull.plans.length > 0;
  if (flaw === "no plan") pull.plans = [];
  if (flaw === "edited") pull.plans = pull.plans.map((text) => text.replace(/receipt \d/, "receipt 0"));
  scene.merge(pull, { "no permission": "mallory", "no reviewer": "dave" }[flaw] ?? "alice");

  model.mustSucceed = undefined;
  noteCommit(before, model);
  if (flaw !== "none" && !isSolo(scene)) return;

  const own = valuesOf(pull.config).filter((value) => !valuesOf(model.bases.get(pull) ?? before).includes(value));
  model.approved.set(pull.config, [...(model.approved.get(pull.config) ?? []), ...own]);
  // A plan that is made while a node reboots is incomplete.
  if (isOrdinary && (isSolo(scene) || (!earlier && isComplete))) model.mustSucceed = pull;
}

const isIdle = ({ running }: Model) => [...running].every(({ dead }) => dead);

function valuesOf(config: string | Uint8Array): readonly string[] {
  return (
    Buffer.from(config)
      .toString()
      .match(/v1\.\d+\.\d+|(?<=count: \D?)\d+/g) ?? []
  );
}

/** Without configs in Git, a node's install image stays as it is, and a manual change is no difference. */
function valuesOn({ config, runs }: WorldNode, { cluster }: MergeScene): readonly string[] {
  if (hasConfigs(cluster)) return valuesOf(config);
  return valuesOf(String(config).replace(firstVersions.talos, runs.version).replace("999", "1"));
}

function findBehind(desired: string, scene: MergeScene) {
  return scene.world.nodes.filter((one) => {
    // Without configs in Git, a worker keeps the images of the control plane, which it doesn't run.
    const keepsImages = one.node.role === "worker" && !hasConfigs(scene.cluster);
    const wanted = valuesOf(keepsImages ? desired.replace(/^cluster:.*/ms, "") : desired);
    const live = valuesOn(one, scene).slice(0, keepsImages ? wanted.length : undefined);
    // A Kubernetes upgrade only updates kube-proxy's pods after every node has its new config.
    const hasProxy = desired.includes(`image: ${scene.world.proxy.imageOn(one)}\n`);
    return live.join() !== wanted.join() || !desired.includes(`:${one.runs.version}\n`) || !hasProxy;
  });
}

const hasDrift = ({ world }: MergeScene) => Buffer.from(world.at("w1").config).includes("999");

function startRun(model: Model, kill: Schedule["events"][number]["kill"]): void {
  const { scene, running, failures } = model;
  const process = scene.process(kill ?? undefined);
  let images = imagesOf(scene);
  process.afterWrite = (what) => {
    const [, verb = "", node] = /^(apply-\S+|cordon|uncordon|install|reboot) (\S+)$/.exec(what) ?? [];
    const before = images;
    images = imagesOf(scene);
    if (node) failures.push(...checkWrite(verb, node, before !== images, model).map((text) => `${what} ${text}`));
  };
  const findLatest = () => [...scene.pulls, ...scene.pushes].find(({ merge }) => merge?.sha === scene.head);
  const wasHandled = findLatest()?.outcome !== undefined;
  running.add(process);
  scene.start(process).then(
    () => {
      running.delete(process);
      const latest = findLatest();
      if (!wasHandled && latest?.outcome === "succeeded") model.hasAbortSincePush = false;
      if (latest?.outcome === "failed") model.stopped.add(badRelease);
    },
    (error) => failures.push(String(error)),
  );
}

const imagesOf = ({ world }: MergeScene) =>
  world.nodes.map(({ components }) => [...components.values()].map(({ image }) => image)).join();

function checkWrite(verb: string, node: string, changesKubernetes: boolean, model: Model): readonly string[] {
  const { scene, cordoned, lateNodes, window } = model;
  const { record, time } = scene.world;
  const config = scene.configAt(record?.revision ?? "");
  if (config === scene.configAt(scene.head)) lateNodes.clear();
  else lateNodes.set(config, new Set(lateNodes.get(config)).add(node));
  // A node that was cordoned in the window is finished, and so is its rollback.
  if (scene.world.at(node).runs.version === badRelease) cordoned.add(node);
  const disrupts = changesKubernetes || ((verb === "cordon" || verb === "reboot") && !cordoned.has(node));
  if (verb === "cordon") cordoned.add(node);
  if (verb === "uncordon") cordoned.delete(node);
  const minute = (time.now() % hourMs) / 60_000;
  const isOpen = minute >= window.from && minute < window.from + window.minutes;
  return [
    ...checkRules(verb, scene.world.at(node), config, model),
    ...((lateNodes.get(config)?.size ?? 0) > 1 ? ["after a newer commit"] : []),
    ...(disrupts && !isOpen ? [`outside the window, at minute ${minute.toFixed(1)}`] : []),
  ];
}

/** Rule 1 is about what has to happen, so `checkEnd` has it. */
/** The patch version that each node ran before its last upgrade. */
const upgradedFrom = new WeakMap<WorldNode, number>();

function checkRules(verb: string, node: WorldNode, config: string, model: Model): readonly string[] {
  const { scene, approved, stopped, hasDrifted } = model;
  const coming = listComing(config, scene);
  const isApproved = approved.has(config) && coming.every((value) => approved.get(config)?.includes(value));
  const isOlder = patchOf(config) < patchOf(node.runs.version);
  if (verb === "install" && !isOlder) upgradedFrom.set(node, patchOf(node.runs.version));
  const broken = {
    "rule 2: no single merge approves it": !isSolo(scene) && !isApproved,
    "rule 3: it undoes a manual edit": hasDrifted && !hasDrift(scene),
    "rule 4: it has failed or was aborted": model.isSuspended || coming.some((value) => stopped.has(value)),
    "rule 5: it is a downgrade, and no revert":
      verb === "install" && isOlder && patchOf(config) !== upgradedFrom.get(node),
  };
  return Object.entries(broken).flatMap(([rule, isBroken]) => (isBroken ? `breaks ${rule}` : []));
}

function listComing(config: string, scene: MergeScene): readonly string[] {
  return valuesOf(config).filter((value) => scene.world.nodes.some((one) => !valuesOn(one, scene).includes(value)));
}

const patchOf = (text: string) => Number(/v1\.13\.(\d+)/.exec(text)?.[1]);

type Dashboard = Awaited<ReturnType<typeof readDashboard>>;

/** Reads the dashboard after a run between two windows, when a sync may still be waiting. */
async function readAfterRun(model: Model): Promise<Dashboard> {
  const { time } = model.scene.world;
  await time.elapse(hourMs - (time.now() % hourMs) + hourMs / 6);
  startRun(model, null);
  await time.elapse(hourMs / 3);
  return readDashboard(model.scene);
}

/** "Needs you" is true exactly if the nodes don't get to Git by themselves, or aren't healthy. A decision is only shown. */
function checkDashboards(early: Dashboard, last: Dashboard, model: Model): readonly string[] {
  const { scene, isSuspended, hasTrial } = model;
  const head = scene.configAt(scene.head);
  const behind = findBehind(head, scene);
  const withoutTrial = (node: WorldNode) => findBehind(head.replace(/count: \S+/, "count: 4"), scene).includes(node);
  const isStuck = !isSuspended && behind.some((node) => !hasTrial || withoutTrial(node));
  const isUnhealthy = scene.world.nodes.some(({ cordon }) => cordon);
  const isNeeded = isStuck || isUnhealthy || (hasDrift(scene) && hasConfigs(scene.cluster));

  // Nobody knows that a release is bad before it has failed.
  const judged = head.includes(badRelease) ? [last] : [early, last];
  // A lost sync leaves its node unverified until a later sync runs, and the dashboard has to report that node.
  const showsLostNode = (one: Dashboard) =>
    one === early && one.reason?.status === "unhealthy" && listLostSyncs(model).length > 0;
  const wrong = judged.filter((one) => one.needsYou !== isNeeded && !showsLostNode(one));
  return wrong.map(
    ({ reason }) => `a person is ${isNeeded ? "" : "not "}needed, but the dashboard says: ${reason?.text}`,
  );
}

/** One scheduled run in each window, until one has nothing to do. */
async function runUntilQuiet(model: Model): Promise<void> {
  const { time, log } = model.scene.world;
  for (let hour = 0, writes = -1; hour < 30 && writes !== log.length; hour++) {
    writes = log.length;
    await time.elapse(hourMs - ((time.now() - model.window.from * 60_000) % hourMs));
    startRun(model, null);
    await time.elapse(hourMs / 2);
  }
}

/** Whether the pull request was rightly told that the default branch would downgrade a node. */
function awaitsConsent({ notice }: Shown, scene: MergeScene): boolean {
  const isDowngrade = scene.world.nodes.some(({ runs }) => patchOf(runs.version) > patchOf(scene.configAt(scene.head)));
  return isDowngrade && notice?.kind === "blocked" && notice.needsConsent === true;
}

/** Only killed runs are left in `running`. Two of them at one step fail a sync, whose leftovers wait for a person. */
function listLostSyncs({ scene: { pulls, pushes }, running }: Model): readonly Shown[] {
  const isLost = ({ notice }: Shown) => notice?.kind === "failed" && /interrupted twice/.test(notice.reason ?? "");
  return running.size > 1 ? [...pulls, ...pushes].filter(isLost) : [];
}

function checkEnd(model: Model): readonly string[] {
  const { scene, hasLostChecks } = model;
  const { pulls, pushes, world } = scene;
  const lost = listLostSyncs(model);
  const hasLost = lost.length > 0;
  const wasStopped = model.wasStopped || hasLost;
  const approved = hasLost ? undefined : model.mustSucceed;
  const merged = [...pulls, ...pushes].filter((pull) => pull.merge && !awaitsConsent(pull, scene));
  const isBad = ({ merge }: Shown) => scene.configAt(merge?.sha ?? "").includes(badRelease);
  // A config that went to a node together with the bad release has failed with it.
  const hasRolledBack = world.log.some((line) => line.startsWith("rollback "));
  const sharesFailure = ({ notice }: Shown) =>
    hasRolledBack && notice?.kind === "asked" && /unsuccessful change .*sysctls/.test(notice.reason);
  const mustSucceed = merged.find((pull) => pull === approved && !isBad(pull) && !sharesFailure(pull));
  const forgotten = merged.filter(
    (pull) =>
      (pull.outcome === undefined && !hasLostChecks && !wasStopped) ||
      (pull.outcome === "failed" && !isBad(pull) && !lost.includes(pull)),
  );
  const behind = mustSucceed ? findBehind(scene.configAt(scene.head), scene) : [];
  return [
    ...forgotten.map(({ merge, outcome }) => `push ${merge?.id} ${outcome ?? "was forgotten"}`),
    ...(mustSucceed && mustSucceed.outcome !== "succeeded"
      ? [`push ${mustSucceed.merge?.id} was approved, but not synced`]
      : []),
    ...behind.map(({ node }) => `${node.name} doesn't match the approved commit`),
    ...world.nodes.flatMap(({ node, cordon }) => (cordon && !wasStopped ? [`${node.name} is still cordoned`] : [])),
  ];
}
