import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);

// src/cluster/operation-settings.ts
var seconds = (text, fallback) => durationSeconds(text ?? "") ?? fallback;
function toOperations(raw) {
  return {
    lockNamespace: raw?.lockNamespace ?? "kube-system",
    drainSeconds: seconds(raw?.drainTimeout, 600),
    rebootSeconds: seconds(raw?.rebootTimeout, 900),
    rebootMode: raw?.rebootMode ?? "default",
    installSeconds: seconds(raw?.installTimeout, 900)
  };
}
function toBot({ appId, workflow, expires }) {
  return { appId, workflow: workflow ?? "talos-chatops.yaml", expiresSeconds: seconds(expires, 24 * 3600) };
}
function toPermissions(raw) {
  return raw ?? [{ commands: ["destroy"], role: "admin" }, { role: "write" }];
}
var unitSeconds = { ms: 1e-3, s: 1, m: 60, h: 3600 };
function durationSeconds(text) {
  if (!/^(\d+(\.\d+)?(ms|s|m|h))+$/.test(text)) return void 0;
  let seconds2 = 0;
  for (const [, amount, unit] of text.matchAll(/(\d+(?:\.\d+)?)(ms|s|m|h)/g)) {
    seconds2 += Number(amount) * unitSeconds[unit];
  }
  return seconds2;
}

export {
  toOperations,
  toBot,
  toPermissions,
  durationSeconds
};
