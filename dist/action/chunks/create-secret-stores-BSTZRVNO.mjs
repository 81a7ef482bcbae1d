import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  pMap
} from "./chunk-FCK4NLSK.mjs";
import {
  require_node_child_process
} from "./chunk-FFUMUOPK.mjs";
import {
  field,
  parseJson,
  textField
} from "./chunk-SIECBLCT.mjs";
import {
  describeFailure,
  fetchRetrying,
  readText
} from "./chunk-XH5YQUDX.mjs";
import "./chunk-UYJFSMS7.mjs";
import {
  require_promises
} from "./chunk-CYSPWMOK.mjs";
import {
  require_node_crypto
} from "./chunk-AAERJ74F.mjs";
import {
  require_node_path
} from "./chunk-AJEPGMKD.mjs";
import {
  parse
} from "./chunk-BYAHRG6R.mjs";
import {
  UserError,
  systemErrorCode
} from "./chunk-2GYGV5KD.mjs";
import {
  __toESM
} from "./chunk-NTXQJOUO.mjs";

// src/adapters/secret-stores/create-secret-stores.ts
var import_node_path3 = __toESM(require_node_path(), 1);

// src/adapters/secret-stores/find-values.ts
async function findValues(references, readNames2) {
  const whole = await readNames2(unique(references.map(({ path }) => path)));
  const split = references.flatMap(({ path }) => {
    if (whole.get(path)?.kind === "found") return [];
    const parts = splitPath(path);
    return parts === void 0 ? [] : [parts.parent];
  });
  const parents = split.length === 0 ? /* @__PURE__ */ new Map() : await readNames2(unique(split));
  return references.map(({ path }) => {
    const value = whole.get(path);
    if (value?.kind === "found") return value;
    const parts = splitPath(path);
    if (parts === void 0) return value ?? missing("there is no such secret");
    return keyOf(parts.parent, parts.key, parents.get(parts.parent) ?? missing("there is no such secret"));
  });
}
function missing(reason) {
  return { kind: "missing", reason };
}
function unique(names) {
  return [...new Set(names)];
}
function splitPath(path) {
  const slash = path.lastIndexOf("/");
  return slash <= 0 || slash === path.length - 1 ? void 0 : { parent: path.slice(0, slash), key: path.slice(slash + 1) };
}
function keyOf(parent, key, stored) {
  if (stored.kind === "missing") return missing(`neither it nor ${parent} can be read: ${stored.reason}`);
  const object = parseJson(stored.value);
  if (typeof object !== "object" || object === null || Array.isArray(object)) {
    return missing(`there is no such secret, and ${parent} isn't a JSON object with the key ${key}`);
  }
  if (!Object.hasOwn(object, key)) return missing(`there is no such secret, and ${parent} has no key ${key}`);
  return plainValue(field(object, key), `the key ${key} of ${parent}`);
}
function plainValue(value, name) {
  if (typeof value === "string") return { kind: "found", value };
  if (typeof value === "boolean" || Number.isSafeInteger(value)) return { kind: "found", value: String(value) };
  if (typeof value === "number") return missing(`${name} isn't a safe integer; store it as a string`);
  return missing(value === null ? `${name} is null` : `${name} isn't a scalar`);
}

