/** The setup for running the action: a simulated GitHub with the example repository, nodes and a secret store. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "vitest";
import { parse } from "yaml";
import { type Drift, startExampleCluster } from "../../playground/example-cluster.ts";
import { commentEvent, type EventPayload } from "../../simulators/github/event-payloads.ts";
import type { Repository, Role, TokenPermissions, User } from "../../simulators/github/state.ts";
import { type ActionResult, runAction } from "../../simulators/runner/run-action.ts";
import { startAkeyless } from "../../simulators/services/start-akeyless.ts";
import type { HttpService } from "../../simulators/services/start-http-service.ts";
import type { SimulatedCluster } from "../../simulators/talos/start-simulated-cluster.ts";
import { atEnd } from "./at-end.ts";
import { bundles } from "./bundles.ts";
import { statesIn } from "./comment-facts.ts";
import { exampleFiles, exampleRoot } from "./example-files.ts";
import { exampleSecrets, findLeaks, listClusterSecrets } from "./example-secrets.ts";
import { allPermissions, startTestGitHub, type TestGitHub } from "./github.ts";
import { type WatchOptions, watchCluster } from "./watch-cluster.ts";

/** The action's script, built from the current sources. */
export const main = join(bundles, "action", "index.mjs");

export const post = join(bundles, "action", "post.mjs");

export const node = "talos/nodes/talos-m02.yaml.j2";
export const settings = ".github/talos-chatops.yaml";

/** One live value on one node differs from the repository. */
export const drifted = { "talos-m02": { edits: [["mtu: 9000", "mtu: 1500"]] as const } };

export interface ActionScene extends TestGitHub {
  readonly cluster: SimulatedCluster;
  /** The simulated Akeyless. */
  readonly gateway: HttpService;
  /** The secrets that must not appear in any output. */
  readonly secrets: readonly string[];
  readonly origin: { readonly repository: TestGitHub["repository"]; readonly apiUrl: string };
  /** The origin of an event that alice causes. */
  readonly from: ActionScene["origin"] & { readonly sender: User };
  run(event: EventPayload, options?: ActionRunOptions): Promise<ActionResult>;
}

export interface ActionRunOptions {
  readonly inputs?: Readonly<Record<string, string>>;
  readonly environment?: Readonly<Record<string, string>>;
  readonly permissions?: TokenPermissions;
  /** False: the run has no talosconfig at all. */
  readonly hasTalosconfig?: boolean;
  readonly signal?: AbortSignal;
  /** The post step is about how a process has ended, so both steps then get a new one. */
  readonly hasPostStep?: boolean;
}

export interface ActionSceneOptions extends Pick<WatchOptions, "violations"> {
  /** How the nodes differ from the repository. */
  readonly drift?: Readonly<Record<string, Drift>>;
  /** Speed of the simulated clock. */
  readonly speed?: number;
}

/** Starts the simulators for the example repository, in which alice has write access. */
export async function startActionScene({
  drift = {},
  speed,
  violations = [],
}: ActionSceneOptions = {}): Promise<ActionScene> {
  const gateway = await startAkeyless({
    items: Object.fromEntries(Object.entries(exampleSecrets).map(([name, value]) => [`/talos/${name}`, value])),
    accessId,
    accessKey,
    jwt: "jwt-of-this-run",
  });
  atEnd(() => gateway.close());
  const github = await startTestGitHub({ files: filesWithGateway(gateway.url) });
  const { simulated } = await startExampleCluster({
    root: exampleRoot,
    secrets: "examples/secrets",
    drift,
    ...(speed !== undefined && { speed }),
    signal: new AbortController().signal,
  });
  atEnd(watchCluster(simulated, { violations }));
  const { repository, server, world } = github;
  const run: ActionScene["run"] = (event, options = {}) =>
    runAction({
      main,
      post: options.hasPostStep ? post : undefined,
      event,
      repository: "acme/home-ops",
      apiUrl: server.url,
      inputs: {
        ...defaultInputs(),
        "github-token": world.addWorkflowToken(repository, options.permissions ?? allPermissions).value,
        ...(options.hasTalosconfig !== false && { talosconfig: simulated.talosconfig }),
        ...options.inputs,
      },
      environment: { ...storeEnvironment, ...options.environment },
      signal: options.signal,
      newProcesses: options.hasPostStep,
    });
  const secrets = [...listClusterSecrets(simulated.talosconfig), accessKey];
  const origin = { repository, apiUrl: server.url };
  const sender = world.addUser("alice");
  world.setRole(repository, "alice", "write");
  return { ...github, cluster: simulated, gateway, secrets, origin, from: { ...origin, sender }, run };
}

