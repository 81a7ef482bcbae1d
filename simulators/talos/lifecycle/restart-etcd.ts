import { isMissing } from "../../config-view.ts";
import { etcdServiceSpecs } from "../controllers/etcd-controllers.ts";
import type { Machine } from "../state/machine.ts";

const stopMs = 1000;
const startMs = 4000;

/**
 * Restarts etcd as soon as its EtcdServiceSpec changes, whatever the other members do. Only a learner waits.
 * See Talos v1.15.0, internal/app/machined/pkg/controllers/etcd/service.go.
 */
export function restartEtcdOnChange(machine: Machine): () => void {
  const readSpec = () => machine.controllers.outputs.get(etcdServiceSpecs, "etcd");
  let running = readSpec();

  const start = () => {
    machine.setService("etcd", "Preparing");
    // Talos keeps trying to pull an image that doesn't exist.
    if (!isMissing(running?.spec["image"])) schedule(startMs, () => (machine.etcdProcess = {}));
  };
  // The member stays stopped for as long as `cancelStart` is set.
  const schedule = (delayMs: number, action: () => void) => {
    const cancelStart = machine.later(delayMs, () => {
      if (!machine.etcdEnabled) return;
      action();
      machine.changed();
    });
    machine.etcdProcess = { cancelStart };
  };

  return machine.onChange(() => {
    const member = machine.etcd.member(machine.name);
    const isLaunched = machine.etcdEnabled && member !== undefined && running !== undefined;
    if (!isLaunched) running = machine.etcdEnabled ? readSpec() : undefined;
    if (!isLaunched || running === readSpec() || member.learner) return;

    running = readSpec();
    machine.etcdProcess.cancelStart?.();
    machine.etcdProcess.nextHealth?.cancel();
    schedule(stopMs, start);
    machine.setService("etcd", "Stopping");
    machine.etcd.stop(machine.name);
    machine.changed();
  });
}
