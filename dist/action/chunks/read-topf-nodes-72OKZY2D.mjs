import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  namePattern,
  usableName
} from "./chunk-KLYJRGOZ.mjs";
import "./chunk-GC2NO3K5.mjs";
import "./chunk-N4EH5FYX.mjs";
import "./chunk-YAPXMYYT.mjs";
import "./chunk-KDJSGY6L.mjs";
import {
  _enum,
  _maxLength,
  _minLength,
  _regex,
  array,
  nullish,
  object,
  refine,
  safeParse,
  string
} from "./chunk-KSJLQQ6B.mjs";
import {
  LineCounter,
  isNode,
  parseDocument
} from "./chunk-BYAHRG6R.mjs";
import {
  UserError
} from "./chunk-2GYGV5KD.mjs";
import "./chunk-NTXQJOUO.mjs";

// src/cluster/read-topf-nodes.ts
var secret = /^ENC\[|ref\+\w+:\/\//;
var hostRule = "must be a host name in plain text";
var ipRule = "must be an IP address";
var nodeSchema = object(
  {
    host: string(hostRule).check(_regex(namePattern, hostRule)),
    role: _enum(["control-plane", "worker"], "must be control-plane or worker, in plain text"),
    ip: nullish(string(ipRule).check(refine((ip) => secret.test(ip) || /^[\da-f.:]*$/i.test(ip), ipRule)))
  },
  "must have a host and a role"
);
var listRule = "must list the nodes (a nodesProvider is never run)";
var schema = object(
  {
    nodes: array(nodeSchema, listRule).check(_minLength(1, listRule), _maxLength(1e3, "must list at most 1000 nodes"))
  },
  "must be a map"
);
async function readTopfNodes(file, files, options) {
  const text = await files.read(file, options);
  const lineCounter = new LineCounter();
  const invalid = (reason, offset = 0) => new UserError(`Cannot read the nodes in ${file}: ${reason}`, {
    code: "config_invalid",
    hint: "Fix the file. See docs/topf.md.",
    location: { file, line: lineCounter.linePos(offset).line }
  });
  if (text === void 0)
    return new UserError(`Cannot find ${file}`, { code: "file_missing", hint: "Check config.topf in the settings." });
  const source = text.replace(/^ *- ENC\[.*,type:comment\]$/gm, "");
  const document = parseDocument(source, { lineCounter, merge: true, uniqueKeys: false, logLevel: "silent" });
  if (document.errors[0]) return invalid("it isn't valid YAML", document.errors[0].pos[0]);
  const offsetOf = (path) => [path, path.slice(0, -1)].map((one) => document.getIn(one, true)).find(isNode)?.range?.[0];
  let data;
  try {
    data = document.toJS({ maxAliasCount: 1e3 });
  } catch {
    return invalid("an alias can't be resolved");
  }
  const result = safeParse(schema, data);
  const [issue] = result.error?.issues ?? [];
  if (issue) return invalid(`${issue.path.join(".") || "it"} ${issue.message}`, offsetOf(issue.path));
  const nodes = result.data?.nodes.map(toEntry) ?? [];
  const twice = nodes.findIndex(({ name }, index) => nodes.findIndex((other) => other.name === name) < index);
  return twice < 0 ? nodes : invalid("two nodes have the same host", offsetOf(["nodes", twice]));
}
function toEntry({ host, role, ip }) {
  return {
    name: usableName(host),
    fileName: host,
    role: role === "worker" ? "worker" : "controlplane",
    address: ip && !secret.test(ip) ? ip : host,
    variables: {}
  };
}
export {
  readTopfNodes
};
