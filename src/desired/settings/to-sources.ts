import type { ConfigSources, PatchLayer } from "../cluster/cluster.ts";
import type { RawCluster } from "../cluster/settings-schema.ts";
import type { Layout } from "../layouts/layout.ts";
import { layoutOf } from "../layouts/table.ts";
import { type SettingsDocument, settingsError } from "./settings-problem.ts";

/** Validates a cluster's `config` against its layout, and applies the defaults. */
export function toSources(source: SettingsDocument, name: string, cluster: RawCluster): ConfigSources {
  const raw = cluster.config ?? {};
  const { patches = [], topf, talhelper, generate } = raw;
  // `base` is the layout's main file. It is a machine config only if the settings have `config.base`.
  const base = raw.base ?? topf ?? talhelper ?? generate?.secretsBundle;
  if (base !== undefined && cluster.versions !== undefined) {
    const hint = "The configs already contain the versions. Remove versions, or remove config.";
    const message = "can't be used together with configs";
    throw settingsError(source, { path: ["clusters", name, "versions"], message, hint, atKey: true });
  }

  // `versions`, even if empty, marks a cluster without configs. Its `base` is a version file or the settings file.
  const versions = base === undefined ? (cluster.versions ?? {}) : undefined;
  checkConfigKeys(source, name, Object.keys(raw), layoutOf({ ...raw, versions }).setting);

  return {
    variables: {},
    definitions: {},
    ...raw,
    ...(versions && { versions }),
    base: base ?? (versions?.talos ?? versions?.kubernetes)?.file ?? source.path,
    roleNames: { controlplane: "controlplane", worker: "worker", ...raw.roleNames },
    patches: patches.map((patch) => toLayer(patch, source)),
  };
}

function checkConfigKeys(
  source: SettingsDocument,
  name: string,
  keys: readonly string[],
  layout: Layout["setting"],
): void {
  const unused = keys.find((key) => !isUsedBy(layout, key));
  if (unused === undefined) return;

  const path = ["clusters", name, "config"];
  if (layout === "versions") {
    const hint = `Set base, topf, talhelper or generate, or remove ${unused}.`;
    throw settingsError(source, { path: [...path, "base"], message: "is missing", hint });
  }
  throw settingsError(source, {
    path: [...path, unused],
    message: `can't be used together with ${layout}`,
    atKey: true,
  });
}

const settingsWithNodeList = ["secretsBundle", "envFiles", "variables", "todo"];
const settingsForSchematic = ["schematic", "roleNames", "variables", "definitions", "definitionFiles", "strict"];

/** Checks whether a layout reads a key of `config`. */
export function isUsedBy(layout: Layout["setting"], key: string): boolean {
  if (layout === "versions") return key === "todo" || settingsForSchematic.includes(key);
  if (layout === "topf" || layout === "talhelper") return key === layout || settingsWithNodeList.includes(key);
  // The layouts `base` and `generate` accept all keys but these. The bundle for `generate` is `generate.secretsBundle`.
  if (key === "base") return layout === "base";
  return key !== "secretsBundle";
}

/** Reads an entry of `patches`. A path that ends in `?` is optional. */
export function toLayer(patch: string | { readonly inline: string }, source: SettingsDocument): PatchLayer {
  if (typeof patch !== "string") return { path: source.path, optional: false, inline: patch.inline };
  return patch.endsWith("?") ? { path: patch.slice(0, -1), optional: true } : { path: patch, optional: false };
}
