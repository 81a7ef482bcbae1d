/** Random merges, pushes, kills and window edges, against the real on-merge journey and engine. */
import fc from "fast-check";
import { type MergeScene, mergeScene, type Pull, type Values } from "../support/world/merge-scene.ts";
import type { Process } from "../support/world/world.ts";

const change = fc.constantFrom<Values>(
  { talos: "v1.13.9" },
  { talos: "v1.13.10" },
  { talos: "v1.13.8" },
  { kubernetes: "v1.34.2" },
  { sysctl: 2 },
  { sysctl: 3 },
  {},
);
const event = fc.record({
  afterSeconds: fc.oneof(fc.nat(90), fc.nat(400), fc.nat(3600)),
  // `open` leaves the pull request for a later event to merge.
  kind: fc.constantFrom("merge", "merge", "merge", "merge", "open", "push", "schedule", "drift"),
  change,
  flaw: fc.constantFrom(...Array.from({ length: 7 }, () => "none"), "no permission", "no plan", "edited"),
  runs: fc.constantFrom(0, 1, 1, 1, 1, 2),
  kill: fc.option(fc.record({ at: fc.oneof(fc.nat(5), fc.nat(60)), after: fc.boolean() }), { freq: 2 }),
});
const schedule = fc.record({
  /** Each hour has one window. The world starts at minute 40. */
  window: fc.record({ from: fc.integer({ min: 36, max: 44 }), minutes: fc.constantFrom(2, 4, 15) }),
  events: fc.array(event, { minLength: 2, maxLength: 6 }),
});

type Schedule = typeof schedule extends fc.Arbitrary<infer Value> ? Value : never;

/** What the test knows without asking the code under test. */
interface Model {
  readonly scene: MergeScene;
  readonly window: Schedule["window"];
  readonly approvedConfigs: Set<string>;
  /** The nodes that changed while the default branch had another config. */
  readonly lateNodes: Set<string>;
  readonly cordoned: Set<string>;
  readonly running: Set<Process>;
  readonly failures: string[];
  /** The pull requests whose plan showed the manual change on w1. Undefined once it may be overwritten. */
  showsDrift?: Set<Pull> | undefined;
  /** It was approved on a quiet cluster, and nothing has happened since. */
  mustSucceed?: Pull | undefined;
}

const hourMs = 3_600_000;

export async function runMergeSchedule(seed: number) {
  const [sampled] = fc.sample(schedule, { seed, numRuns: 1, unbiased: true });
  if (sampled === undefined) throw new Error("fast-check returned no sample");
  const model = await createModel(sampled);
  const { world, pulls } = model.scene;
  for (const next of sampled.events) {
    await world.time.elapse(next.afterSeconds * 1000);
    world.log.push(`${new Date(world.time.now()).toISOString()} ${JSON.stringify(next)}`);
    await applyEvent(next, model);
    for (let run = 0; run < next.runs; run++) startRun(model, run === 0 ? next.kill : null);
  }
  await runUntilQuiet(model);
  const [problem] = [...model.failures, ...world.violations.map(({ rule }) => rule), ...checkEnd(model)];
  const log = [
    ...world.log,
    ...pulls.map(({ number, outcome, notice }) => `#${number} ${outcome} ${JSON.stringify(notice)}`),
  ];
  return { failure: problem && `Seed ${seed}: ${problem}`, log };
}

async function createModel({ window }: Schedule): Promise<Model> {
  const scene = await mergeScene();
  const windows = Array.from({ length: 24 }, (_, hour) => {
    const time = (minute: number) => `${String(hour).padStart(2, "0")}:${minute}`;
    return { from: time(window.from), to: time(window.from + window.minutes), timezone: "UTC" };
  });
  scene.cluster = { ...scene.cluster, windows };
  return {
    scene,
    window,
    approvedConfigs: new Set(),
    lateNodes: new Set(),
    cordoned: new Set(),
    running: new Set(),
    failures: [],
  };
}

