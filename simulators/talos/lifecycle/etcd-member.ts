/** The etcd service of one control plane node: how it bootstraps, joins, leaves and reports its health. */

import { removalRefusal } from "../state/etcd-membership.ts";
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
  startSoon(machine, function start() {
    // Talos keeps trying to pull etcd's image.
    if (machine.faults.has("pull-fails")) return startSoon(machine, start);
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
  report(machine, "Finished");
  return undefined;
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

function startSoon(machine: Machine, start: () => void): void {
  const { etcdProcess } = machine;
  etcdProcess.cancelStart?.();
  etcdProcess.cancelStart = later(machine, delaysMs.start, () => {
    etcdProcess.cancelStart = undefined;
    start();
  });
}

function startMember(machine: Machine): void {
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
