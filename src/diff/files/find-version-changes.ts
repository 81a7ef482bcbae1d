/** Finds new versions of Talos and Kubernetes in a file of any language, by the name that each number belongs to. */

import { buildsConfigs } from "../../desired/config/build-scripts.ts";
import { cannotAffectNodes } from "../../desired/config/talos-files.ts";
import type { Product, SourceLocation } from "../../shared/errors.ts";
import { memoize } from "../../shared/memoize.ts";
import { findProduct } from "./find-product.ts";

/** A version that the head introduces, without a leading `v`. The rest of its line is omitted, as it may be secret. */
export interface NewVersion {
  readonly product: Product;
  /** Undefined if the base's text has no version in its place. */
  readonly from: string | undefined;
  readonly to: string;
  readonly location: SourceLocation;
}

export interface VersionChange extends NewVersion {
  readonly from: string;
}

/** One occurrence of a Talos or Kubernetes version in a file. */
export interface Mention {
  readonly product: Product;
  readonly version: string;
  readonly line: number;
}

const textFile =
  /\.(ya?ml|json5?|toml|env|envrc|tf|tofu|hcl|tfvars|sh|bash|inc|conf|cfg|ini|just|mk|py|go|ts|js|nix|ps1|cue|j2|tpl|tftpl|tmpl)$|(justfile|makefile)$/i;
/** Files to ignore: tests, generated files, and files that pin workstation tools. */
const toolFile = /(^|\/)(aqua|devbox|flake|package|renovate|\.pre-commit)[^/]*$|[._-](test|lock)\.\w+$/;

/** Checks by its path whether a file can set a version for the nodes. */
export function maySetVersion(path: string): boolean {
  return textFile.test(path) && !toolFile.test(path) && !cannotAffectNodes(path);
}

/** Lists the versions in the head that replace a version in the base. */
export function findVersionChanges(file: string, base: string, head: string): readonly VersionChange[] {
  return findNewVersions(file, base, head).filter((version): version is VersionChange => version.from !== undefined);
}

/** Lists the versions that only the head's text has. Skips files that don't mention Talos, or only install talosctl. */
export function findNewVersions(file: string, base: string, head: string): readonly NewVersion[] {
  const isAboutTalos = /talos|talconfig|talenv|topf|tuppr|siderolabs/i.test(file + head);
  const installsTool = head.includes("talos/releases/download") && !buildsConfigs.test(head);
  if (!isAboutTalos || installsTool || cannotAffectNodes(file)) return [];

  const [old, now] = [listMentions(base), listMentions(head)];
  return (["Talos", "Kubernetes"] as const).flatMap((product) => {
    const [before = [], after = []] = [old, now].map((all) => all.filter((one) => one.product === product));
    const changes = pairMentions(before, after).map(({ from, version, line }) => {
      return { product, from, to: version, location: { file, line } };
    });
    const duplicates = Map.groupBy(changes, ({ from, to }) => `${from} ${to}`);
    return [...duplicates.values()].flatMap((group) => group.slice(0, 1));
  });
}

/** Checks whether two texts differ in nothing but the versions of Talos and Kubernetes, and in comments. */
export function differsOnlyInVersions(base: string, head: string): boolean {
  const withoutVersions = (text: string) => {
    const linesWithVersion = new Set(listMentions(text).map(({ line }) => line));
    const lines = text
      .split("\n")
      .map((line, index) => (linesWithVersion.has(index + 1) ? line.replace(versionNumber, "") : line));
    return lines.filter((line) => !comment.test(line) && !sopsMetadata.test(line)).join("\n");
  };
  return withoutVersions(base) === withoutVersions(head);
}

/** Pairs each new mention with the version it replaces: by position, or else with the only version that was removed. */
function pairMentions(old: readonly Mention[], now: readonly Mention[]) {
  const added = onlyIn(now, old);
  if (added.length > 0 && old.length === now.length) {
    return now.map((one, index) => ({ ...one, from: old[index]?.version })).filter((one) => one.from !== one.version);
  }

  const removed = [...new Set(onlyIn(old, now).map(({ version }) => version))];
  return added.map((one) => ({ ...one, from: removed.length === 1 ? removed[0] : undefined }));
}

/** Subtracts `others` from `mentions`. Each entry of `others` removes at most one mention of the same version. */
function onlyIn(mentions: readonly Mention[], others: readonly Mention[]): readonly Mention[] {
  const unmatched = Map.groupBy(others, ({ version }) => version);
  return mentions.filter(({ version }) => !unmatched.get(version)?.pop());
}

/** Matches `v1.x.y` with an optional prerelease and digest, but not a part of an IP address. */
const versionNumber =
  /(?<![\d.])v?(1\.\d{1,2}\.\d{1,2}(?:-(?:alpha|beta|rc)\.\d+)?)(?!\.?\d)(?:@sha256:[0-9a-f]{64})?/g;
const comment = /^\s*(#|\/\/)/;
/** SOPS rewrites these lines for each edit. */
const sopsMetadata = /^ +(lastmodified: "|mac: ENC\[)/;
const prose = /^\s*(description|desc|summary|error_message|echo)\b/;
/** The lines after `[tools]`, up to the next TOML table. mise pins the versions of workstation tools there. */
const miseTools = /(?<=^\[tools\]\n)[\s\S]*?(?=^\[|(?!.|\n))/m;
const maxLineLength = 500;

/** Lists the versions of Talos and Kubernetes in a text. */
export const listMentions = memoize((text): readonly Mention[] => {
  // Keep the line breaks, so that the line numbers stay correct.
  const lines = text.replace(miseTools, (tools) => tools.replace(/.+/g, "")).split("\n");

  return lines.flatMap((line, index) => {
    if (comment.test(line) || prose.test(line) || line.length > maxLineLength) return [];

    const [code = "", trailingComment] = line.split(/\s(?:#|\/\/)\s/, 2);
    // `versionNumber` must have exactly one capture group, so that the versions are at the odd positions.
    const parts = code.split(versionNumber);
    return parts.flatMap((version, position) => {
      if (position % 2 === 0) return [];

      const product = findProduct({
        before: parts.slice(0, position).join(""),
        label: parts[position - 1] ?? "",
        comments: [trailingComment, lines[index - 1]],
        parents: listParents(lines, index),
      });
      // Require Kubernetes 1.20 or later, to exclude the versions of charts that are merely named "kubernetes".
      const isPlausible = product === "Talos" || Number(version.split(".")[1]) >= 20;
      return product && isPlausible ? { product, version, line: index + 1 } : [];
    });
  });
});

const maxLinesAbove = 30;

/** Lists the lines that open the blocks around a line, innermost first. */
function listParents(lines: readonly string[], index: number): readonly string[] {
  const indentOf = (line = "") => line.search(/\S/);
  const parents: string[] = [];
  for (const line of lines.slice(Math.max(0, index - maxLinesAbove), index).reverse()) {
    const isOuter = indentOf(line) >= 0 && indentOf(line) < indentOf(parents.at(-1) ?? lines[index]);
    if (isOuter && !comment.test(line)) parents.push(line.slice(0, maxLineLength));
  }
  return parents;
}
