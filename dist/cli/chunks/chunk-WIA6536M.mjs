import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  readInput
} from "./chunk-KHK7IWVR.mjs";
import {
  createRedactor
} from "./chunk-3EYLYSNH.mjs";
import {
  encodeMachineConfig,
  parseMachineConfig
} from "./chunk-B3676QJQ.mjs";
import {
  require_node_crypto
} from "./chunk-AAERJ74F.mjs";
import {
  UserError
} from "./chunk-2GYGV5KD.mjs";
import {
  __toESM
} from "./chunk-NTXQJOUO.mjs";

// src/cli/commands/redact.ts
var import_node_crypto = __toESM(require_node_crypto(), 1);
async function run({ args, output, directory, signal }) {
  const [path = "-"] = args;
  const text = await readInput(path, directory, signal);
  const key = (0, import_node_crypto.randomBytes)(32);
  const config = readConfig(text, path);
  if (config === void 0) output.say("note: the input isn't YAML, so secrets are redacted by pattern only");
  const redacted = config === void 0 ? createRedactor({ key }).text(text) : redactConfig(config, key);
  if (output.json) output.writeJson({ kind: config === void 0 ? "text" : "config", text: redacted });
  else output.write(redacted);
  return 0;
}
var configLine = /^(machine|cluster|apiVersion|kind|contexts):/m;
function readConfig(text, file) {
  try {
    const config = parseMachineConfig(text, { file });
    return config.documents.length > 0 ? config : void 0;
  } catch (error) {
    if (error instanceof UserError && !configLine.test(text)) return void 0;
    throw error;
  }
}
function redactConfig(config, key, inGit) {
  const redactor = createRedactor({ key });
  if (inGit) redactor.addSource(inGit, "git");
  redactor.learn(config);
  const documents = config.documents.map((document) => ({
    ...document,
    root: redactor.tree(document.root, document.id)
  }));
  const text = encodeMachineConfig({ documents }, { secrets: "redact" });
  if (redactor.isClean(text)) return text;
  throw new UserError("Cannot show the config: a secret could not be redacted", {
    code: "config_invalid",
    hint: "Check whether a secret's value also appears in a public field. To print everything, use --show-secrets."
  });
}

export {
  run,
  redactConfig
};
