/**
 * Builds the URLs at which a node looks for an image on its registry mirrors, following Talos' `RegistryHosts`.
 * See Talos v1.13.9, internal/pkg/containers/image/resolver.go.
 */
import { type FoundValue, textBelow, valuesAt, valuesBelow } from "../../diff/dangers/watched-value.ts";
import type { ImageReference } from "../../talos/images/image-reference.ts";
import type { MachineConfig } from "../../talos/tree/machine-config.ts";

/** Lists the URLs of an image's manifest at the mirrors. Empty if the node may also ask the registry itself. */
export function listMirrorUrls(config: MachineConfig, image: ImageReference): readonly string[] {
  const mirror = findMirror(config, image.registry) ?? findMirror(config, "*");
  if (mirror === undefined || textBelow(mirror, "skipFallback") !== "true") return [];

  const isOfficial = image.registry === "docker.io" && !image.path.includes("/");
  const manifest = `${isOfficial ? "library/" : ""}${image.path}/manifests/${image.digest ?? image.tag ?? "latest"}`;
  const roots = valuesBelow(mirror, "endpoints.*").map((endpoint) => apiRootOf(endpoint, mirror));
  // After `?` or `#`, the manifest wouldn't be part of the path. The config could then send the runner to any URL.
  if (roots.some((root) => /[?#]/.test(root))) return [];
  return roots.map((root) => `${root}/${manifest}?ns=${image.registry}`);
}

function findMirror(config: MachineConfig, registry: string): FoundValue | undefined {
  const mirrors = valuesAt(config, "RegistryMirrorConfig:", "machine.registries.mirrors.*");
  return mirrors.find((mirror) => (textBelow(mirror, "name") ?? mirror.at?.path.at(-1)) === registry);
}

/**
 * Returns the registry API's base URL for a mirror endpoint.
 * A RegistryMirrorConfig has `url` and `overridePath` for each endpoint. v1alpha1 has plain URLs and one shared flag.
 */
function apiRootOf(endpoint: FoundValue, mirror: FoundValue): string {
  const url = (textBelow(endpoint, "url") ?? endpoint.text).replace(/\/+$/, "");
  const overridesPath = [endpoint, mirror].some((place) => textBelow(place, "overridePath") === "true");
  return overridesPath || url.endsWith("/v2") ? url : `${url}/v2`;
}
