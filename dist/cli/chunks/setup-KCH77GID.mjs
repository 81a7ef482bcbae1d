import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  package_default
} from "./chunk-D3KY7Z5B.mjs";
import {
  checkCluster,
  describeFinding,
  formatFinding
} from "./chunk-NKJQGOUY.mjs";
import {
  defaultRunner,
  examine,
  findTeam,
  findUserId,
  hasLabel,
  isOurs,
  isSelfHosted,
  listRunners,
  probeNodes,
  readEnvironmentRules,
  readForkApproval,
  readWorkflow,
  readWorkflows,
  renderFindings
} from "./chunk-BNOSKS3X.mjs";
import {
  findSetupBranch,
  proposeFiles
} from "./chunk-TGISNU5S.mjs";
import {
  proposeSettings,
  readProposed,
  withSettings
} from "./chunk-EPZPBCZA.mjs";
import {
  awaitApi,
  failureStatus,
  findPublicCommit,
  lookUp,
  openApi,
  openGitHub,
  openRepositoryFiles,
  readDefaultBranch
} from "./chunk-AUZPLWA2.mjs";
import "./chunk-CACFDJAI.mjs";
import {
  writeFileAtomically
} from "./chunk-N7VSWBUU.mjs";
import {
  logLine,
  paint,
  wrapText
} from "./chunk-RMW5XAXI.mjs";
import {
  ask,
  confirm
} from "./chunk-WUBXDQ4C.mjs";
import {
  guessDefaultBranch,
  readHead,
  readRemote
} from "./chunk-ATYGOZKX.mjs";
import {
  clusterOptions,
  findUpward,
  openContext,
  openRepository,
  openTalos,
  settingsPath
} from "./chunk-HI4CP3AN.mjs";
import "./chunk-QCRQHSPC.mjs";
import {
  require_node_fs
} from "./chunk-A7HESRIH.mjs";
import "./chunk-2CK5HYML.mjs";
import {
  identifyNodes,
  openRenderContext
} from "./chunk-NX4RGMCM.mjs";
import "./chunk-GASEK3N4.mjs";
import "./chunk-WFWCIVTA.mjs";
import "./chunk-53EUKHB5.mjs";
import "./chunk-FCK4NLSK.mjs";
import "./chunk-FFUMUOPK.mjs";
import {
  require_promises
} from "./chunk-CYSPWMOK.mjs";
import {
  abytes,
  abytes2,
  add,
  add3H,
  add3L,
  aexists,
  anumber,
  aoutput,
  checkOpts,
  clean,
  clean2,
  copyBytes,
  createCipher,
  createHasher,
  equalBytes,
  fromNumH,
  fromNumL,
  getOutput,
  isLE,
  poly1305,
  rotl2 as rotl,
  rotr32H,
  rotr32L,
  rotrBH,
  rotrBL,
  rotrSH,
  rotrSL,
  swap32IfBE,
  swap32IfBE2,
  swap8IfBE,
  u32,
  wrapCipher,
  x25519
} from "./chunk-KXC3JVE5.mjs";
import "./chunk-2VQWEO4N.mjs";
import "./chunk-MQ73Z77M.mjs";
import "./chunk-47DJ4YZ4.mjs";
import "./chunk-JV3HATGO.mjs";
import "./chunk-I7QBXICL.mjs";
import {
  defaultSettingsPath,
  readSettings
} from "./chunk-DIRM6V4L.mjs";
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
import {
  parse,
  parseDocument,
  stringify
} from "./chunk-B73IJ7CN.mjs";
import {
  UserError
} from "./chunk-2GYGV5KD.mjs";
import "./chunk-JGTHMLV6.mjs";
import "./chunk-GPGF2YYJ.mjs";
import {
  __toESM
} from "./chunk-NTXQJOUO.mjs";

// src/cli/setup/choose.ts
var modes = ["diff", "approval", "solo"];
var modeMenu = `
  diff      Show diffs only. Needs no secret and no self-hosted runner.
  approval  With approval: a reviewer approves each change. Private repositories need GitHub Enterprise.
  solo      I work alone: changes need no second person. Destructive commands run only from the CLI.
`;
function currentMode({ workflows }, clusters) {
  if (workflows.every(({ isOffline }) => isOffline)) return "diff";
  return clusters.every(({ approvals }) => approvals.change === "none") ? "solo" : "approval";
}
function chooseMode(call, preset) {
  const parse2 = (text) => modes.find((mode) => mode === text);
  return choose(call, {
    flag: "mode",
    menu: modeMenu,
    label: "Mode",
    preset,
    parse: parse2,
    hint: "Use diff, approval or solo."
  });
}
function currentRunner({ workflows }) {
  return workflows.flatMap(({ labels }) => labels).find(isSelfHosted)?.at(-1) ?? defaultRunner;
}
function chooseRunner(call, preset) {
  return choose(call, {
    flag: "runner",
    label: "Label of your runner, or name of your scale set",
    preset,
    parse: (text) => /^\w[\w.-]*$/.exec(text)?.[0],
    hint: "Use one label, such as talos."
  });
}
function chooseReviewers(call, environment, preset) {
  return choose(call, {
    flag: "reviewers",
    label: `Reviewers of ${environment}`,
    preset,
    parse(text) {
      const names = [...new Set(text.match(/[^\s,@]+/g))];
      return names.length > 0 && names.length <= 6 && names.every((name) => /^[\w-]+(\/[\w.-]+)?$/.test(name)) ? names : void 0;
    },
    hint: "List one to six logins or teams, such as ann,acme/platform."
  });
}
async function choose(call, { flag, menu, label, preset, hint, parse: parse2 }) {
  const { options, output } = call;
  const given = options.text(flag);
  const asks = given === void 0 && !options.flag("yes") && output.isLive && call.stdin.isTTY;
  if (asks && menu) output.say(menu);
  for (; ; ) {
    const text = asks ? (await ask(call, `${label} [${preset}]: `)).trim() || preset : given ?? preset;
    const value = parse2(text);
    if (value !== void 0) return value;
    if (!asks) throw new UserError(`Invalid --${flag} ${JSON.stringify(text)}`, { code: "input_invalid", hint });
    output.say(hint);
  }
}

// src/cli/setup/find-action.ts
var import_node_fs = __toESM(require_node_fs(), 1);
var import_node_path = __toESM(require_node_path(), 1);

// src/publisher.ts
var publisher = new URL(package_default.repository.url).pathname.replace(/^\/|\.git$/g, "");
var ownerPlaceholder = "OWNER";

