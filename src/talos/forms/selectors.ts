/**
 * Converts disk and link selectors to normalized CEL, so that a selector in the root (v1alpha1) document can be
 * compared with the CEL expression in a typed document. The result is only compared, and never sent to a node.
 *
 * A *term* is one operand of `&&`. Both of these become `disk.serial=="S1"&&disk.size>=2000000000u`:
 *
 *     diskSelector: { serial: S1, size: ">= 2GB" }
 *     match: disk.size >= 2u * GB && disk.serial == 'S1'
 *
 * Normalizing too little only reports a needless difference. Normalizing too much hides a real one.
 */

import { parseByteSize } from "../fields/parse-scalar.ts";
import { type ConfigNode, nodeAt, type ScalarNode } from "../tree/config-node.ts";
import { derive } from "./values.ts";

/** For each selector key, a function that converts its value to a term. */
type TermBuilders = Readonly<Record<string, (value: string) => string>>;

const globTerm = (field: string) => (pattern: string) => `glob(${JSON.stringify(pattern)}, ${field})`;

const diskTypes: Readonly<Record<string, string>> = {
  nvme: 'disk.transport == "nvme"',
  sd: 'disk.transport == "mmc"',
  hdd: "disk.rotational",
  ssd: "!disk.rotational",
};

/** See Talos v1.14.0-rc.1, pkg/machinery/config/types/v1alpha1/v1alpha1_provider.go (`DiskMatchExpression`). */
const diskTerms: TermBuilders = {
  ...Object.fromEntries(["uuid", "wwid", "model", "serial", "modalias"].map((key) => [key, globTerm(`disk.${key}`)])),
  name: globTerm("disk.name"),
  busPath: globTerm("disk.bus_path"),
  type: (type) => diskTypes[type] ?? type,
  // `>= 2GB`, or `2GB` for an exact size. The suffix `u` makes the number unsigned in CEL.
  size: (condition) => {
    const [, operator, size = ""] = /^\s*([<>=]*)(.*)$/s.exec(condition) ?? [];
    return `disk.size ${operator || "=="} ${parseByteSize(size.trim())}u`;
  },
};

const linkTerms: TermBuilders = {
  busPath: globTerm("link.bus_path"),
  hardwareAddr: globTerm("mac(link.hardware_addr)"),
  permanentAddr: globTerm("mac(link.permanent_addr)"),
  pciID: globTerm("link.pciid"),
  driver: globTerm("link.driver"),
  // Aliases match only physical links, so `physical: true` becomes the term `true`, which is dropped later.
  // See Talos v1.14.0-rc.1, internal/app/machined/pkg/controllers/network/link_alias_config.go.
  physical: (isPhysical) => isPhysical,
};

/** Converts `machine.install.diskSelector` to normalized CEL. */
export const diskSelectorToCel = (selector: ConfigNode) => selectorToCel(selector, diskTerms, diskGuards);
/** Converts a `deviceSelector` to normalized CEL. */
export const linkSelectorToCel = (selector: ConfigNode) => selectorToCel(selector, linkTerms);
/** Normalizes a CEL expression. */
export const normalizeCel = (match: ConfigNode | undefined): ScalarNode => derive([match], normalizeExpression);

function selectorToCel(selector: ConfigNode, builders: TermBuilders, extraTerms: readonly string[] = []): ScalarNode {
  const fields = Object.keys(builders).map((key) => nodeAt(selector, key));

  // `derive` passes the text of each field ("" if unset), and keeps the result secret if any field is.
  return derive(fields, (...texts) => {
    const terms = Object.values(builders).flatMap((buildTerm, index) => {
      const text = texts[index];
      return text ? [buildTerm(text)] : [];
    });
    return normalizeExpression([...terms, ...extraTerms].join("&&"));
  });
}

/**
 * The terms that `DiskMatchExpression` adds to skip virtual devices, read-only disks and CD-ROMs.
 * Write them without spaces, because they are compared with normalized terms.
 */
const diskGuards = ['disk.transport!=""', "!disk.readonly", "!disk.cdrom"];

/** Matches a term that is specific enough to make `diskGuards` redundant. */
const specificDiskTerm = /disk\.(uuid|wwid|model|serial|modalias|bus_path|dev_path|symlinks|transport==)/;
/** Matches a negation or a bare wildcard, which can still select any kind of disk. */
const broadTerm = /^!|!=|"\*"/;

/** Replacing each match with `$1` removes the whitespace outside of strings. */
const stringOrWhitespace = /("[^"]*")|\s+/g;
/** With `||`, `?` or `!(`, splitting at `&&` and sorting could change the meaning. */
const otherLogic = /\|\||\?|!\(/;

/** Normalizes whitespace and quotes. In a plain `&&` chain, also sorts the terms and drops the redundant ones. */
function normalizeExpression(expression: string): string {
  const compact = expression.replaceAll("'", '"').replace(stringOrWhitespace, "$1");
  if (otherLogic.test(compact)) return compact;

  const terms = compact.split("&&").map(normalizeTerm);
  const isSpecific = terms.some((term) => specificDiskTerm.test(term) && !broadTerm.test(term));
  const redundantTerms = ["", "true", ...(isSpecific ? diskGuards : [])];
  return terms
    .filter((term) => !redundantTerms.includes(term))
    .sort()
    .join("&&");
}

/** `glob("S1",disk.serial)`, which equals `disk.serial=="S1"`. */
const globWithoutWildcard = /^glob\(("[^"*]*"),(.+)\)$/;
/** `disk.size>=2u*GB`, which equals `disk.size>=2000000000u`. */
const sizeWithUnit = /^(disk\.size[<>=]+)(\d+)u\*(\w+B)$/;

/** Rewrites a term in one standard way. A link's two MAC addresses count as one, as they are until it joins a bond. */
function normalizeTerm(term: string): string {
  return term
    .replace(globWithoutWildcard, "$2==$1")
    .replace("link.hardware_addr", "link.permanent_addr")
    .replace(sizeWithUnit, (_, comparison, count, unit) => `${comparison}${parseByteSize(count + unit)}u`);
}