// src/adapters/secret-stores/request-json.ts
var maxBytes = 4 * 1024 * 1024;
async function requestJson(service, request) {
  const { name, baseUrl, fetch, timeoutMs = 1e4, retryDelayMs } = service;
  const response = await fetchRetrying(
    `${baseUrl.replace(/\/+$/, "")}${request.path}`,
    {
      method: request.method ?? "GET",
      redirect: "error",
      headers: {
        accept: "application/json",
        ...request.body !== void 0 && { "content-type": "application/json" },
        ...request.headers
      },
      ...request.body !== void 0 && { body: JSON.stringify(request.body) }
    },
    { signal: request.signal, timeoutMs, fetch, delayMs: retryDelayMs }
  ).catch((error) => {
    if (request.signal.aborted) throw error;
    throw failed(name, baseUrl, describeFailure(error, timeoutMs), error);
  });
  if (response.status === 429 || response.status >= 500)
    throw failed(name, baseUrl, `it responded with ${response.status}`);
  const text = await readText(response, maxBytes).catch((error) => {
    if (request.signal.aborted) throw error;
    throw failed(name, baseUrl, "its response was interrupted", error);
  });
  if (text === void 0) throw failed(name, baseUrl, "its response is too large or isn't text");
  return { status: response.status, body: parseJson(text) };
}
function failed(name, baseUrl, reason, cause) {
  return new UserError(`Cannot read secrets from ${name} at ${new URL(baseUrl).host}: ${reason}`, {
    code: "secret_store_failed",
    hint: "Check its address in the settings, and that it is reachable from here.",
    cause
  });
}

// src/adapters/secret-stores/akeyless.ts
var namesPerRequest = 50;
var concurrency = 8;
function createAkeylessStore({ gateway, login, ...rest }) {
  const service = { name: "Akeyless", baseUrl: gateway, ...rest };
  return {
    scheme: "ak",
    read: async (references, options) => {
      const token = await authenticate(service, login(), options);
      return findValues(references, (names) => readNames(service, token, names, options));
    }
  };
}
async function authenticate(service, login, { signal }) {
  const credential = login.kind === "api_key" ? { "access-type": "access_key", "access-key": login.accessKey } : { "access-type": "jwt", jwt: await login.getToken() };
  const body = { "access-id": login.accessId, ...credential };
  const response = await requestJson(service, { method: "POST", path: "/auth", body, signal });
  const token = textField(response.body, "token");
  if (response.status === 200 && token !== void 0 && token !== "") return token;
  if (response.status >= 400 && response.status !== 404) throw refused(service, login, response.status);
  throw new UserError(`Cannot log in to Akeyless: ${new URL(service.baseUrl).host} doesn't serve its API`, {
    code: "secret_store_failed",
    hint: "Set secrets.akeyless.gateway to https://api.akeyless.io, or to your gateway's URL with /api/v2."
  });
}
function refused(service, login, status) {
  const hint = login.kind === "api_key" ? "Check the access id and $AKEYLESS_ACCESS_KEY." : "Check the access id, and that its auth method accepts this repository's and branch's OIDC tokens.";
  const message = `Cannot log in to Akeyless at ${new URL(service.baseUrl).host}: it rejected the credential (${status})`;
  return new UserError(message, { code: "secret_store_failed", hint });
}
async function readNames(service, token, names, options) {
  const texts = /* @__PURE__ */ new Map();
  const readOne = async (name) => texts.set(name, textOf(name, await getSecretValue(service, token, [name], options)));
  for (let start = 0; start < names.length; start += namesPerRequest) {
    const batch = names.slice(start, start + namesPerRequest);
    const all = await getSecretValue(service, token, batch, options);
    if (all.kind === "read" || batch.length === 1) for (const name of batch) texts.set(name, textOf(name, all));
    else await pMap(batch, readOne, { concurrency });
  }
  return texts;
}
async function getSecretValue(service, token, names, { signal }) {
  const { status, body } = await requestJson(service, {
    method: "POST",
    path: "/get-secret-value",
    body: { names, token },
    signal
  });
  if (status === 200) return { kind: "read", values: body };
  if (status === 401) {
    throw new UserError("Cannot read secrets from Akeyless: it rejected the token that it just issued", {
      code: "secret_store_failed",
      hint: "Check that the gateway belongs to the account of the access id."
    });
  }
  return { kind: "refused", reason: status === 403 ? "access is denied" : "there is no such secret" };
}
function textOf(name, response) {
  if (response.kind === "refused") return missing(response.reason);
  const value = field(response.values, name) ?? field(response.values, `/${name}`);
  return value === void 0 ? missing("there is no such secret") : plainValue(value, name);
}

