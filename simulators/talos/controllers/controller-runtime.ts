/** Runs a machine's controllers for one boot, and restarts the failed ones as COSI's runtime does. */
import { canonicalSpelling } from "../../../src/talos/fields/canonical-spelling.ts";
import { viewConfig } from "../../config-view.ts";
import type { ControlledMachine } from "./controlled-machine.ts";
import type { Controller, QueueItem } from "./controller.ts";
import { Outputs } from "./outputs.ts";

const firstBackOffMs = 500;
const longestBackOffMs = 60_000;
const mostLogLines = 3000;

const levels = { debug: "\x1b[35mDEBUG\x1b[0m", info: "\x1b[34mINFO\x1b[0m", error: "\x1b[31mERROR\x1b[0m" } as const;

export class ControllerRuntime {
  readonly outputs: Outputs;
  /** The service log `controller-runtime`. */
  readonly log: string[] = [];
  readonly #machine: ControlledMachine;
  readonly #controllers: readonly Controller[];
  /** What each controller saw when it last ran. */
  readonly #inputs = new Map<Controller, unknown>();
  readonly #backOffsMs = new Map<Controller, number>();
  /** These do nothing until their retry, even if their input changes. */
  readonly #failed = new Set<Controller>();
  /** See cosi-project/runtime v1.17.1, pkg/controller/runtime/internal/qruntime/qruntime.go. */
  readonly #failingItems = new Map<Controller, QueueItem>();

  /** `controllers` run in order, so each comes after those whose resources it reads. */
  constructor(machine: ControlledMachine, controllers: readonly Controller[]) {
    this.#machine = machine;
    this.#controllers = controllers.filter((controller) => controller.runsOn?.(machine) ?? true);
    this.outputs = new Outputs(() => machine.stamp());
    for (const controller of this.#controllers) this.#write("debug", "controller starting", controller);
  }

  /** Runs the controllers whose input has changed. */
  follow(): void {
    if (this.#machine.power !== "on" || this.#machine.inMaintenance) return;

    for (const controller of this.#controllers) {
      const isOutdated = this.#inputs.get(controller) !== this.#inputOf(controller);
      if (isOutdated && !this.#failed.has(controller)) this.#run(controller);
    }
  }

  #inputOf(controller: Controller): unknown {
    return controller.input === undefined ? this.#machine.activeConfig : controller.input(this.#machine);
  }

  #run(controller: Controller): void {
    const failure = controller.run({
      machine: this.#machine,
      config: viewConfig(this.#machine.activeConfig),
      outputs: this.outputs,
      put: (type, output) => this.outputs.put(controller.name, type, output),
      replace: (type, outputs) => this.outputs.replace(controller.name, type, outputs),
    });
    this.#inputs.set(controller, this.#inputOf(controller));
    this.#followItem(controller, failure === undefined ? undefined : controller.failingItem?.(this.#machine));
    if (failure === undefined) {
      this.#backOffsMs.delete(controller);
      return;
    }

    this.#failed.add(controller);
    if (typeof failure === "string") this.#fail(controller, failure);
    else this.#machine.later(failure.afterMs, () => this.#fail(controller, failure.error));
  }

  #followItem(controller: Controller, item: QueueItem | undefined): void {
    const earlier = this.#failingItems.get(controller);
    if (earlier && earlier.id !== item?.id) this.#write("info", "reconcile succeeded", controller, earlier);
    if (item) this.#failingItems.set(controller, item);
    else this.#failingItems.delete(controller);
  }

  #fail(controller: Controller, error: string): void {
    const backOffMs = this.#backOffsMs.get(controller) ?? firstBackOffMs;
    this.#backOffsMs.set(controller, Math.min(Math.round(backOffMs * 1.5), longestBackOffMs));

    const pause = canonicalSpelling(`${backOffMs}ms`, { kind: "duration" });
    const item = this.#failingItems.get(controller);
    if (item) this.#write("error", "reconcile failed", controller, { ...item, error, interval: pause });
    else {
      this.#write("error", "controller failed", controller, { error });
      this.#write("debug", `restarting controller in ${pause}`, controller);
    }
    this.#machine.later(backOffMs, () => this.#retry(controller));
  }

  #retry(controller: Controller): void {
    const { revision } = this.outputs;
    this.#failed.delete(controller);
    if (!this.#failingItems.has(controller)) this.#write("debug", "controller starting", controller);
    this.#run(controller);
    if (this.outputs.revision !== revision) this.#machine.changed();
  }

  /** Writes a line in the format of zap's console encoder. */
  #write(level: keyof typeof levels, message: string, { name }: Controller, more = {}): void {
    const fields = Object.entries({ component: "controller-runtime", controller: name, ...more });
    const context = fields.map(([key, value]) => `"${key}": ${JSON.stringify(value)}`).join(", ");
    this.log.push(`${this.#machine.stamp().toISOString()} ${levels[level]} ${message} {${context}}`);
    if (this.log.length > mostLogLines) this.log.shift();
  }
}
