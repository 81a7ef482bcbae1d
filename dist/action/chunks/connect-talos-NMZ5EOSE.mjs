import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  findTalosconfig
} from "./chunk-AC4ITCVB.mjs";
import {
  require_node_tls
} from "./chunk-YL2PQB22.mjs";
import {
  require_node_net
} from "./chunk-RRMS3QLB.mjs";
import {
  fixKeyLabel
} from "./chunk-XH5YQUDX.mjs";
import {
  require_promises
} from "./chunk-UYJFSMS7.mjs";
import "./chunk-CYSPWMOK.mjs";
import {
  require_node_crypto
} from "./chunk-AAERJ74F.mjs";
import "./chunk-AJEPGMKD.mjs";
import {
  array,
  nullish,
  object,
  optional,
  record,
  string,
  unknown
} from "./chunk-KSJLQQ6B.mjs";
import {
  parseDocument
} from "./chunk-BYAHRG6R.mjs";
import {
  UserError
} from "./chunk-2GYGV5KD.mjs";
import {
  nearestName
} from "./chunk-GPGF2YYJ.mjs";
import {
  __toESM
} from "./chunk-NTXQJOUO.mjs";

// src/adapters/talos/connect-talos.ts
var import_promises = __toESM(require_promises(), 1);

// src/adapters/talos/connection/call-limits.ts
var defaultLimits = {
  dialMs: 5e3,
  silenceMs: 4e3,
  pingMs: 3e3,
  callMs: 1e4,
  nodeMs: 3e4,
  readyMs: 15e3,
  startMs: 75e3,
  workMs: 36e5
};

// src/adapters/talos/connection/dial-ahead.ts
var import_node_net = __toESM(require_node_net(), 1);
function dialAhead({ host, port }) {
  const socket = (0, import_node_net.connect)({ host, port });
  socket.on("error", () => void 0);
  let isGone = false;
  const drop = () => {
    if (!isGone) socket.destroy();
    isGone = true;
  };
  return {
    take() {
      if (isGone || socket.readyState !== "open") {
        drop();
        return void 0;
      }
      isGone = true;
      return socket;
    },
    drop
  };
}