// src/adapters/secret-stores/command.ts
var import_node_path = __toESM(require_node_path(), 1);

// src/adapters/secret-stores/exchange-references.ts
var import_node_crypto = __toESM(require_node_crypto(), 1);
function exchangeReferences(references) {
  return references[0]?.scheme.startsWith("ref+") ? exchangeWithVals(references) : exchangeLines(references);
}
function exchangeWithVals(references) {
  return {
    request: references.map(({ text }, index) => `value${index}: ${JSON.stringify(text)}
`).join(""),
    read: (output) => {
      try {
        const values = parse(output, { mapAsMap: true, logLevel: "error" });
        return references.map((_, index) => plainValue(values.get(`value${index}`), "its value"));
      } catch {
        return void 0;
      }
    }
  };
}
function exchangeLines(references) {
  const boundary = `talos-chatops-${(0, import_node_crypto.randomBytes)(16).toString("hex")}`;
  const lines = references.flatMap(({ text }, index) => [
    `${boundary}-${index}`,
    text.includes(" ") ? `{{ ${text} }}` : text
  ]);
  return {
    request: `${[...lines, `${boundary}-${references.length}`].join("\n")}
`,
    read: (output) => cutOut(output, references, boundary) ?? readDocument(output, references)
  };
}
function cutOut(output, references, boundary) {
  const values = [];
  let rest = `
${output}
`;
  for (const [index, { text }] of references.entries()) {
    const after = cutAt(rest, `${boundary}-${index}`)?.after;
    const end = after === void 0 ? void 0 : cutAt(after, `${boundary}-${index + 1}`);
    if (after === void 0 || end === void 0) return void 0;
    const isUntouched = end.before.trim() === text;
    values.push(isUntouched ? missing("the program didn't resolve it") : { kind: "found", value: end.before.slice(1) });
    rest = after;
  }
  return values;
}
function cutAt(text, line) {
  const match = new RegExp(`\\r?\\n${line}\\r?(?=\\n)`).exec(text);
  if (match === null) return void 0;
  return { before: text.slice(0, match.index), after: text.slice(match.index + match[0].length) };
}
function readDocument(output, references) {
  const document = parseJson(output);
  if (typeof document !== "object" || document === null || Array.isArray(document)) return void 0;
  return references.map(({ path }) => valueAt(document, path));
}
function valueAt(document, path) {
  const value = path.split("/").reduce(field, document);
  return value === void 0 ? missing(`the program's output has no ${path}`) : plainValue(value, path);
}

// src/adapters/secret-stores/run-program.ts
var import_node_child_process = __toESM(require_node_child_process(), 1);
async function runProgram(program, programArguments, options) {
  const { signal, maxBytes: maxBytes3 } = options;
  signal.throwIfAborted();
  const { promise, resolve: resolve4, reject } = Promise.withResolvers();
  const child = (0, import_node_child_process.spawn)(program, programArguments, {
    cwd: options.directory,
    env: options.environment,
    stdio: ["pipe", "pipe", "ignore"],
    windowsHide: true
  });
  const chunks = [];
  let length = 0;
  const stop = () => {
    child.kill("SIGKILL");
    child.stdout.destroy();
  };
  const cancel = () => {
    stop();
    reject(signal.reason);
  };
  signal.addEventListener("abort", cancel, { once: true });
  child.on("error", (error) => resolve4({ kind: "failed", reason: describeStart(error) }));
  child.stdout.on("data", (chunk) => {
    length += chunk.length;
    chunks.push(chunk);
    if (length <= maxBytes3) return;
    stop();
    resolve4({ kind: "failed", reason: `it wrote more than ${maxBytes3} bytes` });
  });
  child.on("close", (code, killedBy) => resolve4(finish(code, killedBy, Buffer.concat(chunks))));
  child.stdin.on("error", () => void 0);
  child.stdin.end(options.input);
  try {
    return await promise;
  } finally {
    signal.removeEventListener("abort", cancel);
  }
}
function finish(code, killedBy, output) {
  if (killedBy !== null) return { kind: "failed", reason: `it was killed by ${killedBy}` };
  if (code !== 0) return { kind: "failed", reason: `it failed with exit code ${code}` };
  try {
    return { kind: "done", output: new TextDecoder("utf-8", { fatal: true }).decode(output) };
  } catch {
    return { kind: "failed", reason: "its output isn't UTF-8 text" };
  }
}
function describeStart(error) {
  const code = systemErrorCode(error);
  if (code === "ENOENT") return "there is no such program on the PATH";
  return code === "EACCES" ? "it isn't executable" : "it cannot be started";
}

