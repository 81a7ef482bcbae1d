/** Authenticates clients by certificate. Members of `system:masters` can do everything. */
import type { TLSSocket } from "node:tls";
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

/** Tests can also grant read access to a user by name. @throws StatusError 403 */
export function authorize(user: User, readers: ReadonlySet<string>, request: ResourceRequest): void {
  if (user.groups.includes("system:masters")) return;
  const { verb, kind, subresource, namespace, name } = request;
  if (readers.has(user.name) && ["get", "list"].includes(verb)) return;
  const resource = subresource === "" ? kind.plural : `${kind.plural}/${subresource}`;
  const scope = namespace === "" ? "at the cluster scope" : `in the namespace "${namespace}"`;
  const problem = `User "${user.name}" cannot ${verb} resource "${resource}" in API group "${kind.group}" ${scope}`;
  throw forbidden({ ...kind, plural: resource }, name, problem);
}
