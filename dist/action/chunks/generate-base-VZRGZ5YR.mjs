import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  defaultSettingsPath
} from "./chunk-WPU3XYCU.mjs";
import "./chunk-KU3OFJ6Q.mjs";
import "./chunk-PEQXALIC.mjs";
import "./chunk-KLYJRGOZ.mjs";
import "./chunk-GC2NO3K5.mjs";
import "./chunk-N4EH5FYX.mjs";
import "./chunk-YAPXMYYT.mjs";
import {
  buildScalar,
  generateConfig,
  readSecretsBundle
} from "./chunk-VDKE5BIH.mjs";
import "./chunk-USO4Y6NQ.mjs";
import {
  nodeVariables
} from "./chunk-7Y4X7OSY.mjs";
import "./chunk-GNHVIQSY.mjs";
import "./chunk-FU67CD5M.mjs";
import "./chunk-DZNSPNPI.mjs";
import "./chunk-QNEGJ2MQ.mjs";
import "./chunk-F6E5SK7H.mjs";
import "./chunk-WZLZ75XA.mjs";
import "./chunk-GXZPFVKY.mjs";
import "./chunk-ZM5X5IIR.mjs";
import "./chunk-XBFSCTQ6.mjs";
import "./chunk-WN6776VT.mjs";
import "./chunk-AAERJ74F.mjs";
import "./chunk-AJEPGMKD.mjs";
import "./chunk-KDJSGY6L.mjs";
import "./chunk-KSJLQQ6B.mjs";
import "./chunk-BYAHRG6R.mjs";
import "./chunk-2GYGV5KD.mjs";
import "./chunk-EDCMZW7G.mjs";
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
