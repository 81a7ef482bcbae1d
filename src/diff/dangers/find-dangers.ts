/** Runs all rules on a node's current and desired state, to find the changes that need consent or grant access. */

import type { Node } from "../../desired/cluster/cluster.ts";
import type { DesiredNode, DesiredState } from "../../desired/config/desired-node.ts";
import type { Note } from "../../shared/errors.ts";
import { findField } from "../../talos/fields/find-field.ts";
import { parseImageReference } from "../../talos/images/image-reference.ts";
import { imagePlace } from "../../talos/images/kubernetes-images.ts";
import { atLeast } from "../../talos/images/talos-version.ts";
import type { SchematicFacts } from "../../talos/schematic/create-schematic-lookup.ts";
import { tryParseSchematic } from "../../talos/schematic/parse-schematic.ts";
import type { MachineConfig } from "../../talos/tree/machine-config.ts";
import { hasPlaceholder } from "../../talos/tree/placeholder.ts";
import { pairDocuments } from "../compare-configs.ts";
import { componentsOf } from "../compare-kubernetes.ts";
import { clusterRules } from "./cluster-rules.ts";
import type { ConfigPair } from "./config-rule.ts";
import { type Danger, type DangerRule, explainDanger } from "./danger.ts";
import { findGrants, type Grant } from "./find-grants.ts";
import { formRules } from "./form-rules.ts";
import type { ImagePair } from "./image-pair.ts";
import { imageRules, installerRules, unreadableConfigRule } from "./image-rules.ts";
import { keyRules } from "./key-rules.ts";
import { machineRules } from "./machine-rules.ts";
import { findReleaseNotes } from "./release-notes.ts";
import { valuesAt } from "./watched-value.ts";

const configRules = [...keyRules, ...clusterRules, ...formRules, ...machineRules, ...installerRules];

export const dangerRules: readonly DangerRule[] = [...configRules, ...imageRules, unreadableConfigRule];

/** A node's current state. In an offline diff, the state comes from the base revision. */
export interface CurrentNode extends Omit<ImagePair["live"], "schematic">, Pick<ConfigPair, "etcdAddresses"> {
  readonly hostname: string;
  readonly schematic?: string;
}

export interface NodeConfigChange
  extends Pick<ImagePair, "architectures" | "factory" | "isImageFromCommand" | "earlyConfig">,
    Pick<SchematicFacts, "schematicProblem">,
    Pick<DesiredNode, "keys" | "trusted"> {
  /** The new config, or undefined if the config doesn't change. */
  readonly config: MachineConfig | undefined;
  /** The new installer image, or undefined if the change doesn't install Talos. */
  readonly image: string | undefined;
  /** The YAML of the image's schematic, if it is known. */
  readonly schematic: string | undefined;
  /** The config that the image first boots with. */
  readonly bootConfig: MachineConfig;
}

export interface Risks {
  /** One for each rule that the change matches. */
  readonly dangers: readonly Danger[];
  readonly grants: readonly Grant[];
  /** What a new version of Talos changes for this node. */
  readonly releaseNotes: readonly Note[];
}

/** Finds the dangers of a change, and the access that it grants. */
export function findDangers(node: Node, current: CurrentNode, change: NodeConfigChange): Risks {
  const { config: live, hostname, etcdAddresses } = current;
  const { config: desired, keys, trusted } = change;
  const configs = desired && {
    live,
    desired,
    hostname,
    etcdAddresses,
    keys,
    trusted,
    role: node.role,
    address: node.address,
  };
  const images = pairImages(node, current, change);

  // The `installerRules` run on both the config and the image, but are reported once.
  const inConfig = configs ? findConfigDangers(node.role, configs) : [];
  const inImage = images ? findInImage(images) : [];
  return {
    dangers: [...inConfig, ...inImage.filter(({ rule }) => !inConfig.some((other) => other.rule === rule))],
    grants: findGrants(configs, images),
    releaseNotes: images ? findReleaseNotes({ ...images, config: desired ?? live }) : [],
  };
}

/**
 * Finds what a sync to the desired state would need consent for.
 * @param fromFactory what the factory says about the image's schematic, if the repository lacks it
 */
export function findDesiredDangers(
  { node, config, image, schematic, keys, trusted }: DesiredState,
  current: CurrentNode,
  differs: { readonly config: boolean; readonly image: boolean },
  fromFactory?: SchematicFacts,
): Risks {
  const describesImage = parseImageReference(image ?? "")?.installer?.schematic === schematic?.id;
  return findDangers(node, current, {
    config: differs.config ? config : undefined,
    image: differs.image ? image : undefined,
    schematic: describesImage ? schematic?.text : fromFactory?.schematic,
    schematicProblem: fromFactory?.schematicProblem,
    bootConfig: config ?? current.config,
    earlyConfig: config && { config, appliedOn: firstVersionFor(config, current.version) },
    keys,
    trusted,
  });
}

