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
export const spellDiskSelector = (selector: ConfigNode) => spellSelector(selector, diskTerms, diskGuards);
/** Spells a `deviceSelector`. */
export const spellLinkSelector = (selector: ConfigNode) => spellSelector(selector, linkTerms);
/** Spells a CEL expression. */
export const spellMatch = (match: ConfigNode | undefined): ScalarNode => derive([match], spellExpression);

function spellSelector(selector: ConfigNode, terms: Terms, guards: readonly string[] = []): ScalarNode {
  const writers = Object.values(terms);
  return derive(
    Object.keys(terms).map((key) => nodeAt(selector, key)),
    (...values) =>
      spellExpression([...values.flatMap((value, at) => (value && writers[at]?.(value)) || []), ...guards].join("&&")),
  );
}

/** Talos adds these to every selector of the root document. They skip loop devices and the like. */
const diskGuards = ['disk.transport!=""', "!disk.readonly", "!disk.cdrom"];

/** Such a term leaves nothing for the guards to skip. */
const namesDisk = /disk\.(uuid|wwid|model|serial|modalias|bus_path|dev_path|symlinks|transport==)/;

/** Sorts the terms of a conjunction, and writes a pattern without a wildcard as an equation. */
function spellExpression(expression: string): string {
  const compact = expression.replaceAll("'", '"').replace(/("[^"]*")|\s+/g, "$1");
  if (/\|\||\?|!\(/.test(compact)) return compact;

  const terms = compact.split("&&").map((term) =>
    term
      .replace(/^glob\(("[^"*]*"),(.+)\)$/, "$2==$1")
      // Both addresses are the same until the link joins a bond.
      .replace("link.hardware_addr", "link.permanent_addr")
      .replace(
        /^(disk\.size[<>=]+)(\d+)u\*(\w+B)$/,
        (_, test, count, unit) => `${test}${parseByteSize(count + unit)}u`,
      ),
  );
  const needless = ["", "true", ...(namesDisk.test(compact) ? diskGuards : [])];
  return terms
    .filter((term) => !needless.includes(term))
    .sort()
    .join("&&");
}
