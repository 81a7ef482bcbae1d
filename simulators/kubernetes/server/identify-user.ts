/** Authenticates clients by certificate. Members of `system:masters` can do everything. */
import type { TLSSocket } from "node:tls";
import { nodeKind } from "../objects/built-in-kinds.ts";
import { forbidden } from "../objects/status-error.ts";
import type { ResourceRequest } from "./parse-request.ts";

export interface User {
  readonly name: string;
  readonly groups: readonly string[];
}

/** Undefined without a certificate from the cluster's CA. Talos sets `--anonymous-auth=false`, so that is a 401, not a 403. */
export function identifyUser(socket: TLSSocket): User | undefined {
  if (!socket.authorized) return undefined;
  const { subject } = socket.getPeerCertificate();
  if (subject === undefined) return undefined;
  const name = [subject.CN].flat()[0] ?? "";
  return { name, groups: [subject.O ?? []].flat() };
}

/** Returns the user that a request's headers name, or else the client itself. @throws StatusError 403 */
export function impersonate(client: User, headers: NodeJS.Dict<string[]>): User {
  const [name] = headers["impersonate-user"] ?? [];
  if (name === undefined) return client;
  if (client.groups.includes("system:masters")) return { name, groups: headers["impersonate-group"] ?? [] };

  const problem = `User "${client.name}" cannot impersonate resource "users" in API group "" at the cluster scope`;
  throw forbidden({ ...nodeKind, plural: "users" }, name, problem);
}

interface Rules {
  /** Tests can grant read access to a user by name. */
  readonly readers: ReadonlySet<string>;
  readonly authorizers: () => readonly string[];
}

/** @throws StatusError 403 */
export function authorize(user: User, { readers, authorizers }: Rules, request: ResourceRequest): void {
  if (user.groups.includes("system:masters")) return;
  const { verb, kind, subresource, namespace, name } = request;
  const mayRead = readers.has(user.name) || authorizers().some((type) => letsRead(type, user, request));
  if (mayRead && ["get", "list"].includes(verb)) return;
  const resource = subresource === "" ? kind.plural : `${kind.plural}/${subresource}`;
  const scope = namespace === "" ? "at the cluster scope" : `in the namespace "${namespace}"`;
  const problem = `User "${user.name}" cannot ${verb} resource "${resource}" in API group "${kind.group}" ${scope}`;
  throw forbidden({ ...kind, plural: resource }, name, problem);
}

/** The Node authorizer lets a kubelet read its own Node. The default roles let the control plane read. */
function letsRead(authorizer: string, { name, groups }: User, request: ResourceRequest): boolean {
  if (authorizer === "RBAC") return ["system:kube-controller-manager", "system:kube-scheduler"].includes(name);

  const isOwnNode = request.kind.plural === nodeKind.plural && name === `system:node:${request.name}`;
  return authorizer === "Node" && groups.includes("system:nodes") && isOwnNode;
}
