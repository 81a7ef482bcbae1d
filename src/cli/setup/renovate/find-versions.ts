/** Generates Renovate patterns for the nodes' versions, so that the user's files need no annotations. */
import { onlyTracked } from "../../../adapters/workspace/tracked-files.ts";
import type { DesiredVersion } from "../../../desired/config/desired-node.ts";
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
const maxPatternLines = 30;
const sopsValueStart = "ENC[AES256_GCM,";

/** Lists a pattern for each version that the nodes use. Skips SOPS files, because an edit breaks their MAC. */
export async function findVersionPatterns(
  layout: RenderedLayout,
  local: Repository,
): Promise<readonly VersionPattern[]> {
  const texts = await readTrackedTexts(layout, local);
  const locationsByFile = Map.groupBy(listVersionLocations(layout.nodes, texts), ({ file }) => file);

  const patterns: VersionPattern[] = [];
  for (const [file, locations] of locationsByFile) {
    const text = texts.get(file) ?? "";
    if (text.includes(sopsValueStart)) continue;

    for (const { product, version, line } of locations) {
      const productLines = locations.filter((other) => other.product === product).map((other) => other.line);
      const candidates = listCandidatePatterns(text, line, version);
      const pattern = candidates.find((candidate) => matchesOnly(candidate, text, line, productLines));
      if (pattern !== undefined) patterns.push({ product, file, pattern });
    }
  }
  return patterns;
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
function listVersionLocations(nodes: SetupLayout["nodes"], texts: SetupLayout["used"]): readonly VersionLocation[] {
  // `versions` is a setting of the cluster, so the first node stands for all nodes.
  const selected = [...nodes.values()].flatMap(([firstNode]) => [
    ...locate("Talos", firstNode?.versions?.talos),
    ...locate("Kubernetes", firstNode?.versions?.kubernetes),
  ]);

  const selectedFiles = new Set(selected.map(({ file }) => file));
  const mentioned = [...texts]
    .filter(([file]) => !selectedFiles.has(file))
    .flatMap(([file, text = ""]) => listMentions(text).map((mention) => ({ ...mention, file })));
  return [...selected, ...mentioned];
}

function locate(product: Product, desired: DesiredVersion | undefined): readonly VersionLocation[] {
  return desired ? [{ product, version: desired.version.slice("v".length), ...desired.location }] : [];
}

/**
 * Lists patterns for a version, with more and more of the text before it.
 *
 * For `talosVersion: v1.13.9`, the line is enough. But Terraform has `default = "v1.13.9"` for many variables, so the
 * pattern has to start at the line `variable "talos_version" {`.
 */
function listCandidatePatterns(text: string, lineNumber: number, version: string): readonly string[] {
  const lines = text.split("\n");
  const lineIndex = lineNumber - 1;
  const [beforeVersion = "", afterVersion] = lines[lineIndex]?.split(version) ?? [];
  // Skip images with a digest, because a new tag with the old digest would install the old version.
  if (afterVersion === undefined || afterVersion.startsWith("@")) return [];

  const leadingLines = [...lines.slice(0, lineIndex), beforeVersion].slice(-maxPatternLines);
  const longestFirst = leadingLines.map((_, start) => leadingLines.slice(start).join("\n").trimStart());
  return longestFirst.toReversed().map((prefix) => String.raw`(?:^|\n)\s*${toPattern(prefix)}${currentValue}`);
}

/** Matches the name in `{{ name }}` or `${name}`. */
const variableName = /(?<=[{$]\{)[^{}\n]+(?=\})/.source;
const schematicIdOrVersion = /[0-9a-f]{64}|\d+\.\d+\.\d+/.source;
const regexSyntax = /[\\^$.*+?()[\]{}|]/.source;
const specialPart = new RegExp(String.raw`(${variableName})|(${schematicIdOrVersion})|(\s+)|${regexSyntax}`, "g");

/** Escapes text for a regular expression, with wildcards for the parts that may change later. */
function toPattern(text: string): string {
  return text.replace(specialPart, (part, variable, idOrVersion, whitespace) => {
    if (variable) return "[^}]+";
    if (idOrVersion) return "[\\w.]+";
    if (whitespace) return "\\s+";
    return `\\${part}`;
  });
}

/** Checks that a pattern matches the version on `targetLine`, and only versions on the `allowed` lines. */
function matchesOnly(pattern: string, text: string, targetLine: number, allowed: readonly number[]): boolean {
  const matches = [...text.matchAll(new RegExp(pattern, "g"))];
  const lineNumberAt = (offset: number) => text.slice(0, offset).split("\n").length;
  const lines = matches.map((match) => lineNumberAt(match.index + match[0].length));
  // A match must contain the version only once, because Renovate replaces the first occurrence.
  const isAmbiguous = matches.some(([found, version = ""]) => found.split(version).length > 2);
  return !isAmbiguous && lines.includes(targetLine) && lines.every((line) => allowed.includes(line));
}