const accessId = "p-playground";
const accessKey = "playground-access-key-3f9c1d7a";

/** The credentials that a run uses for the secret store. */
export const storeEnvironment = { AKEYLESS_ACCESS_ID: accessId, AKEYLESS_ACCESS_KEY: accessKey };

/** The example's files, configured to use the simulated gateway. */
function filesWithGateway(gatewayUrl: string): Record<string, string> {
  const text = exampleFiles[settings] ?? "";
  const quick = text.replace("  main:\n", "  main:\n    operations: { stabilization: 0s }\n");
  return { ...exampleFiles, [settings]: quick.replace("https://api.akeyless.io", gatewayUrl) };
}

/** The defaults from action.yml. */
export function defaultInputs(): Record<string, string> {
  const { inputs }: { readonly inputs: Readonly<Record<string, { readonly default: string }>> } = parse(
    readFileSync("action.yml", "utf8"),
  );
  return Object.fromEntries(Object.entries(inputs).map(([name, input]) => [name, input.default]));
}

/** A branch that changes a file of the example, and a pull request for it. */
export function openPull(
  { world, repository }: ActionScene,
  {
    head = repository,
    change = changeMtu,
    branch = "change",
    path = node,
  }: {
    head?: Repository;
    change?: (text: string) => string;
    branch?: string;
    path?: string;
  } = {},
) {
  const before = head.objects.files(head.branches.get("main") ?? "")[path]?.content.toString("utf8") ?? "";
  world.push(head, branch, { [path]: change(before) });
  return world.openPullRequest({ base: repository, head, branch, author: "alice" });
}

/** A change that can be applied without consent, unlike `changeMtu`. */
export const addLabel = (text: string) => text.replace("machine:\n", "$&  nodeLabels:\n    rack: first\n");

export const changeMtu = (text: string) => text.replace("mtu: 9000", "mtu: 1400");

export function comment(
  scene: ActionScene,
  body: string,
  { author = "alice", role }: { author?: string; role?: Role } = {},
) {
  const issue = openPull(scene);
  if (role) scene.world.setRole(scene.repository, author, role);
  const sender = scene.world.addUser(author);
  const said = scene.world.comment(issue, { author, body });
  return { issue, event: commentEvent({ ...scene.from, sender }, { issue, comment: said }) };
}

/** Everything that left the process: requests, log, outputs, summary. */
export function everything({ server }: ActionScene, run: ActionResult): string {
  const sent = server.requests.map(({ method, path, body }) => `${method} ${path} ${body}`);
  return [...sent, run.log, run.summary, JSON.stringify(run.outputs)].join("\n");
}

export function expectNoSecrets(scene: ActionScene, run: ActionResult): void {
  expect(findLeaks(everything(scene, run), scene.secrets)).toEqual([]);
}

/** Matches a diff that replaces one value with another. */
export const shows = (key: string, old: number, now: number) =>
  new RegExp(`^-\\s*${key}: "?${old}"?\\n\\+\\s*${key}: "?${now}"?$`, "m");

export const calls = (scene: ActionScene) => scene.cluster.nodes.flatMap(({ calls }) => calls).length;

/** The states that the headlines of all comments went through, in order, with the person whom a headline names. */
export function postedStates({ server }: Pick<ActionScene, "server">): readonly string[] {
  const headlines = server.requests.flatMap(({ body }) => / \d+ -->\\n(## .*?)\\n/.exec(body)?.[1] ?? []);
  const states = headlines.map((line) =>
    [statesIn(line)[0]?.split(" ")[0], ...(line.match(/\*\*\w+\*\*/) ?? [])].join(" "),
  );
  return states.filter((state, index) => state !== states[index - 1]);
}