// src/cli/setup/find-action.ts
var packageRoot = findUpward(import.meta.dirname, "package.json") ?? import.meta.dirname;
async function findAction(call, state) {
  const given = call.options.text("action");
  const source = given === void 0 ? await defaultSource(state) : parseSource(given);
  if (source === void 0) {
    throw unusable(
      given === void 0 ? "this copy of talos-chatops isn't on GitHub" : `invalid --action ${JSON.stringify(given)}`
    );
  }
  const name = `${source.owner}/talos-chatops@${source.ref}`;
  if (state.remote === void 0) {
    if (/^[0-9a-f]{40}$/.test(source.ref)) return source;
    throw unusable(
      `there is no token to look up ${name}`,
      "Run gh auth login, or pass --action with a full commit id."
    );
  }
  const at = { owner: source.owner, repo: "talos-chatops" };
  const ref = await findPublicCommit({ ...state.remote.github, at }, source.ref, call);
  if (ref === void 0) throw unusable(`${name} doesn't exist or isn't public`);
  return { ...source, ref };
}
async function defaultSource({ workflows }) {
  const own = await ownSource();
  const [used] = workflows.flatMap(({ uses }) => uses.flatMap((name) => parseSource(name) ?? []));
  return used === void 0 || used.owner === own?.owner ? own : used;
}
async function ownSource() {
  if (!(0, import_node_fs.existsSync)((0, import_node_path.join)(packageRoot, ".git"))) return parseSource(`${publisher}@v${package_default.version}`);
  const [origin, head] = await Promise.all([readRemote(packageRoot), readHead(packageRoot)]);
  return origin?.host === "github.com" && head ? parseSource(`${origin.repository}@${head.commit}`) : void 0;
}
function parseSource(text) {
  const [, owner, ref] = /^([\w-]+)\/talos-chatops(?:\/[^@]+)?@([\w./-]+)$/.exec(text) ?? [];
  return owner && ref && owner !== ownerPlaceholder ? { owner, ref } : void 0;
}
function unusable(reason, hint = "Push talos-chatops to a public repository of that name. Then pass it like this: --action acme/talos-chatops@main.") {
  return new UserError(`Cannot pin the workflows: ${reason}`, { code: "input_invalid", hint });
}

// src/cli/setup/plan-files.ts
var import_promises = __toESM(require_promises(), 1);
var import_node_path2 = __toESM(require_node_path(), 1);
var title = "Set up talos-chatops";
var body = `Written by \`talos-chatops setup\`. Check that the settings list every patch that your nodes use.

After you merge this, each pull request that changes a machine config gets a comment with the diff.`;
async function planFiles(call, state, desired) {
  const { remote, local, defaultBranch } = state;
  const all = await Promise.all(
    [...desired].map(async ([path, text]) => ({ path, text, old: await state.files.read(path, call) }))
  );
  const files = all.filter(({ text, old }) => text !== old);
  if (files.length === 0) return [];
  const details = files.map(
    ({ path, text, old }) => `${text === void 0 ? "delete" : old === void 0 ? "add" : "update"} ${path}`
  );
  const manual = "See docs/action.md.";
  if (remote === void 0) {
    return [
      { title: "Write the files", details, manual, apply: () => writeFiles(local.root, files) },
      {
        title: `Merge the files into ${defaultBranch}`,
        manual: "Commit .github on a new branch, and open a pull request."
      }
    ];
  }
  const { github, base } = remote;
  const apply = async () => {
    await proposeFiles(github, base, { command: "setup", title, body, files }, call);
  };
  return [{ title: base.pullRequest ? `Update ${base.pullRequest}` : "Open a pull request", details, manual, apply }];
}
async function writeFiles(root, files) {
  for (const { path, text } of files) {
    await (text === void 0 ? (0, import_promises.rm)((0, import_node_path2.join)(root, path)) : writeFileAtomically((0, import_node_path2.join)(root, path), text, { replace: true }));
  }
}

// node_modules/@noble/ciphers/salsa.js
function salsaCore(s, k, n, out, cnt, rounds = 20, cntHi = 0) {
  let y00 = s[0], y01 = k[0], y02 = k[1], y03 = k[2], y04 = k[3], y05 = s[1], y06 = n[0], y07 = n[1], y08 = cnt, y09 = cntHi, y10 = s[2], y11 = k[4], y12 = k[5], y13 = k[6], y14 = k[7], y15 = s[3];
  let x00 = y00, x01 = y01, x02 = y02, x03 = y03, x04 = y04, x05 = y05, x06 = y06, x07 = y07, x08 = y08, x09 = y09, x10 = y10, x11 = y11, x12 = y12, x13 = y13, x14 = y14, x15 = y15;
  for (let r = 0; r < rounds; r += 2) {
    x04 ^= rotl(x00 + x12 | 0, 7);
    x08 ^= rotl(x04 + x00 | 0, 9);
    x12 ^= rotl(x08 + x04 | 0, 13);
    x00 ^= rotl(x12 + x08 | 0, 18);
    x09 ^= rotl(x05 + x01 | 0, 7);
    x13 ^= rotl(x09 + x05 | 0, 9);
    x01 ^= rotl(x13 + x09 | 0, 13);
    x05 ^= rotl(x01 + x13 | 0, 18);
    x14 ^= rotl(x10 + x06 | 0, 7);
    x02 ^= rotl(x14 + x10 | 0, 9);
    x06 ^= rotl(x02 + x14 | 0, 13);
    x10 ^= rotl(x06 + x02 | 0, 18);
    x03 ^= rotl(x15 + x11 | 0, 7);
    x07 ^= rotl(x03 + x15 | 0, 9);
    x11 ^= rotl(x07 + x03 | 0, 13);
    x15 ^= rotl(x11 + x07 | 0, 18);
    x01 ^= rotl(x00 + x03 | 0, 7);
    x02 ^= rotl(x01 + x00 | 0, 9);
    x03 ^= rotl(x02 + x01 | 0, 13);
    x00 ^= rotl(x03 + x02 | 0, 18);
    x06 ^= rotl(x05 + x04 | 0, 7);
    x07 ^= rotl(x06 + x05 | 0, 9);
    x04 ^= rotl(x07 + x06 | 0, 13);
    x05 ^= rotl(x04 + x07 | 0, 18);
    x11 ^= rotl(x10 + x09 | 0, 7);
    x08 ^= rotl(x11 + x10 | 0, 9);
    x09 ^= rotl(x08 + x11 | 0, 13);
    x10 ^= rotl(x09 + x08 | 0, 18);
    x12 ^= rotl(x15 + x14 | 0, 7);
    x13 ^= rotl(x12 + x15 | 0, 9);
    x14 ^= rotl(x13 + x12 | 0, 13);
    x15 ^= rotl(x14 + x13 | 0, 18);
  }
  let oi = 0;
  out[oi++] = y00 + x00 | 0;
  out[oi++] = y01 + x01 | 0;
  out[oi++] = y02 + x02 | 0;
  out[oi++] = y03 + x03 | 0;
  out[oi++] = y04 + x04 | 0;
  out[oi++] = y05 + x05 | 0;
  out[oi++] = y06 + x06 | 0;
  out[oi++] = y07 + x07 | 0;
  out[oi++] = y08 + x08 | 0;
  out[oi++] = y09 + x09 | 0;
  out[oi++] = y10 + x10 | 0;
  out[oi++] = y11 + x11 | 0;
  out[oi++] = y12 + x12 | 0;
  out[oi++] = y13 + x13 | 0;
  out[oi++] = y14 + x14 | 0;
  out[oi++] = y15 + x15 | 0;
}
function hsalsa(s, k, i, out) {
  const s2 = isLE ? s : swap32IfBE2(s.slice(0, 4));
  const k2 = isLE ? k : swap32IfBE2(k.slice(0, 8));
  const i2 = isLE ? i : swap32IfBE2(i.slice(0, 4));
  const t = new Uint32Array(16);
  salsaCore(s2, k2, i2.subarray(0, 2), t, i2[2], 20, i2[3]);
  let oi = 0;
  out[oi++] = t[0] - s2[0] | 0;
  out[oi++] = t[5] - s2[1] | 0;
  out[oi++] = t[10] - s2[2] | 0;
  out[oi++] = t[15] - s2[3] | 0;
  out[oi++] = t[6] - i2[0] | 0;
  out[oi++] = t[7] - i2[1] | 0;
  out[oi++] = t[8] - i2[2] | 0;
  out[oi++] = t[9] - i2[3] | 0;
  swap32IfBE2(out);
  if (!isLE)
    clean2(s2, k2, i2);
  clean2(t);
}
var xsalsa20 = /* @__PURE__ */ createCipher(salsaCore, {
  counterRight: true,
  extendNonceFn: hsalsa
});
var xsalsa20poly1305 = /* @__PURE__ */ wrapCipher({ blockSize: 64, nonceLength: 24, tagLength: 16 }, (key, nonce) => {
  return {
    encrypt(plaintext, output) {
      output = getOutput(plaintext.length + 32, output, false);
      const authKey = output.subarray(0, 32);
      const ciphPlaintext = output.subarray(32);
      output.set(plaintext, 32);
      clean2(authKey);
      xsalsa20(key, nonce, output, output);
      const tag = poly1305(ciphPlaintext, authKey);
      output.set(tag, 16);
      clean2(output.subarray(0, 16), tag);
      return output.subarray(16);
    },
    decrypt(ciphertext, output) {
      abytes2(ciphertext, void 0, "data");
      output = getOutput(ciphertext.length + 32, output, false);
      const tmp = output.subarray(0, 32);
      const passedTag = output.subarray(32, 48);
      const ciphPlaintext = output.subarray(48);
      output.set(ciphertext, 32);
      clean2(tmp);
      const authKey = xsalsa20(key, nonce, tmp, tmp);
      const tag = poly1305(ciphPlaintext, authKey);
      if (!equalBytes(passedTag, tag)) {
        clean2(output);
        throw new Error("invalid tag");
      }
      xsalsa20(key, nonce, output.subarray(16), output.subarray(16));
      clean2(tmp, passedTag, tag);
      return ciphPlaintext;
    }
  };
});
function secretbox(key, nonce) {
  const xs = xsalsa20poly1305(key, nonce);
  return { seal: xs.encrypt, open: xs.decrypt };
}

