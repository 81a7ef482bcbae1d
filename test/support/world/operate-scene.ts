/** Runs the operate journey on an in-memory world, in a simulated process that can be killed. */

import assert from "node:assert/strict";
import type { OperationCommand } from "../../../src/chatops/command.ts";
import { formatCommand } from "../../../src/chatops/format-command.ts";
import { parseCommand } from "../../../src/chatops/parse-command.ts";
import type { Cluster } from "../../../src/desired/cluster/cluster.ts";
import { readSettings } from "../../../src/desired/settings/read-settings.ts";
import { trackInstallResults } from "../../../src/operations/execution/track-install-results.ts";
import {
  type ApprovedPlan,
  continueOperation,
  type OperatePorts,
  type OperationPlan,
  type OperationResult,
  type OperationSpec,
  operate,
  prepareOperation,
  type RunnerPlace,
} from "../../../src/operations/operate.ts";
import { assertHintsFit } from "../hint-flags.ts";
import { requirePlan } from "./require-plan.ts";
// Loaded ahead: the virtual clock would jump while the operation waits for this import.
import "../../../src/desired/cluster/check-expression.ts";
import { memoryFiles } from "../memory-files.ts";
import { snapshotsInMemory } from "../snapshot.ts";
import { type Versions, variablesFile, variablesWith, versionSources } from "../terraform-versions.ts";
import { openPorts } from "./open-ports.ts";
import { type Process, plainConfig, World, type WorldOptions, type WorldRule } from "./world.ts";

export const nextImage = `factory.talos.dev/metal-installer/${"a".repeat(64)}:v1.13.9`;

export interface SceneOptions extends WorldOptions {
  /** Extra lines for the cluster's settings. */
  readonly settings?: string;
  /** Files next to the settings, by path. */
  readonly files?: Readonly<Record<string, string>>;
  /** Extra settings by node name, such as `rebootMode: powercycle`. */
  readonly nodeSettings?: Readonly<Record<string, string>>;
  /** The desired config of every node. */
  readonly desired?: string;
  /** Takes the place of `desired`: the repository has only these versions, and no configs. */
  readonly versions?: Versions;
  /** Takes the place of `desired` and the settings. Its nodes must be the world's. */
  readonly repository?: { readonly cluster: Cluster; readonly files: Readonly<Record<string, string>> };
  /** Rules that this test may break. Any other violation fails it. */
  readonly violations?: readonly WorldRule[];
}

export interface RunOptions {
  readonly process?: Process;
  readonly approval?: ApprovedPlan;
  readonly runner?: RunnerPlace;
  readonly stop?: AbortSignal;
  readonly signal?: AbortSignal;
  readonly handOver?: (id: string) => Promise<void>;
  readonly onOperation?: OperatePorts["onOperation"];
  readonly workflow?: { isPublic(): Promise<boolean> };
  readonly isPublished?: boolean;
  readonly revision?: string;
  readonly stores?: OperatePorts["access"]["stores"];
  readonly factory?: OperatePorts["factory"];
  readonly kubeconfigFile?: OperatePorts["kubeconfigFile"];
  readonly reasonToPause?: OperatePorts["reasonToPause"];
  /** Replaces some of the world's ways to read. */
  readonly probes?: (access: OperatePorts["access"]) => Partial<OperatePorts["access"]>;
  readonly job?: OperatePorts["timeLimit"] & { readonly seconds: number };
}

export interface Scene {
  readonly world: World;
  /** @param revision The repository's revision */
  request(line: string, revision?: string): OperationSpec;
  prepare(line: string, options?: RunOptions): Promise<OperationPlan>;
  /** Undefined when the process was killed. */
  operate(line: string, options?: RunOptions): Promise<OperationResult | undefined>;
  continue(options?: RunOptions): Promise<OperationResult | undefined>;
}

