import { join } from "node:path";
import { expect } from "vitest";
import { commentEvent } from "../../simulators/github/event-payloads.ts";
import type { Repository, Role } from "../../simulators/github/state.ts";
import type { ActionResult } from "../../simulators/runner/run-action.ts";
import { type ActionScene, type SceneOptions, startActionScene } from "./action-scene.ts";
import { bundles } from "./bundles.ts";
import { statesIn } from "./comment-facts.ts";

/** The action's script, built from the current sources. */
export const main = join(bundles, "action", "index.mjs");

export const post = join(bundles, "action", "post.mjs");

export const node = "talos/nodes/talos-m02.yaml.j2";
export const settings = ".github/talos-chatops.yaml";

/** One live value on one node differs from the repository. */
export const drifted = { "talos-m02": { edits: [["mtu: 9000", "mtu: 1500"]] as const } };

export async function start(options: SceneOptions = {}) {
  const scene = await startActionScene(main, options);
  const { world, repository } = scene;
  const sender = world.addUser("alice");
  world.setRole(repository, "alice", "write");
  return { ...scene, from: { ...scene.origin, sender } };
}

export type Scene = Awaited<ReturnType<typeof start>>;

/** A branch that changes a file of the example, and a pull request for it. */
export function openPull(
  { world, repository }: Scene,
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

export const changeMtu = (text: string) => text.replace("mtu: 9000", "mtu: 1400");

export function comment(scene: Scene, body: string, { author = "alice", role }: { author?: string; role?: Role } = {}) {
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
  const published = everything(scene, run);
  const leaked = scene.secrets.filter((secret) => published.includes(secret) || published.includes(btoa(secret)));
  expect(leaked).toEqual([]);
}

/** Matches a diff that replaces one value with another. */
export const shows = (key: string, old: number, now: number) =>
  new RegExp(`^-\\s*${key}: "?${old}"?\\n\\+\\s*${key}: "?${now}"?$`, "m");

export const calls = (scene: Scene) => scene.cluster.nodes.flatMap(({ calls }) => calls).length;

/** The states that the headlines of all comments went through, in order, with the person whom a headline names. */
export function postedStates({ server }: Pick<ActionScene, "server">): readonly string[] {
  const headlines = server.requests.flatMap(({ body }) => / \d+ -->\\n(## .*?)\\n/.exec(body)?.[1] ?? []);
  const states = headlines.map((line) =>
    [statesIn(line)[0]?.split(" ")[0], ...(line.match(/\*\*\w+\*\*/) ?? [])].join(" "),
  );
  return states.filter((state, index) => state !== states[index - 1]);
}
