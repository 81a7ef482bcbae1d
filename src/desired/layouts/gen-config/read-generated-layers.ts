import { generateConfig } from "../../../talos/generate/generate-config.ts";
import type { Role } from "../../../talos/role.ts";
import { buildScalar } from "../../../talos/tree/build-map.ts";
import type { MachineConfig } from "../../../talos/tree/machine-config.ts";
import { type Cluster, defaultSettingsPath, type GenerateSettings, type Node } from "../../cluster/cluster.ts";
import type { ConfigLayers } from "../../config/desired-node.ts";
import { nodeVariables, type VariableScope } from "../../config/node-variables.ts";
import type { RenderContext } from "../../config/open-render-context.ts";
import { readSecretsBundle } from "../read-secrets-bundle.ts";
import { renderLayers } from "../render-layers.ts";

/** Generates a node's base, and renders its patches. */
export function readGeneratedLayers(cluster: Cluster, node: Node, context: RenderContext): Promise<ConfigLayers> {
  const { config, name } = cluster;
  return renderLayers(cluster, node, context, async (_, schematic = "") => {
    if (config.generate === undefined) throw new Error("the cluster has another layout");

    const scope = { node: { ...node, schematic }, cluster: { name } };
    return { base: await generateBase(config.generate, scope, context), notes: [] };
  });
}

/** Generates a node's base config from `config.generate`, after rendering the templates in its options. */
async function generateBase(
  { secretsBundle, additionalSans, ...options }: GenerateSettings,
  scope: VariableScope & { readonly node: { readonly role: Role } },
  context: RenderContext,
): Promise<MachineConfig> {
  const variables = { installDisk: "/dev/sda", ...options };
  const { environment: values } = await nodeVariables({ variables, definitions: {} }, scope, context);
  const origin = { file: defaultSettingsPath };
  const option = (name: keyof typeof variables) => buildScalar(values[name] ?? "", origin);

  return generateConfig({
    role: scope.node.role,
    bundle: await readSecretsBundle(secretsBundle, { files: context.files, folder: "" }, context),
    talosVersion: option("talosVersion"),
    contractSetting: "config.generate.talosVersion",
    kubernetesVersion: option("kubernetesVersion"),
    clusterName: option("clusterName"),
    endpoint: option("endpoint"),
    installImage: option("installImage"),
    installDisk: option("installDisk").text || undefined,
    additionalSans,
    origin,
  });
}