// src/adapters/secret-stores/command.ts
var defaultMaxBytes = 4 * 1024 * 1024;
var defaultVariables = [
  "HOME",
  "USER",
  "LANG",
  "LC_ALL",
  "TMPDIR",
  "XDG_CONFIG_HOME",
  "XDG_RUNTIME_DIR",
  "SystemRoot",
  "USERPROFILE"
];
function createCommandStore(options) {
  const [program, ...programArguments] = options.command;
  if (program === void 0 || !isTrusted(program, options.root)) throw untrusted(options.scheme, program);
  const run = (input, signal) => runProgram(program, programArguments, {
    input,
    signal,
    environment: environmentOf(options),
    directory: options.root,
    maxBytes: options.maxBytes ?? defaultMaxBytes
  });
  return {
    scheme: options.scheme,
    read: (references, { signal }) => readAll(options.scheme, program, references, (batch) => readOnce(run, batch, signal))
  };
}
var defaultPath = "/usr/local/bin:/usr/bin:/bin";
var maxFailures = 5;
function isTrusted(program, root) {
  if (!program.includes("/") && !program.includes("\\")) return program !== "";
  return (0, import_node_path.isAbsolute)(program) && !isInside(root, program);
}
function isInside(root, path) {
  const folder = (0, import_node_path.resolve)(root);
  const file = (0, import_node_path.resolve)(path);
  return file === folder || file.startsWith(folder.endsWith(import_node_path.sep) ? folder : folder + import_node_path.sep);
}
function untrusted(scheme, program) {
  const reason = `${program || "an empty name"} isn't a program outside the repository`;
  const hint = "Use a program on the PATH, or an absolute path.";
  return new UserError(`Cannot use secrets.commands.${scheme}: ${reason}`, { code: "settings_invalid", hint });
}
function environmentOf({ scheme, root, environment, variables }) {
  const prefix = `${scheme.replace(/^ref\+/, "").toUpperCase().replace(/[^A-Z0-9]/g, "_")}_`;
  const allowed = /* @__PURE__ */ new Set([...defaultVariables, ...variables]);
  const passed = Object.entries(environment).filter(([name]) => allowed.has(name) || name.startsWith(prefix));
  const folders = (environment["PATH"] ?? "").split(import_node_path.delimiter).filter((folder) => (0, import_node_path.isAbsolute)(folder) && !isInside(root, folder));
  return {
    // A workflow passes a secret that isn't set as an empty variable. A program could take that for a credential.
    ...Object.fromEntries(passed.flatMap(([name, value]) => value ? [[name, value]] : [])),
    // An empty PATH would mean the current folder, which is the repository.
    PATH: folders.length === 0 ? defaultPath : folders.join(import_node_path.delimiter)
  };
}
async function readAll(scheme, program, references, read) {
  const all = await read(references);
  if (all.kind === "done") return all.lookups;
  if (references.length === 1) throw programFailed(scheme, program, all.reason);
  const lookups = [];
  for (const reference of references) {
    const one = await read([reference]);
    lookups.push(
      one.kind === "done" ? one.lookups[0] ?? missing("the program returned no value") : missing(`${program} failed: ${one.reason}`)
    );
    if (lookups.length === maxFailures && lookups.every(({ kind }) => kind === "missing")) break;
  }
  if (lookups.some(({ kind }) => kind === "found")) return lookups;
  throw programFailed(scheme, program, all.reason);
}
function programFailed(scheme, program, reason) {
  return new UserError(`Cannot read ${scheme}:// secrets with ${program}: ${reason}`, {
    code: "secret_store_failed",
    hint: "Run the program yourself. If it needs more environment variables, list them in secrets.commandEnvironment."
  });
}
async function readOnce(run, references, signal) {
  const { request, read } = exchangeReferences(references);
  const result = await run(request, signal);
  if (result.kind === "failed") return result;
  const lookups = read(result.output);
  if (lookups !== void 0) return { kind: "done", lookups };
  return { kind: "failed", reason: "its output is neither the resolved input nor a JSON object" };
}

