/** Boots a machine: initializes, installs if needed, and starts the services. */
import { atLeast } from "../../../src/talos/images/talos-version.ts";
import { imageKey, metaTags } from "../state/disk.ts";
import { hasEtcdAddress, hasMembershipController } from "../state/etcd-settings.ts";
import type { Machine } from "../state/machine.ts";
import { earlyServices, lateServices, runningService } from "../state/services.ts";
import { whyUndecodable } from "../state/validate-config.ts";
import { isAtLeast } from "../version-profile.ts";
import { installPhases } from "./install-phases.ts";
import type { Phase } from "./sequencer.ts";
import { brief, phase } from "./stop-phases.ts";

const fallbackTags = [metaTags.upgradeFallback, metaTags.upgradeBootId];

/** Stops the kernel immediately and starts the next one after a delay. */
export function restart(machine: Machine, by: Machine["bootedBy"]): void {
  machine.bootedBy = by;
  machine.goDown("restarting");
  const downMs = by === "kexec" ? machine.timing.kexecMs : machine.timing.firmwareMs;
  const extraMs = machine.faults.get("slow-boot")?.extraMs ?? 0;
  machine.clock.after(downMs + extraMs, () => comeBack(machine));
}

/**
 * After a fatal error, machined waits briefly and reboots. It rolls back an upgrade that hasn't booted successfully
 * yet.
 */
export function fail(machine: Machine): void {
  const { disk, version, bootId } = machine;
  // A failure of the boot that ran the installer isn't the upgrade's. See Talos v1.14.9, internal/app/machined/revert.go.
  const keepsUpgrade = atLeast(version, "v1.14.8") && disk.meta.get(metaTags.upgradeBootId) === bootId;
  if (!keepsUpgrade) {
    // An empty tag names no fallback.
    if (disk.meta.get(metaTags.upgradeFallback)) disk.revert();
    for (const tag of fallbackTags) disk.setMeta(tag, undefined);
  }
  machine.enter("rebooting");
  machine.later(machine.timing.fatalMs, () => restart(machine, "firmware"));
}

/** Puts the machine in maintenance mode until it gets a config. */
export function waitForConfig(machine: Machine): void {
  initialize(machine, [configPhase(machine, 0)]);
}

function comeBack(machine: Machine): void {
  if (machine.power !== "restarting") return;
  if (machine.faults.has("never-returns")) {
    const stop = machine.onChange(() => {
      if (machine.faults.has("never-returns")) return;
      stop();
      comeBack(machine);
    });
    return;
  }
  const entry = machine.disk.nextEntry ?? machine.medium;
  // There is nothing to boot from, so the machine stays in the firmware.
  if (entry === undefined) machine.goDown("off");
  else {
    machine.startKernel(entry);
    initialize(machine, initializePhases(machine));
  }
}

function initialize(machine: Machine, phases: readonly Phase[]): void {
  machine.sequencer.start({
    name: "initialize",
    phases,
    whenDone: () => {
      const isStaged = machine.disk.meta.has(metaTags.stagedImage);
      if (machine.disk.installed && !isStaged) skipInstall(machine);
      else install(machine);
    },
    whenFailed: () => fail(machine),
  });
}

/** The sequence runs at every boot, but has no phases on an installed machine. */
function skipInstall(machine: Machine): void {
  machine.sequencer.start({ name: "install", phases: [], whenDone: () => boot(machine) });
}

function install(machine: Machine): void {
  const whenFailed = () => fail(machine);
  machine.sequencer.start({ name: "install", phases: [...installPhases(machine), restartPhase(machine)], whenFailed });
}

function restartPhase(machine: Machine): Phase {
  return phase("reboot", { name: "reboot", ms: 0, begin: () => restart(machine, "kexec") });
}

function initializePhases(machine: Machine): readonly Phase[] {
  const startsApi = isAtLeast(machine.profile, "1.13");
  const early = ["startUdevd", "startMachined", "startAuditd", "startSyslogd", "startContainerd"];
  const start = phase("earlyServices", {
    name: "startApid",
    ms: 0,
    begin: () => {
      machine.services = earlyServices.map((id) => runningService(id, machine.clock.now()));
      // A configured node never shows the maintenance API: its port stays closed until the config is loaded.
      if (startsApi && machine.disk.config === undefined) startApi(machine);
      machine.changed();
    },
  });
  return [
    brief("systemRequirements", "enforceKSPPRequirements"),
    { ...start, tasks: [...(startsApi ? start.tasks : []), ...brief("", ...early).tasks] },
    ...(startsApi ? [] : [start]),
    brief("usb", "waitForUSB"),
    brief("meta", "reloadMeta"),
    brief("dashboard", "startDashboard"),
    configPhase(machine, machine.timing.initializeMs),
  ];
}

function startApi(machine: Machine): void {
  machine.apiUp = true;
  machine.setService("apid", "Running", true);
}

/** After the config is loaded, the port refuses connections for a while. Then it serves the secured API. */
function startApiAfter(machine: Machine, ms: number): void {
  machine.later(ms, () => {
    startApi(machine);
    machine.changed();
  });
}

