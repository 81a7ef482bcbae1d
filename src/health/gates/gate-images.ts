import { ignoreUserError } from "../../shared/errors.ts";
import { isCustomInstaller, isSecureBootInstaller, parseImageReference } from "../../talos/images/image-reference.ts";
import { releaseOf } from "../../talos/images/talos-version.ts";
import { extensionName } from "../../talos/schematic/compare-schematics.ts";
import { tryParseSchematic } from "../../talos/schematic/parse-schematic.ts";
import type { GateFinding } from "../gate.ts";
import type { Consents, NodeIntent, NodeTarget } from "../intent.ts";
import { runsTarget } from "../node-state.ts";
import type { NodeFacts } from "../observation.ts";
import type { Abortable, ImageRegistry } from "../probes.ts";
import { requireConsent } from "../require-consent.ts";

/** Checks that the target images exist. Queries the registry once for each installer image. */
export async function gateImages(
  intent: { readonly nodes: readonly Pick<NodeIntent, "node" | "target">[] },
  registry: Pick<ImageRegistry, "hasImage">,
  { signal }: Abortable,
): Promise<readonly GateFinding[]> {
  const images = new Set(intent.nodes.flatMap(({ target }) => target?.image ?? []));
  const findings = await Promise.all([...images].map((image) => gateImageExists(image, registry, signal)));
  return findings.flat();
}

async function gateImageExists(
  image: string,
  registry: Pick<ImageRegistry, "hasImage">,
  signal: AbortSignal,
): Promise<readonly GateFinding[]> {
  const found = await registry.hasImage(image, { signal }).catch(ignoreUserError);
  if (found === true) return [];
  if (found !== false) {
    const reason = found === "later" ? "its registry is only queried after approval" : "the registry lookup failed";
    const message = `Cannot verify the image ${image}: ${reason}`;
    return [{ code: "image_unverified", severity: "warning", message, evidence: [image] }];
  }

  const message = `The image ${image} does not exist, or its registry cannot build it`;
  const hint = "Check the version and schematic. Not every extension exists for every Talos version.";
  return [{ code: "image_missing", severity: "error", message, evidence: [image], hint }];
}

/** Checks that an upgrade keeps the node's extensions and its secure boot mode. */
export function gateImageChange(facts: NodeFacts, planned: NodeIntent, consents: Consents): readonly GateFinding[] {
  const { node, target } = planned;
  if (target === undefined) return [];

  const { image } = target;
  const secureBoot = image === undefined ? [] : gateSecureBoot(node.name, facts, image, consents);
  if (isCustomUpgrade(facts, planned)) return [...secureBoot, ...gateCustomBuild(node.name, facts, target)];
  return [...secureBoot, ...gateExtensions(node.name, facts, target, consents)];
}

/** Checks whether a node upgrades from one custom build to another, whose contents are verified after the boot. */
export function isCustomUpgrade(facts: NodeFacts, { target, disrupts }: NodeIntent): boolean {
  if (facts.schematicId !== undefined || target?.image === undefined || !isCustomInstaller(target.image)) return false;
  // An upgrade that doesn't disrupt is either done already or staged. Nothing verifies the boot of a staged upgrade.
  return disrupts || runsTarget(facts, target);
}

/** Reports what can't be verified about an upgrade to a custom build, whose version is taken from the image's tag. */
function gateCustomBuild(node: string, facts: NodeFacts, target: NodeTarget): readonly GateFinding[] {
  const base = { code: "image_unverified", severity: "warning", node } as const;
  const version = parseImageReference(target.image ?? "")?.tag ?? "";
  if (runsTarget(facts, { ...target, version })) return [];

  const findings: GateFinding[] = [];
  if (facts.extensions.length > 0) {
    const message = `The extensions of ${node} can be checked only after it has booted the custom image`;
    findings.push({ ...base, severity: "info", message, evidence: facts.extensions.map(({ name }) => name) });
  }
  const isBootEntryUnknown = facts.entry === undefined;
  if (releaseOf(version) === facts.version && isBootEntryUnknown) {
    const message = `If the new build also reports ${facts.version}, a failed boot of ${node} looks like a success`;
    findings.push({ ...base, message, evidence: [], hint: "Make each build report its own version." });
  }
  return findings;
}

