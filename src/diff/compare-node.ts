/** Compares one node's desired and live state, and forecasts the effect of applying the changes. */

import type { Node } from "../desired/cluster/cluster.ts";
import type { DesiredState } from "../desired/config/desired-node.ts";
import type { Note } from "../shared/errors.ts";
import { defaultKubernetes } from "../talos/releases.ts";
import { haveOtherKernelArguments } from "../talos/schematic/compare-schematics.ts";
import type { SchematicFacts } from "../talos/schematic/create-schematic-lookup.ts";
import { nodeAt } from "../talos/tree/config-node.ts";
import { type MachineConfig, parseSimilarConfig, rootDocument } from "../talos/tree/machine-config.ts";
import { checkRunningVersion, checkTargetVersion } from "../talos/validation/check-supported.ts";
import { compareConfigs } from "./compare-configs.ts";
import { checkImageChange, compareImages } from "./compare-images.ts";
import { compareKubernetes, describeKubernetesChanges, type KubernetesChange } from "./compare-kubernetes.ts";
import { describeDanger, explainDangers } from "./dangers/danger.ts";
import { findDesiredDangers } from "./dangers/find-dangers.ts";
import { describeGrant, explainGrant } from "./dangers/find-grants.ts";
import { describeForms } from "./describe-forms.ts";
import { describeInactive } from "./describe-inactive.ts";
import { explainReboot, forecastReboot } from "./forecast-reboot.ts";
import { describePending, pendingInstall } from "./install-record.ts";
import type { LiveNode } from "./live-nodes.ts";
import type { ImageComparison, NodeDiff } from "./node-diff.ts";
import { noteUnknownChanges } from "./unknown-changes.ts";

/**
 * Compares a node's config and image with the repository. If only the image differs, the node is `unchanged`.
 * @param schematic what the factory says about the desired image's schematic, if the repository lacks it
 */
export function compareNode(
  desired: DesiredState,
  live: LiveNode,
  liveConfig: LiveConfig,
  schematic?: SchematicFacts,
): NodeDiff {
  const documents = desired.config ? compareConfigs(desired.config, liveConfig.config) : [];
  const kubernetes = compareKubernetes(desired, liveConfig.config);
  // An image that Git's config newly sets might just pin the running version. The gate for `apply` checks that.
  const isCertain = (change: KubernetesChange) => change.live !== undefined || leavesDefault(desired, change, live);
  const versionNotes = describeKubernetesChanges(kubernetes.filter(isCertain), {
    hasConfig: desired.config !== undefined,
  });
  const image = compareImages(desired, live);
  const version = image.desiredVersion ?? live.version;
  const differs = { config: documents.length > 0, image: image.upgrade !== "none" };
  const { dangers, grants, releaseNotes } = findDesiredDangers(
    desired,
    { ...live, config: liveConfig.config },
    differs,
    schematic,
  );

  // Don't suggest `--allow` for an invalid config, because no consent would allow it.
  const isInvalid = desired.notes.some(({ severity }) => severity === "error");
  const planned = installsOtherArguments(desired, live, image) ? (["schematic", "upgrade"] as const) : [];
  const isChanging = differs.config || differs.image || versionNotes.length > 0;
  const common = {
    node: desired.node,
    image,
    notes: [
      ...desired.notes,
      ...grants.map(isInvalid ? explainGrant : describeGrant),
      ...(desired.config
        ? describeForms({ desired: desired.config, live: liveConfig.config }, documents, version)
        : []),
      ...(isInvalid ? explainDangers(dangers) : dangers.map(describeDanger)),
      ...(isInvalid ? [] : noteUnknownChanges(documents)),
      ...releaseNotes,
      ...checkIdentity(desired, live),
      ...(isChanging ? checkSupported(live.version, version) : []),
      ...checkImageChange(desired, live),
      ...versionNotes,
      ...explainReboot(documents, live.version),
      ...describeInactive(documents, { role: desired.node.role, version: live.version, planned }),
      ...pendingNote(live),
      ...stagedNote(liveConfig),
    ],
  };

  // A node without a config in Git has no documents, but its Kubernetes version can still change.
  if (documents.length === 0 && versionNotes.length === 0) return { kind: "unchanged", ...common };
  return {
    kind: "changed",
    documents,
    kubernetes,
    reboot: forecastReboot(documents, live.version, live.etcdAddresses),
    ...common,
  };
}