/**
 * Estimates the Talos version on which a sync applies the installer's settings: the first that has all of the config's
 * documents and `grubUseUKICmdline`. The plan of a sync uses its actual rounds instead.
 */
function firstVersionFor(config: MachineConfig, running: string): string {
  const fields = [
    ...config.documents.map(({ id }) => findField(id.kind)),
    ...valuesAt(config, "machine.install.grubUseUKICmdline").map(({ field }) => field),
  ];
  const versions = fields.flatMap((field) => field?.since ?? []);
  return versions.reduce((newest, version) => (atLeast(newest, version) ? newest : version), running);
}

/** Finds the access that a new node grants in addition to what `peer`, an existing node, already grants. */
export function findGrantsOfNew(desired: DesiredNode, peer: Pick<CurrentNode, "config" | "schematic">) {
  // No rule for grants reads the hostname, the version or the platform.
  const current = { ...peer, hostname: "", version: "", platform: undefined };
  return findDesiredDangers(desired, current, { config: true, image: true }).grants;
}

/** Returns warnings about settings that can break the boot of a machine that has no previous config. */
export function warnOfBootDangers({ node, config }: Pick<DesiredState, "node" | "config">): readonly Note[] {
  if (config === undefined) return [];
  return findConfigDangers(node.role, { live: { ...config, documents: [] }, desired: config, hostname: node.name })
    .filter(({ rule }) => rule.consent === "boot")
    .map(explainDanger);
}

/** Finds the dangers of a new config for a node with this role. */
export function findConfigDangers(role: Node["role"], configs: ConfigPair): readonly Danger[] {
  const pair = { ...configs, live: withNamesFromGit(configs) };
  const dangers = configRules
    .filter(({ isControlPlaneOnly }) => role === "controlplane" || !isControlPlaneOnly)
    .flatMap((rule) => {
      const values = rule.find(pair);
      const places = new Set(values.map(({ place }) => place));
      return values.length === 0 ? [] : [{ rule, place: [...places].join(", "), origin: values[0]?.origin }];
    });

  // Beside a refusal, an offer of `--allow keys` would suggest the very change that is refused.
  const hasRefusal = dangers.some(({ rule }) => rule.isRefused);
  return hasRefusal ? dangers.filter(({ rule }) => rule.consent !== "keys") : dangers;
}

/**
 * Returns the live config with each document's name taken from Git, or removed if Git doesn't have the document.
 * Dangers display document ids, and a live name could be a secret.
 */
function withNamesFromGit({ live, desired }: ConfigPair): MachineConfig {
  const desiredIds = new Map([...pairDocuments(desired, live)].map(([{ id }, document]) => [document, id]));
  const documents = live.documents.map((document) => {
    const { name: _, ...unnamed } = document.id;
    return { ...document, id: desiredIds.get(document) ?? unnamed };
  });
  return { documents };
}

function pairImages(node: Node, current: CurrentNode, change: NodeConfigChange): ImagePair | undefined {
  const image = parseImageReference(change.image ?? "");
  if (image === undefined) return undefined;

  const isSameSchematic = image.installer !== undefined && image.installer.schematic === current.schematicId;
  const bootedYaml = current.schematic ?? (isSameSchematic ? change.schematic : undefined);
  const places = componentsOf({ node, config: change.bootConfig }).map((component) =>
    imagePlace(change.bootConfig, component),
  );
  const targetYaml = isSameSchematic ? bootedYaml : change.schematic;
  const schematic = tryParseSchematic(targetYaml);
  // A schematic with the placeholder of an unknown variable is only incomplete, so it doesn't count as unreadable.
  const yamlOrFetchError = change.schematic ?? change.schematicProblem;
  const shouldBeReadable = yamlOrFetchError !== undefined && !hasPlaceholder(yamlOrFetchError);
  return {
    live: { ...current, schematic: tryParseSchematic(bootedYaml) },
    image,
    architectures: change.architectures,
    factory: change.factory,
    isImageFromCommand: change.isImageFromCommand,
    earlyConfig: change.earlyConfig,
    schematic,
    isUnreadable: !isSameSchematic && schematic === undefined && shouldBeReadable,
    unpinned: places.filter((place) => place.node === undefined).map(({ title }) => title),
  };
}

function findInImage(pair: ImagePair): readonly Danger[] {
  return [...installerRules, ...imageRules].flatMap((rule) => {
    const place = rule.findInUpgrade(pair);
    return place === undefined ? [] : [{ rule, place }];
  });
}