function gateSecureBoot(name: string, facts: NodeFacts, image: string, consents: Consents): readonly GateFinding[] {
  const { secureBoot } = facts;
  const isSecureInstaller = isSecureBootInstaller(image);
  // An installer of unknown kind (`undefined`) only matters to a node that uses secure boot.
  if ((isSecureInstaller ?? false) === secureBoot) return [];

  const evidence = [`${name}: secure boot ${secureBoot ? "on" : "off"}`, image];
  const base = { code: "secure_boot_installer", evidence, node: name } as const;
  if (isSecureInstaller === undefined) {
    const finding = { ...base, message: `Cannot verify that ${image} is signed with a key that ${name} trusts` };
    // Without a schematic, the node has booted a self-signed image already.
    const runsOwnBuild = facts.schematicId === undefined;
    return [runsOwnBuild ? { ...finding, severity: "warning" } : requireConsent("hardware", finding, consents)];
  }

  const message = secureBoot
    ? `${name} booted with secure boot, but ${image} isn't a secure-boot installer`
    : `${name} booted without secure boot, but ${image} is a secure-boot installer`;
  const hint = `Use the installer ${secureBoot ? "whose name ends in" : "without"} -secureboot.`;
  return [requireConsent("hardware", { ...base, message, hint }, consents)];
}

function gateExtensions(
  name: string,
  facts: NodeFacts,
  target: NodeTarget,
  consents: Consents,
): readonly GateFinding[] {
  const specifiesImage = target.image !== undefined || target.schematicId !== undefined;
  if (!specifiesImage || facts.extensions.length === 0) return [];
  if (target.schematicId !== undefined && target.schematicId === facts.schematicId) return [];

  const base = { code: "schematic_drops_extensions", node: name, hint: "Add them to the schematic." } as const;
  const liveExtensionsLine = `${name} runs ${facts.extensions.map((extension) => extension.name).join(", ")}`;
  const desired = tryParseSchematic(target.schematic)?.officialExtensions;
  if (desired === undefined) {
    const what = target.schematicId === undefined ? (target.image ?? "") : `schematic ${target.schematicId}`;
    const message = `Cannot verify that ${what} keeps the extensions of ${name}`;
    const hint = target.schematicProblem
      ? "Check the factory setting, or add the schematic to the repository."
      : base.hint;
    const evidence = [liveExtensionsLine, ...whyUnknown(target)];
    return [requireConsent("extensions", { ...base, message, evidence, hint }, consents)];
  }

  const lost = lostExtensions(facts, desired);
  if (lost.length === 0) return [];

  const message = `The new image of ${name} is missing extensions that are currently installed: ${lost.join(", ")}`;
  const evidence = [liveExtensionsLine, `the new schematic has ${desired.join(", ") || "none"}`];
  return [requireConsent("extensions", { ...base, message, evidence }, consents)];
}

function whyUnknown({ schematic, schematicProblem }: NodeTarget): readonly string[] {
  if (schematic !== undefined) return ["talos-chatops can't parse the new schematic"];
  return schematicProblem === undefined ? [] : [schematicProblem];
}

/**
 * Lists the node's extensions that the new schematic lacks.
 *
 * Prefers the names in the booted schematic, because extensions can report other names.
 */
function lostExtensions(facts: NodeFacts, desired: readonly string[]): readonly string[] {
  const booted = tryParseSchematic(facts.schematic)?.officialExtensions;
  const kept = new Set(desired.map(extensionName));
  if (booted !== undefined) return booted.filter((name) => !kept.has(extensionName(name)));

  const keptWithoutVendor = new Set([...kept].map((name) => name.slice(name.lastIndexOf("/") + 1)));
  return facts.extensions.map(({ name }) => name).filter((name) => !keptWithoutVendor.has(name));
}