/** Checks whether a node without a config in Git wants a Kubernetes version other than Talos' default. */
function leavesDefault({ config }: DesiredState, { desired }: KubernetesChange, { version }: LiveNode): boolean {
  return config === undefined && desired !== `v${defaultKubernetes(version)}`;
}

/** Checks whether the node gets a schematic with other kernel arguments, as when they have moved there. */
function installsOtherArguments({ schematic }: DesiredState, live: LiveNode, image: ImageComparison): boolean {
  if (schematic === undefined || live.schematic === undefined) return false;
  return schematic.id === image.desiredSchematic && haveOtherKernelArguments(live.schematic, schematic.text);
}

/** Warns that the commands will refuse to change the node. */
function checkSupported(running: string, desired: string): readonly Note[] {
  const notes = checkRunningVersion("The node", running);
  return notes.length > 0 ? notes : checkTargetVersion("The node", desired);
}

function pendingNote(live: LiveNode): readonly Note[] {
  const pending = pendingInstall(live);
  if (pending === undefined) return [];

  const hint =
    "Run `sync`. The sync boots and checks the installed version, or discards it if the repository has another version.";
  return [{ code: "staged_upgrade", severity: "warning", message: describePending("The node", pending), hint }];
}

function stagedNote({ config, persistent }: LiveConfig): readonly Note[] {
  if (persistent === undefined || compareConfigs(persistent, config).length === 0) return [];
  return [
    {
      code: "config_staged",
      severity: "warning",
      message: "The node has a config on disk that differs from the active one (a config is staged, or in try mode)",
      hint: "The config on disk becomes active at the next boot. The diff compares with the active config.",
    },
  ];
}

export interface LiveConfig {
  readonly config: MachineConfig;
  /** The config on disk, if it differs from the active one. */
  readonly persistent?: MachineConfig;
}

/**
 * Parses the node's active config, and the one on disk if that differs.
 * @throws UserError `config_invalid`
 */
export function parseLiveConfig(node: Node, live: LiveNode): LiveConfig {
  const parse = (bytes: Uint8Array, which: string) =>
    parseSimilarConfig(new TextDecoder().decode(bytes), `${which} config of ${node.name}`);

  const config = parse(live.config, "active");
  if (live.persistentConfig === undefined) return { config };
  return { config, persistent: parse(live.persistentConfig, "persistent") };
}

/** Warns if the config sets another hostname than the node has. The address may then belong to another node. */
export function checkIdentity({ node, config }: DesiredState, live: LiveNode): readonly Note[] {
  const hostname = config && desiredHostname(config);
  // Some nodes report their fully qualified name.
  if (hostname === undefined || live.hostname === "" || firstLabel(hostname) === firstLabel(live.hostname)) return [];

  return [
    {
      code: "hostname_differs",
      severity: "warning",
      // Don't show the live hostname, which may come from a secret.
      message: `The config of ${node.name} sets the hostname ${hostname}, but the node has a different hostname`,
      hint: "Check its address, unless you are renaming it. This may be another node.",
    },
  ];
}

function desiredHostname(config: MachineConfig): string | undefined {
  const document = config.documents.find(({ id }) => id.kind === "HostnameConfig")?.root;
  const found = nodeAt(document, "hostname") ?? nodeAt(rootDocument(config)?.root, "machine.network.hostname");
  return found?.kind === "scalar" && typeof found.value === "string" && found.value !== "" ? found.value : undefined;
}

function firstLabel(hostname: string): string {
  return (hostname.split(".")[0] ?? "").toLowerCase();
}