// src/adapters/secret-stores/file.ts
var import_promises = __toESM(require_promises(), 1);
var import_node_path2 = __toESM(require_node_path(), 1);
var maxBytes2 = 1024 * 1024;
function createFileStore({ directory, within, scheme = "file" }) {
  return {
    scheme,
    read: async (references, { signal }) => {
      const root = await openFolder(directory, within);
      return findValues(references, async (names) => {
        signal.throwIfAborted();
        const texts = names.map(async (name) => [name, await readName(root, name)]);
        return new Map(await Promise.all(texts));
      });
    }
  };
}
async function openFolder(directory, within) {
  const root = await (0, import_promises.realpath)(directory).catch(() => void 0);
  if (root === void 0 || !(await (0, import_promises.stat)(root)).isDirectory()) throw unusable(directory, "there is no such folder");
  if (within === void 0 || isBelow(await (0, import_promises.realpath)(within), root)) return root;
  throw unusable(directory, "it links to a folder outside the repository");
}
function unusable(directory, reason) {
  return new UserError(`Cannot read secrets from the folder ${directory}: ${reason}`, {
    code: "secret_store_failed",
    hint: "Fix secrets.file.directory in the settings."
  });
}
function isBelow(folder, path) {
  return path.startsWith((0, import_node_path2.join)(folder, import_node_path2.sep));
}
async function readName(root, name) {
  if (name.split("/").some((part) => part === ".." || part === "." || part === "")) {
    return missing("it isn't a path inside the folder");
  }
  return await readInside(root, name) ?? await readInside(root, `${name}.json`) ?? missing("there is no such file");
}
async function readInside(root, name) {
  try {
    const file = await (0, import_promises.realpath)((0, import_node_path2.resolve)(root, name));
    if (!isBelow(root, file)) return missing("it links to a file outside the folder");
    const found = await (0, import_promises.stat)(file);
    if (!found.isFile()) return void 0;
    if (found.size > maxBytes2) return missing(`its file is larger than ${maxBytes2} bytes`);
    return { kind: "found", value: new TextDecoder("utf-8", { fatal: true }).decode(await (0, import_promises.readFile)(file)) };
  } catch (error) {
    return explain(error);
  }
}
function explain(error) {
  switch (systemErrorCode(error)) {
    case "ENOENT":
    case "ENOTDIR":
      return void 0;
    case "EACCES":
    case "EPERM":
      return missing("permission to read its file is denied");
    case "ERR_ENCODING_INVALID_ENCODED_DATA":
      return missing("its file isn't UTF-8 text");
    default:
      throw error;
  }
}

