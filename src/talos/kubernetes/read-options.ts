/** Reads the flags and feature gates of the Kubernetes components, from the root document or typed documents. */

import { type Component, componentPlaces, components, findSection, isDisabled } from "../images/kubernetes-images.ts";
import type { Role } from "../role.ts";
import { type ConfigNode, nodeAt, type Origin, type ScalarNode, scalarsOf } from "../tree/config-node.ts";
import type { MachineConfig } from "../tree/machine-config.ts";

/** A configured flag, feature gate, plugin or API. The component won't start unless it recognizes the name. */
export interface ComponentOption {
  readonly component: Component;
  readonly kind: "flag" | "feature gate" | "admission plugin" | "API";
  readonly name: string;
  /** Whether a feature gate is enabled. */
  readonly isOn?: boolean;
  /** Kind of the document, undefined for the root document. */
  readonly document: string | undefined;
  readonly path: readonly string[];
  /** The option's entry in a list, such as `A=true` in `A=true,B=false`. Undefined if the option is the whole value. */
  readonly entry?: string;
  readonly origin: Origin | undefined;
}

/** A map in one document of the config. */
interface Place extends Pick<ComponentOption, "component" | "document" | "path"> {
  readonly node: ConfigNode | undefined;
}

/** Lists the options of the components that run on a node with this role. Secret values are skipped. */
export function readOptions(config: MachineConfig, role: Role): readonly ComponentOption[] {
  const running = components.filter((one) => (role === "worker" ? one === "kubelet" : !isDisabled(config, one)));
  return running.flatMap((component) => {
    const { kind, path, node } = findSection(config, component);
    const section: Place = { component, document: kind, path, node };
    const configFile = below(section, section.document === undefined ? "extraConfig" : "config");
    const options = [...readFlags(below(section, "extraArgs")), ...readGates(below(configFile, "featureGates"))];

    // An emulated version has different locked gates, so drop the values to skip that check.
    const emulates = options.some(({ name }) => name === "emulated-version");
    return emulates ? options.map((option) => ({ ...option, isOn: undefined })) : options;
  });
}

/** Formats an option like `feature gate AppArmor` or `flag --cloud-config`. */
export const describeOption = ({ kind, name }: ComponentOption) => `${kind} ${kind === "flag" ? "--" : ""}${name}`;

function below(place: Place, key: string): Place {
  return { ...place, path: [...place.path, key], node: nodeAt(place.node, key) };
}

const entriesOf = ({ node }: Place) => (node?.kind === "map" ? [...node.entries] : []);

/** The flags whose value is a list of names. */
const listFlags = new Map<string, ComponentOption["kind"]>([
  ["feature-gates", "feature gate"],
  ["enable-admission-plugins", "admission plugin"],
  ["disable-admission-plugins", "admission plugin"],
  ["runtime-config", "API"],
]);

function readFlags(place: Place): readonly ComponentOption[] {
  const { component, document } = place;
  return entriesOf(place).flatMap(([name, value]): readonly ComponentOption[] => {
    const where = { component, document, path: [...place.path, name] };
    const kind = listFlags.get(name);
    if (kind === undefined) return [{ ...where, kind: "flag", name, origin: value.origin }];

    // With this document, kube-proxy gets a config file, whose feature gates replace those of the flag.
    if (document === componentPlaces["kube-proxy"].kind) return [];
    return scalarsOf(value).flatMap((list) =>
      splitList(list).map((entry) => ({ ...where, kind, ...parseEntry(entry), entry, origin: list.origin })),
    );
  });
}

/** Splits the value of a flag at its commas. A secret has no entries. */
export function splitList({ value }: ScalarNode): readonly string[] {
  return typeof value === "string" ? value.split(",") : [];
}

/** Parses `Gate=true`, `kube:Gate=true`, `Plugin` or `group/version/resource=true`, whose name is `group/version`. */
function parseEntry(entry: string): Pick<ComponentOption, "name" | "isOn"> {
  const [key = "", value = ""] = entry.split("=").map((part) => part.trim());
  const name = key
    .replace(/^kube:/, "")
    .split("/")
    .slice(0, 2)
    .join("/");
  return { name, isOn: parseGoBool(value) };
}

/** Reads a boolean like Go's `strconv.ParseBool`. */
function parseGoBool(text: string): boolean | undefined {
  if (/^(1|t|true)$/i.test(text)) return true;
  return /^(0|f|false)$/i.test(text) ? false : undefined;
}

/** Reads the feature gates in a component's config file. Only the kubelet and kube-proxy have them there. */
function readGates(place: Place): readonly ComponentOption[] {
  const { component, document } = place;
  if (component !== "kubelet" && component !== "kube-proxy") return [];

  return entriesOf(place).map(([name, node]) => {
    const isOn = node.kind === "scalar" && typeof node.value === "boolean" ? node.value : undefined;
    return { component, document, path: [...place.path, name], kind: "feature gate", name, isOn, origin: node.origin };
  });
}
