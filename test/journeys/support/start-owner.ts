/** A lone owner's repository just before `setup`, with Renovate, a phone, and a clock that can be set ahead. */

import { appendFile } from "node:fs/promises";
import { join } from "node:path";
import { pushEvent } from "../../../simulators/github/event-payloads.ts";
import { clockAheadVariables } from "../../../simulators/process/spawn-node.ts";
import { runWorkflow } from "../../../simulators/runner/run-workflow.ts";
import { startImageFactory } from "../../../simulators/services/start-image-factory.ts";
import { settings, storeEnvironment } from "../../support/action-scene.ts";
import { atEnd } from "../../support/at-end.ts";
import { textsOf } from "../../support/clone-for-setup.ts";
import { type FirstDay, routeToApiServers, startFirstDay } from "../../support/start-first-day.ts";
import { startPhone } from "../../support/start-phone.ts";

export type Owner = Awaited<ReturnType<typeof startOwner>>;

interface OwnerOptions {
  /** Lines for the cluster in the settings. */
  readonly moreSettings?: string;
  readonly runner?: typeof runWorkflow;
}

const template = "talos/machineconfig.yaml.j2";

/** Starts with nodes that match the default branch, on Talos v1.11.5. */
export async function startOwner({ moreSettings = "", runner = runWorkflow }: OwnerOptions = {}) {
  const phone = await startPhone();

  // GitHub, the Kubernetes API and the action share one date. The machines keep their own, faster clock.
  const clock = { kind: "clock" as const, offsetMs: 0 };
  const scene = await startWithFactory((workflow, event, options) => {
    const environment = { ...options.environment, ...clockAheadVariables(clock.offsetMs) };
    return runner(workflow, event, { ...options, environment });
  });
  const { cluster, from, repository, trigger, world } = scene;
  Object.assign(world.state, { now: () => new Date(Date.now() + clock.offsetMs) });
  cluster.kubernetes.addFault(clock);

  await routeToApiServers(scene);
  await appendFile(join(scene.root, settings), `${moreSettings}    notifications: [{ type: webhook }]\n`);

  return {
    ...scene,
    clock,
    /** The secrets that `setup` finds in its environment. */
    variables: { ...storeEnvironment, ...phone.variables },
    /** What the phone has got. */
    messages: phone.messages,
    /** Changes the default branch, and runs the workflows that this starts. */
    changeMain(change: () => unknown, sender = from.sender) {
      const before = repository.branches.get("main") ?? "";
      change();
      return trigger(pushEvent({ ...from, sender }, { branch: "main", before }));
    },
    /** Renovate opens a pull request that replaces a version in the template. */
    openUpdate(title: string, old: string, now: string) {
      const [author, branch] = ["renovate[bot]", `renovate/${now}`];
      world.addUser(author, { type: "Bot" });
      world.push(repository, branch, editTemplate(scene, old, now), { author });
      return world.openPullRequest({ base: repository, branch, author, title });
    },
  };
}

/** The nodes use a simulated image factory, because a plan warns if it can't look up an installer. */
async function startWithFactory(runner: typeof runWorkflow): Promise<FirstDay> {
  const factory = await startImageFactory({ versions: ["v1.11.5", "v1.11.6"], schematics: "any" });
  atEnd(factory.close);

  const edit = ["factory.talos.dev", new URL(factory.url).host] as const;
  const node = { edits: [edit] };
  const scene = await startFirstDay({ drift: { "talos-m01": node, "talos-m02": node, "talos-m03": node }, runner });
  const files = editTemplate(scene, ...edit);
  scene.world.push(scene.repository, "main", files, { author: "alice" });
  await scene.write(template, files[template]);

  await appendFile(join(scene.root, settings), `    factory: ${factory.url}\n`);
  return scene;
}

/** Returns the default branch's template with a text replaced, by its path. */
export function editTemplate({ repository }: FirstDay, old: string, now: string) {
  return { [template]: textsOf(repository)[template]?.replaceAll(old, now) ?? "" };
}
