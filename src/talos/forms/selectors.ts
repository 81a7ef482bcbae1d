/** Spells the selectors of disks and links, so that a selector of the root document equals its CEL expression. */

import { parseByteSize } from "../fields/parse-scalar.ts";
import { type ConfigNode, nodeAt, type ScalarNode } from "../tree/config-node.ts";
import { derive } from "./values.ts";

type Terms = Readonly<Record<string, (value: string) => string>>;

const matching = (field: string) => (pattern: string) => `glob(${JSON.stringify(pattern)}, ${field})`;

const diskTypes: Readonly<Record<string, string>> = {
  nvme: 'disk.transport == "nvme"',
  sd: 'disk.transport == "mmc"',
  hdd: "disk.rotational",
  ssd: "!disk.rotational",
};

/** Source: `DiskMatchExpression` in Talos' machinery. */
const diskTerms: Terms = {
  ...Object.fromEntries(["uuid", "wwid", "model", "serial", "modalias"].map((key) => [key, matching(`disk.${key}`)])),
  name: matching("disk.name"),
  busPath: matching("disk.bus_path"),
  type: (type) => diskTypes[type] ?? type,
  size: (condition) => {
    const [, operator, size = ""] = /^\s*([<>=]*)(.*)$/s.exec(condition) ?? [];
    return `disk.size ${operator || "=="} ${parseByteSize(size.trim())}u`;
  },
};

const linkTerms: Terms = {
  busPath: matching("link.bus_path"),
  hardwareAddr: matching("mac(link.hardware_addr)"),
  permanentAddr: matching("mac(link.permanent_addr)"),
  pciID: matching("link.pciid"),
  driver: matching("link.driver"),
  // An alias selects only physical links.
  physical: (isPhysical) => isPhysical,
};

/** Spells `machine.install.diskSelector`. */
export const spellDiskSelector = (selector: ConfigNode) => spellSelector(selector, diskTerms);
/** Spells a `deviceSelector`. */
export const spellLinkSelector = (selector: ConfigNode) => spellSelector(selector, linkTerms);
/** Spells a CEL expression. */
export const spellMatch = (match: ConfigNode | undefined): ScalarNode => derive([match], spellExpression);

function spellSelector(selector: ConfigNode, terms: Terms): ScalarNode {
  const writers = Object.values(terms);
  return derive(
    Object.keys(terms).map((key) => nodeAt(selector, key)),
    (...values) => spellExpression(values.flatMap((value, at) => (value && writers[at]?.(value)) || []).join("&&")),
  );
}

/** Talos adds these to every selector of the root document. They only skip what can't be installed to. */
const needless = new Set(["", "true", 'disk.transport!=""', "!disk.readonly", "!disk.cdrom"]);

/** Sorts the terms of a conjunction, and writes a pattern without a wildcard as an equation. */
function spellExpression(expression: string): string {
  const compact = expression.replaceAll("'", '"').replace(/("[^"]*")|\s+/g, "$1");
  if (/\|\||\?|!\(/.test(compact)) return compact;

  const terms = compact.split("&&").map((term) => {
    const equation = term.replace(/^glob\(("[^"*]*"),(.+)\)$/, "$2==$1");
    // Both addresses are the same until the link joins a bond.
    return equation.includes("mac(") ? equation.toLowerCase().replace("hardware_addr", "permanent_addr") : equation;
  });
  return terms
    .filter((term) => !needless.has(term))
    .sort()
    .join("&&");
}