// node_modules/@noble/hashes/_blake.js
var BSIGMA = /* @__PURE__ */ Uint8Array.from([
  0,
  1,
  2,
  3,
  4,
  5,
  6,
  7,
  8,
  9,
  10,
  11,
  12,
  13,
  14,
  15,
  14,
  10,
  4,
  8,
  9,
  15,
  13,
  6,
  1,
  12,
  0,
  2,
  11,
  7,
  5,
  3,
  11,
  8,
  12,
  0,
  5,
  2,
  15,
  13,
  10,
  14,
  3,
  6,
  7,
  1,
  9,
  4,
  7,
  9,
  3,
  1,
  13,
  12,
  11,
  14,
  2,
  6,
  5,
  10,
  4,
  0,
  15,
  8,
  9,
  0,
  5,
  7,
  2,
  4,
  10,
  15,
  14,
  1,
  11,
  12,
  6,
  8,
  3,
  13,
  2,
  12,
  6,
  10,
  0,
  11,
  8,
  3,
  4,
  13,
  7,
  5,
  15,
  14,
  1,
  9,
  12,
  5,
  1,
  15,
  14,
  13,
  4,
  10,
  0,
  7,
  6,
  3,
  9,
  2,
  8,
  11,
  13,
  11,
  7,
  14,
  12,
  1,
  3,
  9,
  5,
  0,
  15,
  4,
  8,
  6,
  2,
  10,
  6,
  15,
  14,
  9,
  11,
  3,
  0,
  8,
  12,
  2,
  13,
  7,
  1,
  4,
  10,
  5,
  10,
  2,
  8,
  4,
  7,
  6,
  1,
  5,
  15,
  11,
  9,
  14,
  3,
  12,
  13,
  0,
  0,
  1,
  2,
  3,
  4,
  5,
  6,
  7,
  8,
  9,
  10,
  11,
  12,
  13,
  14,
  15,
  14,
  10,
  4,
  8,
  9,
  15,
  13,
  6,
  1,
  12,
  0,
  2,
  11,
  7,
  5,
  3,
  // Blake1, unused in others
  11,
  8,
  12,
  0,
  5,
  2,
  15,
  13,
  10,
  14,
  3,
  6,
  7,
  1,
  9,
  4,
  7,
  9,
  3,
  1,
  13,
  12,
  11,
  14,
  2,
  6,
  5,
  10,
  4,
  0,
  15,
  8,
  9,
  0,
  5,
  7,
  2,
  4,
  10,
  15,
  14,
  1,
  11,
  12,
  6,
  8,
  3,
  13,
  2,
  12,
  6,
  10,
  0,
  11,
  8,
  3,
  4,
  13,
  7,
  5,
  15,
  14,
  1,
  9
]);

