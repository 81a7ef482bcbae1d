import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  writeFileAtomically
} from "./chunk-N7VSWBUU.mjs";
import {
  withCluster
} from "./chunk-L7DMIYZY.mjs";
import "./chunk-LV4DPX2M.mjs";
import "./chunk-ATYGOZKX.mjs";
import {
  readCommand
} from "./chunk-SPZ7ZZU4.mjs";
import "./chunk-V4ESXN66.mjs";
import "./chunk-HI4CP3AN.mjs";
import "./chunk-QCRQHSPC.mjs";
import "./chunk-A7HESRIH.mjs";
import "./chunk-NX4RGMCM.mjs";
import "./chunk-GASEK3N4.mjs";
import {
  require_node_os
} from "./chunk-53EUKHB5.mjs";
import "./chunk-FCK4NLSK.mjs";
import "./chunk-FFUMUOPK.mjs";
import {
  require_promises
} from "./chunk-CYSPWMOK.mjs";
import "./chunk-UYJFSMS7.mjs";
import "./chunk-2VQWEO4N.mjs";
import "./chunk-MQ73Z77M.mjs";
import "./chunk-47DJ4YZ4.mjs";
import "./chunk-JV3HATGO.mjs";
import "./chunk-I7QBXICL.mjs";
import "./chunk-DIRM6V4L.mjs";
import "./chunk-PEQXALIC.mjs";
import "./chunk-KLF3TKBA.mjs";
import "./chunk-HV6TDKEL.mjs";
import "./chunk-M6YPHHBI.mjs";
import "./chunk-B3676QJQ.mjs";
import "./chunk-MIKBBPY2.mjs";
import "./chunk-XBFSCTQ6.mjs";
import "./chunk-WN6776VT.mjs";
import {
  require_node_path
} from "./chunk-AJEPGMKD.mjs";
import {
  require_node_crypto
} from "./chunk-AAERJ74F.mjs";
import "./chunk-KDJSGY6L.mjs";
import {
  array,
  literal,
  nullish,
  object,
  record,
  string,
  unknown
} from "./chunk-2WDRPNCP.mjs";
import {
  parseDocument
} from "./chunk-B73IJ7CN.mjs";
import {
  UserError,
  systemErrorCode
} from "./chunk-2GYGV5KD.mjs";
import "./chunk-JGTHMLV6.mjs";
import "./chunk-GPGF2YYJ.mjs";
import {
  __toESM
} from "./chunk-NTXQJOUO.mjs";

// src/cli/commands/kubeconfig.ts
var import_node_os = __toESM(require_node_os(), 1);
var import_node_path = __toESM(require_node_path(), 1);