async function applyEvent({ kind, change, flaw }: Schedule["events"][number], model: Model): Promise<void> {
  const { scene } = model;
  const isQuiet = scene.world.record === undefined && [...model.running].every(({ dead }) => dead);
  if (kind === "schedule" || (kind === "drift" && !isQuiet)) return;
  model.mustSucceed = undefined;
  if (kind === "push") return scene.push(change);
  if (kind === "drift") {
    if (!hasDrift(scene)) model.showsDrift = new Set();
    return scene.drift("w1");
  }
  const earlier = scene.pulls.find(({ merge }) => kind === "merge" && merge === undefined);
  const pull = earlier ?? (await scene.open(change));
  if (!earlier) model.showsDrift?.add(pull);
  if (kind === "open") return;
  if (flaw === "no plan") pull.comment = undefined;
  if (flaw === "edited") pull.comment = { updatedAt: 0, parts: [`Harmless. ${pull.comment?.parts}`] };
  scene.merge(pull, flaw === "no permission" ? "mallory" : "alice");
  if (flaw !== "none") return;
  model.approvedConfigs.add(pull.config);
  if (model.showsDrift?.has(pull)) model.showsDrift = undefined;
  if (isQuiet && !earlier) model.mustSucceed = pull;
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
  running.add(process);
  scene.start(process).then(
    () => running.delete(process),
    (error) => failures.push(String(error)),
  );
}

const imagesOf = ({ world }: MergeScene) =>
  world.nodes.map(({ components }) => [...components.values()].map(({ image }) => image)).join();

function checkWrite(verb: string, node: string, changesKubernetes: boolean, model: Model): readonly string[] {
  const { scene, approvedConfigs, cordoned, lateNodes, window } = model;
  const { record, time } = scene.world;
  const config = scene.configAt(record?.revision ?? "");
  if (config === scene.configAt(scene.head)) lateNodes.clear();
  else lateNodes.add(node);
  // A node that was cordoned in the window is finished.
  const disrupts = changesKubernetes || ((verb === "cordon" || verb === "reboot") && !cordoned.has(node));
  if (verb === "cordon") cordoned.add(node);
  if (verb === "uncordon") cordoned.delete(node);
  const minute = (time.now() % hourMs) / 60_000;
  const isOpen = minute >= window.from && minute < window.from + window.minutes;
  return [
    ...(approvedConfigs.has(config) ? [] : ["for a commit that nobody approved"]),
    ...(lateNodes.size > 1 ? ["after a newer commit"] : []),
    ...(disrupts && !isOpen ? [`outside the window, at minute ${minute.toFixed(1)}`] : []),
    ...(model.showsDrift && !hasDrift(scene) ? ["overwrote a manual change that no plan showed"] : []),
  ];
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
function awaitsConsent({ notice }: Pull, scene: MergeScene): boolean {
  const patchOf = (text: string) => Number(/v1\.13\.(\d+)/.exec(text)?.[1]);
  const isDowngrade = scene.world.nodes.some(({ runs }) => patchOf(runs.version) > patchOf(scene.configAt(scene.head)));
  return isDowngrade && notice?.kind === "blocked" && notice.needsConsent === true;
}

function checkEnd({ scene, mustSucceed: approved }: Model): readonly string[] {
  const { pulls, world } = scene;
  const merged = pulls.filter((pull) => pull.merge && !awaitsConsent(pull, scene));
  const mustSucceed = merged.find((pull) => pull === approved);
  const forgotten = merged.filter(({ outcome }) => outcome === undefined || outcome === "failed");
  const values = (config: string) => config.match(/v1\.\d+\.\d+|(?<=count: \D?)\d+/g)?.join();
  const behind = world.nodes.filter(
    ({ config, runs }) =>
      mustSucceed &&
      (values(Buffer.from(config).toString()) !== values(mustSucceed.config) ||
        !mustSucceed.config.includes(`:${runs.version}\n`)),
  );
  return [
    ...forgotten.map(({ number, outcome }) => `#${number} ${outcome ?? "was forgotten"}`),
    ...(mustSucceed && mustSucceed.outcome !== "succeeded"
      ? [`#${mustSucceed.number} was approved, but not synced`]
      : []),
    ...behind.map(({ node }) => `${node.name} doesn't match the approved commit`),
    ...world.nodes.flatMap(({ node, cordon }) => (cordon ? [`${node.name} is still cordoned`] : [])),
  ];
}
