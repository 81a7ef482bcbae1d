import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  require_node_readline
} from "./chunk-WFWCIVTA.mjs";
import {
  require_node_os
} from "./chunk-53EUKHB5.mjs";
import {
  require_node_child_process
} from "./chunk-FFUMUOPK.mjs";
import {
  require_promises
} from "./chunk-CYSPWMOK.mjs";
import {
  require_node_events
} from "./chunk-7X62TLF2.mjs";
import {
  require_node_util
} from "./chunk-WN6776VT.mjs";
import {
  require_node_path
} from "./chunk-AJEPGMKD.mjs";
import {
  array,
  boolean,
  object,
  string
} from "./chunk-2WDRPNCP.mjs";
import {
  UserError,
  systemErrorCode
} from "./chunk-2GYGV5KD.mjs";
import {
  __commonJS,
  __require,
  __toESM
} from "./chunk-NTXQJOUO.mjs";

// required:node:stream/consumers
var require_consumers = __commonJS({
  "required:node:stream/consumers"(exports, module) {
    module.exports = __require("node:stream/consumers");
  }
});

// src/adapters/helmfile/create-helmfile.ts
var import_node_child_process2 = __toESM(require_node_child_process(), 1);
var import_promises = __toESM(require_promises(), 1);
var import_node_os = __toESM(require_node_os(), 1);
var import_node_path = __toESM(require_node_path(), 1);
var import_node_util2 = __toESM(require_node_util(), 1);

// src/adapters/helmfile/spawn-helmfile.ts
var import_node_child_process = __toESM(require_node_child_process(), 1);
var import_node_events = __toESM(require_node_events(), 1);
var import_node_readline = __toESM(require_node_readline(), 1);
var import_consumers = __toESM(require_consumers(), 1);
var import_node_util = __toESM(require_node_util(), 1);
var watchdogScript = `
const [, pid, folder] = process.argv;
process.stdin.resume().on("close", () => {
  try { process.kill(process.platform === "win32" ? +pid : -pid, "SIGKILL"); } catch {}
  require("node:fs").rmSync(folder, { recursive: true, force: true, maxRetries: 3 });
});`;
async function spawnHelmfile(args, options) {
  const { cwd, env, folder, signal } = options;
  const group = { detached: true, windowsHide: true };
  signal.throwIfAborted();
  const child = (0, import_node_child_process.spawn)("helmfile", args, { ...group, cwd, env, stdio: ["ignore", "pipe", "pipe"] });
  await (0, import_node_events.once)(child, "spawn").catch((error) => {
    throw failure(options, `helmfile doesn't start (${systemErrorCode(error)})`);
  });
  const watchdog = (0, import_node_child_process.spawn)(process.execPath, ["-e", watchdogScript, String(child.pid), folder], {
    ...group,
    env: {},
    stdio: ["pipe", "ignore", "ignore"]
  });
  const cleanedUp = (0, import_node_events.once)(watchdog, "exit");
  try {
    const closed = (0, import_node_events.once)(child, "close", { signal });
    const [[code, killedBy], output, cause] = await Promise.all([
      closed,
      (0, import_consumers.text)(child.stdout),
      followLog(child.stderr, options)
    ]);
    if (code === 0) return output;
    throw failure(
      options,
      killedBy ? `helmfile was killed by ${killedBy}` : cause || `helmfile exited with code ${code}`
    );
  } catch (error) {
    signal.throwIfAborted();
    throw error;
  } finally {
    watchdog.stdin.destroy();
    await cleanedUp;
  }
}
var maxLineLength = 4e3;
async function followLog(input, { cwd, onLine }) {
  const causes = { helm: "", helmfile: "", last: "" };
  let isInKey = false;
  for await (const raw of (0, import_node_readline.createInterface)({ input })) {
    isInKey ||= /BEGIN [A-Z0-9 ]*PRIVATE KEY/.test(raw);
    const shown = isInKey ? "(private key not shown)" : raw.length > maxLineLength ? "(long line not shown)" : raw;
    isInKey &&= !/END [A-Z0-9 ]*PRIVATE KEY/.test(raw);
    const line = (0, import_node_util.stripVTControlCharacters)(shown).replaceAll(`${cwd}/`, "").trim();
    if (line === "") continue;
    onLine(line);
    if (/^error\b.*: /i.test(line)) causes.helm = line.replace(/^error: /i, "");
    if (/^in \S+: /.test(line)) causes.helmfile = line;
    causes.last = line;
  }
  return causes.helm || causes.helmfile.replace(/:$/, () => `: ${causes.last}`) || causes.last;
}
function failure({ action }, cause) {
  const hint = /no such file|does not exist|path .* not found/.test(cause) ? "If the file is in the repository, add it to bootstrap.include in the settings." : /required env var/.test(cause) ? "Add the variable to bootstrap.variables in the settings." : "Fix the cause, then run `bootstrap` again. The log has helmfile's output.";
  return new UserError(`Cannot ${action}: ${cause}`, { code: "helmfile_failed", hint });
}

