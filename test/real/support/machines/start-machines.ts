import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { createInterface } from "node:readline";
import type { Violation } from "../../../../simulators/invariants/cluster-invariants.ts";
import { programVariables } from "../programs.ts";

export interface MachinesOptions {
  /** The repository. Its templates decide the machines' names, addresses, disks and versions. */
  readonly root: string;
  /** The folder with the values of its `ak://` references, or with its `age.txt`. */
  readonly secrets: string;
  /** Gets the file `talosconfig`. */
  readonly home: string;
  /** The Talos versions that the image factory has. */
  readonly versions: readonly string[];
}

export interface MachinesState {
  /** The image factory's URL. */
  readonly factory: string;
  /** `Bootstrap talos-m01`, oldest first. */
  readonly writes: readonly string[];
  readonly violations: readonly Violation[];
  /** `configs` has the active config, and the one on the disk. */
  readonly machines: readonly { readonly name: string; readonly version: string; readonly configs: string[] }[];
}

export interface Machines {
  /** Returns the arguments with which `nsenter` runs a command next to the machines. */
  enter(directory: string, command: readonly string[]): string[];
  state(): Promise<MachinesState>;
  /** Swaps machines for empty ones. */
  lose(names: readonly string[]): Promise<MachinesState>;
  stop(): Promise<void>;
}

const namespaces = ["--map-root-user", "--net", "--mount", "--pid", "--mount-proc", "--kill-child"];

/**
 * Starts empty, simulated Talos machines that will run a real Kubernetes.
 *
 * They have their own network, mounts and processes, which all end with this process, even if it is killed.
 */
export async function startMachines({ root, secrets, home, versions }: MachinesOptions): Promise<Machines> {
  requireNamespaces();
  const [init, script] = [
    join(import.meta.dirname, "enter-network.sh"),
    join(import.meta.dirname, "serve-machines.ts"),
  ];
  const child = spawn("unshare", [...namespaces, init, process.execPath, script, root, secrets, home, ...versions], {
    env: programVariables,
    stdio: ["pipe", "pipe", "inherit"],
  });
  const closed = once(child, "close");
  child.stdin.on("error", () => undefined);

  const lines = createInterface({ input: child.stdout })[Symbol.asyncIterator]();
  const readState = async (): Promise<MachinesState> => {
    const { done, value } = await lines.next();
    if (done) throw new Error("The machines have stopped. Their error is printed above.");
    return JSON.parse(value);
  };
  const send = (command: string) => {
    child.stdin.write(`${command}\n`);
    return readState();
  };
  await readState();

  const target = [
    `--target=${child.pid}`,
    "--user",
    "--net",
    "--mount",
    `--pid=/proc/${child.pid}/ns/pid_for_children`,
  ];
  return {
    enter: (directory, command) => [...target, "--preserve-credentials", "env", `--chdir=${directory}`, ...command],
    state: () => send("state"),
    lose: (names) => send(`lose ${names.join(" ")}`),
    async stop() {
      child.kill("SIGKILL");
      await closed;
    },
  };
}

function requireNamespaces(): void {
  const { status, stderr, error } = spawnSync("unshare", [...namespaces, "true"], { encoding: "utf8" });
  if (status === 0) return;

  throw new Error(
    `Cannot create the namespaces that real kubelets run in: ${error?.message ?? stderr.trim()}\n` +
      "They need Linux, util-linux, and the right to create user namespaces. " +
      "On Ubuntu, run `sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0`. Start a container with `--privileged`.",
  );
}
