/**
 * Normalizes ("spells") disk and link selectors as CEL, so that a selector in the root document can be compared with
 * the CEL expression in a typed document.
 */

import { parseByteSize } from "../fields/parse-scalar.ts";
import { type ConfigNode, nodeAt, type ScalarNode } from "../tree/config-node.ts";
import { derive } from "./values.ts";

/** For each selector key, a function that converts its value to a CEL condition. */
type Terms = Readonly<Record<string, (value: string) => string>>;

const matching = (field: string) => (pattern: string) => `glob(${JSON.stringify(pattern)}, ${field})`;

const diskTypes: Readonly<Record<string, string>> = {
  nvme: 'disk.transport == "nvme"',
  sd: 'disk.transport == "mmc"',
  hdd: "disk.rotational",
  ssd: "!disk.rotational",
};

/** See Talos v1.14.0-rc.1, pkg/machinery/config/types/v1alpha1/v1alpha1_provider.go (`DiskMatchExpression`). */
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
  // Aliases match only physical links, so `physical: true` becomes the term `true`, which is dropped later.
  // See Talos v1.14.0-rc.1, internal/app/machined/pkg/controllers/network/link_alias_config.go.
  physical: (isPhysical) => isPhysical,
};

/** Converts `machine.install.diskSelector` to normalized CEL. */
export const spellDiskSelector = (selector: ConfigNode) => spellSelector(selector, diskTerms, diskGuards);
/** Converts a `deviceSelector` to normalized CEL. */
export const spellLinkSelector = (selector: ConfigNode) => spellSelector(selector, linkTerms);
/** Normalizes a CEL expression. */
export const spellMatch = (match: ConfigNode | undefined): ScalarNode => derive([match], spellExpression);

function spellSelector(selector: ConfigNode, terms: Terms, guards: readonly string[] = []): ScalarNode {
  const writers = Object.values(terms);
  return derive(
    Object.keys(terms).map((key) => nodeAt(selector, key)),
    (...values) =>
      spellExpression([...values.flatMap((value, at) => (value && writers[at]?.(value)) || []), ...guards].join("&&")),
  );
}

/** The conditions that `DiskMatchExpression` adds to skip virtual devices, read-only disks and CD-ROMs. */
const diskGuards = ['disk.transport!=""', "!disk.readonly", "!disk.cdrom"];

/** Matches a condition that is specific enough to make `diskGuards` redundant. */
const namesDisk = /disk\.(uuid|wwid|model|serial|modalias|bus_path|dev_path|symlinks|transport==)/;

/**
 * Normalizes CEL text: sorts the `&&` terms, drops redundant ones, and turns a glob without wildcards into `==`.
 * If the expression has `||`, `?` or `!(`, only whitespace and quotes are normalized.
 */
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