// node_modules/@noble/hashes/blake2.js
var B2B_IV = /* @__PURE__ */ Uint32Array.from([
  4089235720,
  1779033703,
  2227873595,
  3144134277,
  4271175723,
  1013904242,
  1595750129,
  2773480762,
  2917565137,
  1359893119,
  725511199,
  2600822924,
  4215389547,
  528734635,
  327033209,
  1541459225
]);
var BBUF = /* @__PURE__ */ new Uint32Array(32);
function G1b(a, b, c, d, msg, x) {
  const Xl = msg[x], Xh = msg[x + 1];
  let Al = BBUF[2 * a], Ah = BBUF[2 * a + 1];
  let Bl = BBUF[2 * b], Bh = BBUF[2 * b + 1];
  let Cl = BBUF[2 * c], Ch = BBUF[2 * c + 1];
  let Dl = BBUF[2 * d], Dh = BBUF[2 * d + 1];
  const ll = add3L(Al, Bl, Xl);
  Ah = add3H(ll, Ah, Bh, Xh);
  Al = ll | 0;
  let xh = Dh ^ Ah, xl = Dl ^ Al;
  Dh = rotr32H(xh, xl);
  Dl = rotr32L(xh, xl);
  ({ h: Ch, l: Cl } = add(Ch, Cl, Dh, Dl));
  xh = Bh ^ Ch;
  xl = Bl ^ Cl;
  Bh = rotrSH(xh, xl, 24);
  Bl = rotrSL(xh, xl, 24);
  BBUF[2 * a] = Al;
  BBUF[2 * a + 1] = Ah;
  BBUF[2 * b] = Bl;
  BBUF[2 * b + 1] = Bh;
  BBUF[2 * c] = Cl;
  BBUF[2 * c + 1] = Ch;
  BBUF[2 * d] = Dl;
  BBUF[2 * d + 1] = Dh;
}
function G2b(a, b, c, d, msg, x) {
  const Xl = msg[x], Xh = msg[x + 1];
  let Al = BBUF[2 * a], Ah = BBUF[2 * a + 1];
  let Bl = BBUF[2 * b], Bh = BBUF[2 * b + 1];
  let Cl = BBUF[2 * c], Ch = BBUF[2 * c + 1];
  let Dl = BBUF[2 * d], Dh = BBUF[2 * d + 1];
  const ll = add3L(Al, Bl, Xl);
  Ah = add3H(ll, Ah, Bh, Xh);
  Al = ll | 0;
  let xh = Dh ^ Ah, xl = Dl ^ Al;
  Dh = rotrSH(xh, xl, 16);
  Dl = rotrSL(xh, xl, 16);
  ({ h: Ch, l: Cl } = add(Ch, Cl, Dh, Dl));
  xh = Bh ^ Ch;
  xl = Bl ^ Cl;
  Bh = rotrBH(xh, xl, 63);
  Bl = rotrBL(xh, xl, 63);
  BBUF[2 * a] = Al;
  BBUF[2 * a + 1] = Ah;
  BBUF[2 * b] = Bl;
  BBUF[2 * b + 1] = Bh;
  BBUF[2 * c] = Cl;
  BBUF[2 * c + 1] = Ch;
  BBUF[2 * d] = Dl;
  BBUF[2 * d + 1] = Dh;
}
function checkBlake2Opts(outputLen, opts = {}, keyLen, saltLen, persLen) {
  anumber(keyLen);
  if (outputLen <= 0 || outputLen > keyLen)
    throw new Error('"dkLen" must be 1..' + keyLen + ", got " + outputLen);
  const { key, salt, personalization } = opts;
  if (key !== void 0 && (key.length < 1 || key.length > keyLen))
    throw new Error('"key" expected to be undefined or of length=1..' + keyLen);
  if (salt !== void 0)
    abytes(salt, saltLen, "salt");
  if (personalization !== void 0)
    abytes(personalization, persLen, "personalization");
}
var _BLAKE2 = class {
  buffer;
  buffer32;
  finished = false;
  destroyed = false;
  length = 0;
  pos = 0;
  blockLen;
  outputLen;
  canXOF = false;
  constructor(blockLen, outputLen) {
    anumber(blockLen);
    anumber(outputLen);
    this.blockLen = blockLen;
    this.outputLen = outputLen;
    this.buffer = new Uint8Array(blockLen);
    this.buffer32 = u32(this.buffer);
  }
  update(data) {
    aexists(this);
    abytes(data);
    const { blockLen, buffer, buffer32 } = this;
    const len = data.length;
    const offset = data.byteOffset;
    const buf = data.buffer;
    for (let pos = 0; pos < len; ) {
      if (this.pos === blockLen) {
        swap32IfBE(buffer32);
        this.compress(buffer32, 0, false);
        swap32IfBE(buffer32);
        this.pos = 0;
      }
      const take = Math.min(blockLen - this.pos, len - pos);
      const dataOffset = offset + pos;
      if (take === blockLen && !(dataOffset % 4) && pos + take < len) {
        const data32 = new Uint32Array(buf, dataOffset, Math.floor((len - pos) / 4));
        swap32IfBE(data32);
        for (let pos32 = 0; pos + blockLen < len; pos32 += buffer32.length, pos += blockLen) {
          this.length += blockLen;
          this.compress(data32, pos32, false);
        }
        swap32IfBE(data32);
        continue;
      }
      buffer.set(pos === 0 && take === len ? data : data.subarray(pos, pos + take), this.pos);
      this.pos += take;
      this.length += take;
      pos += take;
    }
    return this;
  }
  digestInto(out) {
    aexists(this);
    aoutput(out, this);
    if (out.byteOffset & 3)
      throw new RangeError('"output" expected 4-byte aligned byteOffset, got ' + out.byteOffset);
    const { pos, buffer32 } = this;
    this.finished = true;
    this.buffer.fill(0, pos);
    swap32IfBE(buffer32);
    this.compress(buffer32, 0, true);
    swap32IfBE(buffer32);
    const state = this.get();
    const out32 = out === this.buffer ? buffer32 : u32(out);
    const full = Math.floor(this.outputLen / 4);
    for (let i = 0; i < full; i++)
      out32[i] = swap8IfBE(state[i]);
    const tail = this.outputLen % 4;
    if (!tail)
      return;
    const off = full * 4;
    const word = state[full];
    for (let i = 0; i < tail; i++)
      out[off + i] = word >>> 8 * i;
  }
  digest() {
    const { buffer, outputLen } = this;
    this.digestInto(buffer);
    const res = buffer.slice(0, outputLen);
    this.destroy();
    return res;
  }
  _cloneInto(to) {
    const { buffer, length, finished, destroyed, outputLen, pos } = this;
    to ||= new this.constructor({ dkLen: outputLen });
    to.set(...this.get());
    to.buffer.set(buffer);
    to.destroyed = destroyed;
    to.finished = finished;
    to.length = length;
    to.pos = pos;
    to.outputLen = outputLen;
    return to;
  }
  clone() {
    return this._cloneInto();
  }
};
var _BLAKE2b = class extends _BLAKE2 {
  // Same IV words as SHA-512 / BLAKE2b, encoded as LE u32 low/high halves.
  v0l = B2B_IV[0] | 0;
  v0h = B2B_IV[1] | 0;
  v1l = B2B_IV[2] | 0;
  v1h = B2B_IV[3] | 0;
  v2l = B2B_IV[4] | 0;
  v2h = B2B_IV[5] | 0;
  v3l = B2B_IV[6] | 0;
  v3h = B2B_IV[7] | 0;
  v4l = B2B_IV[8] | 0;
  v4h = B2B_IV[9] | 0;
  v5l = B2B_IV[10] | 0;
  v5h = B2B_IV[11] | 0;
  v6l = B2B_IV[12] | 0;
  v6h = B2B_IV[13] | 0;
  v7l = B2B_IV[14] | 0;
  v7h = B2B_IV[15] | 0;
  constructor(opts = {}) {
    opts = checkOpts({}, opts);
    const olen = opts.dkLen === void 0 ? 64 : opts.dkLen;
    super(128, olen);
    checkBlake2Opts(olen, opts, 64, 16, 16);
    let { key, personalization, salt } = opts;
    let keyLength = 0;
    if (key !== void 0) {
      abytes(key, void 0, "key");
      keyLength = key.length;
    }
    this.v0l ^= this.outputLen | keyLength << 8 | 1 << 16 | 1 << 24;
    if (salt !== void 0) {
      abytes(salt, void 0, "salt");
      const slt = u32(copyBytes(salt));
      this.v4l ^= swap8IfBE(slt[0]);
      this.v4h ^= swap8IfBE(slt[1]);
      this.v5l ^= swap8IfBE(slt[2]);
      this.v5h ^= swap8IfBE(slt[3]);
    }
    if (personalization !== void 0) {
      abytes(personalization, void 0, "personalization");
      const pers = u32(copyBytes(personalization));
      this.v6l ^= swap8IfBE(pers[0]);
      this.v6h ^= swap8IfBE(pers[1]);
      this.v7l ^= swap8IfBE(pers[2]);
      this.v7h ^= swap8IfBE(pers[3]);
    }
    if (key !== void 0) {
      const tmp = new Uint8Array(this.blockLen);
      tmp.set(key);
      this.update(tmp);
      clean(tmp);
    }
  }
  // prettier-ignore
  get() {
    let { v0l, v0h, v1l, v1h, v2l, v2h, v3l, v3h, v4l, v4h, v5l, v5h, v6l, v6h, v7l, v7h } = this;
    return [v0l, v0h, v1l, v1h, v2l, v2h, v3l, v3h, v4l, v4h, v5l, v5h, v6l, v6h, v7l, v7h];
  }
  // prettier-ignore
  set(v0l, v0h, v1l, v1h, v2l, v2h, v3l, v3h, v4l, v4h, v5l, v5h, v6l, v6h, v7l, v7h) {
    this.v0l = v0l | 0;
    this.v0h = v0h | 0;
    this.v1l = v1l | 0;
    this.v1h = v1h | 0;
    this.v2l = v2l | 0;
    this.v2h = v2h | 0;
    this.v3l = v3l | 0;
    this.v3h = v3h | 0;
    this.v4l = v4l | 0;
    this.v4h = v4h | 0;
    this.v5l = v5l | 0;
    this.v5h = v5h | 0;
    this.v6l = v6l | 0;
    this.v6h = v6h | 0;
    this.v7l = v7l | 0;
    this.v7h = v7h | 0;
  }
  compress(msg, offset, isLast) {
    const { v0l, v0h, v1l, v1h, v2l, v2h, v3l, v3h, v4l, v4h, v5l, v5h, v6l, v6h, v7l, v7h } = this;
    {
      BBUF[0] = v0l;
      BBUF[1] = v0h;
      BBUF[2] = v1l;
      BBUF[3] = v1h;
      BBUF[4] = v2l;
      BBUF[5] = v2h;
      BBUF[6] = v3l;
      BBUF[7] = v3h;
      BBUF[8] = v4l;
      BBUF[9] = v4h;
      BBUF[10] = v5l;
      BBUF[11] = v5h;
      BBUF[12] = v6l;
      BBUF[13] = v6h;
      BBUF[14] = v7l;
      BBUF[15] = v7h;
    }
    BBUF.set(B2B_IV, 16);
    const l = fromNumL(this.length);
    const h = fromNumH(this.length);
    BBUF[24] = B2B_IV[8] ^ l;
    BBUF[25] = B2B_IV[9] ^ h;
    if (isLast) {
      BBUF[28] = ~BBUF[28];
      BBUF[29] = ~BBUF[29];
    }
    let j = 0;
    const s = BSIGMA;
    for (let i = 0; i < 12; i++) {
      G1b(0, 4, 8, 12, msg, offset + 2 * s[j++]);
      G2b(0, 4, 8, 12, msg, offset + 2 * s[j++]);
      G1b(1, 5, 9, 13, msg, offset + 2 * s[j++]);
      G2b(1, 5, 9, 13, msg, offset + 2 * s[j++]);
      G1b(2, 6, 10, 14, msg, offset + 2 * s[j++]);
      G2b(2, 6, 10, 14, msg, offset + 2 * s[j++]);
      G1b(3, 7, 11, 15, msg, offset + 2 * s[j++]);
      G2b(3, 7, 11, 15, msg, offset + 2 * s[j++]);
      G1b(0, 5, 10, 15, msg, offset + 2 * s[j++]);
      G2b(0, 5, 10, 15, msg, offset + 2 * s[j++]);
      G1b(1, 6, 11, 12, msg, offset + 2 * s[j++]);
      G2b(1, 6, 11, 12, msg, offset + 2 * s[j++]);
      G1b(2, 7, 8, 13, msg, offset + 2 * s[j++]);
      G2b(2, 7, 8, 13, msg, offset + 2 * s[j++]);
      G1b(3, 4, 9, 14, msg, offset + 2 * s[j++]);
      G2b(3, 4, 9, 14, msg, offset + 2 * s[j++]);
    }
    this.v0l ^= BBUF[0] ^ BBUF[16];
    this.v0h ^= BBUF[1] ^ BBUF[17];
    this.v1l ^= BBUF[2] ^ BBUF[18];
    this.v1h ^= BBUF[3] ^ BBUF[19];
    this.v2l ^= BBUF[4] ^ BBUF[20];
    this.v2h ^= BBUF[5] ^ BBUF[21];
    this.v3l ^= BBUF[6] ^ BBUF[22];
    this.v3h ^= BBUF[7] ^ BBUF[23];
    this.v4l ^= BBUF[8] ^ BBUF[24];
    this.v4h ^= BBUF[9] ^ BBUF[25];
    this.v5l ^= BBUF[10] ^ BBUF[26];
    this.v5h ^= BBUF[11] ^ BBUF[27];
    this.v6l ^= BBUF[12] ^ BBUF[28];
    this.v6h ^= BBUF[13] ^ BBUF[29];
    this.v7l ^= BBUF[14] ^ BBUF[30];
    this.v7h ^= BBUF[15] ^ BBUF[31];
    clean(BBUF);
  }
  destroy() {
    this.destroyed = true;
    clean(this.buffer32);
    this.set(0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0);
  }
};
var blake2b = /* @__PURE__ */ createHasher((opts) => new _BLAKE2b(opts));

