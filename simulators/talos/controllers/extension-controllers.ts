/** The configs of extension services, and the services that run with them. */
import { basename } from "node:path";
import { objectsIn, textsIn } from "../../config-view.ts";
import { asText } from "../../kubernetes/objects/json.ts";
import type { Controller } from "./controller.ts";

const configs = "ExtensionServiceConfigs.runtime.talos.dev";
const statuses = "ExtensionServiceConfigStatuses.runtime.talos.dev";

export const extensionControllers: readonly Controller[] = [
  {
    name: "runtime.ExtensionServiceConfigController",
    run: ({ config, replace }) => {
      const specs = config.ofKind("ExtensionServiceConfig").map(({ name, configFiles, environment }) => ({
        id: asText(name),
        spec: { files: objectsIn(configFiles), environment: textsIn(environment) },
      }));
      replace(configs, specs);
    },
  },
  {
    name: "runtime.ExtensionServiceConfigFilesController",
    run: ({ outputs, replace }) => {
      const written = outputs.list(configs).map(({ id, version }) => ({ id, spec: { specVersion: String(version) } }));
      replace(statuses, written);
    },
  },
  {
    name: "runtime.ExtensionServiceController",
    run: ({ machine, outputs }) => {
      for (const name of machine.extensions.map((extension) => basename(extension.name))) {
        const id = `ext-${name}`;
        const status = outputs.get(statuses, name);
        const service = machine.services.find((one) => one.id === id);
        if (status !== undefined && service !== undefined && service.startedAt >= status.updated) continue;

        if (service !== undefined) machine.setService(id, "Finished");
        machine.setService(id, status && "Running");
      }
    },
  },
];