// src/adapters/workspace/merge-kubeconfig.ts
var import_node_crypto = __toESM(require_node_crypto(), 1);
var import_promises = __toESM(require_promises(), 1);
var fields = nullish(record(string(), unknown()));
var entries = nullish(array(object({ name: string(), cluster: fields, user: fields, context: fields })));
var schema = object({ kind: literal("Config"), clusters: entries, users: entries, contexts: entries });
var authority = "certificate-authority-data";
async function readKubeconfigFile(path) {
  const text = await (0, import_promises.readFile)(path, "utf8").catch((error) => {
    if (systemErrorCode(error) === "ENOENT") return "";
    throw cannotSave(path, `it can't be read (${systemErrorCode(error)})`);
  });
  const document = parseDocument(text.trim() === "" ? "apiVersion: v1\nkind: Config\n" : text, { compat: "yaml-1.1" });
  const content = document.errors.length === 0 ? schema.safeParse(document.toJS()).data : void 0;
  if (content === void 0) throw cannotSave(path, "it isn't a valid kubeconfig");
  return { text, document, content };
}
async function mergeKubeconfig(path, issued, name) {
  const { text, document, content } = await readKubeconfigFile(path);
  const { clusters, users } = schema.parse(parseDocument(issued).toJS());
  const [cluster, user] = [clusters?.[0]?.cluster, users?.[0]?.user];
  const clusterName = chooseName(content, name, cluster?.[authority]);
  const context = `admin@${clusterName}`;
  const put = (kind, name2, value) => {
    const list = content[`${kind}s`] ?? [];
    const index = list.findIndex((entry) => entry.name === name2);
    if (list.length === 0) document.set(`${kind}s`, document.createNode([]));
    document.setIn([`${kind}s`, index === -1 ? list.length : index], document.createNode({ name: name2, [kind]: value }));
  };
  put("cluster", clusterName, { ...find(content, "cluster", clusterName), ...cluster });
  put("user", context, user);
  put("context", context, { ...find(content, "context", context), cluster: clusterName, user: context });
  document.set("current-context", context);
  const isCurrent = find(content, "cluster", clusterName)?.["server"] === cluster?.["server"] && find(content, "context", context) !== void 0 && isUnexpired(find(content, "user", context)?.["client-certificate-data"]);
  return { context, isCurrent, write: () => writeWithBackup(path, text, document.toString({ lineWidth: 0 })) };
}
function find(content, kind, name) {
  return content[`${kind}s`]?.find((entry) => entry.name === name)?.[kind] ?? void 0;
}
function chooseName(content, base, ownAuthority) {
  for (let number = 0; ; number++) {
    const name = number === 0 ? base : `${base}-${number}`;
    const taken = find(content, "cluster", name) ?? find(content, "user", `admin@${name}`) ?? find(content, "context", `admin@${name}`);
    if (taken === void 0 || taken[authority] === ownAuthority) return name;
  }
}
function isUnexpired(base64) {
  try {
    return new import_node_crypto.X509Certificate(Buffer.from(String(base64), "base64")).validToDate.getTime() > Date.now();
  } catch {
    return false;
  }
}
async function writeWithBackup(path, before, after) {
  const backup = before === "" ? void 0 : `${path}.backup`;
  const options = { replace: true, mode: 384 };
  try {
    if (backup !== void 0) await writeFileAtomically(backup, before, options);
    await writeFileAtomically(await (0, import_promises.realpath)(path).catch(() => path), after, options);
    return backup;
  } catch (error) {
    throw cannotSave(path, `it can't be written (${systemErrorCode(error)})`);
  }
}
function cannotSave(path, why) {
  const hint = "Fix the file, or set KUBECONFIG to another one.";
  return new UserError(`Cannot save the kubeconfig in ${path}: ${why}`, { code: "input_invalid", hint });
}

// src/cli/commands/kubeconfig.ts
function run(call) {
  const { options, output } = call;
  return withCluster(call, readCommand(call, "kubeconfig"), async (session) => {
    const kubeconfig = await session.ports.write.kubernetes.kubeconfig(call);
    if (options.text("output") === "-") {
      output.write(kubeconfig.text);
      return 0;
    }
    const { path, save } = await openKubeconfigFile(call, options.text("output"), session);
    const result = await save(kubeconfig);
    if (output.json) output.writeJson({ path, server: kubeconfig.server });
    else output.write(`kubeconfig: ${result}
`);
    return 0;
  });
}
async function openKubeconfigFile({ directory, environment }, given, { cluster, ports }) {
  const { KUBECONFIG = "", HOME = (0, import_node_os.homedir)() } = environment;
  const path = (0, import_node_path.resolve)(directory, given ?? KUBECONFIG.split(import_node_path.delimiter).find(Boolean) ?? (0, import_node_path.join)(HOME, ".kube", "config"));
  await readKubeconfigFile(path);
  return {
    path,
    async isCurrent(waiting) {
      const { text } = await ports.write.kubernetes.kubeconfig(waiting);
      return (await mergeKubeconfig(path, text, cluster.name)).isCurrent;
    },
    async save({ text, server, endpoint }) {
      const { context, write } = await mergeKubeconfig(path, text, cluster.name);
      const backup = await write();
      return [
        `saved ${context} for ${server} in ${path}`,
        ...server === endpoint ? [] : [`${endpoint} doesn't answer yet`],
        ...backup === void 0 ? [] : [`backup: ${backup}`]
      ].join("; ");
    }
  };
}
export {
  openKubeconfigFile,
  run
};
