/** An upgrade of talos-m02 that can be started in each way, with a webhook that stands for a phone. */

import type { ChildProcess } from "node:child_process";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect } from "vitest";
import type { ExampleOptions } from "../../../playground/example-workflow.ts";
import { letTimePass } from "../../../playground/playground-repository.ts";
import { playgroundStore, readShippedAction } from "../../../playground/start-playground.ts";
import type { RunningScript } from "../../../simulators/process/run-script.ts";
import type { ActionRun } from "../../../simulators/runner/run-action.ts";
import { bundles } from "../../support/bundles.ts";
import { beforeUpdate, openRenovatePull } from "../../support/open-renovate-pull.ts";
import { type CliRun, runCli, startCli } from "../../support/run-cli.ts";
import { saveTalosconfig } from "../../support/save-talosconfig.ts";
import { startPhone } from "../../support/start-phone.ts";
import { startWhole } from "../../support/whole-scene.ts";

export type Source = "comment" | "label" | "merge" | "schedule" | "terminal";
export type PendingUpgrade = Awaited<ReturnType<typeof startPendingUpgrade>>;

export interface PendingUpgradeOptions {
  /** Further lines for the cluster's settings. */
  readonly settings?: readonly string[];
  /** Further fields of `operations`. */
  readonly operations?: string;
  /** Further entries of `notifications`. */
  readonly targets?: readonly string[];
  readonly environment?: Readonly<Record<string, string>>;
}

/** The time for an install also limits a snapshot, which can be slow on a busy machine. */
export const shortWait = {
  operations: "installTimeout: 10s, rebootTimeout: 2s",
  settings: ["snapshots: { beforeControlPlanes: false }"],
};

export async function startPendingUpgrade(options: PendingUpgradeOptions = {}) {
  const phone = await startPhone();
  const environment = { ...phone.variables, ...options.environment };
  const processes = watchProcesses();

  const scene = await startWhole({
    drift: { "talos-m02": beforeUpdate["talos-m02"] },
    speed: 200,
    editExample: (root) => editSettings(root, options),
    environments: { runner: environment },
    onStart: processes.onStart,
  });
  const { cluster, repository, root, world } = scene;
  const pull = await openRenovatePull(scene, bundles);
  letTimePass(repository);
  const reach = await saveTalosconfig(root, cluster.talosconfig);

  const action = { ...(await readShippedAction(bundles)), onStart: processes.onStart };
  const review: ExampleOptions["review"] = async (run, name) => void world.review(run, name, "bob", "approved");
  const runner = { action, environment, review, closes: true };
  const cliOptions = { environment: { ...playgroundStore, ...environment } };

  const starters: Readonly<Record<Source, () => Promise<unknown>>> = {
    // The workflow answers by itself, as it does without the bot.
    comment: () => scene.bot.stop().then(() => pull.say("/talos upgrade talos-m02", runner)),
    async label() {
      const request = scene.label("talos/upgrade/talos-m02", { on: pull.issue });
      await scene.approve(request);
      await scene.concluded(request);
      await scene.settled();
    },
    merge: () => pull.plan().then(() => pull.merge("squash", runner)),
    async schedule() {
      // The run for the push is lost.
      await pull.plan();
      world.mergePullRequest(pull.issue, "bob", "squash");
      await pull.schedule(runner);
    },
    async terminal() {
      const child = startCli(["upgrade", "talos-m02", "--yes", ...reach], cliOptions);
      processes.add(child);
      await Promise.all([child.stdout.toArray(), child.stderr.toArray()]);
    },
  };

  return {
    ...scene,
    pull,
    runner,
    node: cluster.node("talos-m02"),
    upgrade: (source: Source) => starters[source](),
    kill: processes.kill,
    reviveRunner: processes.revive,
    cli: (...args: string[]): Promise<CliRun> => runCli([...args, ...reach], cliOptions),
    /** What the phone has got. */
    messages: phone.messages,
    /** The comments and issues of talos-chatops that notify a person by a mention. */
    mentions: () =>
      [...repository.issues.values()]
        .flatMap((issue) => [issue, ...issue.comments])
        .filter(({ user, body }) => user.login === "github-actions[bot]" && /@(alice|bob)\b/.test(body ?? ""))
        .map(({ body }) => body ?? ""),
    /** Lets the lock of a dead process expire. */
    expireLock() {
      const lease = cluster.kubernetes.get("leases", "talos-chatops", "talos-chatops");
      const renewTime = new Date(Date.now() - 120_000).toISOString().replace("Z", "000Z");
      const metadata = { name: "talos-chatops", namespace: "talos-chatops" };
      const spec = { ...Object(lease?.["spec"]), renewTime };
      cluster.kubernetes.apply({ apiVersion: "coordination.k8s.io/v1", kind: "Lease", metadata, spec });
    },
    untilStarted: () =>
      expect.poll(() => cluster.kubernetes.get("configmaps", "talos-chatops-history", "talos-chatops")).toBeDefined(),
  };
}

async function editSettings(
  root: string,
  { settings = [], operations, targets = [] }: PendingUpgradeOptions,
): Promise<void> {
  const file = join(root, ".github", "talos-chatops.yaml");
  const text = await readFile(file, "utf8");
  const lines = ["onMerge: sync", `notifications: [${["{ type: webhook }", ...targets].join(", ")}]`, ...settings];
  const edited = operations ? text.replace("operations: { ", `operations: { ${operations}, `) : text;
  await writeFile(file, edited + lines.map((line) => `    ${line}\n`).join(""));
}

/** Keeps the processes that execute operations, or take snapshots. */
function watchProcesses() {
  const running = new Set<ChildProcess>();
  let isLost = false;
  return {
    add: (child: ChildProcess) => void running.add(child),
    onStart({ child, ended }: RunningScript, { inputs }: ActionRun) {
      const takesSnapshot = inputs["phase"] === "plan" && inputs["mode"] === "snapshot";
      if (inputs["phase"] !== "operate" && !takesSnapshot) return;
      if (isLost) child.kill("SIGKILL");
      running.add(child);
      void ended.then(() => running.delete(child));
    },
    /** @param what a runner that dies doesn't run the post step either */
    kill(what: "process" | "runner") {
      for (const child of running) child.kill("SIGKILL");
      isLost = what === "runner";
    },
    revive() {
      isLost = false;
    },
  };
}
