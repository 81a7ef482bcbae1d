import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  Secret
} from "./chunk-ZM5X5IIR.mjs";

// src/config/tree/config-node.ts
function formatPath(path) {
  return path.reduce((text, step) => {
    if (typeof step === "number") return `${text}[${step}]`;
    const key = /^[^.[\]"]+$/.test(step) ? step : JSON.stringify(step);
    return text === "" ? key : `${text}.${key}`;
  }, "");
}
function isNull(node) {
  return node.kind === "scalar" && node.value === null;
}
function nodeAt(root, path) {
  const found = path.split(".").reduce((node, key) => node?.kind === "map" ? node.entries.get(key) : void 0, root);
  return found && !isNull(found) ? found : void 0;
}
function itemsAt(root, path) {
  const list = nodeAt(root, path);
  return list?.kind === "list" ? list.items : [];
}
function scalarAt(root, path) {
  const found = nodeAt(root, path);
  return found?.kind === "scalar" && found.text !== "" ? found : void 0;
}
function childrenOf(node) {
  if (node.kind === "scalar") return [];
  return node.kind === "map" ? node.entries : node.items.entries();
}
function mapChildren(parent, change) {
  if (parent.kind === "list") {
    const items = parent.items.map(change);
    const isSame = parent.items.every((item, index) => item === items[index]);
    return isSame ? parent : { ...parent, items: items.filter((item) => item !== void 0) };
  }
  let entries;
  parent.entries.forEach((child, key) => {
    const changed = change(child, key);
    if (changed === child) return;
    entries ??= new Map(parent.entries);
    if (changed === void 0) entries.delete(key);
    else entries.set(key, changed);
  });
  return entries === void 0 ? parent : { ...parent, entries };
}
function mapScalars(root, change, path = []) {
  if (root.kind === "scalar") return root;
  return mapChildren(
    root,
    (node, step) => node.kind === "scalar" ? change(node, [...path, step]) : mapScalars(node, change, [...path, step])
  );
}
function scalarsOf(node) {
  return node.kind === "scalar" ? [node] : [...childrenOf(node)].flatMap(([, child]) => scalarsOf(child));
}
var withText = (node, text) => ({ ...node, value: text, text });
function isEmpty(node) {
  return (node.kind === "map" ? node.entries.size : node.items.length) === 0;
}
function equalNodes(a, b) {
  return meaning(a) === meaning(b);
}
function meaning(node) {
  return JSON.stringify(plain(node));
}
function plain(node) {
  if (node === void 0 || node.kind === "scalar" && node.value === null) return null;
  if (node.kind === "list") return node.items.map(plain);
  if (node.kind === "map") {
    const keys = [...node.entries.keys()].sort();
    return ["map", ...keys.map((key) => [key, plain(node.entries.get(key))])];
  }
  if (node.value instanceof Secret) return ["secret", ...node.value.references];
  return typeof node.value === "bigint" ? ["number", node.value.toString()] : [typeof node.value, node.value];
}

export {
  formatPath,
  isNull,
  nodeAt,
  itemsAt,
  scalarAt,
  childrenOf,
  mapChildren,
  mapScalars,
  scalarsOf,
  withText,
  isEmpty,
  equalNodes,
  meaning
};