export async function operateScene(options: SceneOptions = {}): Promise<Scene> {
  const world = new World(options);
  const cluster = options.repository?.cluster ?? (await readCluster(world, options));
  const { maxUnavailable = 1, topologyKey } = cluster.operations;
  const share = world.nodes.filter(({ node }) => node.role === "worker").length / 100;
  const workers = typeof maxUnavailable === "number" ? maxUnavailable : Number.parseInt(maxUnavailable, 10) * share;
  world.limit = { workers: Math.max(1, workers), hasZones: topologyKey !== undefined };
  // A test may change `options.desired` between two operations.
  const texts = () => options.repository?.files ?? { ...options.files, ...desiredFiles(options) };
  const filesAt = (revision = "0".repeat(40)) => memoryFiles(texts(), revision);
  const request = (line: string, revision?: string): OperationSpec => {
    const command = operationOf(line);
    const commandText = formatCommand({ ...command, planId: undefined });
    return { cluster, files: filesAt(revision), command, commandText, requester: "octocat" };
  };
  const run = async <T>(process: Process, promise: Promise<T>): Promise<T | undefined> => {
    try {
      return await world.time.pass(promise, () => process.dead);
    } finally {
      const unexpected = world.violations.filter(({ rule }) => options.violations?.includes(rule) !== true);
      assert(unexpected.length === 0, unexpected.map(({ rule, message }) => `${rule}: ${message}`).join("; "));
    }
  };
  return {
    world,
    request,
    prepare: async (line, runOptions = {}) => {
      const process = runOptions.process ?? world.process("laptop");
      const ports = requirePlan(portsOf(world, process, runOptions), world, process);
      const prepared = await run(
        process,
        prepareOperation(request(line, runOptions.revision), ports, { signal: signalsOf(runOptions).signal }),
      );
      if (prepared === undefined) throw new Error("killed while preparing");
      assertHintsFit(prepared.command.name, prepared.findings);
      return prepared;
    },
    operate: async (line, runOptions = {}) => {
      const process = runOptions.process ?? world.process("laptop");
      const ports = requirePlan(portsOf(world, process, runOptions), world, process);
      const asked = request(line, runOptions.revision);
      const result = await run(process, operate(asked, ports, runOptions.approval, signalsOf(runOptions)));
      if (result) assertHintsFit(asked.command.name, [result.progress.reason, ...result.progress.findings]);
      return result;
    },
    continue: (runOptions = {}) => {
      const process = runOptions.process ?? world.process("laptop-again");
      const ports = requirePlan(portsOf(world, process, runOptions), world, process);
      const openFiles = async (revision: string) => filesAt(runOptions.revision ?? revision);
      return run(
        process,
        continueOperation({ cluster, openFiles, requester: "octocat" }, ports, signalsOf(runOptions)),
      );
    },
  };
}

function signalsOf({ signal, stop }: RunOptions) {
  const never = new AbortController().signal;
  return { signal: signal ?? never, stop: stop ?? never };
}

export function portsOf(world: World, process: Process, options: RunOptions): OperatePorts {
  const opened = openPorts(world, process);
  const { machines, kubernetes, control, kubernetesControl, lock, snapshots, clock } = opened;
  const { nodes, liveNodes, saveInstallResult } = trackInstallResults(opened, lock);
  const access: OperatePorts["access"] = {
    liveNodes,
    nodes,
    machines,
    kubernetes,
    lock,
    stores: options.stores ?? [],
    helmVersions: async () => undefined,
    kustomize: async () => undefined,
    registry: { architecturesOf: async () => [], hasImage: async () => true },
    storedSnapshots: snapshotsInMemory(world.snapshotFiles, { environment: {}, workflow: options.workflow }),
    close: () => undefined,
  };
  return {
    access: { ...access, ...options.probes?.(access) },
    write: {
      openHelmfile: () => Promise.reject(new Error("helmfile isn't installed")),
      nodes: control,
      kubernetes: kubernetesControl,
      lock,
      snapshots,
      saveInstallResult,
    },
    holder: process.holder,
    runner: options.runner ?? { inCluster: false },
    clock,
    onOperation: (progress) => options.onOperation?.(progress),
    factory: options.factory,
    isPublished: options.isPublished,
    timeLimit: options.job,
    timeLimitSeconds: options.job?.seconds,
    ...(options.reasonToPause && { reasonToPause: options.reasonToPause }),
    ...(options.kubeconfigFile && { kubeconfigFile: options.kubeconfigFile }),
    ...(options.handOver && { handOver: options.handOver }),
  };
}

export async function readCluster(
  world: World,
  { settings = "", nodeSettings = {}, files, versions }: SceneOptions,
): Promise<Cluster> {
  const nodes = world.nodes.map(
    ({ node: { name, address, role } }) =>
      `      ${name}: { address: ${address}, role: ${role}, ${nodeSettings[name] ?? ""} }\n`,
  );
  const source = versions ? `versions: ${JSON.stringify(versionSources)}` : "config:\n      base: talos/base.yaml";
  const text = `clusters:\n  main:\n    ${source}\n${settings}    nodes:\n${nodes.join("")}`;
  const [cluster] = (await readSettings(memoryFiles({ ...files, ".github/talos-chatops.yaml": text }))).clusters;
  if (cluster === undefined) throw new Error("the settings have no cluster");
  return cluster;
}

function desiredFiles({ desired, config, versions }: SceneOptions): Readonly<Record<string, string>> {
  if (versions) return { [variablesFile]: variablesWith(versions) };
  return { "talos/base.yaml": desired ?? config ?? plainConfig };
}

function operationOf(line: string): OperationCommand {
  const parsed = parseCommand(line);
  if (parsed.kind === "unconfirmed") return parsed.command;
  if (parsed.kind === "command" && "dryRun" in parsed.command) return parsed.command;
  throw new Error(`${line} isn't an operation`);
}
