/** The entry point of config validation. Each finding points to the template line that caused it. */

import { type Note, UserError } from "../../shared/errors.ts";
import { nearestName } from "../../shared/nearest-name.ts";
import { documentFields } from "../fields/find-field.ts";
import { type InstallImage, readInstallImage } from "../images/read-install-image.ts";
import { parseTalosVersion } from "../images/talos-version.ts";
import { knownSchemes } from "../references/find-references.ts";
import { hasFeature } from "../releases.ts";
import type { Role } from "../role.ts";
import type { MachineConfig } from "../tree/machine-config.ts";
import { hasPlaceholder } from "../tree/placeholder.ts";
import { checkAcrossDocuments, checkRootConflicts } from "./check-across-documents.ts";
import { checkComponents } from "./check-components.ts";
import { checkFields, reportUnknown, requireVersion } from "./check-fields.ts";
import { checkFiles } from "./check-files.ts";
import { checkOptions } from "./check-options.ts";
import { checkQuotes } from "./check-quotes.ts";
import { checkStartup } from "./check-startup.ts";
import { ConfigValue, type Format, type Validation } from "./config-value.ts";
import { formats, matching } from "./formats.ts";
import { checkKubernetes } from "./kubernetes-matrix.ts";
import { kubernetesRules } from "./kubernetes-rules.ts";
import { networkRules } from "./network-rules.ts";
import { rootRules, writtenRole } from "./root-rules.ts";
import { storageRules } from "./storage-rules.ts";
import { systemRules } from "./system-rules.ts";

export interface ValidationContext {
  /** A version such as `v1.13.8` or `1.13`. If undefined, only what every version rejects is an error. */
  readonly talosVersion: string | undefined;
  /** Set if the version is unknown and may be newer than our tables. Unknown names are then warnings, except typos. */
  readonly mayBeNewer?: boolean;
  /** The node's role in the settings. */
  readonly role?: Role;
  /** Schemes of the cluster's secret stores. The content of a secret isn't checked. */
  readonly secretSchemes?: readonly string[];
  /** Suppresses findings for matching values. The role, file, image and option checks don't consult it. */
  readonly ignores?: Validation["ignores"];
}

/**
 * Validates a merged config like `talosctl validate --mode metal`, and returns the errors and warnings. It also
 * reports values that Talos accepts but that won't work, such as an unsupported Kubernetes version.
 */
export async function validateConfig(config: MachineConfig, context: ValidationContext): Promise<readonly Note[]> {
  const isValidVersion = parseTalosVersion(context.talosVersion ?? "") !== undefined;
  const talosVersion = isValidVersion ? context.talosVersion : undefined;
  const secretSchemes = [...knownSchemes, ...(context.secretSchemes ?? [])];
  const validation: Validation = {
    talosVersion,
    mayBeNewer: context.mayBeNewer,
    secretSchemes,
    notes: [],
    expressions: new Map(),
    ignores: context.ignores,
  };
  const documents = config.documents.map((document) => new ConfigValue(validation, document));
  const root = documents.find(({ kind }) => kind === "v1alpha1");

  for (const document of documents) {
    checkDocument(document);
    checkValues(document);
    checkQuotes(document);
    if (context.role !== undefined) checkRole(document, context.role);
    if (root) checkRootConflicts(root, document);
  }
  checkFiles(documents);
  checkAcrossDocuments(documents);
  checkComponents(documents);
  checkStartup(documents);

  // Keep this after the rules, which collect the expressions. Most configs then never load the CEL library.
  if (validation.expressions.size > 0) {
    const { checkExpressions } = await import("./expression-rules.ts");
    checkExpressions(validation.expressions);
  }

  return [
    ...validation.notes,
    ...checkInstallImage(config),
    ...checkKubernetes(talosVersion, config),
    ...checkOptions(config, talosVersion, context.role),
  ];
}

const rules = { ...rootRules, ...kubernetesRules, ...networkRules, ...storageRules, ...systemRules };

