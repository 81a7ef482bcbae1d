import { createHash } from "node:crypto";
import {
  type HttpService,
  type noAnswer,
  type ServiceAnswer,
  type ServiceRequest,
  startHttpService,
} from "./start-http-service.ts";

export interface ImageFactoryOptions {
  /** Versions that installers exist for. */
  readonly versions: readonly string[];
  /** Schematics that are already registered. `any` accepts every id. */
  readonly schematics?: readonly string[] | "any";
  /** The YAML of schematics that are already registered, and that it can return. */
  readonly texts?: readonly string[];
  /** Requires an anonymous token for manifests, like other registries. */
  readonly wantsToken?: boolean;
  readonly fault?: (request: ServiceRequest, count: number) => ServiceAnswer | typeof noAnswer | undefined;
  /** Default: a free port. */
  readonly port?: number;
}

const token = "anonymous-token";

/**
 * Simulates the Image Factory: registers and returns schematics, and serves installer manifests. It hashes the submitted text
 * unchanged, while the real one normalizes it first.
 */
export async function startImageFactory(options: ImageFactoryOptions): Promise<HttpService> {
  const schematics = new Map(options.texts?.map((text) => [idOf(text), text]));
  let count = 0;
  return startHttpService((request) => {
    count += 1;
    const fault = options.fault?.(request, count);
    if (fault !== undefined) return fault;
    if (request.path === "/schematics" && request.method === "POST") return submit(request.text, schematics);
    if (request.path.startsWith("/schematics/") && request.method === "GET") return read(request.path, schematics);
    if (request.path === "/token") return { status: 200, body: { token } };
    return manifest(request, schematics, options);
  }, options.port);
}

const idOf = (text: string) => createHash("sha256").update(text).digest("hex");

function submit(text: string, schematics: Map<string, string>): ServiceAnswer {
  if (!text.includes("customization")) return { status: 400, body: "yaml: unmarshal errors" };
  const id = idOf(text);
  schematics.set(id, text);
  return { status: 201, body: { id } };
}

function read(path: string, schematics: ReadonlyMap<string, string>): ServiceAnswer {
  const text = schematics.get(path.slice("/schematics/".length));
  if (text === undefined) return { status: 404, body: "schematic not found" };
  return { status: 200, headers: { "content-type": "application/yaml" }, body: text };
}

function manifest(
  request: ServiceRequest,
  schematics: ReadonlyMap<string, string>,
  options: ImageFactoryOptions,
): ServiceAnswer {
  const path = /^\/v2\/(?<name>[a-z-]*installer[a-z-]*\/(?<id>[^/]+))\/manifests\/(?<version>[^/]+)$/.exec(
    request.path,
  )?.groups;
  const { name, id = "", version = "" } = path ?? {};
  if (name === undefined) return { status: 404 };
  if (options.wantsToken && request.headers.authorization !== `Bearer ${token}`) {
    const realm = `http://${request.headers.host}/token`;
    const challenge = `Bearer realm="${realm}",service="factory",scope="repository:${name}:pull"`;
    return { status: 401, headers: { "www-authenticate": challenge } };
  }
  const isKnown = options.schematics === "any" || options.schematics?.includes(id) || schematics.has(id);
  const isThere = isKnown && options.versions.includes(version);
  return { status: isThere ? 200 : 404 };
}
