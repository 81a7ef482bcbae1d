import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  checkCluster,
  describeFinding,
  formatFinding
} from "./chunk-NKJQGOUY.mjs";
import {
  proposeSettings,
  readProposed
} from "./chunk-EPZPBCZA.mjs";
import "./chunk-CACFDJAI.mjs";
import {
  writeFileAtomically
} from "./chunk-N7VSWBUU.mjs";
import "./chunk-RMW5XAXI.mjs";
import {
  openRepository,
  settingsPath
} from "./chunk-HI4CP3AN.mjs";
import {
  logText
} from "./chunk-QCRQHSPC.mjs";
import "./chunk-A7HESRIH.mjs";
import "./chunk-2CK5HYML.mjs";
import {
  openRenderContext
} from "./chunk-NX4RGMCM.mjs";
import "./chunk-GASEK3N4.mjs";
import "./chunk-53EUKHB5.mjs";
import {
  pMap
} from "./chunk-FCK4NLSK.mjs";
import "./chunk-CYSPWMOK.mjs";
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
import "./chunk-AAERJ74F.mjs";
import "./chunk-KDJSGY6L.mjs";
import "./chunk-2WDRPNCP.mjs";
import "./chunk-B73IJ7CN.mjs";
import {
  UserError
} from "./chunk-2GYGV5KD.mjs";
import "./chunk-JGTHMLV6.mjs";
import "./chunk-GPGF2YYJ.mjs";
import {
  __toESM
} from "./chunk-NTXQJOUO.mjs";

// src/cli/commands/init.ts
var import_node_path = __toESM(require_node_path(), 1);
async function run(call) {
  const { options, output, signal } = call;
  const repository = await openRepository(call);
  const { root, files } = repository;
  const path = settingsPath(call, root);
  const text = await proposeSettings(await openRenderContext(files, { signal }));
  const clusters = await readProposed(text, files);
  const isDryRun = options.flag("dryRun");
  if (!isDryRun && !await writeFileAtomically((0, import_node_path.join)(root, path), text, { replace: options.flag("force") })) {
    throw new UserError(`Cannot write ${path}: it exists`, {
      code: "input_invalid",
      hint: "Use --force to replace it, or --dry-run to print the new settings."
    });
  }
  const findings = await pMap(
    clusters,
    (cluster) => checkCluster(call, { ...cluster, config: { ...cluster.config, todo: [] } }, repository)
  );
  const questions = clusters.flatMap(({ config }) => config.todo ?? []);
  const results = findings.map(describeFinding);
  const complete = questions.length === 0 && results.every(({ nodes }) => nodes.every(({ ok }) => ok));
  if (output.json) {
    output.writeJson({ path, text, complete, questions, clusters: results });
    return 0;
  }
  if (!isDryRun) output.say(logText(text));
  output.write(isDryRun ? text : `wrote ${path}
`);
  for (const finding of findings)
    output.say(formatFinding(finding, output.color.stderr, questions.length > 0 ? "open" : "ok"));
  for (const question of questions) output.say(`todo: ${logText(question)}`);
  output.say(
    complete ? "Every node renders. Next: talos-chatops diff" : "The setup isn't complete. Fix the problems above, then run: talos-chatops validate"
  );
  return 0;
}
export {
  run
};
