import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  require_promises
} from "./chunk-CYSPWMOK.mjs";
import {
  require_node_path
} from "./chunk-AJEPGMKD.mjs";
import {
  UserError,
  systemErrorCode
} from "./chunk-2GYGV5KD.mjs";
import {
  __toESM
} from "./chunk-NTXQJOUO.mjs";

// src/adapters/secret-stores/read-age-keys.ts
var import_promises = __toESM(require_promises(), 1);
var import_node_path = __toESM(require_node_path(), 1);
async function readAgeKeys(environment) {
  const { SOPS_AGE_KEY: text, SOPS_AGE_KEY_FILE: file, XDG_CONFIG_HOME: configHome, HOME: home } = environment;
  const folder = configHome || home && (0, import_node_path.join)(home, ".config");
  const usual = folder && await (0, import_promises.readFile)((0, import_node_path.join)(folder, "sops/age/keys.txt"), "utf8").catch(() => "");
  const named = file && await (0, import_promises.readFile)(file, "utf8").catch((error) => text ? "" : refuse(error));
  return [text, named, usual].join("\n");
}
function refuse(error) {
  throw new UserError(`Cannot read the age key in $SOPS_AGE_KEY_FILE (${systemErrorCode(error)})`, {
    code: "secret_store_failed",
    hint: "Set it to the path of the key file, or put the key itself in $SOPS_AGE_KEY."
  });
}

export {
  readAgeKeys
};
