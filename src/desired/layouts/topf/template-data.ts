/** Builds the data for topf templates. Secrets are placeholders, so a template can't encode them to evade redaction. */

import { once } from "../../../shared/memoize.ts";
import { canonicalSpelling } from "../../../talos/fields/canonical-spelling.ts";
import { findReferences } from "../../../talos/references/find-references.ts";
import { type ConfigNode, nodeAt, type ScalarNode, scalarAt } from "../../../talos/tree/config-node.ts";
import { goScalar, isGoTime } from "../../../talos/tree/go-scalar.ts";
import { compareBytes, type GoValue, Placeholder, Struct } from "../../templates/go/values.ts";
import { hasSecureBoot, isSecret, listAt, type TopfFile, topfError } from "./topf-file.ts";

interface NodeFacts {
  /** The schematic ID, or `@FILE` while the schematic file itself is being rendered. */
  readonly schematicId: string;
  readonly talosVersion: string;
}

/** Builds the value of `.` for one node's topf templates. */
export function templateData(
  { root, nodes }: TopfFile,
  node: ConfigNode,
  { schematicId, talosVersion }: NodeFacts,
): GoValue {
  return new Struct({
    ...sharedFields(root),
    ClusterName: textAt(root, "clusterName"),
    ClusterEndpoint: textAt(root, "clusterEndpoint"),
    KubernetesVersion: textAt(root, "kubernetesVersion"),
    SchematicID: schematicId,
    Nodes: once(nodeLists, root, () => listNodes(nodes)),
    Node: new Struct({
      ...nodeFields(node),
      ResolvedSchematicID: schematicId.startsWith("@") ? "" : schematicId,
      RuntimeData: new Struct({ TalosVersion: talosVersion.replace(/^v/, "") }),
    }),
  });
}

/** Caches `.Nodes` for each topf file. Sharing the list is safe because templates can't modify values. */
const nodeLists = new WeakMap<ConfigNode, GoValue>();

function listNodes(nodes: TopfFile["nodes"]): GoValue {
  const sortKey = (entry: ConfigNode) => `${scalarAt(entry, "role")?.text} ${scalarAt(entry, "host")?.text}`;
  return nodes.toSorted((a, b) => compareBytes(sortKey(a), sortKey(b))).map((entry) => new Struct(nodeFields(entry)));
}

function sharedFields(map: ConfigNode): Record<string, GoValue> {
  const data = nodeAt(map, "data");
  return {
    TalosVersion: textAt(map, "talosVersion"),
    SchematicID: textAt(map, "schematicId"),
    Factory: textAt(map, "factory"),
    Platform: textAt(map, "platform"),
    SecureBoot: hasSecureBoot(map),
    Data: data === undefined ? new Map() : toValue(data),
  };
}

function nodeFields(node: ConfigNode): Record<string, GoValue> {
  const written = textAt(node, "ip");
  const ip = typeof written === "string" ? canonicalSpelling(written, { kind: "ip" }) : written;
  const family = typeof ip === "string" && { Is4: !ip.includes(":"), Is6: ip.includes(":") };
  return {
    ...sharedFields(node),
    Host: textAt(node, "host"),
    Role: textAt(node, "role"),
    // An empty struct is Go's nil pointer. A secret IP has no `Is4` or `Is6`.
    IP: new Struct(ip === "" ? {} : { String: ip, ...family }),
    Endpoint: ip || textAt(node, "host"),
    Classes: listAt(node, "classes").map(toValue),
  };
}

function textAt(map: ConfigNode, key: string): string | Placeholder {
  const node = scalarAt(map, key);
  if (node === undefined) return "";
  return isSecret(node) ? toPlaceholder(node) : node.text;
}

/** Converts YAML to a Go template value. Secrets become placeholders. */
export function toValue(node: ConfigNode): GoValue {
  if (node.kind === "list") return node.items.map(toValue);
  if (node.kind === "scalar") return isSecret(node) ? toPlaceholder(node) : topfScalar(node);
  return new Map([...node.entries].map(([key, item]) => [key, toValue(item)]));
}

/** Reads a scalar as topf does. Throws for a date without quotes, which topf would rewrite. */
export function topfScalar(node: ScalarNode) {
  if (isGoTime(node)) throw topfError(node, "topf would rewrite this date", "Put it in quotes.");
  return goScalar(node);
}

/** Converts a secret to a placeholder. The long form `secretref+…+` keeps adjacent text out of the reference. */
function toPlaceholder(node: ScalarNode): Placeholder {
  const { text, quoted } = node;
  const lacksTerminator = findReferences(node, ["ref+sops"]).at(-1)?.end === text.length && !text.endsWith("+");
  // `withReferences` in sops-file.ts writes `?version=`, and leaves a reference unquoted only if it is for a number.
  const isNumber = !quoted && /^ref\+sops:[^?]*\?version=/.test(text);
  const longForm = text.replace(/(?<!secret)ref\+(?=\w+:\/\/)/g, "secretref+") + (lacksTerminator ? "+" : "");
  return new Placeholder(longForm, isNumber ? "number" : "string");
}
