/** Breaks an operation, copies a command from what the person sees, runs it, and expects a healthy cluster. */
import assert from "node:assert/strict";
import { describe, expect, it } from "vitest";
import { formatCommand } from "../../src/chatops/format-command.ts";
import { parseCommand } from "../../src/chatops/parse-command.ts";
import { splitWords } from "../../src/chatops/split-words.ts";
import { describeCall } from "../../src/cli/describe-call.ts";
import { readCommandLine } from "../../src/cli/program.ts";
import { describeOperation } from "../../src/cli/terminal/show-operation.ts";
import type { OperationPlan, OperationResult } from "../../src/operations/operate.ts";
import { prepareResume } from "../../src/operations/prepare-resume.ts";
import { inComment, inTerminal, type Reader } from "../../src/report/complete-hint.ts";
import { renderOperationPlan } from "../../src/report/operation/render-operation-plan.ts";
import { renderProgress } from "../../src/report/operation/render-progress.ts";
import { renderTerminalOperation, renderTerminalResult } from "../../src/report/operation/render-terminal.ts";
import { copyCommand, shownCommands } from "../support/shown-commands.ts";
import { atStep } from "../support/world/at-step.ts";
import { operateScene, portsOf, type Scene, type SceneOptions } from "../support/world/operate-scene.ts";
import { needsNoReboot, syncing, versionedConfig } from "../support/world/sync-configs.ts";

type Ending = OperationPlan | OperationResult | undefined;

interface Failure {
  readonly name: string;
  readonly options: SceneOptions;
  fail(scene: Scene): Promise<Ending>;
  /** What the hint asks of the person before the command. */
  repair?(scene: Scene, options: { desired?: string }): void | Promise<void>;
  /** The command that the person must find in the text, and run. */
  readonly follows: string;
}

const upgrade = syncing({}, { talos: "v1.13.9" });
const unchanged = syncing({}, {});
const backup = "    checks: [{ apiVersion: v1, kind: Backup, expr: status.done }]\n";

function guardApp({ world }: Scene): void {
  const worker = world.at("w1");
  worker.pods = worker.pods.map((pod) => (pod.name === "app-w1" ? { ...pod, labels: { app: "postgres" } } : pod));
  worker.fault = "drain-stuck";
}

async function powerOn({ world }: Scene, name: string): Promise<void> {
  world.boot(world.at(name));
  await world.time.elapse(120_000);
}

function failCheck(scene: Scene): Promise<Ending> {
  scene.world.resources = () => [{ status: { done: !scene.world.log.includes("reboot w1") } }];
  return scene.operate("reboot w1 m2");
}

const failures: readonly Failure[] = [
  {
    name: "a dead control plane node",
    options: { ...upgrade, faults: { m2: "never-returns" } },
    fail: (scene) => scene.operate("upgrade all"),
    repair: (scene) => powerOn(scene, "m2"),
    follows: "continue",
  },
  {
    name: "a rollback by Talos",
    options: { ...upgrade, faults: { m2: "rolls-back" } },
    fail: (scene) => scene.operate("upgrade all"),
    repair({ world }) {
      world.at("m2").badEntry = undefined;
    },
    follows: "upgrade all",
  },
  {
    name: "a blocked drain, by deleting the pod",
    options: upgrade,
    fail(scene) {
      guardApp(scene);
      return scene.operate("upgrade all --mode powercycle");
    },
    follows: "upgrade all --mode powercycle --drain-delete app=postgres",
  },
  {
    name: "a drain that is blocked again after continue",
    options: unchanged,
    async fail(scene) {
      guardApp(scene);
      await scene.operate("reboot w*");
      return scene.continue();
    },
    follows: "reboot w* --drain-delete app=postgres",
  },
  {
    name: "a blocked drain, by relaxing the budget",
    options: { ...upgrade, faults: { w1: "drain-stuck" } },
    fail: (scene) => scene.operate("upgrade all"),
    repair({ world }) {
      world.at("w1").fault = undefined;
    },
    follows: "continue",
  },
  {
    name: "a reverted config",
    options: syncing({}, { machine: needsNoReboot }),
    fail(scene) {
      scene.world.defects = ({ config }) => (Buffer.from(config).includes("max_map_count") ? [{ part: "node" }] : []);
      return scene.operate("sync");
    },
    repair(_, repository) {
      repository.desired = versionedConfig({ machine: '  sysctls:\n    vm.swappiness: "1"\n' });
    },
    follows: "sync",
  },
  {
    name: "a failing check, by waiting for it",
    options: { ...unchanged, settings: backup },
    fail: failCheck,
    repair({ world }) {
      world.resources = () => [{ status: { done: true } }];
    },
    follows: "continue",
  },
  {
    name: "a check that fails before the start",
    options: { ...unchanged, settings: backup },
    fail(scene) {
      scene.world.resources = () => [{ status: { done: false } }];
      return scene.operate("reboot w1");
    },
    follows: "reboot w1 --allow failing-checks",
  },
  {
    name: "a killed run, and another command",
    options: upgrade,
    async fail(scene) {
      const process = scene.world.process("killed");
      process.afterWrite = (what) => {
        process.dead = what === "cordon m2";
      };
      await scene.operate("upgrade all", { process });
      return scene.prepare("reboot w1");
    },
    follows: "continue",
  },
  {
    name: "an abort",
    options: upgrade,
    fail: (scene) =>
      scene.operate(
        "upgrade all",
        atStep("m2", "drain", () => scene.world.lease?.abort.abort("bob")),
      ),
    follows: "continue",
  },
  {
    name: "a missing consent",
    options: syncing({}, { talos: "v1.13.7" }),
    fail: (scene) => scene.prepare("upgrade all"),
    follows: "upgrade all --allow downgrade",
  },
  {
    name: "the only control plane node",
    options: { ...upgrade, nodes: [{ name: "m1", role: "controlplane" }] },
    fail: (scene) => scene.prepare("upgrade m1"),
    follows: "upgrade m1 --accept-downtime",
  },
  {
    name: "a changed plan",
    options: upgrade,
    async fail(scene) {
      const { digest } = await scene.prepare("sync");
      scene.world.at("w1").config = Buffer.from(versionedConfig({ machine: needsNoReboot }));
      return scene.operate("sync", { approval: { digest: digest.value, parts: digest.parts } });
    },
    follows: "sync",
  },
];

