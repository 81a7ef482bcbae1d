/** The ports to a world. Every write is checked against the safety rules. */

import { createHash } from "node:crypto";
import { dirname } from "node:path/posix";
import { crashLog, settingsOf } from "../../../simulators/defects.ts";
import type { ChangeKind } from "../../../simulators/invariants/gate-watch.ts";
import { etcdPartitionOf, partitionsOf } from "../../../simulators/talos/state/partitions.ts";
import { defaultLimits } from "../../../src/adapters/talos/connection/call-limits.ts";
import type { Node } from "../../../src/desired/cluster/cluster.ts";
import type { LiveNodes } from "../../../src/diff/live-nodes.ts";
import type { MachineProbe } from "../../../src/health/bare-machine.ts";
import { covers } from "../../../src/health/drained-pods.ts";
import type {
  KubernetesPod,
  KubernetesReading,
  NodeFacts,
  NodeReading,
  StaticPodFacts,
} from "../../../src/health/observation.ts";
import type {
  Abortable,
  ComponentProbe,
  ControllerFailure,
  KubernetesProbe,
  KubernetesScope,
  NodeProbe,
  ObjectProbe,
} from "../../../src/health/probes.ts";
import type { Clock } from "../../../src/operations/ports/clock.ts";
import type { ClusterLock, HeldLock } from "../../../src/operations/ports/cluster-lock.ts";
import type { JobControl } from "../../../src/operations/ports/job-control.ts";
import type { Eviction, KubernetesControl } from "../../../src/operations/ports/kubernetes-control.ts";
import type { NodeControl } from "../../../src/operations/ports/node-control.ts";
import type { SnapshotStore } from "../../../src/operations/ports/snapshot-store.ts";
import type { TestPodControl } from "../../../src/operations/ports/test-pod-control.ts";
import { transitionStatus } from "../../../src/operations/state/operation-status.ts";
import { UserError } from "../../../src/shared/errors.ts";
import { parseImageReference } from "../../../src/talos/images/image-reference.ts";
import { hasFeature } from "../../../src/talos/releases.ts";
import { tryParseSchematic } from "../../../src/talos/schematic/parse-schematic.ts";
import { makeSnapshot } from "../snapshot.ts";
import { jobControl } from "./job-ports.ts";
import { configured, inspectMachine, machineControl } from "./machine-ports.ts";
import type { Skill } from "./node-work.ts";
import {
  asStored,
  imagesIn,
  type Process,
  podStatusOf,
  type RunningComponent,
  type System,
  seenBy,
  servesApi,
  takeFault,
  type World,
  type WorldNode,
  whyRejected,
} from "./world.ts";

export interface WorldPorts {
  readonly nodes: NodeProbe & ComponentProbe;
  readonly machines: MachineProbe & { folders(node: Node, abortable: Abortable): Promise<readonly string[]> };
  readonly kubernetes: KubernetesProbe & ObjectProbe;
  readonly liveNodes: LiveNodes;
  readonly control: NodeControl;
  readonly kubernetesControl: KubernetesControl;
  readonly lock: ClusterLock;
  readonly snapshots: SnapshotStore;
  readonly clock: Clock;
}

const never = new Promise<never>(() => undefined);
const noAnswer = { kind: "problem", problem: { kind: "unreachable", message: "no answer" } } as const;

