import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  showNotes
} from "./chunk-CACFDJAI.mjs";
import {
  inputError,
  readInput,
  writeResult
} from "./chunk-KHK7IWVR.mjs";
import {
  findRoot,
  openRepository,
  openWorkspace
} from "./chunk-HI4CP3AN.mjs";
import {
  require_promises
} from "./chunk-CYSPWMOK.mjs";
import {
  parseDataFile,
  parseDefinitions,
  readTemplateSettings,
  renderTemplate
} from "./chunk-M6YPHHBI.mjs";
import {
  require_node_path
} from "./chunk-AJEPGMKD.mjs";
import {
  UserError
} from "./chunk-2GYGV5KD.mjs";
import {
  __toESM
} from "./chunk-NTXQJOUO.mjs";

// src/cli/commands/template.ts
var import_promises = __toESM(require_promises(), 1);
var import_node_path = __toESM(require_node_path(), 1);
async function run(call) {
  const [file = "-", ...dataFiles] = call.args;
  const text = await renderFile(call, file, dataFiles);
  await writeResult(call, { text, data: { text }, secret: false });
  return 0;
}
async function renderFile(call, file, dataFiles = []) {
  const { files, path } = await openTemplate(call, file);
  const settings = await readTemplateSettings(files, { signal: call.signal });
  showNotes(settings.notes, call.output);
  const { text } = await renderTemplate(path, {
    files,
    environment: readEnvironment(call),
    definitions: await readDefinitions(call, dataFiles),
    settings,
    // Without --strict, .minijinja.toml decides.
    ...call.options.flag("strict") && { strict: true },
    signal: call.signal
  });
  return text;
}
async function openTemplate(call, file) {
  const repository = await openRepository(call);
  if (file === "-") return { files: await withStdin(call, repository.files), path: stdinName };
  const absolute = (0, import_node_path.resolve)(call.directory, file);
  await requireFile(absolute, file);
  const path = pathBelow(repository.root, absolute);
  if (path !== void 0) return { files: repository.files, path };
  const root = findRoot((0, import_node_path.dirname)(absolute));
  return { files: await openWorkspace(root), path: pathBelow(root, absolute) ?? (0, import_node_path.basename)(absolute) };
}
async function requireFile(absolute, file) {
  const found = await (0, import_promises.stat)(absolute).catch((error) => {
    throw inputError(file, error);
  });
  if (found.isDirectory()) throw inputError(file, Object.assign(new Error(), { code: "EISDIR" }));
}
function pathBelow(root, file) {
  const path = (0, import_node_path.relative)(root, file).split(import_node_path.sep).join("/");
  return path.startsWith("../") ? void 0 : path;
}
var stdinName = "stdin";
async function withStdin({ directory, signal }, files) {
  const text = await readInput("-", directory, signal);
  return { ...files, read: async (path, options) => path === stdinName ? text : files.read(path, options) };
}
function readEnvironment({ options, environment }) {
  const pairs = options.list("env").map((given) => {
    const [name, value] = split(given, "--env", "NAME=value");
    return [name, value ?? environment[name] ?? missing(name)];
  });
  return Object.fromEntries(pairs);
}
async function readDefinitions({ options, directory, signal }, dataFiles) {
  const data = await Promise.all(
    dataFiles.map(async (file) => parseDefinitions(await readInput(file, directory, signal), file))
  );
  const pairs = options.list("define").map((given) => {
    const [name, value] = split(given, "--define", "name=value");
    if (value === void 0 || !name.endsWith(":")) return [name, value ?? true];
    return [name.slice(0, -1), parseDataFile(value, `--define ${name}=`)];
  });
  return Object.fromEntries([...data.flatMap((names) => Object.entries(names)), ...pairs]);
}
function split(given, option, form) {
  const place = given.indexOf("=");
  const name = place === -1 ? given : given.slice(0, place);
  if (name !== "") return [name, place === -1 ? void 0 : given.slice(place + 1)];
  const hint = `Write it as ${form}.`;
  throw new UserError(`Cannot use ${option} ${JSON.stringify(given)}`, { code: "input_invalid", hint });
}
function missing(name) {
  throw new UserError(`Cannot read ${name} from the environment: it is not set`, {
    code: "input_invalid",
    hint: `Give it a value: --env ${name}=value.`
  });
}

export {
  run,
  renderFile
};