// src/adapters/github/seal-secret.ts
function sealSecret(value, recipient) {
  const { secretKey, publicKey } = x25519.keygen();
  const box = sealedBox(x25519.getSharedSecret(secretKey, recipient), publicKey, recipient);
  return Buffer.concat([publicKey, box.seal(Buffer.from(value))]);
}
function sealedBox(shared, sender, recipient) {
  const words = (bytes) => new Uint32Array(Uint8Array.from(bytes).buffer);
  const key = new Uint32Array(8);
  hsalsa(words(Buffer.from("expand 32-byte k")), words(shared), new Uint32Array(4), key);
  return secretbox(new Uint8Array(key.buffer), blake2b(Buffer.concat([sender, recipient]), { dkLen: 24 }));
}

// src/adapters/github/configure-repository.ts
async function protectEnvironment(github, { name, reviewers, preventsSelfReview }, options) {
  const { rest, repo } = await openApi(github, options);
  const call = rest.repos.createOrUpdateEnvironment({
    ...repo,
    environment_name: name,
    reviewers: [...reviewers],
    prevent_self_review: preventsSelfReview,
    deployment_branch_policy: { protected_branches: false, custom_branch_policies: true }
  });
  await awaitApi(call, `set the reviewers of ${name}`, "administration: write");
}
async function allowBranch(github, environment, name, options) {
  const { rest, repo } = await openApi(github, options);
  const call = rest.repos.createDeploymentBranchPolicy({
    ...repo,
    environment_name: environment,
    name,
    type: "branch"
  });
  await awaitApi(call, `allow ${name} to use ${environment}`, "administration: write");
}
async function requireForkApproval(github, options) {
  const { repo } = await openApi(github, options);
  const { request } = await github.octokit();
  const policy = { ...repo, approval_policy: "all_external_contributors" };
  const call = request("PUT /repos/{owner}/{repo}/actions/permissions/fork-pr-contributor-approval", policy);
  await awaitApi(call, "require approval for forks", "administration: write");
}
async function listSecretNames(github, options) {
  const { rest, repo } = await openApi(github, options);
  const page2 = { ...repo, per_page: 100 };
  return lookUp(rest.actions.listRepoSecrets(page2), "list the secrets", async ({ secrets }) => {
    const isShared = (await rest.repos.get(repo)).data.owner.type === "Organization";
    const shared = isShared ? (await rest.actions.listRepoOrganizationSecrets(page2)).data.secrets : [];
    return [...secrets, ...shared].map(({ name }) => name);
  });
}
async function writeSecret(github, name, value, options) {
  const { rest, repo } = await openApi(github, options);
  const what = `store the secret ${name}`;
  const { key, key_id } = (await awaitApi(rest.actions.getRepoPublicKey(repo), what, "secrets: write")).data;
  const encrypted_value = sealSecret(value, Buffer.from(key, "base64")).toString("base64");
  await awaitApi(
    rest.actions.createOrUpdateRepoSecret({ ...repo, secret_name: name, key_id, encrypted_value }),
    what,
    "secrets: write"
  );
}
async function findLabel(github, name, options) {
  const { rest, repo } = await openApi(github, options);
  return lookUp(rest.issues.getLabel({ ...repo, name }), `find the label ${name}`, ({ id }) => id);
}
async function createLabel(github, name, options) {
  const { rest, repo } = await openApi(github, options);
  await awaitApi(
    rest.issues.createLabel({ ...repo, name, color: "fb8c00" }),
    `create the label ${name}`,
    "issues: write"
  );
}

