import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  commandTable
} from "./chunk-YAPXMYYT.mjs";

// src/chatops/permission.ts
var permissionRisks = ["read", "change", "destroy"];
function isRuled(entry) {
  return permissionRisks.some((risk) => risk === entry.risk);
}
var permissionNames = [
  ...permissionRisks,
  ...commandTable.filter(isRuled).map(({ name }) => name)
];
function ruleMatches({ commands, nodes }, command, nodeRole) {
  const isNamed = commands === void 0 || commands.includes(command.name) || commands.includes(command.risk);
  return isNamed && (nodes === void 0 || nodes === nodeRole);
}

export {
  isRuled,
  permissionNames,
  ruleMatches
};