// src/adapters/helmfile/create-helmfile.ts
var inherited = /^(PATH|HOME|SYSTEMROOT|(HTTPS?|NO)_PROXY|SSL_CERT_(FILE|DIR)|(HELM|XDG)_(CACHE|CONFIG|DATA)_HOME|HELM_(PLUGINS|REGISTRY_CONFIG))$/i;
function createHelmfile(environment) {
  const env = Object.fromEntries(Object.entries(environment).filter(([name]) => inherited.test(name)));
  const cwd = environment["RUNNER_TEMP"] || (0, import_node_os.tmpdir)();
  const run = async (action, args, call) => {
    const folder = await (0, import_promises.mkdtemp)((0, import_node_path.join)(cwd, "talos-chatops-helmfile-"));
    try {
      const paths = await writeInputs(folder, call);
      const options = { ...call, action, folder, cwd: paths.ROOT_DIR, env: { ...env, ...call.variables, ...paths } };
      return await spawnHelmfile([...args, `--file=${call.file}`, "--no-color"], options);
    } finally {
      await (0, import_promises.rm)(folder, { recursive: true, force: true, maxRetries: 3 });
    }
  };
  return {
    async version(program, { signal }) {
      const args = program === "helm" ? ["version", "--short"] : ["--version"];
      const running = (0, import_node_util2.promisify)(import_node_child_process2.execFile)(program, args, { cwd, env, signal, timeout: 6e4 });
      const result = await running.catch(() => signal.throwIfAborted());
      return /\d+\.\d+\.\d+/.exec(result?.stdout ?? "")?.[0];
    },
    list: async (call) => parseList(await run(`read ${call.file}`, ["list", "--skip-charts", "--output=json"], call)),
    template: (call) => run(`render ${call.file}`, ["template", "--include-crds"], call),
    async sync({ name, namespace }, call) {
      const selector = `--selector=name=${name}${namespace && `,namespace=${namespace}`}`;
      await run(`install ${name}`, ["sync", selector, "--skip-needs", "--hide-notes"], call);
    }
  };
}
async function writeInputs(folder, { inputs, kubeconfig }) {
  const paths = { ROOT_DIR: (0, import_node_path.join)(folder, "repository"), KUBECONFIG: (0, import_node_path.join)(folder, "kubeconfig"), TMPDIR: folder };
  for (const [path, text2] of inputs) {
    const file = (0, import_node_path.join)(paths.ROOT_DIR, path);
    if (!file.startsWith(paths.ROOT_DIR + import_node_path.sep)) throw new Error("an input is outside the repository");
    await (0, import_promises.mkdir)((0, import_node_path.dirname)(file), { recursive: true });
    await (0, import_promises.writeFile)(file, text2, { mode: text2.startsWith("#!") ? 448 : 384 });
  }
  await (0, import_promises.writeFile)(paths.KUBECONFIG, kubeconfig, { mode: 384 });
  return paths;
}
var listSchema = array(
  object({ name: string(), namespace: string(), enabled: boolean(), installed: boolean() })
);
function parseList(output) {
  try {
    return listSchema.parse(JSON.parse(output)).filter(({ enabled, installed }) => enabled && installed);
  } catch {
    throw new UserError("Cannot read the output of `helmfile list`", {
      code: "helmfile_failed",
      hint: "Check that `helmfile list --output json` prints only JSON."
    });
  }
}
export {
  createHelmfile
};
