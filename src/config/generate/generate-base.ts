/** `config.generate` comes in. The config that the patches start from goes out. */
import type { GenerateSettings, Role } from "../../cluster/cluster.ts";
import { defaultSettingsPath } from "../../cluster/read-settings.ts";
import { nodeVariables, type VariableScope } from "../node-variables.ts";
import type { RenderContext } from "../open-render-context.ts";
import { buildScalar } from "../tree/build-map.ts";
import type { MachineConfig } from "../tree/machine-config.ts";
import { generateConfig } from "./generate-config.ts";
import { readSecretsBundle } from "./secrets-bundle.ts";

/**
 * Generates a node's base config from `config.generate`, after rendering the templates in its options.
 *
 * @param file where these options are written
 */
export async function generateBase(
  { secretsBundle, additionalSans, ...options }: GenerateSettings,
  scope: VariableScope & { readonly node: { readonly role: Role } },
  context: RenderContext,
  file = defaultSettingsPath,
): Promise<MachineConfig> {
  const variables = { installDisk: "/dev/sda", ...options };
  const { environment: values } = await nodeVariables({ variables, definitions: {} }, scope, context);
  const origin = { file };
  const option = (name: keyof typeof variables) => buildScalar(values[name] ?? "", origin);

  return generateConfig({
    role: scope.node.role,
    bundle: await readSecretsBundle(secretsBundle, { files: context.files, folder: "" }, context),
    talosVersion: option("talosVersion"),
    kubernetesVersion: option("kubernetesVersion"),
    clusterName: option("clusterName"),
    endpoint: option("endpoint"),
    installImage: option("installImage"),
    installDisk: option("installDisk").text || undefined,
    additionalSans,
    origin,
  });
}