// src/adapters/secret-stores/onepassword.ts
function createOnePasswordStore({ host, token, ...rest }) {
  const service = { name: "1Password Connect", baseUrl: host, ...rest };
  return {
    scheme: "op",
    read: async (references, { signal }) => {
      const session = new Session(service, token(), signal);
      return Promise.all(references.map((reference) => lookUp(session, reference)));
    }
  };
}
async function lookUp(session, { path }) {
  if (path.includes("?")) return missing("attributes are not supported; use secrets.commands.op instead");
  const parts = path.split("/");
  const [vaultName, itemName] = parts;
  const fieldName = parts.at(-1);
  const isWhole = vaultName && itemName && fieldName && parts.every((part) => part !== "");
  if (!isWhole || parts.length < 3 || parts.length > 4) {
    return missing("it is not of the form op://vault/item/field or op://vault/item/section/field");
  }
  const vault = await session.vault(vaultName);
  if (typeof vault !== "string") return vault;
  const item = await session.item(vault, itemName);
  return item.kind === "item" ? fieldOf(item.body, parts.length === 4 ? parts[2] : void 0, fieldName) : item;
}
var Session = class {
  service;
  token;
  signal;
  vaults;
  items = /* @__PURE__ */ new Map();
  constructor(service, token, signal) {
    this.service = service;
    this.token = token;
    this.signal = signal;
  }
  async vault(name) {
    this.vaults ??= this.get("/v1/vaults").then(list);
    const found = (await this.vaults).filter((vault) => isNamed(vault, "name", name));
    const id = textField(found[0], "id");
    if (id === void 0) return missing(`there is no vault ${name} that the token may read`);
    return found.length === 1 ? id : missing(`several vaults are called ${name}; use the vault's ID`);
  }
  item(vault, name) {
    const key = `${vault}/${name.toLowerCase()}`;
    const known = this.items.get(key) ?? this.readItem(vault, name);
    this.items.set(key, known);
    return known;
  }
  async readItem(vault, name) {
    const id = /^[a-z0-9]{26}$/.test(name) ? name : await this.findItem(vault, name);
    if (typeof id !== "string") return id;
    const body = await this.get(`/v1/vaults/${vault}/items/${id}`);
    return body === void 0 ? missing(`there is no item ${name} in the vault`) : { kind: "item", body };
  }
  async findItem(vault, name) {
    const found = list(await this.get(`/v1/vaults/${vault}/items?filter=${encodeURIComponent(`title eq "${name}"`)}`));
    const id = textField(found[0], "id");
    if (id === void 0) return missing(`there is no item ${name} in the vault`);
    return found.length === 1 ? id : missing(`several items are called ${name}; use the item's ID`);
  }
  /** Undefined for 404. */
  async get(path) {
    const headers = { authorization: `Bearer ${this.token}` };
    const { status, body } = await requestJson(this.service, { path, headers, signal: this.signal });
    if (status === 200) return body;
    if (status === 404) return void 0;
    const host = new URL(this.service.baseUrl).host;
    throw new UserError(`Cannot read secrets from 1Password Connect at ${host}: it responded with ${status}`, {
      code: "secret_store_failed",
      hint: "Check $OP_CONNECT_TOKEN, and that it may read the vault."
    });
  }
};
function list(body) {
  return Array.isArray(body) ? body : [];
}
function isNamed(body, key, name) {
  return textField(body, key)?.toLowerCase() === name.toLowerCase() || textField(body, "id") === name;
}
function fieldOf(item, section, name) {
  const named = list(field(item, "fields")).filter((one) => isNamed(one, "label", name));
  const outside = named.filter((one) => field(one, "section") === void 0);
  const preferred = outside.length > 0 ? outside : named;
  const candidates = section === void 0 ? preferred : named.filter((one) => isInSection(item, one, section));
  if (candidates.length > 1)
    return missing(`the item has several fields ${name}; add the section or use the field's ID`);
  const value = textField(candidates[0], "value");
  if (candidates.length === 0)
    return missing(`the item has no field ${section === void 0 ? name : `${section}/${name}`}`);
  return value === void 0 ? missing(`the field ${name} is empty`) : { kind: "found", value };
}
function isInSection(item, one, section) {
  const id = textField(field(one, "section"), "id");
  const described = list(field(item, "sections")).find((candidate) => textField(candidate, "id") === id);
  return id !== void 0 && (id === section || isNamed(described ?? field(one, "section"), "label", section));
}

