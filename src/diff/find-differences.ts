/** Lists where a node differs from a desired state, so that its differences from two commits can be compared. */

import type { DesiredState } from "../desired/config/desired-node.ts";
import { formatPath } from "../talos/tree/config-node.ts";
import { encodeYaml } from "../talos/tree/encode-yaml.ts";
import { documentKey, type MachineConfig } from "../talos/tree/machine-config.ts";
import { compareConfigs } from "./compare-configs.ts";
import { compareImages } from "./compare-images.ts";
import { compareKubernetes } from "./compare-kubernetes.ts";
import { parseLiveConfig } from "./compare-node.ts";
import { isInstallOf, pendingInstall } from "./install-record.ts";
import type { LiveNode } from "./live-nodes.ts";

export interface Difference {
  /** What leads to the value, such as `active`, a document, `machine`, `sysctls`. A list is one value. */
  readonly keys: readonly string[];
  /** For a person: `machine.sysctls.vm.swappiness`. It can have text from the node, so redact it. */
  readonly name: string;
  /** What the desired state has there. It can be a secret, so only compare it. */
  readonly wanted: string;
}

/** Compares the active and the saved config, and the running and the installed image. */
export function findDifferences(desired: DesiredState, live: LiveNode): readonly Difference[] {
  const { config, persistent = config } = parseLiveConfig(desired.node, live);
  const differences = [...compare("active", desired, config), ...compare("saved", desired, persistent)];

  const { upgrade } = compareImages(desired, live);
  const installed = pendingInstall(live);
  const ofImage = (state: string) => ({ keys: [state], name: `the ${state} Talos`, wanted: desired.image ?? "" });
  if (upgrade !== "none" && upgrade !== "discard") differences.push(ofImage("running"));
  if (installed && !isInstallOf(installed, desired)) differences.push(ofImage("installed"));
  return differences;
}

function compare(state: string, desired: DesiredState, live: MachineConfig): readonly Difference[] {
  if (desired.config === undefined) {
    return compareKubernetes(desired, live).map(({ component, desired: wanted = "" }) => ({
      keys: [state, component],
      name: `the version of ${component}`,
      wanted,
    }));
  }

  return compareConfigs(desired.config, live).flatMap(({ id, changes }) =>
    changes.map(({ path, desired: value }) => {
      const list = path.findIndex((step) => typeof step === "number");
      const keys = list === -1 ? path : path.slice(0, list);
      return {
        keys: [state, documentKey(id), ...keys.map(String)],
        name: [id.kind, formatPath(keys)].filter(Boolean).join(" "),
        wanted: value === undefined ? "" : encodeYaml(value, { secret: (secret) => secret.reveal() }),
      };
    }),
  );
}

/** Checks whether both are about the same value, or one contains the other. */
export function overlap({ keys: one }: Difference, { keys: other }: Difference): boolean {
  return one.slice(0, other.length).every((key, index) => key === other[index]);
}