/** Loads the config from disk, or waits for one. */
function configPhase(machine: Machine, ms: number): Phase {
  const hasOldServer = () => !isAtLeast(machine.profile, "1.13");
  return phase("config", {
    name: "loadConfig",
    ms,
    begin: () => {
      if (machine.disk.config !== undefined) return;
      if (hasOldServer()) machine.apiUp = true;
      machine.enter("maintenance");
    },
    // Try mode activates a config without storing it. A stored config for a newer Talos is retried forever.
    until: () =>
      machine.disk.config === undefined
        ? !machine.inMaintenance
        : whyUndecodable(machine.disk.config, machine.version) === undefined,
    end: () => {
      const isFirstConfig = machine.stage === "maintenance";
      if (isFirstConfig) machine.apiUp = false;
      if (!hasOldServer()) startApiAfter(machine, isFirstConfig ? 500 : machine.timing.apiMs);
      if (machine.disk.installed) machine.writeMeta(metaTags.stateEncryption, "null");
      machine.stage = "booting";
      machine.activate(machine.activeConfig ?? machine.disk.config);
      return undefined;
    },
  });
}

function boot(machine: Machine): void {
  const isNew14 = isAtLeast(machine.profile, "1.14");
  machine.sequencer.start({
    name: "boot",
    phases: [
      brief("memorySizeCheck", "memorySizeCheck"),
      brief("diskSizeCheck", "diskSizeCheck"),
      brief("env", "setUserEnvVars", "waitForCARoots"),
      brief("dbus", "startDBus"),
      phase("ephemeral", { name: "mountEphemeralPartition", ms: 0, end: () => verifyUpgrade(machine) }),
      isNew14 ? brief("promotableVolumes", "mountPromotableSystemPartitions") : brief("udevSetup", "writeUdevRules"),
      brief("userDisks", "mountUserDisks"),
      brief("userSetup", "writeUserFiles"),
      startPhase(machine),
    ],
    whenDone: () => {
      machine.enter("running");
      machine.later(machine.timing.readyMs, () => becomeReady(machine));
    },
    whenFailed: () => fail(machine),
  });
}

/** The first point at which an upgraded system can fail. */
function verifyUpgrade(machine: Machine): string | undefined {
  const image = imageKey(machine.booted);
  if (!machine.faults.has("rolled-back") || machine.boots.get(image) === "worked") return undefined;

  machine.boots.set(image, "failed");
  return "error mounting EPHEMERAL: input/output error";
}

function startPhase(machine: Machine): Phase {
  const needsEtcd = machine.role === "controlplane";
  // The boot only waits for listed services. See Talos v1.15.0, v1alpha1_sequencer_tasks.go (`StartAllServices`).
  const awaitsEtcd = needsEtcd && !hasMembershipController(machine);
  return phase("startEverything", {
    name: "startAllServices",
    ms: machine.timing.startMs,
    begin: () => {
      if (!isAtLeast(machine.profile, "1.13")) startApi(machine);
      const waiting = canStartKubelet(machine) ? ["etcd"] : ["etcd", "kubelet"];
      const checked = lateServices(machine).filter((id) => !waiting.includes(id));
      for (const id of checked) machine.setService(id, "Starting");
      if (awaitsEtcd) machine.setService("etcd", "Preparing");
      if (waiting.includes("kubelet")) startKubeletLater(machine);
      // The image is pulled before the process starts.
      machine.later(machine.timing.startMs / 2, () => {
        if (needsEtcd) enableEtcdWhenPossible(machine);
        for (const id of checked) machine.setService(id, "Running", true);
        machine.changed();
      });
      machine.changed();
    },
    until: () =>
      machine.kubeletRunning &&
      (!awaitsEtcd || machine.services.some(({ id, healthy }) => id === "etcd" && healthy === true)),
  });
}

/** etcd and the kubelet wait for time sync. See Talos v1.13.9, internal/app/machined/pkg/system/services. */
const hasTime = (machine: Machine) => !machine.faults.has("time-not-synced");

/** The kubelet also waits for its KubeletSpec. It never gets one while a controller refuses its settings. */
const canStartKubelet = (machine: Machine) => hasTime(machine) && machine.kubeletSpec !== undefined;

function enableEtcdWhenPossible(machine: Machine): void {
  if (machine.stage !== "booting" && machine.stage !== "running") return;

  machine.etcdEnabled = hasTime(machine) && hasEtcdAddress(machine);
  if (machine.etcdEnabled) return;

  const isPreparing = machine.services.some(({ id, state }) => id === "etcd" && state === "Preparing");
  const awaited = hasTime(machine) ? "etcd spec" : "time sync";
  if (isPreparing) machine.setService("etcd", "Waiting", undefined, `Waiting for ${awaited}`);

  machine.later(1000, () => {
    enableEtcdWhenPossible(machine);
    if (!machine.etcdEnabled) return;
    if (!hasMembershipController(machine)) machine.setService("etcd", "Preparing");
    machine.changed();
  });
}

function startKubeletLater(machine: Machine): void {
  machine.setService("kubelet", "Initialized");
  const stop = machine.onChange(() => {
    const isBooting = machine.power === "on" && machine.stage === "booting";
    if (isBooting && !canStartKubelet(machine)) return;

    stop();
    if (!isBooting) return;
    machine.later(machine.timing.startMs / 2, () => {
      machine.setService("kubelet", "Running", true);
      machine.changed();
    });
  });
}

function becomeReady(machine: Machine): void {
  const confirm = () => {
    if (machine.stage !== "running" || !machine.ready) return;
    machine.boots.set(imageKey(machine.booted), "worked");
    for (const tag of fallbackTags) if (machine.meta.has(tag)) machine.writeMeta(tag, undefined);
    stop();
  };
  // Once per boot: after Talos says "ready", it no longer rolls back. That can be before its API server runs.
  const stop = machine.onChange((changed) => (changed.power === "on" ? confirm() : stop()));
  if (machine.cluster.hasKubernetes !== true) {
    machine.podsReady = true;
    machine.nodeReady = true;
  }
  machine.changed();
}
