/** The etcd service of one control plane node: how it bootstraps, joins, leaves and reports its health. */

import { removalRefusal } from "../state/etcd-membership.ts";
import { etcdPhaseOf, knowsMemberId } from "../state/etcd-phase.ts";
import { hasMembershipController, lacksEtcdImage, overridesEtcdFlag } from "../state/etcd-settings.ts";
import { readContent } from "../state/etcd-snapshot.ts";
import type { Machine } from "../state/machine.ts";
import type { ServicePhase } from "../state/services.ts";

/** Measured on Talos 1.13.9 with etcd 3.6. */
const delaysMs = {
  firstWrite: 200,
  start: 300,
  firstCheck: 5000,
  nextCheck: 20_000,
  noticeLostQuorum: 30_000,
  restart: 5000,
};

/** The membership controller only sees a request between two attempts to join, which take up to 15 seconds each. */
const requestDelayMs = 10_000;

export const learnerRefusal = "etcdserver: rpc not supported for learner";

/** Call it after the machine or etcd has changed. */
export function syncEtcd(machine: Machine): void {
  const { etcd, etcdProcess, name } = machine;
  etcd.setUnhealthy(name, machine.faults.has("member-unhealthy") || machine.broken.has("etcd"));
  if (!machine.etcdEnabled || etcdProcess.cancelStart !== undefined || etcdProcess.failed) return;
  if (etcd.isRunning(name)) checkHealth(machine);
  else if (machine.disk.etcdData) startMember(machine);
  else join(machine);
}

interface Recovery {
  readonly snapshot?: Buffer;
  /** Why etcd can't restore it. */
  readonly failure?: string;
}

/** Starts a new cluster, even if another one runs. Talos accepts a second bootstrap until etcd has written its first files. */
export function bootstrapEtcd(machine: Machine, { failure, snapshot }: Recovery = {}): void {
  machine.etcdProcess.bootstrappedAt = machine.clock.now().getTime();
  machine.etcdProcess.failed = false;
  machine.setService("etcd", "Finished", undefined, "Bootstrap requested");
  machine.setService("etcd", "Preparing");
  startCluster(machine, { failure, snapshot });
}

/**
 * Hands a bootstrap to the membership controller, in place of an earlier request. The phase stays `joining` until the
 * controller has acted. A failed recovery leaves no data, and the machine waits again.
 */
export function requestBootstrap(
  machine: Machine,
  flags: { readonly recovers: boolean; readonly skipsHashCheck: boolean },
  { failure, snapshot }: Recovery,
): void {
  const { etcdProcess } = machine;
  const request = { ...flags, isHandled: false };
  etcdProcess.request = request;

  const handle = () => {
    request.isHandled = true;
    etcdProcess.isLaunched = failure === undefined;
    etcdProcess.recoveryError = failure && `failed to recover etcd from the snapshot: ${failure}`;
    if (failure === undefined) {
      listService(machine);
      startCluster(machine, { snapshot });
    }
    machine.changed();
  };
  startSoon(machine, handle, requestDelayMs);
}

function startCluster(machine: Machine, { failure, snapshot }: Recovery): void {
  startSoon(machine, function start() {
    // Talos keeps trying to pull etcd's image.
    if (machine.faults.has("pull-fails") || lacksEtcdImage(machine)) return startSoon(machine, start);
    if (failure !== undefined) return fail(machine, failure);
    machine.disk.etcdData = true;
    machine.etcd = machine.etcd.createAnother([machine]);
    if (!machine.cluster.etcd.hasQuorum) {
      machine.cluster.etcd = machine.etcd;
      machine.cluster.objects?.load(snapshot && readContent(snapshot));
      machine.cluster.programs?.loadEtcd(snapshot);
    }
    machine.etcdProcess.healthyAfterMs = delaysMs.firstCheck;
    startMember(machine);
  });
}

/** A bootstrap that arrives while etcd writes its first files stops etcd, and leaves it stopped. */
export function interruptFirstWrite(machine: Machine): boolean {
  const { bootstrappedAt, cancelStart } = machine.etcdProcess;
  if (bootstrappedAt === undefined || cancelStart === undefined) return false;
  if (machine.clock.now().getTime() - bootstrappedAt < delaysMs.firstWrite) return false;
  cancelStart();
  machine.etcdProcess = { failed: true };
  machine.etcd = machine.etcd.createAnother([]);
  machine.disk.etcdData = true;
  report(machine, "Finished");
  return true;
}

/** Removes the member and its data. Returns etcd's reason if it refuses. */
export function leaveEtcd(machine: Machine): string | undefined {
  const { etcd } = machine;
  const member = etcd.member(machine.name);
  const refusal = member && removalRefusal(etcd, member);
  if (refusal !== undefined) return refusal;
  machine.etcdEnabled = false;
  if (member !== undefined) etcd.remove(member.id);
  machine.disk.etcdData = false;
  machine.etcdProcess.hasLeft = true;
  if (serviceOf(machine) !== undefined) report(machine, "Finished");
  return undefined;
}

