/** Finds where a node's mirrors would have an image. The rules are those of Talos' `RegistryHosts`. */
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

/** A document has `url` and `overridePath` for each endpoint. The classic form has texts, and one flag for all. */
function apiRootOf(endpoint: FoundValue, mirror: FoundValue): string {
  const url = (textBelow(endpoint, "url") ?? endpoint.text).replace(/\/+$/, "");
  const overridesPath = [endpoint, mirror].some((place) => textBelow(place, "overridePath") === "true");
  return overridesPath || url.endsWith("/v2") ? url : `${url}/v2`;
}
