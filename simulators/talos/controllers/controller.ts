import type { ConfigView } from "../../config-view.ts";
import type { ControlledMachine } from "./controlled-machine.ts";
import type { Output, Outputs } from "./outputs.ts";

/** Turns the config, or the resources of other controllers, into resources and running programs. */
export interface Controller {
  /** `k8s.KubeletSpecController` */
  readonly name: string;
  /** Default: it runs on every machine. */
  runsOn?(machine: ControlledMachine): boolean;
  /** The controller runs when this value changes. Default: the active config. */
  input?(machine: ControlledMachine): unknown;
  /** Names the resource that `run` has failed on, if the controller reconciles each resource separately. */
  failingItem?(machine: ControlledMachine): QueueItem | undefined;
  /** Returns an error if it fails. What it wrote before stays. */
  run(context: ControllerContext): string | SlowFailure | undefined;
}

export type QueueItem = Readonly<Record<"id" | "namespace" | "type", string>>;

/** The controller keeps trying for `afterMs` before it gives up and logs the error. */
export interface SlowFailure {
  readonly error: string;
  readonly afterMs: number;
}

export interface ControllerContext {
  readonly machine: ControlledMachine;
  readonly config: ConfigView;
  readonly outputs: Pick<Outputs, "get" | "list">;
  /** Creates or updates one resource. */
  put(type: string, output: Output): void;
  /** Also destroys the controller's other resources of the type. */
  replace(type: string, outputs: readonly Output[]): void;
}

export const isControlPlane = ({ role }: ControlledMachine): boolean => role === "controlplane";

/** The input of a controller that reads what other controllers write. */
export const anyOutput = ({ controllers }: ControlledMachine): number => controllers.outputs.revision;

/** Joins errors as Go's multierror does. Returns undefined if there are none. */
export function joinErrors(errors: readonly string[]): string | undefined {
  if (errors.length === 0) return undefined;
  const count = errors.length === 1 ? "1 error" : `${errors.length} errors`;
  return `${count} occurred:\n${errors.map((error) => `\t* ${error}\n`).join("")}\n`;
}