// src/adapters/github/own-comments.ts
var actionsLogin = "github-actions[bot]";
var known = /* @__PURE__ */ new WeakMap();
function readIdentity(github, options) {
  const identity = known.get(github) ?? queryViewer(github, options);
  known.set(github, identity);
  return identity;
}
async function queryViewer(github, { signal }) {
  const { graphql } = await github.octokit();
  const call = graphql("{ viewer { login databaseId } }", { request: { ...signal && { signal }, retries: 1 } });
  return parseViewer(await call.catch(() => signal?.throwIfAborted())) ?? { login: actionsLogin };
}
function parseViewer(answer) {
  if (typeof answer !== "object" || answer === null || !("viewer" in answer)) return void 0;
  const { viewer } = answer;
  if (typeof viewer !== "object" || viewer === null || !("login" in viewer)) return void 0;
  if (typeof viewer.login !== "string") return void 0;
  const id = "databaseId" in viewer && typeof viewer.databaseId === "number" ? viewer.databaseId : void 0;
  return { login: viewer.login, ...id !== void 0 && { id } };
}

// src/adapters/github/drift-issue.ts
var driftLabel = "talos-drift";

// src/cli/setup/plan-repository.ts
async function planRepository(call, state, settings, runner) {
  const steps = [...await planForks(call, state)];
  const reviewed = settings.clusters.filter(({ approvals }) => Object.values(approvals).includes("environment"));
  for (const name of new Set(reviewed.flatMap(({ environment }) => environment ?? []))) {
    steps.push(...await planEnvironment(call, state, name));
  }
  return [
    ...steps,
    ...await planLabels(call, state, settings),
    ...await planRunner(call, state, runner),
    ...planSnapshots(state, settings)
  ];
}
async function planForks(call, { remote }) {
  if (remote?.branch.isPublic === false) return [];
  const policy = remote && await readForkApproval(remote.github, call);
  if (policy?.kind === "found" && policy.value === "all_external_contributors") return [];
  const step = {
    title: 'Turn on "Require approval for all external contributors"',
    details: [
      "In a public repository, a fork can add a workflow that uses your runner. Read it before you approve it."
    ],
    manual: "Open Settings, Actions, General."
  };
  return [
    remote && policy?.kind === "found" ? { ...step, apply: () => requireForkApproval(remote.github, call) } : step
  ];
}
async function planEnvironment(call, { remote, defaultBranch }, name) {
  const manual = "Open Settings, Environments.";
  const protect = { title: `Create the environment ${name} with required reviewers`, manual };
  const limit = { title: `Limit ${name} to the branch ${defaultBranch}`, manual };
  const found = remote && await readEnvironmentRules(remote.github, name, call);
  if (remote === void 0 || found?.kind === "forbidden") return [protect, limit];
  const { reviewers = [], branches = [] } = found?.kind === "found" ? found.value : {};
  const allow = { ...limit, apply: () => allowBranch(remote.github, name, defaultBranch, call) };
  const isListed = typeof branches !== "string" && branches.includes(defaultBranch);
  if (reviewers.length === 0)
    return [{ ...protect, ...await planReviewers(call, remote, name) }, ...isListed ? [] : [allow]];
  if (call.options.text("reviewers")) call.output.say(`note: ${name} keeps its reviewers: ${reviewers.join(", ")}`);
  return isListed || typeof branches === "string" ? [] : [allow];
}
async function planReviewers(call, remote, name) {
  const names = await chooseReviewers(call, name, remote.login);
  const reviewers = await Promise.all(names.map((reviewer) => findReviewer(call, remote, reviewer)));
  const preventsSelfReview = names.join().toLowerCase() !== remote.login.toLowerCase();
  const rule = preventsSelfReview ? "Nobody can approve their own command." : "You approve your own changes.";
  return {
    details: [`Reviewers: ${names.join(", ")}. ${rule}`],
    apply: () => protectEnvironment(remote.github, { name, reviewers, preventsSelfReview }, call).catch((error) => {
      if (remote.branch.isPublic || !(error instanceof UserError) || failureStatus(error.cause) !== 422) throw error;
      throw new UserError(
        `Cannot set the reviewers of ${name}: a private repository needs GitHub Enterprise for them`,
        {
          code: "approval_unavailable",
          hint: "Use --mode solo, or approve by comment with the bot (docs/bot.md)."
        }
      );
    })
  };
}
async function findReviewer(call, { github }, name) {
  const team = name.includes("/") ? await findTeam(github, name, call) : void 0;
  if (team?.kind === "found") return { type: "Team", id: team.value.id };
  const id = team ? void 0 : await findUserId(github, name, call);
  if (id !== void 0) return { type: "User", id };
  throw new UserError(`Unknown reviewer ${name}`, {
    code: "input_invalid",
    hint: "Check the name. For a team, the token needs the scope read:org."
  });
}
async function planLabels(call, { remote }, { bot }) {
  if (remote === void 0) return [];
  const names = [driftLabel, ...bot ? ["talos/diff", "talos/apply/all", "talos/upgrade/all"] : []];
  const found = await Promise.all(names.map((name) => findLabel(remote.github, name, call)));
  return names.filter((_, index) => found[index]?.kind === "missing").map((name) => ({
    title: `Create the label ${name}`,
    manual: "Open Issues, Labels.",
    apply: () => createLabel(remote.github, name, call)
  }));
}
async function planRunner(call, { remote }, label) {
  const found = remote && await listRunners(remote.github, call);
  if (found?.kind === "found" && found.value.runners.some((runner) => hasLabel(runner, label))) return [];
  return [
    { title: `Start a runner with the label ${label}, or a scale set with that name`, manual: "See docs/runners.md." }
  ];
}
function planSnapshots({ remote }, { clusters }) {
  return clusters.filter(
    ({ snapshots }) => remote?.branch.isPublic !== false && snapshots.beforeControlPlanes && snapshots.recipients.length === 0
  ).map(({ name }) => ({
    title: `Add an age public key to snapshots.recipients of ${name} in the settings`,
    manual: "In a public repository, etcd snapshots must be encrypted before a control plane node can reboot."
  }));
}

