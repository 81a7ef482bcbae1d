/** Generates Renovate patterns for the nodes' versions, so that the user's files need no annotations. */
import { onlyTracked } from "../../../adapters/workspace/tracked-files.ts";
import { listMentions, type Mention } from "../../../diff/files/find-version-changes.ts";
import type { Product } from "../../../shared/errors.ts";
import { withNewFiles } from "../../init/propose-settings.ts";
import type { Repository } from "../../terminal/open-repository.ts";
import type { SetupLayout } from "../plan-settings.ts";

export interface VersionPattern {
  readonly product: Product;
  readonly file: string;
  /** A regular expression with the group `currentValue`, which has no leading `v`. */
  readonly pattern: string;
}

export type RenderedLayout = Pick<SetupLayout, "nodes" | "used" | "newFiles">;

type VersionLocation = Mention & { readonly file: string };

const currentValue = String.raw`(?<currentValue>\d+\.\d+\.\d+(?:-\w+\.\d+)?)`;
const maxLinesAbove = 30;

/** Lists a pattern for each version that the nodes use. Skips SOPS files, because an edit breaks their MAC. */
export async function findVersionPatterns(
  layout: RenderedLayout,
  local: Repository,
): Promise<readonly VersionPattern[]> {
  const used = await readTrackedTexts(layout, local);
  return [...Map.groupBy(listVersionLocations({ ...layout, used }), ({ file }) => file)].flatMap(([file, places]) => {
    const text = used.get(file) ?? "";
    if (text.includes("ENC[AES256_GCM,")) return [];

    return places.flatMap((place) => {
      const { product } = place;
      const productLines = places.filter((other) => other.product === product).map(({ line }) => line);
      const pattern = listPatterns(place, text).find((one) => matchesOnly(one, text, place.line, productLines));
      return pattern === undefined ? [] : { product, file, pattern };
    });
  });
}

/** Reads the files from Git, because patterns quote file contents and the working tree may have a decrypted copy. */
async function readTrackedTexts(layout: RenderedLayout, local: Repository): Promise<SetupLayout["used"]> {
  const published = withNewFiles(await onlyTracked(local.root, local.files), layout);
  return new Map(
    await Promise.all([...layout.used.keys()].sort().map(async (path) => [path, await published.read(path)] as const)),
  );
}

/**
 * Lists the locations of the versions that Renovate may update.
 *
 * If the settings select a key in a file, the file's other versions are skipped, because changing them could make
 * Terraform replace a machine.
 */
function listVersionLocations({ nodes, used }: RenderedLayout): readonly VersionLocation[] {
  // `versions` is a setting of the cluster, so the first node stands for all nodes.
  const fromSettings = [...nodes.values()].flatMap(([first]) =>
    (["Talos", "Kubernetes"] as const).flatMap((product) => {
      const found = first?.versions?.[product === "Talos" ? "talos" : "kubernetes"];
      return found ? { product, version: found.version.slice(1), ...found.location } : [];
    }),
  );
  const others = [...used].filter(([file]) => !fromSettings.some((place) => place.file === file));
  return [
    ...fromSettings,
    ...others.flatMap(([file, text = ""]) => listMentions(text).map((one) => ({ ...one, file }))),
  ];
}

/**
 * Lists patterns for a version, with more and more of the text before it.
 *
 * For `talosVersion: v1.13.9`, the line is enough. But Terraform has `default = "v1.13.9"` for many variables, so the
 * pattern has to start at the line `variable "talos_version" {`.
 */
function listPatterns({ line, version }: Mention, text: string): readonly string[] {
  const lines = text.split("\n");
  const [lead = "", rest] = lines[line - 1]?.split(version) ?? [];
  // Skip images with a digest, because a new tag with the old digest would install the old version.
  if (rest === undefined || rest.startsWith("@")) return [];

  return Array.from({ length: Math.min(line, maxLinesAbove) }, (_, above) => {
    const before = [...lines.slice(line - 1 - above, line - 1), lead].join("\n").trimStart();
    return String.raw`(?:^|\n)\s*${toPattern(before)}${currentValue}`;
  });
}

/**
 * Escapes text for a regular expression, with wildcards for the parts that may change later: whitespace, schematic IDs,
 * other versions, and the names in `{{ }}` or `${ }`.
 */
function toPattern(text: string): string {
  const escaped = text.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&");
  // These two match the escaped text, in which `1.2.3` is `1\.2\.3` and `${ID}` is `\$\{ID\}`.
  const schematicIdOrVersion = /[0-9a-f]{64}|\d+\\\.\d+\\\.\d+/g;
  const variableName = /(?<=\\[{$]\\\{)[^{}\n]+(?=\\\})/g;
  return escaped.replace(schematicIdOrVersion, "[\\w.]+").replace(variableName, "[^}]+").replace(/\s+/g, "\\s+");
}

/** Checks that a pattern matches the version on `targetLine`, and only versions on the `allowed` lines. */
function matchesOnly(pattern: string, text: string, targetLine: number, allowed: readonly number[]): boolean {
  const matches = [...text.matchAll(new RegExp(pattern, "g"))];
  const lines = matches.map(({ 0: found, index }) => text.slice(0, index + found.length).split("\n").length);
  // A match must contain the version only once, because Renovate replaces the first occurrence.
  const isAmbiguous = matches.some(([found, version = ""]) => found.split(version).length > 2);
  return !isAmbiguous && lines.includes(targetLine) && lines.every((line) => allowed.includes(line));
}
