/** Sysctls, sysfs and kernel modules. */
import { type ConfigView, isMissing, objectsIn, textMapIn, textsIn } from "../../config-view.ts";
import { asText } from "../../kubernetes/objects/json.ts";
import { type Controller, joinErrors } from "./controller.ts";
import type { Output } from "./outputs.ts";

const paramSpecs = "KernelParamSpecs.runtime.talos.dev";
const moduleSpecs = "KernelModuleSpecs.runtime.talos.dev";

export const kernelControllers: readonly Controller[] = [
  {
    name: "runtime.KernelParamConfigController",
    run: ({ config, replace }) => {
      const sysctls = describeParams(config, "proc.sys", "machine.sysctls", "SysctlConfig");
      replace(paramSpecs, [...sysctls, ...describeParams(config, "sys", "machine.sysfs", "SysfsConfig")]);
    },
  },
  {
    name: "runtime.KernelParamSpecController",
    run: ({ outputs, replace }) => {
      const params = outputs.list(paramSpecs);
      const statuses = params
        .filter(({ id }) => !isMissing(id))
        .map(({ id, spec }) => ({ id, spec: { current: asText(spec["value"]), default: "0", unsupported: false } }));
      replace("KernelParamStatuses.runtime.talos.dev", statuses);

      const paths = params.filter(({ id }) => isMissing(id)).map(({ id }) => `/${id.replaceAll(".", "/")}`);
      return joinErrors(paths.map((path) => `open ${path}: no such file or directory`));
    },
  },
  {
    name: "runtime.KernelModuleConfigController",
    run: ({ config, replace }) => {
      const modules = [...objectsIn(config.at("machine.kernel.modules")), ...config.ofKind("KernelModuleConfig")];
      // The YAML key of the module's name really is `string`.
      const specs = modules.map(({ name, parameters }) => ({ string: asText(name), parameters: textsIn(parameters) }));
      replace(
        moduleSpecs,
        specs.map((spec) => ({ id: spec.string, spec })),
      );
    },
  },
  {
    name: "runtime.KernelModuleSpecController",
    run: ({ outputs }) => {
      const missing = outputs.list(moduleSpecs).filter(({ id }) => isMissing(id));
      return missing.map(({ id }) => `error loading module "${id}": module not found`).join("\n") || undefined;
    },
  },
];

function describeParams(config: ConfigView, prefix: string, path: string, kind: string): readonly Output[] {
  const params = { ...textMapIn(config.at(path)), ...textMapIn(config.ofKind(kind)[0]?.["params"]) };
  return Object.entries(params).map(([key, value]) => ({
    id: `${prefix}.${key}`,
    spec: { value, ignoreErrors: false },
  }));
}
