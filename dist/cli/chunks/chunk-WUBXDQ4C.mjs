import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  require_node_readline
} from "./chunk-WFWCIVTA.mjs";
import {
  UserError
} from "./chunk-2GYGV5KD.mjs";
import {
  __toESM
} from "./chunk-NTXQJOUO.mjs";

// src/cli/io/confirm.ts
var import_node_readline = __toESM(require_node_readline(), 1);
async function confirm(call, { name }) {
  if (!call.stdin.isTTY || !call.output.isLive) {
    throw new UserError("Nothing was changed: there is no terminal to confirm on", {
      code: "confirmation_missing",
      hint: name === void 0 ? "Add --yes." : `Add --yes --confirm ${name}.`
    });
  }
  const answer = await ask(call, `Type ${name ?? "yes"} to continue: `);
  const isYes = name === void 0 ? /^y(es)?$/i.test(answer.trim()) : answer.trim() === name;
  if (!isYes) throw notConfirmed();
}
function notConfirmed() {
  return new UserError("Nothing was changed: it was not confirmed", { code: "confirmation_missing" });
}
function ask({ stdin, signal, output }, question) {
  output.draw([question]);
  return new Promise((resolve, reject) => {
    const lines = (0, import_node_readline.createInterface)({ input: stdin, terminal: false });
    const end = (settle) => {
      settle();
      signal.removeEventListener("abort", interrupted);
      lines.close();
      stdin.pause();
      output.release();
    };
    const interrupted = () => {
      end(() => reject(signal.reason));
      output.say("");
    };
    signal.addEventListener("abort", interrupted, { once: true });
    lines.once("line", (line) => end(() => resolve(line)));
    lines.once("close", () => reject(notConfirmed()));
  });
}

export {
  confirm,
  ask
};