// src/cli/setup/plan-secrets.ts
var page = "Settings, Secrets and variables, Actions";
var access = { roles: ["os:admin"], hours: 365 * 24 };
async function planSecrets(call, { remote, local }, { clusters, usesSops }) {
  if (call.options.isOff("secrets")) return [];
  const listed = remote && await listSecretNames(remote.github, call);
  const existing = listed?.kind === "found" ? listed.value : void 0;
  const store = remote && existing && ((name, value) => writeSecret(remote.github, name, value, call));
  const needed = [...new Set(clusters.flatMap(credentialsOf)), ...usesSops ? ["SOPS_AGE_KEY"] : []];
  const missing = needed.filter((name) => !existing?.includes(name));
  return [
    ...existing?.includes("TALOSCONFIG") ? [] : [await planTalosconfig(call, local, clusters, store)],
    ...missing.map((name) => planCredential(name, call.environment[name], store)),
    ...planRunnerNeeds(clusters)
  ];
}
function credentialsOf({ secrets: { akeyless, onepassword, commands }, snapshots }) {
  const needs = {
    AKEYLESS_ACCESS_ID: akeyless && !akeyless.accessId,
    AKEYLESS_ACCESS_KEY: akeyless && akeyless.accessType !== "github",
    OP_CONNECT_TOKEN: onepassword,
    OP_SERVICE_ACCOUNT_TOKEN: commands["op"] ?? commands["ref+op"],
    S3_ACCESS_KEY_ID: snapshots.s3,
    S3_SECRET_ACCESS_KEY: snapshots.s3
  };
  return Object.entries(needs).flatMap(([name, isNeeded]) => isNeeded ? [name] : []);
}
function planCredential(name, value, store) {
  const step = { title: `Create the secret ${name}`, manual: `Open ${page}.` };
  if (!store) return step;
  if (!value) return { ...step, manual: `Set $${name} and run setup again, or open ${page}.` };
  return { ...step, title: `${step.title} from $${name}`, apply: () => store(name, value) };
}
function planRunnerNeeds(clusters) {
  const needs = clusters.flatMap(({ secrets: { commands, environment = [] } }) => [
    ...Object.values(commands).map(([program]) => `the program ${program}`),
    ...environment.map((name) => `$${name}`)
  ]);
  return needs.length === 0 ? [] : [{ title: `Check that the runner has ${[...new Set(needs)].join(", ")}`, manual: "See docs/secrets.md." }];
}
async function planTalosconfig(call, local, clusters, store) {
  const step = {
    title: "Create the secret TALOSCONFIG",
    manual: `Run talos-chatops talosconfig --role os:admin --hours ${access.hours}, and paste that file into ${page}.`
  };
  if (!store) return step;
  if (clusters.length > 1 && clusters.some(({ context }) => context === void 0)) {
    return { ...step, manual: "Give each cluster a context in the settings, then run setup again." };
  }
  try {
    const issuers = await Promise.all(clusters.map((cluster) => findIssuer(call, local, cluster)));
    const details = [
      "A new certificate, valid for one year. Its role is os:admin: no lesser role can read a machine config.",
      "Everyone who can push a branch can read secrets. To keep them on the runner instead, use --no-secrets."
    ];
    const apply = async () => {
      const contexts = await Promise.all(issuers.map((issue) => issue()));
      await store("TALOSCONFIG", stringify({ context: contexts[0]?.[0], contexts: Object.fromEntries(contexts) }));
    };
    return { ...step, details, apply };
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    return { ...step, details: [`${error.message}.`] };
  }
}
async function findIssuer(call, local, cluster) {
  const context = call.options.text("context");
  const withTalos = async (work) => {
    const talos = await openTalos({ ...cluster, ...context && { context } }, clusterOptions(call, local));
    return work(talos).finally(() => talos.close());
  };
  const nodes = (await identifyNodes(cluster, await openContext(call, cluster, local))).filter(
    (node2) => !("error" in node2) && node2.role === "controlplane"
  );
  const answers = await withTalos((talos) => probeNodes(talos, nodes, call));
  const node = nodes.find((_, index) => answers[index]?.problem === void 0);
  if (node === void 0)
    throw new UserError(`No control plane node of ${cluster.name} is reachable from here`, { code: "unreachable" });
  return async () => {
    const issued = parse((await withTalos((talos) => talos.issueTalosconfig(node, access, call))).text);
    return [cluster.context ?? cluster.name, issued.contexts[issued.context]];
  };
}

// src/cli/setup/plan-settings.ts
var import_node_path3 = __toESM(require_node_path(), 1);

// src/cluster/repository-files.ts
function recordReads(files, used) {
  return {
    ...files,
    async read(path, options) {
      const text = await files.read(path, options);
      used.set(path, text);
      return text;
    }
  };
}

