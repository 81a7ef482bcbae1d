import type { HttpService } from "../../simulators/services/start-http-service.ts";
import type { SimulatedNode } from "../../simulators/talos/simulated-node.ts";
import type { Playground } from "../start-playground.ts";
import type { Jobs } from "./watch-jobs.ts";

export interface Scene extends Playground {
  readonly isEmpty: boolean;
  readonly hasBadFlag: boolean;
  readonly hasWorkers: boolean;
  readonly hasConfigChange: boolean;
  readonly accident: Accident | undefined;
  /** The node that the visitor upgrades first. */
  readonly node: SimulatedNode;
  readonly jobs: Jobs;
  /** Gets the messages for the phone. */
  readonly ntfy: HttpService;
  /** Makes these time limits short enough to watch. The others get their defaults. */
  shortenTimeouts(...names: readonly string[]): void;
  merge(person: string): void;
}

export interface Accident {
  readonly title: string;
  /** What to watch for. */
  readonly story: string;
  /** Called when the plan waits for approval. */
  cause(scene: Scene): void;
  readonly repairLabel: string;
  /** @returns the command that finishes the upgrade */
  repair(scene: Scene): string;
}
