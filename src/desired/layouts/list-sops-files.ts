import { collectReferences } from "../secrets/resolve-secrets.ts";
import { parseSopsPlace } from "../sops/sops-place.ts";
import { configsOf, type DesiredResult } from "./desire-nodes.ts";

/** Lists the SOPS files that the configs refer to. Rendering doesn't read them. */
export function listSopsFiles(results: readonly DesiredResult[]): readonly string[] {
  return collectReferences(configsOf(results), ["ref+sops"])
    .filter(({ scheme }) => scheme === "ref+sops")
    .map((reference) => parseSopsPlace(reference).file);
}
