import { parseAllDocuments } from "yaml";
import type { BootstrapManifest } from "./bootstrap-manifests.ts";

/** Reads the inline manifests of a machine config. Like Talos, it leaves out a manifest that it can't parse. */
export function inlineManifests(config: Uint8Array | undefined): readonly BootstrapManifest[] {
  const text = Buffer.from(config ?? []).toString();
  if (!/inlineManifest/i.test(text)) return [];

  const entries = parseAll(text).flatMap((document) =>
    document.kind === "KubeInlineManifestConfig" ? [document] : (document.cluster?.inlineManifests ?? []),
  );
  return entries
    .map(({ name, contents, manifest }) => ({ name: `99-${name}`, objects: parseAll(contents ?? manifest ?? "") }))
    .filter(({ objects }) => objects.every((object) => object.kind && object.metadata?.name));
}

const parseAll = (text: string) => parseAllDocuments(text).flatMap((document) => document.toJS() ?? []);
