/**
 * Applies the first config to a machine in maintenance mode. The machine then installs Talos and usually reboots.
 * With an `UnattendedInstallConfig`, it skips the reboot if `reboot` is false, or if neither that nor an image is set.
 * See Talos v1.14.0-rc.1, internal/app/machined/pkg/controllers/runtime/unattended_install.go.
 */
import type { Node } from "../../desired/cluster/cluster.ts";
import type { BareMachine, MachineDisk } from "../../health/bare-machine.ts";
import { UserError } from "../../shared/errors.ts";
import type { Execution } from "../execution/execution.ts";
import { poll } from "../execution/poll.ts";

export interface Install {
  readonly node: Node;
  /** The machine config, including secrets. */
  readonly config: Uint8Array;
  readonly machine: BareMachine;
  /** The install disk. Undefined if Talos runs in a container. */
  readonly disk: MachineDisk | undefined;
  /** The line for the plan: `installs Talos on /dev/sda (Samsung SSD 870, serial S100, 512 GB), which is empty`. */
  readonly summary: string;
  /** Descriptions of the data that the install destroys, if any. */
  readonly consequences: readonly string[];
}

/**
 * Serializes what an approval covers: the machine's key, and all its disks.
 *
 * Any change of the disks can make Talos select another one, because it takes the first match.
 * See Talos v1.13.9, internal/app/machined/pkg/runtime/v1alpha1/v1alpha1_sequencer_tasks.go.
 */
export const identityOf = (machine: BareMachine): string => JSON.stringify(machine);

const reconnectSeconds = 60;
/** How long a machine may still report maintenance mode after it has received a config. */
const leaveMaintenanceMs = 10_000;

/**
 * Sends the config, if the machine is still the one in the plan.
 *
 * Doesn't wait for the install.
 * @throws UserError `plan_changed`, `config_rejected`, or a connection error
 */
export async function sendFirstConfig(install: Install, execution: Execution): Promise<void> {
  const { ports, journal, signal } = execution;
  const { node, config, machine } = install;
  await requireSameMachine(install, execution);
  await journal.hold({ signal });

  try {
    await ports.nodeControl.applyFirstConfig(node, { config, fingerprint: machine.fingerprint }, { signal });
  } catch (error) {
    const isResponseLost = error instanceof UserError && (error.code === "unreachable" || error.code === "timeout");
    if (!isResponseLost) throw error;
    // The response can be lost if the config changes the machine's address.
    if (!(await hasReceived(node, execution))) throw error;
  }
}

/**
 * Throws unless the machine is still in maintenance mode, with the key and the disks of the plan.
 *
 * @throws UserError `plan_changed`, `unreachable`
 */
export async function requireSameMachine({ node, machine }: Install, execution: Execution): Promise<void> {
  const inspect = async () => {
    const reading = await execution.ports.machines.inspect(node, execution);
    return reading.kind === "unreachable" ? undefined : reading;
  };
  const reading = await poll(inspect, execution, reconnectSeconds);
  if (reading?.kind === "maintenance" && identityOf(reading.machine) === identityOf(machine)) return;

  const why = reading === undefined ? "is no longer reachable" : "or its disks have changed since the plan";
  throw new UserError(`Cannot set up ${node.name}: the machine at ${machine.endpoint} ${why}`, {
    code: reading === undefined ? "unreachable" : "plan_changed",
    hint: "Run `<command>`, and check the new plan.",
  });
}

/** Checks whether the machine leaves maintenance mode after a call whose response was lost. */
async function hasReceived(node: Node, execution: Execution): Promise<boolean> {
  const { ports, cluster, clock } = execution;
  const settlesAt = clock.now() + leaveMaintenanceMs;
  // Returns undefined to keep polling.
  const check = async () => {
    const { kind } = await ports.machines.inspect(node, execution);
    if (kind === "maintenance") return clock.now() < settlesAt ? undefined : false;
    if (kind === "configured") return true;

    // The maintenance address is unreachable, so look for the node at its configured address.
    const reading = await ports.probes.nodes.observe(node, execution);
    return reading.kind === "read" ? true : undefined;
  };

  return (await poll(check, execution, cluster.operations.rebootSeconds)) ?? false;
}