// src/adapters/secret-stores/create-secret-stores.ts
function createSecretStores(settings, options) {
  const { environment, root, fetch } = options;
  const { akeyless, onepassword, file, commands } = settings;
  const stores = [
    akeyless && createAkeylessStore({ gateway: akeyless.gateway, login: () => akeylessLogin(akeyless, options), fetch }),
    onepassword && createOnePasswordStore({ host: onepassword.host, token: () => connectToken(environment), fetch }),
    file && createFileStore(fileStoreOptions(file.directory, root)),
    settings.environment && createEnvironmentStore(settings.environment, environment),
    ...Object.entries(commands).map(
      ([scheme, command]) => createCommandStore({ scheme, command, root, environment, variables: settings.commandEnvironment ?? [] })
    )
  ].filter((store) => store !== void 0);
  refuseDuplicates(stores);
  return stores;
}
function fileStoreOptions(directory, root) {
  const path = (0, import_node_path3.resolve)(root, directory);
  return { directory: path, ...path.startsWith((0, import_node_path3.join)((0, import_node_path3.resolve)(root), import_node_path3.sep)) && { within: root } };
}
function refuseDuplicates(stores) {
  const schemes = stores.map(({ scheme }) => scheme);
  const twice = schemes.find((scheme, index) => schemes.indexOf(scheme) !== index);
  if (twice === void 0) return;
  throw new UserError(`Cannot use the settings: two stores are set up for ${twice}:// references`, {
    code: "settings_invalid",
    hint: `Remove secrets.commands.${twice} or the other store.`
  });
}
function akeylessLogin(settings, { environment, getIdToken }) {
  const accessId = settings.accessId ?? environment["AKEYLESS_ACCESS_ID"];
  if (!accessId) throw noCredential("the access id", "Set secrets.akeyless.accessId, or $AKEYLESS_ACCESS_ID.");
  const accessKey = environment["AKEYLESS_ACCESS_KEY"];
  const type = settings.accessType ?? (accessKey || getIdToken === void 0 ? "api_key" : "github");
  if (type === "api_key") {
    if (accessKey) return { kind: "api_key", accessId, accessKey };
    throw noCredential(
      "the access key",
      "Set $AKEYLESS_ACCESS_KEY, or accessType: github to use the job's OIDC token."
    );
  }
  if (getIdToken === void 0) throw noIdToken();
  return {
    kind: "jwt",
    accessId,
    getToken: () => getIdToken(settings.audience).catch(() => Promise.reject(noIdToken()))
  };
}
function noIdToken() {
  return noCredential(
    "the job's OIDC token",
    "Add `id-token: write` to the job's permissions. The token only exists in GitHub Actions."
  );
}
function noCredential(what, hint) {
  return new UserError(`Cannot log in to Akeyless: ${what} is missing`, { code: "secret_store_failed", hint });
}
function connectToken(environment) {
  const token = environment["OP_CONNECT_TOKEN"];
  if (token) return token;
  throw new UserError("Cannot read secrets from 1Password Connect: its token is missing", {
    code: "secret_store_failed",
    hint: "Set $OP_CONNECT_TOKEN. Without a Connect server, set secrets.commands.op to [op, inject] instead of secrets.onepassword."
  });
}
function createEnvironmentStore(names, environment) {
  const lookUp2 = (name) => {
    if (!names.includes(name)) return missing(`${name} is not listed as secrets.environment in the settings`);
    const value = environment[name];
    return value === void 0 ? missing(`the environment variable ${name} is not set`) : { kind: "found", value };
  };
  return { scheme: "env", read: async (references) => references.map(({ path }) => lookUp2(path)) };
}
export {
  createSecretStores
};
