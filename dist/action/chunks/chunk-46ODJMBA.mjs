import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  clusterFlag,
  commandTable
} from "./chunk-YAPXMYYT.mjs";

// src/chatops/format-command.ts
function formatCommand(command) {
  const entry = commandTable.find(({ name }) => name === command.name);
  const fields = { ...command };
  const flags = [...entry?.flags ?? [], clusterFlag].flatMap((flag) => formatFlag(flag, fields[flag.field]));
  const commit = command.commit === void 0 ? [] : [`@${command.commit}`];
  return [command.name, ...formatArguments(entry, fields), ...flags, ...commit].join(" ");
}
function formatArguments(entry, fields) {
  return (entry?.args ?? []).flatMap(({ field }) => {
    const value = fields[field];
    if (Array.isArray(value)) return value.map(String);
    return value === void 0 ? [] : [String(value)];
  });
}
function formatFlag({ name, value: spec }, value) {
  switch (spec.kind) {
    case "switch":
      return value === spec.sets ? [`--${name}`] : [];
    case "choice":
      return value === void 0 || value === spec.fallback ? [] : [`--${name}`, String(value)];
    case "partitions": {
      const labels = Array.isArray(value) ? value.join(",") : "";
      return labels === "" || labels === spec.fallback.join(",") ? [] : [`--${name}`, labels];
    }
    case "seconds":
      return value === void 0 ? [] : [`--${name}`, `${String(value)}s`];
    case "text":
      return value === void 0 ? [] : [`--${name}`, quote(String(value))];
    default:
      return value === void 0 ? [] : [`--${name}`, String(value)];
  }
}
function quote(text) {
  return `"${text.replace(/["\\]/g, (character) => `\\${character}`)}"`;
}
function prefixOf({ sources }) {
  return sources.includes("comment") ? "/talos" : "talos-chatops";
}
function usageOf({ name, args, flags }) {
  return [name, ...args.map(argumentForm), ...flags.length === 0 ? [] : ["[flags]"]].join(" ");
}
function argumentForm({ field, kind, required }) {
  const what = kind === "nodes" || kind === "stages" ? `${field}\u2026` : kind === "line" ? "command\u2026" : field;
  return required ? `<${what}>` : `[${what}]`;
}
function labelName(name) {
  return name.trim().replace(/ +/g, "-");
}
function labelForm({ name, args: [arg] }) {
  const node = arg?.required ? "/<node>" : "[/<node>]";
  return `talos/${labelName(name)}${arg === void 0 ? "" : node}`;
}
var commitForm = "@<commit>";
var commitDescription = "run only if this commit is the head (at least 7 characters of its SHA)";
function flagForm({ name, value }) {
  switch (value.kind) {
    case "switch":
      return `--${name}`;
    case "choice":
      return `--${name} ${value.choices.join("|")}`;
    case "partitions":
      return `--${name} <labels>`;
    case "seconds":
      return `--${name} <duration>`;
    default:
      return `--${name} <${value.kind}>`;
  }
}
function fallbackOf({ value }) {
  if (value.kind === "choice") return value.fallback;
  return value.kind === "partitions" ? value.fallback.join(",") : void 0;
}
function shortDigest(digest) {
  return digest.slice(0, 32);
}

export {
  formatCommand,
  prefixOf,
  usageOf,
  argumentForm,
  labelForm,
  commitForm,
  commitDescription,
  flagForm,
  fallbackOf,
  shortDigest
};
