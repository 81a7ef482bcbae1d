import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  defaultSettingsPath
} from "./chunk-DIRM6V4L.mjs";
import "./chunk-PEQXALIC.mjs";
import "./chunk-KLF3TKBA.mjs";
import "./chunk-HV6TDKEL.mjs";
import {
  buildScalar,
  generateConfig,
  readSecretsBundle
} from "./chunk-BJBX3DLI.mjs";
import "./chunk-7SULNG7C.mjs";
import {
  nodeVariables
} from "./chunk-M6YPHHBI.mjs";
import "./chunk-B3676QJQ.mjs";
import "./chunk-5IB6UIN2.mjs";
import "./chunk-MIKBBPY2.mjs";
import "./chunk-XBFSCTQ6.mjs";
import "./chunk-WN6776VT.mjs";
import "./chunk-AJEPGMKD.mjs";
import "./chunk-AAERJ74F.mjs";
import "./chunk-KDJSGY6L.mjs";
import "./chunk-2WDRPNCP.mjs";
import "./chunk-B73IJ7CN.mjs";
import "./chunk-2GYGV5KD.mjs";
import "./chunk-JGTHMLV6.mjs";
import "./chunk-GPGF2YYJ.mjs";
import "./chunk-NTXQJOUO.mjs";

// src/config/generate/generate-base.ts
async function generateBase({ secretsBundle, additionalSans, ...options }, scope, context) {
  const variables = { installDisk: "/dev/sda", ...options };
  const { environment: values } = await nodeVariables({ variables, definitions: {} }, scope, context);
  const origin = { file: defaultSettingsPath };
  const option = (name) => buildScalar(values[name] ?? "", origin);
  return generateConfig({
    role: scope.node.role,
    bundle: await readSecretsBundle(secretsBundle, { files: context.files, folder: "" }),
    talosVersion: option("talosVersion"),
    kubernetesVersion: option("kubernetesVersion"),
    clusterName: option("clusterName"),
    endpoint: option("endpoint"),
    installImage: option("installImage"),
    installDisk: option("installDisk").text || void 0,
    additionalSans,
    origin
  });
}
export {
  generateBase
};
