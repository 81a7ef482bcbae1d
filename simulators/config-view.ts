import { parseAllDocuments } from "yaml";
import { asList, asObject, isObject, type Json, type JsonObject } from "./kubernetes/objects/json.ts";

/** A machine config as plain values. */
export class ConfigView {
  readonly documents: readonly JsonObject[];

  constructor(config: Uint8Array) {
    const parsed = parseAllDocuments(Buffer.from(config).toString());
    this.documents = parsed.map((document): Json => document.toJS()).filter(isObject);
  }

  /** The value at a path of the v1alpha1 document, such as `machine.kubelet.extraArgs`. */
  at(path: string): Json | undefined {
    const root = this.documents.find((document) => document["kind"] === undefined);
    return valueAt(root, path);
  }

  ofKind(...kinds: readonly string[]): readonly JsonObject[] {
    return this.documents.filter((document) => kinds.includes(String(document["kind"])));
  }

  /** Settings that Talos 1.14 moved from `path` to a document of their own. The document wins. */
  section(kind: string, path: string): JsonObject {
    return this.ofKind(kind)[0] ?? asObject(this.at(path));
  }
}

const views = new WeakMap<Uint8Array, ConfigView>();
const noConfig = new Uint8Array();

/** Cached, because every controller asks. A new config always has new bytes. */
export function viewConfig(config: Uint8Array = noConfig): ConfigView {
  const view = views.get(config) ?? new ConfigView(config);
  views.set(config, view);
  return view;
}

export function valueAt(value: Json | undefined, path: string): Json | undefined {
  return path.split(".").reduce((parent, key) => asObject(parent)[key], value);
}

export const objectsIn = (value: Json | undefined): readonly JsonObject[] => asList(value).filter(isObject);

export const textsIn = (value: Json | undefined): readonly string[] => asList(value).map(String);

/** Go decodes unquoted numbers and booleans into strings. */
export function textMapIn(value: Json | undefined): Readonly<Record<string, string>> {
  return Object.fromEntries(Object.entries(asObject(value)).map(([key, text]) => [key, String(text ?? "")]));
}

/** Whether a value names something that no simulated machine has: a sysctl, a link, a disk or a URL. */
export const isMissing = (value: Json | undefined): boolean => /no[-_]such/.test(JSON.stringify(value ?? ""));
