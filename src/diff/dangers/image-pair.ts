import type { ImageReference } from "../../talos/images/image-reference.ts";
import type { Schematic } from "../../talos/schematic/parse-schematic.ts";
import type { MachineConfig } from "../../talos/tree/machine-config.ts";
import type { KernelFacts, LiveExtension } from "../live-nodes.ts";

/** A node's running system and the image that it is upgraded to. Undefined fields are unknown. */
export interface ImagePair {
  readonly live: {
    readonly version: string;
    readonly platform: string | undefined;
    readonly arch?: string;
    readonly schematicId?: string;
    readonly schematic: Schematic | undefined;
    readonly extensions?: readonly LiveExtension[];
    /** Undefined in an offline diff, which assumes GRUB if the config has kernel arguments. */
    readonly kernel?: KernelFacts;
    readonly config: MachineConfig;
  };
  readonly image: ImageReference;
  /** The command names the image, so no diff shows how its schematic differs. */
  readonly isImageFromCommand?: boolean;
  /** The new config, if it is applied before an install, and the Talos version that the node runs at that time. */
  readonly earlyConfig?: { readonly config: MachineConfig; readonly appliedOn: string };
  readonly schematic: Schematic | undefined;
  /** The image has a new schematic that can't be parsed, or that the factory didn't return. */
  readonly isUnreadable: boolean;
  /** The host of the Image Factory in the settings. */
  readonly factory?: string;
  /** The architectures that the registry lists for the image. */
  readonly architectures?: readonly string[];
  /** The fields of the Kubernetes components that have no image when the new Talos starts. */
  readonly unpinned: readonly string[];
}
