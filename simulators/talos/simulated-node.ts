/** A running node: its machine, its API endpoint, and controls for tests. */
import type { Authority } from "../certificates/authority.ts";
import type { Clock } from "../clock.ts";
import { powerOn, type RebootMode, reboot } from "./lifecycle/power.ts";
import type { Backend } from "./server/backend.ts";
import type { Listener } from "./server/bind-listeners.ts";
import { cutAfter } from "./server/cut-after.ts";
import type { Fault } from "./server/faults.ts";
import { Firewall } from "./server/firewall.ts";
import { maintenanceTls, serverTls } from "./server/node-certificates.ts";
import { type IncomingCall, NodeServer, type TlsMaterial } from "./server/node-server.ts";
import { type RoutingNode, routeCall } from "./server/route-call.ts";
import { createNodeServices, type NodeServices } from "./services/node-services.ts";
import type { Machine } from "./state/machine.ts";
import type { BlockDevice, MachineRole } from "./state/machine-description.ts";
import { isMachineFault, type MachineFault, type MachineFaultKind } from "./state/machine-faults.ts";

export type NodeFault = Fault | MachineFault;

export interface RecordedCall {
  /** `/machine.MachineService/Version` */
  readonly method: string;
  readonly roles: readonly string[];
  /** Came through another node. */
  readonly forwarded: boolean;
}

interface Intervention {
  /** `ApplyConfiguration` */
  readonly method: string;
  left: number;
  readonly action: () => void | Promise<void>;
}

export interface NodeNeighbours {
  /** Connects to another node by address or name. */
  backend(from: SimulatedNode, target: string): Backend;
  /** The address that a connection from this host has in the cluster's network. */
  addressOf(host: string): string;
  /** Leaves the other nodes' connections to a node half open. */
  goSilent(to: SimulatedNode, isBack: Promise<void>): void;
}

export interface SimulatedNodeOptions {
  readonly listener: Listener;
  readonly machine: Machine;
  readonly authority: Authority;
  readonly rbac: boolean;
  /** The network's clock. The machine has its own. */
  readonly clock: Clock;
  readonly neighbours: NodeNeighbours;
}

export class SimulatedNode {
  readonly machine: Machine;
  /** Calls that reached this node's own services, in order. */
  readonly calls: RecordedCall[] = [];
  readonly #interventions: Intervention[] = [];
  readonly #callListeners = new Set<(call: RecordedCall) => void>();
  readonly #options: SimulatedNodeOptions;
  readonly #firewall = new Firewall(() => this.config);
  readonly #server: NodeServer;
  readonly #services: NodeServices;
  readonly #router: RoutingNode;
  #transition: Promise<void> = Promise.resolve();
  #wasMaintenance: boolean;
  #wasUp = true;
  /** The key of maintenance mode lasts for one boot. */
  #maintenance: { readonly bootId: string; readonly tls: TlsMaterial } | undefined;
  readonly #stopFollowing: () => void;

