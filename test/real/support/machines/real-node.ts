import { type ChildProcess, spawn } from "node:child_process";
import { globSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { z } from "zod";
import { staticComponents } from "../../../../simulators/kubernetes/controllers/static-components.ts";
import type { Machine } from "../../../../simulators/talos/state/machine.ts";
import { describeBootFiles, describeStaticPod, kubeletStatusPort, type Surroundings } from "./node-files.ts";

const containerSchema = z.object({
  name: z.string(),
  ready: z.boolean(),
  restartCount: z.number(),
  state: z.object({ running: z.object({ startedAt: z.coerce.date() }).optional() }),
});

const podSchema = z.object({
  metadata: z.object({ name: z.string() }),
  status: z.object({ containerStatuses: z.array(containerSchema).default([]) }),
});

const podListSchema = z.object({ items: z.array(podSchema).nullable() });

/** The real containerd and kubelet of a simulated machine, in namespaces of their own. */
export class RealNode {
  readonly machine: Machine;
  /** The containers of the static pods, when the kubelet was last asked. */
  containers: readonly z.infer<typeof containerSchema>[] = [];
  readonly #surroundings: Surroundings;
  readonly #manifests = new Map<string, string>();
  #init: ChildProcess | undefined;

  constructor(machine: Machine, surroundings: Surroundings) {
    this.machine = machine;
    this.#surroundings = surroundings;
  }

  get isRunning(): boolean {
    return this.#init !== undefined;
  }

  /** Starts and kills the programs with the machine's services, and keeps the static pods' manifests current. */
  follow(): void {
    const { services } = this.machine;
    const shouldRun = services.some(({ id, state }) => id === "cri" && state === "Running");
    if (shouldRun && !this.isRunning) this.#boot();
    if (!shouldRun && this.isRunning) this.#cutPower();

    const hasEtcd = services.some(({ id, healthy }) => id === "etcd" && healthy === true);
    if (shouldRun && hasEtcd) this.#writeManifests();
  }

  /** Asks the kubelet about the static pods, as Talos does. Without an answer, it keeps what it knew. */
  async readPods(): Promise<void> {
    const init = this.#init;
    const response = await fetch(`http://${this.machine.address}:${kubeletStatusPort}/pods`).catch(() => undefined);
    const answer = await response?.json().catch(() => undefined);
    if (answer === undefined || init === undefined || init !== this.#init) return;

    const names = staticComponents.map((name) => `${name}-${this.machine.nodeName}`);
    const pods = podListSchema.parse(answer).items?.filter(({ metadata }) => names.includes(metadata.name)) ?? [];
    this.containers = pods.flatMap(({ status }) => status.containerStatuses);
  }

  /** Returns what the newest container of a static pod has printed. */
  readLog(pod: string): readonly string[] {
    const logs = globSync(join(this.#disk, `var/log/pods/kube-system_${pod}-*/${pod}/*.log`));
    // Each line starts with its time, its stream and a tag.
    const newest =
      logs
        .map((file) => readFileSync(file, "utf8"))
        .toSorted()
        .at(-1) ?? "";
    return newest
      .trimEnd()
      .replace(/^(\S+ ){3}/gm, "")
      .split("\n");
  }

  get #disk(): string {
    return join(this.#surroundings.folder, `${this.machine.name}-${this.machine.disk.wipes}`);
  }

  #boot(): void {
    rmSync(join(this.#disk, "etc/kubernetes"), { recursive: true, force: true });
    for (const folder of ["etc/kubernetes/manifests", "etc/cni/net.d", "var/lib/cni/bin", "var/log"]) {
      mkdirSync(join(this.#disk, folder), { recursive: true });
    }
    for (const [path, text] of Object.entries(describeBootFiles(this.machine, this.#surroundings))) {
      this.#write(path, text);
    }

    const namespaces = ["--mount", "--uts", "--ipc", "--pid", "--mount-proc", "--kill-child"];
    const init = [join(import.meta.dirname, "boot-node.sh"), this.machine.nodeName, this.#disk, this.machine.address];
    this.#init = spawn("unshare", [...namespaces, ...init], { stdio: ["ignore", "ignore", "inherit"] });
  }

  #cutPower(): void {
    this.#init?.kill("SIGKILL");
    this.#init = undefined;
    this.containers = [];
    this.#manifests.clear();
  }

  #writeManifests(): void {
    for (const name of staticComponents) {
      const manifest = JSON.stringify(describeStaticPod(this.machine, name, this.#surroundings));
      if (this.#manifests.get(name) !== manifest) this.#write(`/etc/kubernetes/manifests/${name}.json`, manifest);
      this.#manifests.set(name, manifest);
    }
  }

  /** The kubelet must not see half a file. */
  #write(path: string, text: string): void {
    const [draft, file] = [join(this.#disk, "draft"), join(this.#disk, path)];
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(draft, text);
    renameSync(draft, file);
  }
}
