/** Reads the keys that encrypt Kubernetes' data in etcd. The first key of a list writes, and all of them read. */

import { isReference } from "../../talos/references/find-references.ts";
import type { MachineConfig } from "../../talos/tree/machine-config.ts";
import { type ConfigPair, compareValues } from "./config-rule.ts";
import { type FoundValue, textBelow, valuesAt, valuesBelow, type WatchedValue } from "./watched-value.ts";

/** The keys for some resources, in the API server's order. Each text is `<provider> <name> <secret>` in both forms. */
interface KeyList {
  readonly resources: string | undefined;
  readonly keys: readonly WatchedValue[];
  /** Undefined if the first provider is `identity`, which writes plain text. */
  readonly writeKey: WatchedValue | undefined;
}

/** Reads each key with its resources. Moving a key from the root document to its own document isn't a change. */
export function readEncryptionKeys(config: MachineConfig): readonly WatchedValue[] {
  return readKeyLists(config).flatMap(({ resources, keys }) =>
    keys.map((key) => ({ ...key, text: `${resources} ${key.text}` })),
  );
}

/** Finds the keys that a node writes with, but that its desired config can't read. */
export function findLostWriteKeys({ live, desired }: ConfigPair): readonly WatchedValue[] {
  const liveLists = readKeyLists(live);
  // Kubernetes joins the lists for the same resources, as when a patch adds a list to a generated document.
  const writeKeys = [...Map.groupBy(liveLists, ({ resources }) => resources).values()].map(([list]) => list?.writeKey);
  const desiredKeys = readKeyLists(desired).flatMap(({ keys }) => keys);
  const { onlyLive, onlyDesired } = compareValues(
    liveLists.flatMap(({ keys }) => keys),
    desiredKeys,
  );
  return onlyLive
    .filter((key) => writeKeys.includes(key) && !desiredKeys.some((other) => mayResolveToSameKey(key, other)))
    .map((key) => ({ ...key, origin: onlyDesired[0]?.origin }));
}

/** An offline diff doesn't resolve references, so it can't tell whether two keys with the same name differ. */
function mayResolveToSameKey(one: WatchedValue, other: WatchedValue): boolean {
  const split = ({ text }: WatchedValue) => {
    const [provider, name, ...secret] = text.split(" ");
    return { label: `${provider} ${name}`, isUnresolved: isReference(secret.join(" ")) };
  };
  const [first, second] = [split(one), split(other)];
  return first.label === second.label && (first.isUnresolved || second.isUnresolved);
}

/**
 * Talos gives the root document's keys fixed names and a fixed order.
 * See Talos v1.14.9, internal/app/machined/pkg/controllers/k8s/internal/k8stemplates/apiserver.go.
 */
function readKeyLists(config: MachineConfig): readonly KeyList[] {
  const inRoot = Object.entries({ secretbox: "key2", aescbc: "key1" }).flatMap(([provider, name]) =>
    valuesAt(config, `cluster.${provider}EncryptionSecret`).map((secret) => {
      return { ...secret, text: `${provider} ${name} ${secret.text}` };
    }),
  );
  const inDocument = valuesAt(config, "KubeEtcdEncryptionConfig:config.resources.*").map((entry) => {
    const providers = valuesBelow(entry, "providers.*").map(readProvider);
    return { resources: textBelow(entry, "resources"), keys: providers.flat(), writeKey: providers[0]?.[0] };
  });
  return [...inDocument, { resources: "secrets", keys: inRoot, writeKey: inRoot[0] }];
}

function readProvider(provider: FoundValue): readonly WatchedValue[] {
  const keys = ["secretbox", "aescbc", "aesgcm"].flatMap((name) =>
    valuesBelow(provider, `${name}.keys.*`).map((key) => {
      return { ...key, text: `${name} ${textBelow(key, "name")} ${textBelow(key, "secret")}` };
    }),
  );
  const plugins = valuesBelow(provider, "kms.name").map((plugin) => ({ ...plugin, text: `kms ${plugin.text}` }));
  return [...keys, ...plugins];
}