  constructor(options: SimulatedNodeOptions) {
    this.#options = options;
    this.machine = options.machine;
    this.#services = createNodeServices(options.machine, { rbac: () => this.#rbac, authority: options.authority });
    this.#router = this.#createRouter();
    this.#server = new NodeServer({
      listener: options.listener,
      tls: () => this.#tls(),
      isUnary: (method) => this.#services.isStreaming(method) === false,
      filter: ({ remoteAddress = "" }, connection, deliver) =>
        this.#firewall.pass({ source: options.neighbours.addressOf(remoteAddress), connection }, deliver),
      // Ignore callers that disconnect mid-call.
      onCall: (call) => void this.#answer(call).catch(() => call.response.stream.destroy()),
    });
    this.#wasMaintenance = options.machine.inMaintenance;
    this.#stopFollowing = options.machine.onChange(() => this.#follow());
  }

  get name(): string {
    return this.machine.name;
  }

  get role(): MachineRole {
    return this.machine.role;
  }

  /** The node's address in the cluster. */
  get address(): string {
    return this.machine.address;
  }

  /** The loopback address that it listens on. */
  get host(): string {
    return this.#options.listener.host;
  }

  get port(): number {
    return this.#options.listener.port;
  }

  /** `127.4.5.6:41234` */
  get endpoint(): string {
    return `${this.host}:${this.port}`;
  }

  /** The API fault. The others are in `machine.faults`. */
  get fault(): Fault | undefined {
    return this.#server.fault;
  }

  /** The active config, byte for byte. */
  get config(): Uint8Array | undefined {
    return this.machine.activeConfig;
  }

  /**
   * Injects a fault. Pass undefined to clear all. A node can have one API fault, and one machine fault of each kind.
   */
  async setFault(fault: NodeFault | undefined): Promise<void> {
    if (fault !== undefined && isMachineFault(fault)) return this.machine.faults.set(fault);
    if (fault === undefined) this.machine.faults.repair();
    await this.#server.setFault(fault);
  }

  /** Repairs one of the machine's faults. */
  repair(kind: MachineFaultKind): void {
    this.machine.faults.repair(kind);
  }

  /** Runs an action before the node handles the nth next call of a method. Use it to simulate a concurrent change. */
  beforeCall(method: string, nth: number, action: () => void | Promise<void>): void {
    this.#interventions.push({ method, left: nth, action });
  }

  /** Calls `listener` before this node's own services handle a call. */
  onCall(listener: (call: RecordedCall) => void): void {
    this.#callListeners.add(listener);
  }

  /** Sets the config without an API call. */
  setConfig(config: string | Uint8Array): void {
    this.machine.setConfig(typeof config === "string" ? Buffer.from(config) : config);
  }

  /** Reboots without an API call. Resolves when the machine is unreachable. */
  async reboot(mode: RebootMode = "default"): Promise<void> {
    reboot(this.machine, mode, { takeover: true });
    await this.until((machine) => !machine.apiUp);
    await this.settled();
  }

  /** Switches the machine off without a shutdown. The nodes that forward calls to it don't notice. */
  cutPower(): void {
    this.machine.goDown("off");
    const isBack = this.until(({ power }) => power === "on");
    this.#options.neighbours.goSilent(this, isBack);
  }

  powerOn(): void {
    powerOn(this.machine);
  }

  /** Swaps the hardware for a new machine, which boots from an ISO into maintenance mode. */
  swapMachine(disk: Partial<BlockDevice> = {}): void {
    const { machine } = this;
    machine.goDown("off");
    machine.medium = machine.booted;
    machine.disk.wipe();
    machine.disks = machine.disks.map((old, index) => (index === 0 ? { ...old, ...disk } : old));
    powerOn(machine);
  }

  /** Resolves as soon as the machine meets the condition. */
  until(isReached: (machine: Machine) => boolean): Promise<void> {
    return new Promise((resolve) => {
      if (isReached(this.machine)) return resolve();
      const stop = this.machine.onChange((machine) => {
        if (!isReached(machine)) return;
        stop();
        resolve();
      });
    });
  }

  /** Resolves when the port has opened or closed to match the machine's state. */
  settled(): Promise<void> {
    return this.#transition;
  }

  async stop(): Promise<void> {
    this.#stopFollowing();
    this.machine.goDown("off");
    await this.#transition;
    await this.#server.setDown(true);
  }

  /** Opens and closes the port with apid. The first config also replaces the certificates. */
  #follow(): void {
    this.#firewall.follow();
    const { inMaintenance, broken } = this.machine;
    const apiUp = this.machine.apiUp && !broken.has("network");
    const isOtherMode = inMaintenance !== this.#wasMaintenance;
    this.#wasMaintenance = inMaintenance;
    const isOtherPort = apiUp !== this.#wasUp;
    this.#wasUp = apiUp;
    if (isOtherPort) this.#transition = this.#transition.then(() => this.#server.setDown(!apiUp));
    else if (isOtherMode && apiUp) this.#transition = this.#transition.then(() => this.#server.renewTls());
  }

  get #rbac(): boolean {
    return this.#options.rbac || !this.machine.profile.rbacOptional;
  }

  #createRouter(): RoutingNode {
    const { machine, neighbours, listener } = this.#options;
    const services = this.#services;
    const hasRbac = () => this.#rbac;
    return {
      get rbac() {
        return hasRbac();
      },
      forwards: machine.role === "controlplane",
      get version() {
        return machine.version;
      },
      get profile() {
        return machine.profile;
      },
      get maintenance() {
        return machine.inMaintenance;
      },
      isLocal: (target) => [machine.address, listener.host, machine.name, "127.0.0.1", "localhost"].includes(target),
      backend: (target) => neighbours.backend(this, target),
      isStreaming: services.isStreaming,
      serve: (request, response, roles) => {
        const forwarded = request.headers["proxyfrom"] !== undefined;
        const call = { method: request.url, roles, forwarded };
        this.calls.push(call);
        for (const listener of this.#callListeners) listener(call);
        void this.#intervene(request.url).then(() => services.serve(request, response, roles));
      },
    };
  }

  async #intervene(path: string): Promise<void> {
    for (const intervention of this.#interventions.filter(({ method }) => path.endsWith(`/${method}`))) {
      intervention.left -= 1;
      if (intervention.left === 0) await intervention.action();
    }
  }

  async #answer(call: IncomingCall): Promise<void> {
    const { response } = call;
    response.stream.on("error", () => undefined);
    const fault = this.#server.fault;
    if (fault?.kind === "hang") return;
    if (fault?.kind === "slow") await this.#pause(fault.delayMs);
    if (fault?.kind === "cut") cutAfter(response, fault.messages);
    if (!response.stream.destroyed) await routeCall(this.#router, call);
  }

  #pause(delayMs: number): Promise<void> {
    return new Promise((resolve) => {
      this.#options.clock.after(delayMs, resolve);
    });
  }

  #tls(): TlsMaterial {
    const names = [this.host, this.address, this.name, "127.0.0.1", "localhost"];
    const alternativeNames = [...new Set(names)].filter((name) => name !== "");
    const { inMaintenance, bootId } = this.machine;
    if (inMaintenance) {
      if (this.#maintenance?.bootId !== bootId) this.#maintenance = { bootId, tls: maintenanceTls(alternativeNames) };
      return this.#maintenance.tls;
    }
    const fault = this.#server?.fault;
    const problem = fault?.kind === "certificate" ? fault.problem : undefined;
    return serverTls(this.#options.authority, { commonName: this.name, alternativeNames }, problem);
  }
}
