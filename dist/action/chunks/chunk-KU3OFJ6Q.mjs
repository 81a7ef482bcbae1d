import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  isRuled,
  ruleMatches
} from "./chunk-GC2NO3K5.mjs";
import {
  commandTable,
  riskOf
} from "./chunk-YAPXMYYT.mjs";

// src/chatops/decide-permission.ts
function decidePermission(command, person, rules, nodeRoles) {
  const subject = { name: command.name, risk: riskOf(command) };
  if (subject.risk === "none") return decideOpen(person, rules);
  if (!isRuled(subject)) return needsRequest(subject.name);
  const decisions = decideEach(subject, person, rules, nodeRoles).map(({ decision }) => decision);
  return decisions.find(({ kind }) => kind === "denied") ?? decisions[0] ?? noRuleMatches(subject.name);
}
function decideEach(subject, person, rules, nodeRoles) {
  return rolesToCheck(subject.name, nodeRoles).map((nodes) => ({
    nodes,
    decision: decideFor(subject, person, rules, nodes)
  }));
}
function needsRequest(name) {
  const reason = `${name} needs permission for the requested command`;
  return { kind: "denied", rule: void 0, reason };
}
var bothRoles = ["controlplane", "worker"];
var clusterWide = ["bootstrap", "reset-cluster", "restore", "upgrade-k8s"];
function rolesToCheck(name, nodeRoles) {
  if (clusterWide.includes(name)) return [void 0, ...bothRoles];
  if (nodeRoles.length === 0) return [void 0];
  return [...new Set(nodeRoles.flatMap((role) => role === void 0 ? bothRoles : [role]))];
}
function decideFor(subject, person, rules, nodeRole) {
  if (subject.name === "join" && subject.risk === "destroy") {
    const join = decideFor({ name: "join", risk: "change" }, person, rules, nodeRole);
    return join.kind === "denied" ? join : decideFor({ name: "replace", risk: "destroy" }, person, rules, nodeRole);
  }
  const index = rules.findIndex((rule2) => ruleMatches(rule2, subject, nodeRole));
  const rule = rules[index];
  if (rule === void 0) return noRuleMatches(subject.name);
  const what = rule.nodes === void 0 ? subject.name : `${subject.name} on ${nodeNames[rule.nodes]}`;
  const missing = unmetCondition(rule, person);
  if (missing === void 0 && subject.name === "sync") {
    const isOverridden = (part) => rule.commands?.includes("sync") && (part.rule ?? Infinity) > index;
    const denied = partsOfSync(nodeRole).map(([name, role]) => decideFor({ ...subject, name }, person, rules, role)).find((part) => part.kind === "denied" && !isOverridden(part));
    if (denied) return { ...denied, reason: `sync includes apply, upgrade and upgrade-k8s. ${denied.reason}` };
  }
  return missing === void 0 ? { kind: "allowed", rule: index + 1, reason: `Permission rule ${index + 1} allows ${what}` } : {
    kind: "denied",
    rule: index + 1,
    reason: `Permission rule ${index + 1} applies to ${what} and ${missing}`
  };
}
function partsOfSync(role) {
  const kubernetes = role === "worker" ? [] : rolesToCheck("upgrade-k8s", []);
  return [["apply", role], ["upgrade", role], ...kubernetes.map((one) => ["upgrade-k8s", one])];
}
var nodeNames = { controlplane: "control plane nodes", worker: "workers" };
function noRuleMatches(name) {
  return { kind: "denied", rule: void 0, reason: `No permission rule matches ${name}` };
}
var ranks = {
  none: 0,
  read: 1,
  triage: 2,
  write: 3,
  maintain: 4,
  admin: 5
};
var defaultRole = "write";
function minRoleOf({ role, users, teams }) {
  return role ?? (users === void 0 && teams === void 0 ? defaultRole : void 0);
}
function unmetCondition(rule, person) {
  const { users, userIds = [], teams } = rule;
  const namesPeople = users !== void 0 || teams !== void 0;
  const minRole = minRoleOf(rule) ?? "none";
  if (ranks[person.role] < ranks[minRole]) {
    return `requires the role ${minRole}. Your role is ${person.role}`;
  }
  const isNamed = userIds.includes(person.id) || (teams ?? []).some((team) => person.teams.includes(team));
  return !namesPeople || isNamed ? void 0 : "doesn't list you or your teams";
}
function decideOpen(person, rules) {
  const allowed = commandTable.filter(isRuled).flatMap((entry) => [void 0, ...bothRoles].map((role) => decideFor(entry, person, rules, role))).find(({ kind }) => kind === "allowed");
  if (allowed === void 0) {
    return { kind: "denied", rule: void 0, reason: "No permission rule allows you any command" };
  }
  return { ...allowed, reason: `Anyone who can run another command can run this one. ${allowed.reason}` };
}

export {
  decidePermission,
  decideEach,
  rolesToCheck,
  minRoleOf
};
