import type { Note } from "../../../shared/errors.ts";
import { generateConfig } from "../../../talos/generate/generate-config.ts";
import type { SecretsBundle } from "../../../talos/generate/secrets-bundle.ts";
import { emptySchematic } from "../../../talos/images/image-reference.ts";
import { atLeast } from "../../../talos/images/talos-version.ts";
import { sopsValue } from "../../../talos/references/check-references.ts";
import { resolveSchematicId } from "../../../talos/schematic/schematic-id.ts";
import { buildScalar } from "../../../talos/tree/build-map.ts";
import { type ConfigNode, type ScalarNode, scalarAt, withGuess, withText } from "../../../talos/tree/config-node.ts";
import { hasPlaceholder, placeholder } from "../../../talos/tree/placeholder.ts";
import type { Cluster, Node } from "../../cluster/cluster.ts";
import { nodeSources } from "../../cluster/node-sources.ts";
import type { ConfigLayers, DesiredSchematic } from "../../config/desired-node.ts";
import { nodeVariables } from "../../config/node-variables.ts";
import type { RenderContext } from "../../config/open-render-context.ts";
import { readRequired } from "../../sops/read-with-references.ts";
import { renderGoTemplate } from "../../templates/go/render-go-template.ts";
import { type GoValue, Placeholder } from "../../templates/go/values.ts";
import { readSecretsBundle, standInBundle } from "../read-secrets-bundle.ts";
import { type RenderPatch, readPatches } from "./read-patches.ts";
import { templateData } from "./template-data.ts";
import {
  checkKeys,
  hasSecureBoot,
  isSecret,
  pathOf,
  plainAt,
  providerError,
  readTopfFile,
  requiredAt,
  type TopfFile,
  topfError,
} from "./topf-file.ts";

/** Generates one node's base config from topf.yaml, and reads its schematic and patches. */
export async function readTopfLayers(cluster: Cluster, node: Node, context: RenderContext): Promise<ConfigLayers> {
  const file = cluster.config.base;
  const topf = await readTopfFile(file, context.files);
  const entry = findEntry(topf, nodeSources(cluster, node.name).fileName);
  const { desired, isVersionKnown, talosVersion } = chooseVersions(topf, entry, cluster, context);
  const environment = await readEnvironment(cluster, node, context);

  // All of the node's templates count toward one work limit.
  const spent = { work: 0 };
  const renderer = (schematicId: string): RenderPatch => {
    const data = templateData(topf, entry, { schematicId, talosVersion });
    return async (path) =>
      renderGoTemplate(await readRequired(path, topf.files), { file: path, data, environment, spent });
  };

  // `schematicId` is an ID or `@FILE`. It is resolved before the patches, whose templates can read the ID.
  const schematicSetting = inherited(topf, entry, "schematicId");
  let schematic: DesiredSchematic | undefined;
  if (schematicSetting?.text.startsWith("@")) {
    const schematicFile = pathOf(topf, withText(schematicSetting, schematicSetting.text.slice(1)));
    schematic = await readSchematic(schematicFile, renderer(schematicSetting.text), context);
  }
  const schematicId = schematic?.id ?? schematicSetting?.text ?? emptySchematic;

  // The contract is the Talos version whose config format is generated. `newestForm` caps it, to mimic an older topf.
  const { newestForm = talosVersion } = context;
  const contractVersion = atLeast(talosVersion, newestForm) ? newestForm : talosVersion;
  const defaultContract = isVersionKnown ? withText(desired, contractVersion) : withGuess(desired, contractVersion);
  const base = generateConfig({
    role: requiredAt(entry, "role").text === "worker" ? "worker" : "controlplane",
    bundle: await readBundle(topf, cluster, context),
    talosVersion: plainAt(topf.root, "versionContract") ?? defaultContract,
    contractSetting: "versionContract",
    kubernetesVersion: requiredAt(topf.root, "kubernetesVersion"),
    clusterName: requiredAt(topf.root, "clusterName", scalarAt),
    endpoint: requiredAt(topf.root, "clusterEndpoint", scalarAt),
    installImage: withText(desired, `${installer(topf, entry)}/${schematicId}:v${desired.text.replace(/^v/, "")}`),
    origin: { file },
  });

  const patches = await readPatches(topf, entry, renderer(schematicId));
  const notes = [
    ...checkKeys(topf, entry),
    ...checkAddress(entry, node),
    ...(isVersionKnown ? [] : [assumedVersionNote(file, contractVersion)]),
  ];
  return { base, patches, schematic, talosVersion: isVersionKnown ? talosVersion : undefined, notes };
}