export function openPorts(world: World, process: Process): WorldPorts {
  const read = async <T>(answer: () => T): Promise<T> => (process.dead ? never : answer());
  const readSlowly = <T>({ name }: Node, { signal }: Abortable, answer: () => T): Promise<T> => {
    // Nothing refuses the calls to a node that has lost its network, so they run into their time limit.
    const isSilent = world.at(name).broken.has("network");
    const delayMs = isSilent ? defaultLimits.nodeMs : process.slowRead?.(name);
    if (!delayMs) return read(answer);
    return read(answer).then(async (value) => {
      await world.time.sleep(delayMs, isSilent ? signal : new AbortController().signal);
      return read(() => value);
    });
  };
  const write = async <T>(what: string, change: () => T): Promise<T> => {
    const delayMs = process.slowWrite?.(what);
    if (delayMs) await world.time.sleep(delayMs, new AbortController().signal);
    if (process.dead) return never;
    const isLast = ++process.writes === process.killAt;
    if (isLast) process.dead = true;
    if (isLast && !process.killAfter) return never;
    world.log.push(what);
    const result = change();
    process.afterWrite?.(what);
    return process.dead ? never : result;
  };
  const underLock = <T>(what: string, change: () => T): Promise<T> =>
    write(what, () => {
      const rebuildsEtcd = !world.hasApi && /^(apply-first|bootstrap|upload|recover|reset) /.test(what);
      const isControlPlane = ({ node }: WorldNode) => node.role === "controlplane" && what.endsWith(` ${node.name}`);
      const repairsApi = !world.runsApi && world.nodes.some(isControlPlane);
      if (world.lease?.process !== process && !rebuildsEtcd && !repairsApi) world.violate("write-without-lock", what);
      return change();
    });
  const changing = <T>(what: string, change: () => T): Promise<T> =>
    underLock(what, () => {
      const done = change();
      // A write ends with the name of its node, and a pod's name does too.
      const isTarget = ({ node: { name, role } }: WorldNode) =>
        role === "worker" && what.endsWith(name) && [" ", "-"].includes(what.charAt(what.length - name.length - 1));
      world.watch.change(world.nodes.find(isTarget)?.node.name);
      return done;
    });
  const can =
    (skill: Skill) =>
    ({ name }: Node) =>
      read(() => !world.work.lacks(world.at(name), skill));
  return {
    nodes: {
      access: { endpoints: ["10.0.0.1"], roles: ["os:admin"], daysLeft: 300 },
      observe: (node, abortable) =>
        readSlowly(node, abortable, () => {
          const isLost = world.isCutOff(node.name, process) || process.failsRead?.(node.name);
          const reading = isLost ? noAnswer : observe(world, node);
          if (isLost || (reading.kind === "read" && reading.facts.etcd))
            world.watch.lookedAt(seenBy(process, node.name));
          return reading;
        }),
      machineStatus: (node, abortable) =>
        readSlowly(node, abortable, () => {
          const isLost = world.isCutOff(node.name, process) || process.failsRead?.(node.name);
          const reading = isLost ? noAnswer : observe(world, node);
          return reading.kind === "read" ? { stage: reading.facts.stage, ready: reading.facts.ready } : undefined;
        }),
      components: (node) => read(() => ({ images: configuredImages(world.at(node.name)) })),
      logTail: (node, { name }) => read(() => [...crashLog(world.at(node.name).config, name), ...world.logLines]),
      controllers: (node) => read(() => failingControllers(world, world.at(node.name))),
      resources: (node, { type }) =>
        read(() => [
          ...world.talosResources(world.at(node.name), type),
          ...world.work.resourcesOf(world.at(node.name), type),
        ]),
      endpointsOf: () => read(() => ({ own: [], hasUnreachable: false })),
      acceptsConnection: ({ name }) => read(() => !world.isCutOff(name)),
      reachesNameserver: can("names"),
      reachesTimeServer: async (node, server) => (await can("time")(node)) && !server.includes("no-such"),
      reachesRegistry: can("registry"),
      isNotFound: (url) => read(() => url.includes("no-such")),
      manifests: (node) => read(() => world.manifestsOf(world.at(node.name))),
    },
    machines: {
      inspect: (node) => read(() => inspectMachine(world, node)),
      volumes: (node) =>
        read(() =>
          partitionsOf(configured(world, node).config).map((label) => ({ label, isDirectory: false, hasDevice: true })),
        ),
      folders: (node) => read(() => foldersOn(world, configured(world, node))),
    },
    kubernetes: {
      observe: (scope) =>
        read(() => {
          const reading = process.failsRead?.("kubernetes") ? noAnswer : observeKubernetes(world, scope);
          if (reading.kind === "read") world.watch.lookedAt(seenBy(process, "Kubernetes"));
          return reading;
        }),
      podsIn: (namespaces) =>
        read(() => {
          const reading = observeKubernetes(world, {});
          if (reading.kind !== "read") throw failure("kubernetes_unreachable", "no API server answers");
          return reading.facts.pods.filter(({ namespace }) => namespaces.includes(namespace));
        }),
      askKubelet: (name) =>
        read(() =>
          world.nodes.some((one) => one.node.name === name && one.isKubeletUnreadable)
            ? { kind: "unreachable" }
            : { kind: "read", text: "ok" },
        ),
      isServing: ({ name }) => read(() => world.work.hasRouteToApi && world.hasApi && servesApi(world.at(name))),
      reachesEndpoint: () => read(() => (world.work.resolvesEndpoint ? world.hasApi : "unresolved")),
      admits: (node) => (world.work.hasRouteToApi ? can("api-clients")(node) : read(() => undefined)),
      leaderLease: (component) =>
        read(() => {
          if (world.hasApi) return world.work.leaseOf(component);
          throw failure("kubernetes_unreachable", "no API server answers");
        }),
      hasPath: (path) => read(() => world.apiPaths.has(path)),
      askPod: (request) =>
        read(() => {
          if (!world.hasApi) throw failure("kubernetes_unreachable", "no API server answers");
          return world.answersOfPods(request);
        }),
      resources: (query) =>
        read(() => {
          if (!world.hasApi) throw failure("kubernetes_unreachable", "no API server answers");
          // A cluster only has the kinds of a storage system if it is installed.
          if (world.storage.length === 0 && /^(longhorn\.io|ceph\.rook\.io)\//.test(query.apiVersion)) return [];
          // The world has no labels from a config, so there is no Node to compare them with.
          return query.apiVersion === "v1" && query.kind === "Node" && query.name ? [] : world.resources(query);
        }),
      ...objectProbe(world, read),
    },
    liveNodes: { read: (node) => read(() => readLive(world, node, process)) },
    control: nodeControl(world, process, { changing, underLock }),
    kubernetesControl: {
      ...kubernetesControl(world, changing, read),
      ...jobControl(world, underLock, read),
      ...world.testPods.open(process, read),
    },
    lock: lockOf(world, process, read, write),
    snapshots: {
      discard: async ({ name }) => void world.snapshotFiles.delete(`${name}.db`),
      keep: async ({ name, chunks }) => {
        for await (const _ of chunks);
        return write(`keep ${name}`, () => {
          world.snapshots++;
          world.snapshotFiles.set(`${name}.db`, makeSnapshot(1));
          return { name, location: `/snapshots/${name}`, bytes: 32, sha256: "0".repeat(64), encrypted: true };
        });
      },
    },
    clock: {
      now: () => world.time.now(),
      sleep: async (ms, signal) => {
        if (process.dead) return never;
        await world.time.sleep(Math.max(ms, process.shortestSleepMs ?? 0), signal);
        return process.dead ? never : undefined;
      },
    },
  };
}

type Read = <T>(answer: () => T) => Promise<T>;
type Write = <T>(what: string, change: () => T) => Promise<T>;

/** Lists the directories below /var that pods and replicated storage leave on a node, with their parents. */
function foldersOn(world: World, one: WorldNode): readonly string[] {
  const logs = one.pods.map(({ namespace, name, uid }) => `/var/log/pods/${namespace}_${name}_${uid}`);
  const deepest = [...logs, ...world.storage.flatMap((system) => system.foldersOn(one))];
  const withParents = (path: string): string[] => (path === "/var" ? [] : [...withParents(dirname(path)), path]);
  return [...new Set(deepest.filter((path) => path.startsWith("/var/")).flatMap(withParents))];
}

function observe(world: World, node: Node): NodeReading {
  const one = world.at(node.name);
  if (one.phase === "maintenance") return { kind: "maintenance" };
  if (one.phase === "down" || one.phase === "off") {
    return { kind: "problem", problem: { kind: "unreachable", message: `${node.name} does not answer` } };
  }
  return { kind: "read", facts: factsOf(world, one) };
}

function describeTimeWait(world: World, one: WorldNode): Partial<NodeFacts> {
  if (!world.work.waitsForTime(one)) return {};
  return { stage: "booting", ready: false, unmetConditions: [{ name: "time", reason: "" }] };
}

/** Talos 1.15 lists no etcd service while a node waits for etcd. */
const listsEtcd = ({ memberId, etcdData, runs }: WorldNode) =>
  memberId !== undefined && (etcdData !== undefined || !hasFeature(runs.version, "etcd-membership-status"));

function etcdStateOf(one: WorldNode, isHealthy: boolean): NodeFacts["etcdState"] {
  if (one.memberId === undefined) return { kind: "none" };
  if (one.etcdData) return { kind: "running", isHealthy };
  return { kind: "waiting", reason: "etcd is waiting to be bootstrapped or to join", hasService: listsEtcd(one) };
}

function factsOf(world: World, one: WorldNode): NodeFacts {
  const isRunning = one.phase === "running";
  const isMember = world.healthy.includes(one.memberId ?? "") && isRunning && world.hasQuorum;
  const pods = one.isKubeletUnreadable ? podsWithoutKubelet(one) : (one.staleStatus ?? podStatusOf(one));
  const arePodsReady = one.isKubeletUnreadable || pods.every(({ state }) => state !== "not ready");
  const hasKubelet = !one.broken.has("kubelet");
  const status = {
    memberId: one.memberId ?? "",
    leaderId: world.leaderId ?? "0",
    isLearner: false,
    raftIndex: world.raftIndex,
    raftAppliedIndex: world.raftIndex,
    databaseBytes: 1000,
    usedBytes: 1000,
    storageVersion: world.isEtcdUpgraded ? "3.7.0" : "3.6.0",
    errors: [],
  };
  return {
    hostname: one.hostname ?? one.node.name,
    role: one.node.role,
    kubernetesName: one.hostname ?? one.node.name,
    version: one.runs.version,
    entry: one.entry,
    platform: "metal",
    secureBoot: false,
    schematicId: one.runs.schematicId,
    schematic: "customization: {}\n",
    ...describeSchematic(world, one),
    stage: isRunning ? "running" : "booting",
    ready: isRunning && hasKubelet && !one.broken.has("etcd") && !one.broken.has("node") && arePodsReady,
    staticPods: pods.map((pod) => ({
      ...world.work.withLeaderCrashes(one, pod),
      manifestVersion: settingsOf(one.config, pod.name),
    })),
    unmetConditions: [],
    ...describeTimeWait(world, one),
    bootTime: one.bootTime,
    services: [
      {
        id: "kubelet",
        state: hasKubelet ? "Running" : "Waiting",
        healthy: hasKubelet,
        failedStarts: world.failedStarts,
      },
      ...(listsEtcd(one) ? [{ id: "etcd", state: one.etcdData ? "Running" : "Preparing", healthy: isMember }] : []),
    ],
    etcdState: etcdStateOf(one, isMember),
    bootId: String(one.bootTime),
    install: one.install,
    fallbackPending: one.fallback === "loaded",
    stagedConfig: one.staged !== undefined,
    lastSave: one.saves === undefined ? undefined : `${one.saves} ${one.bootTime}`,
    virtualAddresses: world.work.virtualAddressesOf(one),
    sideroLink: one.sideroLink,
    reachesApi: one.node.role === "controlplane" ? world.nodes.some(listensForApi) : undefined,
    ...(isRunning &&
      one.etcdData &&
      !one.broken.has("etcd") &&
      !world.hasQuorum && { etcd: { ...status, leaderId: "0" } }),
    ...(isMember && {
      etcd: {
        ...status,
        members: [...world.members].map(([id, hostname]) => ({
          id,
          hostname,
          peerUrls: [`https://${world.at(hostname).node.address}:2380`],
          isLearner: false,
        })),
        alarms: [],
      },
    }),
  };
}

function describeSchematic({ schematics }: World, { runs }: WorldNode) {
  const schematic = schematics.get(runs.schematicId);
  if (schematic === undefined) return { extensions: [] };

  const names = tryParseSchematic(schematic)?.officialExtensions ?? [];
  return { schematic, extensions: names.map((name) => ({ name, version: "1" })) };
}

function podsWithoutKubelet(one: WorldNode): readonly StaticPodFacts[] {
  return podStatusOf(one).map((pod) => (pod.state === "ready" ? { ...pod, state: "unknown" } : pod));
}

function failingControllers(world: World, one: WorldNode): readonly ControllerFailure[] {
  const refusal = { controller: "test.RefusingController", errors: ["the config is refused"], failedAt: 0 };
  const refusals = one.broken.has("controller") ? [{ ...refusal, isStopped: true, hasTriedConfig: true }] : [];
  return [...refusals, ...world.controllers(one)];
}

function listensForApi({ node, broken }: WorldNode): boolean {
  return node.role === "controlplane" && !broken.closesApiPort;
}

/** Answers with no more than the scope asks for. */
function observeKubernetes(
  world: World,
  { node: only, podsOn, namespace, systemApps }: KubernetesScope,
): KubernetesReading {
  const nameOf = ({ hostname, node }: WorldNode) => hostname ?? node.name;
  if (!world.hasApi) return { kind: "problem", problem: { kind: "unreachable", message: "no API server answers" } };
  world.apps.schedule();
  world.followStorage();
  return {
    kind: "read",
    facts: {
      version: runningVersion(world.nodes[0]?.components.get("kube-apiserver")) ?? "v1.34.1",
      nodes: world.nodes
        .filter((one) => one.registered && (only === undefined || nameOf(one) === only))
        .map(
          ({ node, kubeletReady, cordon, components, broken, hostname, bootTime, zone, runs, kubernetesAddress }) => ({
            name: hostname ?? node.name,
            addresses: [kubernetesAddress ?? node.address],
            labels: zone === undefined ? undefined : { "topology.kubernetes.io/zone": zone },
            controlPlane: node.role === "controlplane",
            ready:
              kubeletReady &&
              components.get("kubelet")?.ready !== false &&
              !broken.has("node") &&
              !broken.has("kubelet"),
            taints: world.work.isTainted(world.at(node.name))
              ? [{ key: world.work.taintKey, effect: "NoSchedule" }]
              : undefined,
            pressure: world.work.lacks(world.at(node.name), "memory") ? ["MemoryPressure"] : undefined,
            maxPods: world.testPods.maxPods(world.at(node.name)),
            unschedulable: cordon !== undefined,
            ...(cordon !== undefined && cordon !== "other" && { cordon }),
            kubeletVersion: runningVersion(components.get("kubelet")) ?? "v1.34.1",
            talosVersion: runs.version,
            bootId: String(bootTime),
          }),
        ),
      pods: [
        ...world.nodes
          .filter((one) => podsOn?.includes(nameOf(one)) ?? true)
          .flatMap((one) => [...world.work.podsOn(one), ...componentPods(one, world.proxy.imageOn(one))]),
        ...((podsOn?.includes("") ?? true) ? world.work.waitingPods() : []),
        ...(systemApps ? world.testPods.dnsPods() : []),
      ].filter((pod) => namespace === undefined || pod.namespace === namespace),
      budgets: only === undefined ? world.currentBudgets : [],
      upgraders: only === undefined ? world.upgraders : undefined,
    },
  };
}

function configuredImages({ config, node }: WorldNode): Readonly<Record<string, string>> {
  return Object.fromEntries(imagesIn(Buffer.from(config).toString(), node.role));
}

const runningVersion = (component: RunningComponent | undefined): string | undefined =>
  component?.image.split(/[:@]/)[1];

function componentPods(
  { node, components, broken, config }: WorldNode,
  proxyImage: string | undefined,
): readonly KubernetesPod[] {
  const pods = [...components].filter(([component]) => component !== "kubelet" && !broken.isAbsent(component));
  const proxy = proxyImage === undefined ? [] : [["kube-proxy", { image: proxyImage, ready: true }] as const];
  return [...pods, ...proxy].map(([component, { image, ready }]) => ({
    namespace: "kube-system",
    name: `${component}-${node.name}`,
    uid: `${component} ${image}`,
    node: node.name,
    phase: "Running",
    ready: ready && !broken.has(component),
    labels: { "k8s-app": component },
    mirror: true,
    hostNetwork: true,
    deleting: false,
    owner: "DaemonSet",
    images: { [component]: image },
    restarts: components.get(component)?.restarts,
    manifestVersion: components.get(component)?.settings ?? settingsOf(config, component),
  }));
}

function readLive(world: World, node: Node, process: Process): Awaited<ReturnType<LiveNodes["read"]>> {
  const one = world.at(node.name);
  if (world.isCutOff(node.name, process) || (one.phase !== "running" && one.phase !== "booting")) {
    return { kind: "problem", problem: { kind: "unreachable", message: `${node.name} does not answer` } };
  }
  return {
    kind: "read",
    live: {
      hostname: node.name,
      version: one.runs.version,
      platform: "metal",
      config: one.config,
      ...(one.staged && { persistentConfig: one.staged }),
      schematicId: one.runs.schematicId,
      etcdAddresses: one.node.role === "controlplane" ? [one.node.address] : undefined,
      ...describeSchematic(world, one),
      secureBoot: false,
      kernel: world.kernel,
      bootTime: one.bootTime,
      bootId: String(one.bootTime),
      install: one.install,
    },
  };
}

interface Writes {
  readonly changing: Write;
  /** For writes that don't make an observation stale. */
  readonly underLock: Write;
}

function nodeControl(world: World, process: Process, { changing, underLock }: Writes): NodeControl {
  const running = ({ name }: Node): WorldNode => {
    const one = world.at(name);
    if (one.phase !== "running" || world.isCutOff(name, process))
      throw failure("unreachable", `${name} does not answer`);
    return one;
  };
  const act = <T>(node: Node, what: string, change: (one: WorldNode) => T): Promise<T> =>
    changing(`${what} ${node.name}`, () => change(running(node)));
  const actBehindGate = <T>(
    node: Node,
    what: string,
    change: (one: WorldNode) => T,
    { since = "changed", subject = node.name }: { readonly since?: ChangeKind; readonly subject?: string } = {},
  ): Promise<T> =>
    act(node, what, (one) => {
      world.requireGate(process, `${what} ${node.name}`, subject, since);
      return change(one);
    });
  const writeMeta = (node: Node, record: WorldNode["install"]) =>
    underLock(`meta ${node.name}`, () => {
      const one = running(node);
      if (one.hasRunInstaller) world.violate("meta-after-install", `${node.name} has run an installer in this boot`);
      one.install = record;
    });
  return {
    ...machineControl(world, changing),
    apply: (node, { config, mode, dryRun = false, revertAfterSeconds = 60 }) =>
      act(node, dryRun ? "dry-run" : `apply-${mode}`, (one) => {
        requireValid(config, one);
        const needsReboot = rebootMarks(config).some((mark) => !rebootMarks(one.config).includes(mark));
        const resolved = mode === "auto" ? (needsReboot ? "reboot" : "no-reboot") : mode;
        if (dryRun) return { resolved, warnings: [] };
        one.endTry?.();
        one.endTry = undefined;
        if (mode === "try") tryOut(world, one, config, revertAfterSeconds);
        else saveConfig(world, one, config, { isStaged: mode === "staged" });
        return { resolved, warnings: [] };
      }),
    reboot: (node, mode) =>
      actBehindGate(node, "reboot", (one) => {
        if (takeFault(one, "reboot-refused")) throw failure("node_busy", "another sequence runs");
        world.rebootModes.push(mode);
        world.reboot(one);
      }),
    shutdown: (node) => actBehindGate(node, "shutdown", (one) => world.takeDown(one, "off")),
    reset: (node, { partitions, graceful, reboot }) =>
      changing(`reset ${node.name}`, () => {
        // Talos also resets a node that is still booting.
        const one = configured(world, node);
        world.requireGate(process, `reset ${node.name}`, node.name, "changed");
        if (graceful && one.broken.has("etcd")) throw failure("node_failed", "failed to get local etcd member ID");
        if (graceful && one.memberId !== undefined) removeMember(world, one.memberId);
        world.wipe(one, partitions);
        if (partitions.includes(etcdPartitionOf(one.config))) one.etcdData = undefined;
        if (!reboot) return world.takeDown(one, "off");
        if (partitions.includes("STATE")) return world.takeDown(one, "maintenance");
        return world.reboot(one);
      }),
    rollback: (node) =>
      actBehindGate(node, "rollback", (one) => {
        if (one.other === undefined) throw failure("operation_refused", "there is no other boot entry");
        world.reboot(one, one.isPending ? one.runs : one.other);
      }),
    recordInstall: writeMeta,
    removeInstallRecord: (node) => writeMeta(node, undefined),
    pullImage: async (node, image, { signal }) => {
      const key = `${node.name} ${image}`;
      if (world.pullMs > 0 && !world.pulled.has(key)) await world.time.sleep(world.pullMs, signal);
      return act(node, "pull", (one) => {
        if (takeFault(one, "pull-fails")) throw failure("node_failed", "the registry denies access");
        world.pulled.add(key);
        return `${image}@sha256:${createHash("sha256").update(image).digest("hex")}`;
      });
    },
    installImage: (node, image) =>
      actBehindGate(
        node,
        "install",
        (one) => {
          one.hasRunInstaller = true;
          if (takeFault(one, "install-fails")) throw failure("operation_refused", "the installer ended with 4");
          world.install(one, systemOf(image));
        },
        { since: "taken-down" },
      ),
    upgradeAtOnce: (node, image, { mode }) =>
      actBehindGate(node, "upgrade", (one) => {
        world.rebootModes.push(mode);
        world.install(one, systemOf(image));
        world.reboot(one);
      }),
    defragment: (node) => actBehindGate(node, "defragment", () => undefined),
    disarmAlarms: (via) => act(via, "disarm via", () => undefined),
    forfeitLeadership: (node) =>
      underLock(`forfeit ${node.name}`, () => {
        const one = running(node);
        if (one.memberId !== world.leaderId) return;
        world.leaderId = world.healthy.find((id) => id !== one.memberId) ?? world.leaderId;
      }),
    removeMember: (via, memberId) => {
      const subject = world.members.get(memberId) ?? via.name;
      return actBehindGate(via, `remove-member ${memberId} via`, () => removeMember(world, memberId), { subject });
    },
    snapshot: async function* () {
      yield new Uint8Array(32);
    },
  };
}

function requireValid(config: Uint8Array, one: WorldNode): void {
  if (takeFault(one, "config-rejected")) throw failure("config_rejected", "the config is invalid");
  const problem = whyRejected(config, one.node.role, one.runs.version);
  if (problem !== undefined) throw failure("config_rejected", problem);
}

/** Applies or stages a config, as `talosctl apply-config` does. */
export function saveConfig(world: World, one: WorldNode, config: Uint8Array, { isStaged = false } = {}): void {
  one.endTry?.();
  one.saves = (one.saves ?? 0) + 1;
  one.staged = isStaged ? config : undefined;
  if (isStaged) return;

  one.config = config;
  world.follow(one);
}

function tryOut(world: World, one: WorldNode, config: Uint8Array, seconds: number): void {
  const before = one.config;
  one.config = config;
  one.staged = before;
  world.follow(one);
  world.onTry(one);
  one.endTry = world.time.after(seconds * 1000, () => {
    one.config = before;
    one.staged = undefined;
    world.follow(one);
  });
}

/** Lists the fields whose value stands for a setting that Talos only applies with a reboot. */
function rebootMarks(config: Uint8Array | undefined): readonly string[] {
  return String(Buffer.from(config ?? [])).match(/\w+: "?needs-reboot[\w-]*/g) ?? [];
}

function removeMember(world: World, id: string): void {
  if (world.leaderId === id) world.leaderId = world.healthy.find((other) => other !== id);
  world.members = new Map([...world.members].filter(([other]) => other !== id));
  world.watch.takeDown();
}

function systemOf(image: string): System {
  const parsed = parseImageReference(image);
  return { version: parsed?.tag ?? "", schematicId: parsed?.installer?.schematic ?? "" };
}

function objectProbe(world: World, read: Read): ObjectProbe {
  const ask = <T>(answer: T) =>
    read(() => {
      if (!world.hasApi) throw failure("kubernetes_unreachable", "no API server answers");
      return answer;
    });
  const readObject: ObjectProbe["readObject"] = ({ kind, name }) => {
    const object = world.objects.get(`${kind} ${name}`);
    const isProxy = object !== undefined && kind === "DaemonSet" && name === "kube-proxy";
    return ask(isProxy ? { status: world.proxy.status(), ...object } : object);
  };
  return { readObject, previewObject: ask };
}

function kubernetesControl(
  world: World,
  write: Write,
  read: Read,
): Omit<KubernetesControl, keyof JobControl | keyof TestPodControl> {
  const ask = <T>(change: () => T): T => {
    if (!world.hasApi) throw failure("kubernetes_unreachable", "no API server answers");
    return change();
  };
  return {
    cordon: (name, mark) =>
      write(`cordon ${name}`, () =>
        ask(() => {
          const one = world.at(name);
          if (one.cordon === "other") return "cordoned-by-other" as const;
          one.cordon = mark;
          return "cordoned" as const;
        }),
      ),
    uncordon: (name) =>
      write(`uncordon ${name}`, () =>
        ask(() => {
          const one = world.at(name);
          if (one.cordon !== "other") one.cordon = undefined;
        }),
      ),
    startElection: (component) => write(`elect ${component}`, () => ask(() => world.work.startElection(component))),
    kubeconfig: () => read(() => ask(() => ({ text: "", server: "https://vip", endpoint: "https://vip" }))),
    volumesOn: (name) => read(() => ask(() => world.at(name).volumes)),
    podsOn: (name) =>
      read(() =>
        ask(() => [...world.at(name).pods, ...componentPods(world.at(name), world.proxy.imageOn(world.at(name)))]),
      ),
    ...objectProbe(world, read),
    applyObject: (object) => write(`apply ${object.kind}`, () => ask(() => world.keep(object))),
    putObject: (object) => write(`put ${object.kind}`, () => ask(() => world.keep(object))),
    removeObject: (name) =>
      write(`remove ${name.kind}`, () =>
        ask(() => {
          if (name.kind === "Node") Object.assign(world.at(name.name), { registered: false, cordon: undefined });
          world.objects.delete(`${name.kind} ${name.name}`);
        }),
      ),
    evict: ({ name, uid }) => write(`evict ${name}`, () => ask(() => evict(world, uid))),
    deletePod: ({ name, uid }) => write(`delete ${name}`, () => ask(() => terminate(world, uid))),
  };
}

function evict(world: World, uid: string): Eviction {
  world.followStorage();
  const host = world.nodes.find(({ pods }) => pods.some((pod) => pod.uid === uid));
  const pod = host?.pods.find((one) => one.uid === uid);
  if (host === undefined || pod === undefined) return { kind: "gone" };
  if (world.evictionDenial) return { kind: "blocked", denial: world.evictionDenial };

  const [budget, secondBudget] = world.budgets.filter((one) => covers(one, pod));
  if (secondBudget) return { kind: "blocked", hasSeveralBudgets: true };
  if (host.fault === "drain-stuck" || budget?.disruptionsAllowed === 0)
    return { kind: "blocked", budget: "default/app" };

  terminate(world, uid);
  if (budget) world.disruptions.set(uid, { budget, from: host, cordon: host.cordon });
  return { kind: "evicted" };
}

function terminate(world: World, uid: string): void {
  const host = world.nodes.find(({ pods }) => pods.some((pod) => pod.uid === uid));
  const stopped = host?.pods.find((pod) => pod.uid === uid);
  if (host !== undefined && stopped !== undefined) world.stopPod(stopped, host);

  const ms = host?.terminationMs;
  if (host !== undefined && ms !== undefined) {
    const grace = { seconds: ms / 1000, endsAt: world.time.now() + ms };
    host.pods = host.pods.map((pod) => (pod.uid === uid && !pod.deleting ? { ...pod, deleting: true, grace } : pod));
  }

  world.time.after(ms ?? 2_000, () => {
    const gone = host?.pods.find((pod) => pod.uid === uid);
    if (host === undefined || gone === undefined) return;
    host.pods = host.pods.filter((pod) => pod !== gone);
    world.apps.noteGone(gone, host);
  });
}

function lockOf(world: World, process: Process, read: Read, write: Write): ClusterLock {
  const ask = <T>(change: () => T): T => {
    if (!world.hasApi) throw failure("kubernetes_unreachable", "no API server answers");
    return change();
  };
  const hold = (): HeldLock => {
    const lease = { process, lost: new AbortController(), abort: new AbortController() };
    world.lease = lease;
    const previous = world.record;
    const check = () => {
      if (world.lease !== lease || lease.lost.signal.aborted) throw failure("lock_held", "the lock is lost");
    };
    return {
      lost: lease.lost.signal,
      abortRequested: lease.abort.signal,
      ...(previous && { previous }),
      save: (record) =>
        write("save", () =>
          ask(() => {
            check();
            world.saveRecord(record);
          }),
        ),
      check,
      release: ({ keep }) =>
        write("release", () => {
          if (world.lease !== lease || lease.lost.signal.aborted) return;
          if (!world.hasApi) lease.lost.abort();
          ask(() => undefined);
          world.lease = undefined;
          world.record = asStored(keep);
          const cordoned = world.nodes.filter(({ cordon }) => cordon !== undefined && cordon !== "other");
          if (keep !== undefined || cordoned.length === 0) return;
          world.violate("left-cordoned", cordoned.map(({ node }) => node.name).join(", "));
        }),
    };
  };
  return {
    read: () =>
      read(() =>
        ask(() => {
          const record = {
            ...(world.record && { record: world.record }),
            abortedAt: world.abortedAt,
            badChanges: world.badChanges,
          };
          if (world.lease === undefined) return { kind: "free" as const, ...record };
          const { holder, dead } = world.lease.process;
          const expired = dead || world.lease.lost.signal.aborted;
          return {
            kind: "operation" as const,
            holder,
            since: "",
            expired,
            expiresInMs: expired ? 0 : 60_000,
            renewedAt: expired ? 0 : world.time.now(),
            ...record,
          };
        }),
      ),
    readMerges: () => read(() => ask(() => world.merges)),
    saveMerges: ({ soak, ...parts }) =>
      read(() =>
        ask(() => {
          const kept = soak === null ? undefined : (soak ?? world.merges.soak);
          world.merges = { ...world.merges, ...parts, soak: kept };
        }),
      ),
    saveBadChanges: (changes) =>
      read(() =>
        ask(() => {
          world.badChanges = changes.length === 0 ? undefined : changes;
        }),
      ),
    acquire: () =>
      write("acquire", () =>
        ask(() => {
          const other = world.lease?.process;
          if (other !== undefined && other !== process && !other.dead && !world.lease?.lost.signal.aborted)
            throw failure("lock_held", `${other.holder.name} holds it`);
          return hold();
        }),
      ),
    lockFor: async () => undefined,
    unlock: async () => undefined,
    requestAbort: (by) =>
      read(() => {
        world.abortedAt = world.time.now();
        world.lease?.abort.abort(by);
        // Without its permit, a journal that waits counts as cancelled.
        if (!world.lease && world.record) world.record = transitionStatus(world.record, { kind: "revoke" });
        return world.lease !== undefined;
      }),
  };
}

function failure(code: UserError["code"], message: string): UserError {
  return new UserError(message, { code });
}
