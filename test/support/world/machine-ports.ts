/** The calls that set up a world's machines: maintenance mode, bootstrap and restore. */
import type { Node } from "../../../src/desired/cluster/cluster.ts";
import type { DiskSpec, MachineReading } from "../../../src/health/bare-machine.ts";
import type { NodeControl } from "../../../src/operations/ports/node-control.ts";
import { UserError } from "../../../src/shared/errors.ts";
import type { World, WorldNode } from "./world.ts";

export const plainDisk: DiskSpec = {
  ...{ dev_path: "/dev/sda", size: 512e9, model: "Samsung SSD 870", serial: "S100", transport: "sata", symlinks: [] },
  ...{ modalias: "", wwid: "", uuid: "", bus_path: "", rotational: false, readonly: false, cdrom: false },
};

export function inspectMachine(world: World, { name, address }: Node): MachineReading {
  const { phase, bootTime, partitions, runs } = world.at(name);
  if (phase === "down" || phase === "off" || world.unreachable.has(name))
    return { kind: "unreachable", message: `${address}:50000 doesn't respond` };
  if (phase !== "maintenance") return { kind: "configured" };
  const volumes = partitions.map((label, index) => ({
    device: `/dev/sda${index + 1}`,
    label,
    format: "xfs",
    uuid: "",
    bytes: 100e9,
  }));
  const identity = { endpoint: `${address}:50000`, fingerprint: `${name}-${bootTime}` };
  const systemDisk = partitions.includes("META") ? plainDisk.dev_path : undefined;
  const system = { isContainer: false, systemDisk, version: runs.version };
  return { kind: "maintenance", machine: { ...identity, ...system, disks: [{ spec: plainDisk, volumes }] } };
}

export function configured(world: World, node: Node): WorldNode {
  if (inspectMachine(world, node).kind === "configured") return world.at(node.name);
  throw new UserError(`${node.name} does not answer`, { code: "unreachable" });
}

export function machineControl(
  world: World,
  write: (what: string, change: () => void) => Promise<void>,
): Pick<NodeControl, "applyFirstConfig" | "bootstrap" | "uploadSnapshot"> {
  return {
    applyFirstConfig: (node, { config, fingerprint }) =>
      write(`apply-first ${node.name}`, () => {
        const reading = inspectMachine(world, node);
        if (reading.kind === "unreachable") throw new UserError(reading.message, { code: "unreachable" });
        if (reading.kind === "configured" || reading.machine.fingerprint !== fingerprint)
          throw new UserError("another machine answers", { code: "plan_changed" });
        const one = world.at(node.name);
        if (one.partitions.length > 0) world.log.push(`overwrite ${one.partitions.join()}`);
        Object.assign(one, { config, partitions: [] });
        world.goDown(one, "down");
        world.boot(one);
      }),
    uploadSnapshot: (node) =>
      write(`upload ${node.name}`, () => {
        configured(world, node).uploadedSnapshot = true;
      }),
    bootstrap: (node, { recover }) =>
      write(`${recover ? "recover" : "bootstrap"} ${node.name}`, () => {
        const one = configured(world, node);
        if (one.etcdData) throw new UserError(`${node.name} already has etcd data`, { code: "operation_refused" });
        if (recover && !one.uploadedSnapshot) throw new Error(`${node.name} has no snapshot`);
        world.bootstrap(one);
      }),
  };
}
