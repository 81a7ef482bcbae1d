import type { ImageRegistry } from "../../../health/probes.ts";
import { parseImageReference } from "../../../talos/images/image-reference.ts";
import type { OperationSpec } from "./operation-spec.ts";

/** The platform names in Image Factory paths. With a fixed list, a pull request can only choose the schematic ID. */
const platforms =
  "akamai|alibabacloud|aws|azure|cloudstack|digital-ocean|equinixmetal|exoscale|gcp|hcloud|metal|nocloud|opennebula|openstack|oracle|scaleway|upcloud|vmware|vultr";
/** Matches `installer/<schematic ID>` or `metal-installer-secureboot/<schematic ID>`. */
const factoryPath = new RegExp(`^((${platforms})-)?installer(-secureboot)?/[\\da-f]{64}$`);
/** Matches `v1.13.9` or `v1.14.0-rc.1`. */
const releaseTag = /^v\d+\.\d+\.\d+(-(alpha|beta|rc)\.\d+)?$/;

/**
 * Wraps the registry so that an unapproved pull request can't choose which host the runner contacts, or what it sends.
 *
 * Only the existence of releases from Sidero or from the configured Image Factory is looked up. The operation plans
 * again before its first write, and looks up the other images and their architectures then.
 */
export function beforeApproval(registry: ImageRegistry, { cluster, defaultBranch }: OperationSpec): ImageRegistry {
  // `defaultBranch` is only set if the files come from another revision, such as a pull request.
  if (defaultBranch === undefined) return registry;

  const factories = [new URL(cluster.factory).host, "factory.talos.dev"];
  const isRelease = (image: string) => {
    const { registry: host = "", repository, path = "", tag = "", digest } = parseImageReference(image) ?? {};
    const isStock =
      repository === "ghcr.io/siderolabs/installer" || (factories.includes(host) && factoryPath.test(path));
    return isStock && (digest === undefined || digest.startsWith("sha256:")) && releaseTag.test(tag);
  };
  return {
    hasImage: async (image, abortable) => (isRelease(image) ? registry.hasImage(image, abortable) : "later"),
    architecturesOf: async () => undefined,
  };
}