// src/cli/setup/plan-settings.ts
async function findLayout(call, { files, local }) {
  const { output, signal } = call;
  const existing = await files.read(defaultSettingsPath, call) ?? await local.files.read(defaultSettingsPath, call);
  const text = existing ?? await proposeSettings(await openRenderContext(local.files, { signal }));
  const clusters = await readProposed(text, local.files);
  const used = /* @__PURE__ */ new Map();
  for (const cluster of clusters) {
    const finding = await checkCluster(call, cluster, { ...local, files: recordReads(local.files, used) });
    output.say(formatFinding(finding, output.color.stderr).trimEnd());
    if (existing === void 0 && !describeFinding(finding).nodes.every(({ ok }) => ok)) {
      throw new UserError("Nothing was changed: the detected settings are incomplete", {
        code: "layout_unknown",
        hint: `Run talos-chatops init and complete ${defaultSettingsPath}. Then run setup again.`
      });
    }
  }
  const hasRootTopf = clusters.some(({ config }) => config.topf?.includes("/") === false);
  for (const name of hasRootTopf ? ["all", "control-plane", "worker", "class", "node"] : []) used.set(`${name}/*`, "");
  const usesSops = [...used.values()].some((file = "") => /ENC\[AES256_GCM,|ref\+sops:/.test(file));
  return { text, clusters, usesSops, paths: [...toPatterns([...used.keys()].sort()), defaultSettingsPath] };
}
function toPatterns(paths) {
  const folders = paths.map(import_node_path3.posix.dirname).toSorted((a, b) => a.length - b.length);
  return new Set(
    paths.map((path) => {
      const folder = folders.find((name) => path.startsWith(`${name}/`));
      if (folder !== void 0) return `${folder}/**`;
      return path.startsWith(".") ? path : `*${import_node_path3.posix.extname(path)}`;
    })
  );
}
function applyMode({ text, clusters }, mode) {
  const document = parseDocument(text);
  const format = () => document.toString({ lineWidth: 0, nullStr: "" });
  const before = format();
  for (const { name, approvals, environment } of clusters) {
    const set = (key, value) => document.setIn(["clusters", name, key], document.createNode(value, { flow: true }));
    if (mode === "solo") set("approvals", { change: "none", destroy: "cli" });
    if (mode === "approval" && approvals.change === "none")
      set("approvals", { change: "environment", destroy: "environment" });
    if (mode === "approval" && approvals.change !== "comment" && !environment) set("environment", `talos-${name}`);
  }
  return format() === before ? text : format();
}

// src/cli/setup/plan-workflows.ts
var import_promises2 = __toESM(require_promises(), 1);
var import_node_path4 = __toESM(require_node_path(), 1);

// src/cluster/cluster.ts
function usesSyncWorkflow({ onMerge, windows }) {
  return onMerge !== "plan" || windows.length > 0;
}

// src/cli/setup/plan-workflows.ts
var marker = "# Written by talos-chatops setup. If you edit this file, remove this line: setup then updates only its pins.";
async function planWorkflows({ output }, state, values) {
  const { written = [], edited = [] } = Object.groupBy(
    state.workflows,
    ({ text }) => text.includes(marker) ? "written" : "edited"
  );
  const desired = new Map(written.map(({ path }) => [path, void 0]));
  for (const { path, text } of edited) desired.set(path, pin(text, values.action));
  for (const [example, name] of Object.entries(chooseExamples(values))) {
    const path = `.github/workflows/${name}`;
    const text = await (0, import_promises2.readFile)((0, import_node_path4.join)(packageRoot, "examples/workflows", `${example}.yaml`), "utf8");
    const purpose = purposeOf(readWorkflow(path, text));
    const own = edited.find((workflow) => purposeOf(workflow) === purpose);
    if (own !== void 0 && !(own.isOffline && values.mode !== "diff")) continue;
    if (own !== void 0) desired.set(own.path, void 0);
    const isReplaced = desired.has(path) && desired.get(path) === void 0;
    if (!isReplaced && await state.files.read(path) !== void 0) {
      throw new UserError(`Cannot write ${path}: another workflow has that name`, {
        code: "input_invalid",
        hint: "Rename that file."
      });
    }
    desired.set(path, `${marker}
${fillIn(text, state.defaultBranch, values)}`);
  }
  for (const { path } of edited.filter(({ path: path2 }) => desired.get(path2)?.includes(marker) === false)) {
    output.say(`note: setup updates only the pins in ${logLine(path)}. To have it replaced, delete it.`);
  }
  return desired;
}
function chooseExamples({ mode, settings: { bot, clusters } }) {
  if (mode === "diff") return { "diff-only": "talos-diff.yaml" };
  return {
    "config-diff": "talos-diff.yaml",
    ...bot ? { bot: bot.workflow } : { chatops: "talos-chatops.yaml" },
    drift: "talos-drift.yaml",
    ...clusters.some(usesSyncWorkflow) && { sync: "talos-sync.yaml" }
  };
}
function purposeOf(workflow) {
  const { text = "", triggers = [] } = workflow ?? {};
  const mode = /^ +mode: ["']?(drift|snapshot|sync)\b/m.exec(text)?.[1];
  if (mode !== void 0) return mode;
  if (triggers.includes("pull_request") || triggers.includes("push")) return "diff";
  return triggers.includes("schedule") ? "drift" : "commands";
}
function fillIn(text, branch, { action, runner, paths }) {
  const list = (items) => `[${items.map((item) => JSON.stringify(item)).join(", ")}]`;
  return pin(text, action).replace(/(?<=(?:runs-on|runner): )talos\b/g, stringify(runner).trim()).replace(/(?<=branches: )\[.*\]/g, () => list([branch])).replace(/(?<=paths: )\[.*\]/g, () => list(paths));
}
function pin(text, { owner, ref }) {
  return text.replace(
    /(?<=uses: ["']?)[\w-]+(\/talos-chatops(?:\/[^@\s]+)?)@[\w./-]+(["']?)(?: +#.*)?/g,
    (old, path, quote) => {
      const pinned = `${owner}${path}@${ref}${quote}`;
      return old.startsWith(pinned) ? old : pinned;
    }
  );
}

// src/cli/setup/setup-state.ts
var import_node_fs2 = __toESM(require_node_fs(), 1);
var import_node_path5 = __toESM(require_node_path(), 1);
async function readSetupState(call) {
  const local = await openRepository(call);
  requireUsualPlaces(call, local);
  const clients = await openGitHub(call, local.root);
  const remote = clients.github && await readRemote2(clients.github, call);
  const files = remote ? openRepositoryFiles(remote.github, remote.base.sha) : local.files;
  const workflows = (await readWorkflows(files, call)).filter(({ uses }) => uses.some(isOurs));
  const defaultBranch = remote?.branch.name ?? await guessDefaultBranch(local.root);
  return { local, clients, remote, defaultBranch, files, workflows };
}
function requireUsualPlaces(call, { root }) {
  if (!(0, import_node_fs2.existsSync)((0, import_node_path5.join)(root, ".git"))) {
    const hint = "Run setup in a clone of the repository with your machine configs.";
    throw new UserError(`Cannot set up ${root}: it isn't the root of a Git repository`, {
      code: "input_invalid",
      hint
    });
  }
  if (settingsPath(call, root) !== defaultSettingsPath || call.options.text("cluster") !== void 0) {
    const message = `Cannot use --config or --cluster: setup covers all clusters in ${defaultSettingsPath}`;
    throw new UserError(message, { code: "input_invalid", hint: "Remove the option." });
  }
}
async function readRemote2(github, call) {
  const branch = await readDefaultBranch(github, call);
  const { login } = await readIdentity(github, call);
  return { github, login, branch, base: await findSetupBranch(github, login, call) ?? branch };
}

// src/cli/commands/setup.ts
async function run(call) {
  try {
    const state = await readSetupState(call);
    const steps = await planSetup(call, state);
    const changes = steps.filter(({ apply }) => apply);
    call.output.say(formatSteps(call, "setup will:", changes) || "setup has nothing to change.\n");
    if (call.options.flag("dryRun")) return report(call, steps, {});
    if (changes.length > 0 && !call.options.flag("yes")) await confirm(call, {});
    await applySteps(call, changes);
    return await checkSetup(call, state, steps);
  } catch (error) {
    throw withUserTokenHint(error);
  }
}
async function planSetup(call, state) {
  const action = await findAction(call, state);
  const layout = await findLayout(call, state);
  const modeBefore = currentMode(state, layout.clusters);
  const mode = await chooseMode(call, modeBefore);
  const runner = mode === "diff" ? "" : await chooseRunner(call, currentRunner(state));
  const text = mode === modeBefore ? layout.text : applyMode(layout, mode);
  const settings = await readSettings(withSettings(text, state.local.files));
  const workflows = await planWorkflows(call, state, { mode, settings, action, runner, paths: layout.paths });
  const steps = [
    ...mode === "diff" ? [] : await planRepository(call, state, settings, runner),
    ...mode === "diff" ? [] : await planSecrets(call, state, layout),
    // Last, so that no workflow exists before its protection.
    ...await planFiles(call, state, new Map([[defaultSettingsPath, text], ...workflows]))
  ];
  call.output.say(
    `
Repository  ${describeRepository(state)}
Mode        ${mode}
Action      ${action.owner}/talos-chatops@${action.ref}
`
  );
  return steps;
}
function describeRepository({ clients: { repository }, remote }) {
  if (repository === void 0) return "unknown; to let setup change GitHub, pass --repository";
  return remote ? `${repository}, as ${remote.login}` : `${repository}; to let setup change GitHub, run gh auth login or set GITHUB_TOKEN`;
}
async function applySteps(call, steps) {
  for (const [index, { title: title2, apply }] of steps.entries()) {
    try {
      await apply?.();
      call.output.say(`done: ${logLine(title2)}`);
    } catch (error) {
      const rest = steps.slice(index).map(({ title: title3, manual }) => ({ title: title3, manual }));
      call.output.say(formatSteps(call, "Not done. Run setup again, or do it by hand:", rest));
      throw error;
    }
  }
}
async function checkSetup(call, { remote, clients }, steps) {
  const { output } = call;
  const proposed = remote && await findSetupBranch(remote.github, remote.login, call);
  const findings = await examine(call, await openRepository(call), clients, proposed?.sha);
  if (!output.json)
    output.write(`
${renderFindings(proposed ? "doctor, after the merge" : "doctor", findings, output.terminal)}
`);
  const merge = proposed ? [{ title: "Review and merge the pull request", manual: `${proposed.pullRequest}` }] : [];
  report(call, [...steps, ...merge], { pullRequest: proposed?.pullRequest, findings });
  return findings.some(({ severity }) => severity === "error") ? 1 : 0;
}
function report(call, steps, result) {
  const { changes = [], todo = [] } = Object.groupBy(steps, ({ apply }) => apply ? "changes" : "todo");
  if (call.output.json) call.output.writeJson({ version: 1, kind: "setup", changes, todo, ...result });
  else call.output.write(formatSteps(call, "Left for you:", todo));
  return 0;
}
function formatSteps({ output: { terminal } }, heading, steps) {
  const indent = "     ";
  const lines = steps.flatMap(({ title: title2, details = [], manual, apply }, index) => [
    `${String(index + 1).padStart(3)}. ${logLine(title2)}`,
    ...(apply ? details : [...details, manual]).map((line) => `${indent}${logLine(line)}`)
  ]);
  return steps.length === 0 ? "" : `${paint(heading, "bold", terminal)}
${wrapText(lines.join("\n"), terminal.width, indent)}
`;
}
function withUserTokenHint(error) {
  if (!(error instanceof UserError) || !/permissions:|github-token|run's log/.test(error.hint ?? "")) return error;
  const hint = "Use a repository admin's token with the scopes repo and workflow. With gh, run gh auth refresh -s workflow.";
  return new UserError(error.message, { code: error.code, hint, cause: error.cause });
}
export {
  run
};