function findEntry({ nodes, root }: TopfFile, host: string): ConfigNode {
  const entry = nodes.find((node) => plainAt(node, "host")?.text === host);
  if (entry === undefined) throw topfError(root, `it has no node ${host}`, "Add it, or remove it from the settings.");
  return entry;
}

function inherited({ root }: TopfFile, entry: ConfigNode, key: string): ScalarNode | undefined {
  return plainAt(entry, key) ?? plainAt(root, key);
}

function chooseVersions(topf: TopfFile, entry: ConfigNode, cluster: Cluster, context: RenderContext) {
  const desired = desiredVersion(topf, entry, cluster, context);
  const isVersionKnown = !hasPlaceholder(desired.text);
  // The install image has the desired version. Templates and the config's format use the running version, if known.
  const desiredOrAssumed = isVersionKnown ? desired.text : (context.assumedVersion ?? assumedTalos);
  return { desired, isVersionKnown, talosVersion: context.runningVersion ?? desiredOrAssumed };
}

/**
 * Reads the Talos version from topf.yaml or the settings. In an offline diff, a missing version is a placeholder.
 *
 * There is no default, because topf's default depends on the installed topf release.
 */
function desiredVersion(topf: TopfFile, entry: ConfigNode, cluster: Cluster, context: RenderContext): ScalarNode {
  const written = inherited(topf, entry, "talosVersion");
  if (written !== undefined) return written;
  if (cluster.talosVersion !== undefined) return buildScalar(cluster.talosVersion, { file: topf.file });
  if (context.allowsPlaceholders) return buildScalar(placeholder("talosVersion"), { file: topf.file });
  throw topfError(topf.root, "talosVersion is missing", "Add talosVersion.");
}

/** The Talos version that an offline diff generates configs for if no version is specified. */
const assumedTalos = "v1.13.0";

function assumedVersionNote(file: string, contractVersion: string): Note {
  const message = `${file} has no talosVersion, so this diff uses the defaults of Talos ${contractVersion}`;
  return { code: "layout_gap", severity: "info", message };
}

/** Builds the variables for `env`. A secret prints as `secretref+…+`, which `parsePrinted` turns into a reference. */
async function readEnvironment(cluster: Cluster, node: Node, context: RenderContext) {
  const scope = { node: { ...node, schematic: "" }, cluster: { name: cluster.name } };
  const { environment } = await nodeVariables(nodeSources(cluster, node.name), scope, context);
  const secrets = (cluster.secrets.environment ?? []).map(
    (name) => [name, new Placeholder(`secretref+env://${name}+`)] as const,
  );
  const variables = Object.entries(environment).map(
    ([name, text]) => [name, /^ref\+op:.*\+$/.test(text) ? new Placeholder(`secret${text}`) : text] as const,
  );
  return new Map<string, GoValue>([...secrets, ...variables]);
}

async function readSchematic(file: string, render: RenderPatch, context: RenderContext): Promise<DesiredSchematic> {
  const { text, ...lines } = file.endsWith(".tpl")
    ? await render(file)
    : { text: await readRequired(file, context.files) };
  if (text.includes(sopsValue))
    throw topfError(
      { origin: { file } },
      "a schematic can't be encrypted",
      "Decrypt it, or set schematicId to its ID.",
    );

  return { id: await resolveSchematicId(text, { ...context, file, ...lines }), text, file };
}

async function readBundle(topf: TopfFile, { config }: Cluster, context: RenderContext): Promise<SecretsBundle> {
  if (config.secretsBundle !== undefined) return readSecretsBundle(config.secretsBundle, topf, context);

  const provider = scalarAt(topf.root, "secretsProvider");
  if (provider !== undefined && context.allowsPlaceholders) return standInBundle(topf.file);
  if (provider !== undefined) throw providerError("secretsProvider", provider);

  const file = pathOf(topf, plainAt(topf.root, "secretsPath") ?? { text: "secrets.yaml" });
  return readSecretsBundle(file, topf, context);
}

function installer(topf: TopfFile, entry: ConfigNode): string {
  const factory = inherited(topf, entry, "factory")?.text ?? "factory.talos.dev";
  const platform = inherited(topf, entry, "platform")?.text ?? "metal";
  return `${factory}/${platform}-installer${[topf.root, entry].some(hasSecureBoot) ? "-secureboot" : ""}`;
}

function checkAddress(entry: ConfigNode, { name, address }: Node): readonly Note[] {
  const ip = scalarAt(entry, "ip");
  if (ip === undefined || !isSecret(ip) || address !== scalarAt(entry, "host")?.text) return [];

  const message = `The ip of ${name} is a secret, so the node is contacted by its name`;
  const hint = "If the name doesn't resolve, set the node's address in the settings.";
  return [{ code: "address_secret", severity: "warning", message, hint, location: ip.origin }];
}
