import type { NodeFailure } from "../../kubernetes/controllers/apply-node.ts";
import type { MachineView } from "../../kubernetes/controllers/machine-view.ts";
import type { MachineExtension } from "../state/machine-description.ts";
import type { ServicePhase, ServiceState } from "../state/services.ts";
import type { VersionProfile } from "../version-profile.ts";
import type { Outputs } from "./outputs.ts";

/** What controllers see of their machine, and what they can do to it. */
export interface ControlledMachine extends MachineView {
  readonly hostname: string;
  readonly profile: VersionProfile;
  readonly extensions: readonly MachineExtension[];
  readonly services: readonly ServiceState[];
  readonly inMaintenance: boolean;
  readonly servesApi: boolean;
  readonly readsPods: boolean;
  readonly controllers: { readonly outputs: Outputs };
  readonly meta: ReadonlyMap<number, string>;
  leasedAddress: string | undefined;
  setService(id: string, state: ServicePhase | undefined): void;
  writeMeta(tag: number, value: string): void;
  applyNode(): NodeFailure | undefined;
  stamp(): Date;
  later(delayMs: number, action: () => void): void;
  changed(): void;
}