const narrow = { color: false, width: 60 };

function show(ending: Ending, reader: Reader): string {
  assert(ending !== undefined);
  if ("progress" in ending) {
    if (reader.kind === "comment") return renderProgress(ending.progress, { now: 0 });
    return renderTerminalResult(ending.progress, { lines: [], reader }, narrow);
  }

  const view = describeOperation(ending, "octocat", reader);
  return reader.kind === "comment" ? renderOperationPlan(view, {}).join() : renderTerminalOperation(view, narrow);
}

/** Reads a line with the parser of the place where it is typed, and returns it in canonical form. */
function read(typed: string, reader: Reader): string {
  const [prefix, ...words] = splitWords(typed).map(({ text }) => text);
  assert.equal(prefix, reader.kind === "comment" ? "/talos" : "talos-chatops");

  const call = reader.kind === "terminal" ? readCommandLine(words, 80) : undefined;
  const parsed = parseCommand(call?.kind === "run" ? (describeCall(call).subject.command ?? "") : typed);
  assert(parsed.kind === "command", typed);
  return formatCommand(parsed.command);
}

describe.each([inComment, inTerminal])("the hint in a $kind", (reader) => {
  it.each(failures)("leads out of $name", async ({ options, fail, repair, follows }) => {
    const repository = { ...options };
    const scene = await operateScene(repository);
    const text = show(await fail(scene), reader);
    expect(text).not.toMatch(/<command>|&lt;command|the command (again|with)/);
    expect(shownCommands(text).map((typed) => read(typed, reader).replace(/ @plan-\w+$/, ""))).toContain(follows);

    await repair?.(scene, repository);
    const result = await (follows === "continue" ? scene.continue() : scene.operate(follows));

    const version = /installer\/\w+:(\S+)/.exec(repository.desired ?? "")?.[1];
    expect(result?.progress).toMatchObject({ state: "succeeded" });
    expect(scene.world).toMatchObject({
      record: undefined,
      lease: undefined,
      healthy: [...scene.world.members.keys()],
    });
    for (const node of scene.world.nodes) {
      expect(node).toMatchObject({ phase: "running", kubeletReady: true, cordon: undefined, runs: { version } });
    }
  });

  it("names the cluster if the repository has several", async () => {
    const { cluster } = (await operateScene()).request("sync");
    const files = { "talos/base.yaml": unchanged.desired };
    const repository = { cluster: { ...cluster, neighborPaths: [] }, files };
    const scene = await operateScene({ ...unchanged, repository });
    guardApp(scene);

    const text = show(await scene.operate("reboot w1"), reader);

    expect(copyCommand(text, "reboot")).toMatch(/ reboot w1 --drain-delete app=postgres --cluster main$/);
    expect(copyCommand(text, "continue")).toMatch(/ continue --cluster main$/);
  });

  it("of continue's plan doesn't tell the person to run continue", async () => {
    const scene = await operateScene({ ...unchanged, faults: { m2: "never-returns" } });
    await scene.operate("reboot m2");
    await powerOn(scene, "m2");

    const { world } = scene;
    const { cluster, files } = scene.request("reboot m2");
    const request = { cluster, openFiles: async () => files, requester: "octocat" };
    const ports = portsOf(world, world.process("laptop"), {});
    const record = world.record ?? assert.fail();
    const plan = await world.time.pass(prepareResume(record, request, ports, new AbortController()));

    expect(world.at("m2").cordon).toBeDefined();
    expect(show(plan, reader)).not.toMatch(/continue`|cordoned_by_other/);
  });

  it("says once why an operation was refused", async () => {
    const scene = await operateScene({ ...upgrade, nodes: [{ name: "m1", role: "controlplane" }] });
    const result = await scene.operate("upgrade m1");

    expect(result?.progress.state).toBe("refused");
    expect(shownCommands(show(result, reader)).filter((line) => line.includes("--accept-downtime"))).toHaveLength(1);
  });
});

it("the plan of upgrade-k8s says that no node goes down", async () => {
  const scene = await operateScene(unchanged);
  expect(show(await scene.prepare("upgrade-k8s v1.34.2"), inTerminal)).toContain(
    "4 nodes, one at a time; none go down",
  );
});

it("a reset names maintenanceAddresses within a minute if the machine stays silent", async () => {
  const { world, operate } = await operateScene({ ...unchanged, faults: { w1: "never-returns" } });
  const waits: number[] = [];
  const process = world.process("laptop");
  process.afterWrite = (what) => {
    if (what === "reset w1") world.unreachable.add("w1");
  };

  await operate("reset w1 --confirm w1", {
    process,
    onOperation({ nodes }) {
      const step = nodes[0]?.steps.at(-1);
      if (step?.detail?.includes("maintenanceAddresses")) waits.push(world.time.now() - step.startedAt);
    },
  });

  expect(waits[0]).toBeLessThanOrEqual(60_000);
});