export const leaveRetryMs = 5000;

/** Makes one of the membership controller's attempts to leave. Returns the reason if the attempt has failed. */
export function tryToLeave(machine: Machine): string | undefined {
  const phase = etcdPhaseOf(machine);
  if (phase === undefined || phase === "preparing" || phase === "left") return undefined;
  if (!machine.disk.etcdData) return leaveEtcd(machine);

  if (!knowsMemberId(machine)) return "local etcd member ID is not known yet";
  return machine.etcd.hasQuorum ? leaveEtcd(machine) : "context deadline exceeded";
}

/** etcd accepts one learner at a time, and only while it has a leader. */
function join(machine: Machine): void {
  const { etcd } = machine.cluster;
  const isBlocked = etcd.members.some(({ learner, address }) => learner && address !== machine.address);
  if (etcd.leader === 0n || isBlocked) return;
  machine.etcd = etcd;
  machine.disk.etcdData = true;
  startSoon(machine, () => startMember(machine));
  etcd.addLearner(machine);
}

function startSoon(machine: Machine, start: () => void, delayMs = delaysMs.start): void {
  const { etcdProcess } = machine;
  etcdProcess.cancelStart?.();
  etcdProcess.cancelStart = later(machine, delayMs, () => {
    etcdProcess.cancelStart = undefined;
    start();
  });
}

/** Lists the service unless Talos can't build etcd's flags, and returns whether it is listed. */
function listService(machine: Machine): boolean {
  if (serviceOf(machine) === undefined && !overridesEtcdFlag(machine)) machine.setService("etcd", "Preparing");
  return serviceOf(machine) !== undefined;
}

function startMember(machine: Machine): void {
  if (hasMembershipController(machine) && !listService(machine)) return;
  if (lacksEtcdImage(machine)) return;

  const member = machine.etcd.members.find(({ address }) => address === machine.address);
  if (member?.learner) promoteLater(machine);
  if (member === undefined) crashLoop(machine, "Waiting");
  else machine.etcd.start(machine);
}

function promoteLater(machine: Machine): void {
  machine.etcdProcess.healthyAfterMs = delaysMs.nextCheck;
  later(machine, machine.timing.promotionMs, () => {
    if (machine.etcd.hasQuorum) machine.etcd.promote(machine.name);
    else promoteLater(machine);
  });
}

/** With the data of a removed member or a failed restore, etcd exits after every start. Only a wipe ends that. */
function crashLoop(machine: Machine, state: "Running" | "Waiting"): void {
  machine.etcdProcess.failed = true;
  machine.etcdProcess.nextHealth?.cancel();
  later(machine, delaysMs.restart, () => crashLoop(machine, state === "Running" ? "Waiting" : "Running"));
  report(machine, state, false);
}

function fail(machine: Machine, reason: string): void {
  machine.etcdProcess.failed = true;
  machine.etcd = machine.etcd.createAnother([]);
  // A restore that got as far as reading the snapshot leaves a partial data directory.
  machine.disk.etcdData = machine.disk.etcdUpload !== undefined;
  report(machine, "Failed", undefined, `Failed to run pre stage: ${reason}`);
}

/** Talos checks etcd periodically, so the service's health lags behind the truth. */
function checkHealth(machine: Machine): void {
  const { etcd, etcdProcess, name } = machine;
  const timeout = "context deadline exceeded";
  if (etcd.member(name)?.learner) reportHealth(machine, learnerRefusal, 0);
  else if (!etcd.isActive(name)) reportHealth(machine, timeout, 0);
  else if (etcd.hasQuorum) reportHealth(machine, undefined, etcdProcess.healthyAfterMs ?? 0);
  else reportHealth(machine, timeout, etcd.isServing(name) ? delaysMs.noticeLostQuorum : delaysMs.nextCheck);
}

function reportHealth(machine: Machine, problem: string | undefined, delayMs: number): void {
  const { etcdProcess } = machine;
  if (delayMs > 0 && etcdProcess.nextHealth !== undefined && etcdProcess.nextHealth.problem === problem) return;
  etcdProcess.nextHealth?.cancel();
  const publish = () => report(machine, "Running", problem === undefined, problem);
  etcdProcess.nextHealth = delayMs === 0 ? undefined : { problem, cancel: later(machine, delayMs, publish) };
  if (delayMs === 0) publish();
  else if (serviceOf(machine)?.state !== "Running") report(machine, "Running");
}

function report(machine: Machine, state: ServicePhase, healthy?: boolean, message?: string): void {
  const service = serviceOf(machine);
  machine.etcdProcess.wasHealthy ||= service?.healthy;
  if (service?.state === state && service.healthy === healthy) return;
  machine.setService("etcd", state, healthy, message);
  machine.changed();
}

const serviceOf = ({ services }: Machine) => services.find(({ id }) => id === "etcd");

/** Skipped if the service was stopped in the meantime. */
function later(machine: Machine, delayMs: number, action: () => void): () => void {
  return machine.later(delayMs, () => {
    if (machine.etcdEnabled) action();
  });
}