// src/adapters/talos/talosconfig/parse-talosconfig.ts
var import_node_net2 = __toESM(require_node_net(), 1);
var optionalText = nullish(string());
var optionalTexts = nullish(array(string()));
var contextSchema = object({
  endpoints: optionalTexts,
  target: optionalText,
  ca: optionalText,
  crt: optionalText,
  key: optionalText,
  auth: nullish(object({ basic: optional(unknown()), siderov1: optional(unknown()) })),
  cluster: optionalText,
  "proxy-url": optionalText
});
var talosconfigSchema = object({
  context: optionalText,
  contexts: nullish(record(string(), contextSchema))
});
function parseTalosconfig(text, { file, context: requested }) {
  const { context: active, contexts } = parseFile(text, file);
  const [name, entry] = chooseContext(new Map(Object.entries(contexts ?? {})), requested ?? active ?? "", file);
  const where = `the context ${name} of ${file}`;
  refuseUnsupported(entry, where);
  const endpoints = [...entry.endpoints ?? [], ...entry.target ? [entry.target] : []];
  if (endpoints.length === 0) {
    throw invalid(`Cannot use ${where}: it has no endpoints`, `Add them: talosctl config endpoint <address> \u2026`);
  }
  return {
    name,
    endpoints,
    ...entry.ca ? { authorities: decodePem(entry.ca, `ca of ${where}`) } : {},
    certificate: decodePem(entry.crt, `crt of ${where}`),
    key: fixKeyLabel(decodePem(entry.key, `key of ${where}`)),
    ...entry.cluster ? { cluster: entry.cluster } : {}
  };
}
function parseFile(text, file) {
  const document = parseDocument(text, { prettyErrors: false, logLevel: "silent" });
  const problem = document.errors[0];
  if (problem !== void 0) {
    const line = text.slice(0, problem.pos[0]).split("\n").length;
    throw invalid(`Cannot read ${file}: it is not valid YAML at line ${line}`);
  }
  const result = talosconfigSchema.safeParse(document.toJS({ maxAliasCount: 10 }) ?? {});
  if (result.success) return result.data;
  const paths = result.error.issues.map((issue) => issue.path.join(".")).filter((path) => path !== "");
  if (paths.length > 0) throw invalid(`Cannot read ${file}: invalid value at ${paths.join(", ")}`);
  throw invalid(`Cannot read ${file}: it isn't a talosconfig`, "Use the file that `talosctl gen config` wrote.");
}
function chooseContext(contexts, name, file) {
  const names = [...contexts.keys()];
  const only = names.length === 1 ? names[0] : void 0;
  const chosen = name === "" ? only ?? "" : name;
  const entry = contexts.get(chosen);
  if (entry !== void 0) return [chosen, entry];
  if (names.length === 0) throw invalid(`Cannot use ${file}: it has no contexts`);
  const list = `Contexts: ${names.join(", ")}.`;
  if (name === "") throw invalid(`Cannot use ${file}: it has no current context`, list);
  const nearest = nearestName(name, names);
  throw invalid(
    `Cannot use ${file}: it has no context named ${name}`,
    nearest === void 0 ? list : `Did you mean ${nearest}? ${list}`
  );
}
function refuseUnsupported(entry, where) {
  const withCertificate = "Use a talosconfig with a client certificate (ca, crt, key).";
  if (entry.auth?.siderov1)
    throw invalid(`Cannot use ${where}: it signs in through Omni (auth.siderov1)`, withCertificate);
  if (entry.auth?.basic)
    throw invalid(`Cannot use ${where}: it signs in with a password (auth.basic)`, withCertificate);
  const proxy = entry["proxy-url"];
  if (proxy && proxy !== "direct") {
    throw invalid(`Cannot use ${where}: proxy-url isn't supported`, "Connect to the endpoints directly.");
  }
}
function decodePem(base64, what) {
  if (!base64) throw invalid(`Cannot use the ${what}: it is missing`);
  const compact = base64.replaceAll(/\s/g, "");
  if (!/^[A-Za-z0-9+/]+={0,2}$/.test(compact) || compact.length % 4 !== 0) {
    throw invalid(`Cannot use the ${what}: it is not base64`);
  }
  const pem = Buffer.from(compact, "base64").toString("latin1");
  if (!pem.includes("-----BEGIN ")) throw invalid(`Cannot use the ${what}: the decoded value is not PEM`);
  return pem;
}
var invalid = (message, hint) => new UserError(message, { code: "talosconfig_invalid", hint });
var talosPort = 5e4;
function parseEndpoint(text) {
  const trimmed = text.trim();
  if (isAddress(trimmed)) return endpointOf(trimmed, talosPort);
  const scheme = /^([a-z][a-z0-9+.-]*):\/\//i.exec(trimmed)?.[1]?.toLowerCase();
  const authority = scheme === void 0 ? trimmed : trimmed.slice(scheme.length + 3).replace(/[/?#].*$/s, "");
  const [, bracketed, name, port] = /^(?:\[([^\]]+)\]|([^:\s/@]+))(?::(\d{1,5}))?$/.exec(authority) ?? [];
  const host = bracketed ?? name;
  if (host === void 0 || bracketed !== void 0 && !isAddress(bracketed) || !isPort(port)) {
    throw invalid(`Cannot use the endpoint ${JSON.stringify(text)} of the talosconfig: expected host or host:port`);
  }
  return endpointOf(host, port === void 0 ? scheme === "https" ? 443 : talosPort : Number(port));
}
function endpointOf(host, port) {
  return { host, port, label: isV6(host) ? `[${host}]:${port}` : `${host}:${port}` };
}
var isPort = (text) => text === void 0 || Number(text) > 0 && Number(text) < 65536;
var isAddress = (text) => isV6(text) && !text.includes("%");
var isV6 = (text) => text.split(":").length > 2 && (0, import_node_net2.isIPv6)(text);

// src/adapters/talos/talosconfig/read-credential.ts
var import_node_crypto = __toESM(require_node_crypto(), 1);
var import_node_tls = __toESM(require_node_tls(), 1);
var dayMs = 864e5;
function readCredential(context, { now }) {
  const certificate = describeCertificate(context, now);
  return { secureContext: secureContextOf(context), certificate };
}
function describeCertificate(context, now) {
  const parsed = attempt(context, "crt", () => new import_node_crypto.X509Certificate(context.certificate));
  const expires = parsed.validToDate;
  const begins = parsed.validFromDate;
  if (expires <= now) {
    throw new UserError(
      `Cannot sign in with the context ${context.name}: its client certificate expired on ${dateOf(expires)} (days ago: ${daysBetween(expires, now)})`,
      { code: "credential_invalid", hint: "Create a new one on a machine that still has access: talosctl config new." }
    );
  }
  if (begins > now) {
    throw new UserError(
      `Cannot sign in with the context ${context.name}: its client certificate isn't valid before ${dateOf(begins)}`,
      { code: "credential_invalid", hint: "Check this machine's clock." }
    );
  }
  const shortLived = daysBetween(begins, expires) <= 1;
  return { roles: rolesOf(parsed), expires, daysLeft: daysBetween(now, expires), shortLived };
}
function secureContextOf({ authorities, ...context }) {
  if (authorities !== void 0) attempt(context, "ca", () => new import_node_crypto.X509Certificate(authorities));
  return attempt(
    context,
    "key",
    () => (0, import_node_tls.createSecureContext)({ ca: authorities, cert: context.certificate, key: context.key, minVersion: "TLSv1.2" })
  );
}
function rolesOf(certificate) {
  const attributes = certificate.subject?.split(/\n| \+ /) ?? [];
  return attributes.filter((text) => text.startsWith("O=")).map((text) => text.slice(2));
}
function attempt({ name }, field, read) {
  try {
    return read();
  } catch (error) {
    const what = field === "key" ? "its key cannot be read or does not belong to its crt" : `its ${field} cannot be read`;
    throw new UserError(`Cannot use the context ${name} of the talosconfig: ${what}`, {
      code: "talosconfig_invalid",
      cause: error
    });
  }
}
var dateOf = (date) => date.toISOString().slice(0, 10);
var daysBetween = (from, to) => Math.floor((to.getTime() - from.getTime()) / dayMs);

// src/adapters/talos/connect-talos.ts
async function connectTalos(options) {
  const { talosconfig, context, now, limits, maintenanceAddresses = {} } = options;
  const load = () => readContext(talosconfig, context);
  const found = await load();
  let credential = readCredential(found, { now: now() });
  let isFresh = true;
  const renewed = async () => {
    if (!isFresh) credential = readCredential(await load(), { now: now() });
    isFresh = false;
    return credential.secureContext;
  };
  const endpoints = found.endpoints.map(parseEndpoint);
  const open = async () => {
    const [first] = endpoints;
    const ahead = first && dialAhead(first);
    await (0, import_promises.setImmediate)();
    const { openNodes } = await import("./open-nodes-SDE5XHAN.mjs");
    return openNodes({
      endpoints,
      ahead,
      limits: { ...defaultLimits, ...limits },
      secureContext: renewed,
      roles: () => credential.certificate.roles,
      headers: { runtime: "Talos", ...found.cluster === void 0 ? {} : { context: found.cluster } }
    });
  };
  let opened;
  const nodes = () => {
    opened ??= open();
    return opened;
  };
  const control = async () => (await nodes()).control();
  const maintenance = () => import("./maintenance-2YMZDGQB.mjs");
  const direct = ({ name, address }, { signal }) => {
    const given = Object.hasOwn(maintenanceAddresses, name) ? maintenanceAddresses[name] : void 0;
    const endpoint = parseEndpoint(given ?? endpoints.find(({ host }) => host === address)?.label ?? address);
    return { endpoint, limits: { ...defaultLimits, ...limits }, signal };
  };
  const labels = endpoints.map(({ label }) => label);
  return {
    context: found.name,
    endpoints: labels,
    certificate: credential.certificate,
    liveNodes: { read: async (node, waiting) => (await nodes()).read(node, waiting) },
    nodes: {
      get access() {
        const { roles, daysLeft, shortLived } = credential.certificate;
        return { endpoints: labels, roles, daysLeft, shortLived };
      },
      observe: async (node, waiting) => (await nodes()).observe(node, waiting),
      components: async (node, waiting) => (await nodes()).components(node, waiting),
      manifests: async (node, waiting) => (await nodes()).manifests(node, waiting)
    },
    machines: {
      hasEtcdData: async (...args) => (await control()).hasEtcdData(...args),
      inspect: async (node, waiting) => (await maintenance()).inspectMachine(node, direct(node, waiting))
    },
    control: {
      applyFirstConfig: async (node, request, waiting) => (await maintenance()).applyFirstConfig(node, request, direct(node, waiting)),
      bootstrap: async (...args) => (await control()).bootstrap(...args),
      uploadSnapshot: async (...args) => (await control()).uploadSnapshot(...args),
      apply: async (...args) => (await control()).apply(...args),
      reboot: async (...args) => (await control()).reboot(...args),
      shutdown: async (...args) => (await control()).shutdown(...args),
      reset: async (...args) => (await control()).reset(...args),
      rollback: async (...args) => (await control()).rollback(...args),
      pullImage: async (...args) => (await control()).pullImage(...args),
      installImage: async (...args) => (await control()).installImage(...args),
      upgradeAtOnce: async (...args) => (await control()).upgradeAtOnce(...args),
      forfeitLeadership: async (...args) => (await control()).forfeitLeadership(...args),
      removeMember: async (...args) => (await control()).removeMember(...args),
      async *snapshot(...args) {
        yield* (await control()).snapshot(...args);
      }
    },
    kubeconfig: async (...args) => (await control()).kubeconfig(...args),
    issueTalosconfig: async (node, request, waiting) => (await control()).issueTalosconfig(
      node,
      { ...request, context: found.name, endpoints: found.endpoints },
      waiting
    ),
    close: () => {
      opened?.then(({ close }) => close()).catch(() => void 0);
    }
  };
}
async function readContext(talosconfig, context) {
  const { text, path } = "text" in talosconfig ? { text: talosconfig.text, path: "the talosconfig" } : await findTalosconfig(talosconfig);
  return parseTalosconfig(text, { file: path, context });
}
export {
  connectTalos
};
