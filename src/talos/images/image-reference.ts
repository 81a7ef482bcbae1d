import { UserError } from "../../shared/errors.ts";
import { hasFeature } from "../releases.ts";

export interface ImageReference {
  readonly reference: string;
  /** Registry and path, without tag and digest: `factory.talos.dev/metal-installer/3765…`. */
  readonly repository: string;
  /** Host and port (default: `docker.io`). */
  readonly registry: string;
  readonly path: string;
  readonly tag?: string;
  readonly digest?: string;
  /** Set if the path ends in `[<platform>-]installer[-secureboot]/<schematic>`. */
  readonly installer?: FactoryInstaller;
}

export interface FactoryInstaller {
  /** The platform prefix, such as `metal`. Undefined for the older name `installer`. See `platformOf`. */
  readonly platform?: string;
  readonly secureBoot: boolean;
  /** The schematic ID, which isn't validated yet. See `isSchematicId`. */
  readonly schematic: string;
}

/** One segment of a path, such as `metal-installer`. */
const component = "[a-z0-9]+(?:(?:[._]|__|-+)[a-z0-9]+)*";
/** A hostname or a bracketed IPv6 address, with an optional port. */
const registry = "(?:[A-Za-z0-9](?:[A-Za-z0-9.-]*[A-Za-z0-9])?|\\[[0-9A-Fa-f:]+\\])(?::[0-9]{1,5})?";
/** `[registry/]path[:tag][@digest]` */
const referencePattern = new RegExp(
  `^(?:(?<registry>${registry})/)?(?<path>${component}(?:/${component})*)(?::(?<tag>\\w[\\w.-]{0,127}))?(?:@(?<digest>[a-z0-9]+:[0-9a-f]{32,128}))?$`,
);
/** The end of a path such as `metal-installer-secureboot/<schematic>`. */
const factoryForm =
  /(?:^|\/)(?:(?<platform>digital-ocean|[a-z0-9]+)-)?installer(?<secureBoot>-secureboot)?\/(?<schematic>[^/]+)$/;
const wholeComponent = new RegExp(`^${component}$`);
const schematicId = /^[0-9a-f]{64}$/;

const maxLength = 512;

/** Splits an image reference by the OCI distribution grammar. Returns undefined for an invalid reference. */
export function parseImageReference(reference: string): ImageReference | undefined {
  if (reference.length > maxLength) return undefined;
  const { registry: first, path: rest, tag, digest } = referencePattern.exec(reference)?.groups ?? {};
  if (rest === undefined) return undefined;

  // The pattern also captures `library` in `library/nginx` as a registry, but it belongs to the path.
  const isNamespace = first !== undefined && !isHost(first);
  if (isNamespace && !wholeComponent.test(first)) return undefined;

  const repository = first === undefined ? rest : `${first}/${rest}`;
  const host = isNamespace ? undefined : first;
  const path = isNamespace ? repository : rest;
  return { reference, repository, registry: host ?? "docker.io", path, tag, digest, installer: parseInstaller(path) };
}

/** The id of `customization: {}`. */
export const emptySchematic = "376567988ad370138ad8b2698212367b8edcb69b5fd68c80be1f2ec7d603b4ba";

/** Checks whether a text has the form of a schematic id: 64 lowercase hex digits. */
export function isSchematicId(text: string): boolean {
  return schematicId.test(text);
}

/**
 * Checks whether an installer is neither Sidero's stock image nor from an Image Factory. Nothing can be reliably
 * inferred from the name of such an installer.
 */
export function isCustomInstaller(reference: string): boolean {
  const { installer, path = "" } = parseImageReference(reference) ?? {};
  return !isSchematicId(installer?.schematic ?? "") && !/(^|\/)siderolabs\/installer(-secureboot)?$/.test(path);
}

/** Infers Secure Boot support from an installer's name. Returns undefined for a custom name without `-secureboot`. */
export function isSecureBootInstaller(reference: string): boolean | undefined {
  if (reference.includes("-secureboot")) return true;
  return isCustomInstaller(reference) ? undefined : false;
}

/**
 * Infers from an installer's name which platform it sets in the kernel arguments. Undefined for a custom installer.
 *
 * Sidero's stock installer and the Image Factory's older `installer/<schematic>` are both built for metal.
 */
export function platformOf({ installer, reference }: ImageReference): string | undefined {
  return installer?.platform ?? (isCustomInstaller(reference) ? undefined : "metal");
}

/** Checks whether the first component is a registry. Without a dot or a port, it is a Docker Hub namespace. */
function isHost(text: string): boolean {
  return /[.:[]/.test(text) || text === "localhost";
}

function parseInstaller(path: string): FactoryInstaller | undefined {
  const { platform, secureBoot, schematic } = factoryForm.exec(path)?.groups ?? {};
  if (!schematic) return undefined;
  return { platform, secureBoot: secureBoot !== undefined, schematic };
}

export interface InstallerParts {
  readonly factory: string;
  readonly schematic: string;
  readonly platform: string;
  readonly secureBoot: boolean;
  readonly version: string;
}

/**
 * Builds the reference of an Image Factory installer. Throws `schematic_invalid` for a malformed id.
 *
 * From Talos 1.10, the Image Factory has one installer per platform.
 */
export function installerImage(parts: InstallerParts): string {
  if (!isSchematicId(parts.schematic)) {
    throw new UserError("Cannot determine the installer image: its schematic is not 64 hex digits", {
      code: "schematic_invalid",
      hint: "Check it with talos-chatops schematic.",
    });
  }

  const prefix = hasFeature(parts.version, "platform-installers") ? `${parts.platform}-` : "";
  const name = `${prefix}installer${parts.secureBoot ? "-secureboot" : ""}`;
  return `${new URL(parts.factory).host}/${name}/${parts.schematic}:${parts.version}`;
}
