import { type DesiredState, hasConfig } from "../desired/config/desired-node.ts";
import { UserError } from "../shared/errors.ts";
import { imagePlace } from "../talos/images/kubernetes-images.ts";
import { parseTalosVersion } from "../talos/images/talos-version.ts";
import { componentsOf, readVersion } from "./compare-kubernetes.ts";

/**
 * Reads the Kubernetes version from the file in `versions.kubernetes`, or from the desired configs.
 * @throws UserError `config_invalid` unless all images have the same version, `version_invalid` if the setting is
 * missing
 */
export function desiredKubernetesVersion(nodes: readonly DesiredState[]): string {
  const versions = nodes[0]?.versions;
  if (versions?.kubernetes !== undefined) return versions.kubernetes.version;
  if (versions !== undefined) {
    const hint = "Set versions.kubernetes, or specify the version, as in `upgrade-k8s v1.35.4`.";
    throw new UserError("The settings don't specify a Kubernetes version", { code: "version_invalid", hint });
  }

  const images = nodes.filter(hasConfig).flatMap((desired) =>
    componentsOf(desired).map((component) => {
      const { title, node } = imagePlace(desired.config, component);
      const version = readVersion(node) ?? "not set";
      const place = node?.origin ? ` (${node.origin.file}:${node.origin.line})` : "";
      return { version, text: `${title} of ${desired.node.name} is ${version}${place}` };
    }),
  );

  const [first] = images;
  const other = images.find(({ version }) => version !== first?.version);
  if (first !== undefined && other === undefined && parseTalosVersion(first.version)) return first.version;

  const found = [first, other].flatMap((image) => image?.text ?? []).join(", but ");
  throw new UserError(`Cannot take the Kubernetes version from the repository: ${found}`, {
    code: "config_invalid",
    hint: "Set the same version in the images of all Kubernetes components.",
  });
}