/** Checks one document on its own: its kind, its fields, then the rules of its kind. */
function checkDocument(document: ConfigValue): void {
  const { kind: writtenKind, apiVersion } = document.document.id;
  // `v1alpha1` is only our name for the root document, which has no `kind` key. Nobody may write it as a kind.
  if (document.field === undefined || writtenKind === "v1alpha1") {
    const nearest = nearestKind(document.kind);
    reportUnknown(document, "document_kind_unknown", "is an unknown kind of document", { nearest });
  } else if (writtenKind === undefined && document.at("apiVersion").isSet) {
    document.at("kind").require("in a document with an apiVersion");
  } else if (writtenKind !== undefined && apiVersion !== "v1alpha1") {
    document.at("apiVersion").invalid("v1alpha1");
  } else if (requireVersion(document, document.field.since)) {
    checkFields(document);
    for (const rule of rules[document.kind] ?? []) rule(document);
  }
}

/** Suggests a known kind. It ignores the ending `Config`, which would make all short kinds resemble each other. */
function nearestKind(kind: string): string | undefined {
  const kinds = [...documentFields.keys()];
  if (!kind.endsWith("Config")) return nearestName(kind, kinds);

  const stemOf = (name: string) => name.replace(/Config$/, "");
  const stem = nearestName(stemOf(kind), kinds.map(stemOf));
  return kinds.find((name) => stemOf(name) === stem);
}

/** https://www.rfc-editor.org/rfc/rfc1123#page-13 */
const hostname = matching(
  /^(?!.{254})([a-z\d]([a-z\d-]{0,61}[a-z\d])?(\.|$))+$/i,
  "a hostname of letters, digits and dashes",
);
const https = matching(/^(?!http:)/, "an https URL");
const vlans = "machine.network.interfaces.*.vlans.*";

const expectations: readonly (readonly [kind: string, format: Format, ...patterns: string[]])[] = [
  ["v1alpha1", hostname, "machine.network.hostname"],
  ["v1alpha1", https, "cluster.controlPlane.endpoint"],
  ["v1alpha1", formats.ip, "machine.network.nameservers.*", "machine.network.extraHostEntries.*.ip"],
  ["v1alpha1", formats.ip, "machine.kubelet.clusterDNS.*", `${vlans}.vip.ip`, `${vlans}.routes.*.gateway`],
  ["v1alpha1", formats.cidr, "cluster.network.podSubnets.*", "cluster.network.serviceSubnets.*"],
  ["v1alpha1", formats.cidr, `${vlans}.routes.*.network`],
  ["HostnameConfig", hostname, "hostname"],
  ["KubeClusterConfig", https, "endpoint"],
];

/** Reports values that pass `talosctl validate`, but that keep the node from working as intended. */
function checkValues(document: ConfigValue): void {
  for (const [, format, ...patterns] of expectations.filter(([kind]) => kind === document.kind)) {
    for (const value of document.all(...patterns)) {
      if (value.text !== "" && !value.isSecret && !format.test(value.text))
        value.warn("value_doubtful", `should be ${format.name}`);
    }
  }
}

function checkRole(document: ConfigValue, role: Role): void {
  const type = document.at("machine.type");
  const written = writtenRole(document);
  if (written === undefined || written === role) return;

  const message = `machine.type is ${type.text}, but the node's role in the settings is ${role}`;
  const hint = "Fix one of them.";
  document.validation.notes.push({ code: "role_mismatch", severity: "error", message, hint, location: type.origin });
}

function checkInstallImage(config: MachineConfig): readonly Note[] {
  try {
    const image = readInstallImage(config);
    if (image === undefined) return [];
    if (image.tag !== undefined) return checkPublished(image);
    if (hasPlaceholder(image.reference)) return [];

    const hint = "Add the Talos version as the tag, even if there is a digest.";
    const message = "The install image has no tag";
    return [{ code: "image_tag_missing", severity: "error", message, hint, location: image.origin }];
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    const { message, hint, location } = error;
    return [{ code: "install_image_invalid", severity: "error", message, hint, location }];
  }
}

function checkPublished({ repository, tag = "", origin }: InstallImage): readonly Note[] {
  const isDiscontinued = parseTalosVersion(tag) !== undefined && hasFeature(tag, "factory-installers-only");
  if (repository !== "ghcr.io/siderolabs/installer" || !isDiscontinued) return [];

  const message = `${repository} isn't published for Talos 1.14 and later`;
  const hint = `Use factory.talos.dev/metal-installer/SCHEMATIC:${tag}. The Image Factory gives you the schematic ID.`;
  return [{ code: "install_image_invalid", severity: "error", message, hint, location: origin }];
}
