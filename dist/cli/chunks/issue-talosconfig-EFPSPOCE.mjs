import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  MachineService,
  createClient
} from "./chunk-L5TPSRCI.mjs";
import {
  require_node_crypto
} from "./chunk-AAERJ74F.mjs";
import {
  stringify
} from "./chunk-B73IJ7CN.mjs";
import {
  UserError
} from "./chunk-2GYGV5KD.mjs";
import {
  __toESM
} from "./chunk-NTXQJOUO.mjs";

// src/adapters/talos/writing/issue-talosconfig.ts
var import_node_crypto = __toESM(require_node_crypto(), 1);
async function issueTalosconfig(node, { roles, hours, context, endpoints }, { execute, signal }) {
  const request = { roles: [...roles], crtTtl: { seconds: BigInt(hours * 3600) } };
  const { messages } = await execute(
    node,
    {
      action: "issue a talosconfig",
      roles: ["os:admin"],
      run: (transport, options) => createClient(MachineService, transport).generateClientConfiguration(request, options)
    },
    { signal }
  );
  const [issued] = messages;
  if (!issued?.crt.length) {
    throw new UserError(`Cannot issue a talosconfig: ${node.name} sent no certificate`, { code: "node_failed" });
  }
  const [ca, crt, key] = [issued.ca, issued.crt, issued.key].map((pem) => Buffer.from(pem).toString("base64"));
  return {
    text: stringify({ context, contexts: { [context]: { endpoints, ca, crt, key } } }),
    expiresAt: new import_node_crypto.X509Certificate(issued.crt).validToDate.toISOString().replace(".000", "")
  };
}
export {
  issueTalosconfig
};
