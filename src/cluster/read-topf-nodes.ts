import * as z from "zod/mini";
import type { UserError } from "../shared/errors.ts";
import type { NodeEntry } from "./cluster.ts";
import { readNodeList } from "./read-node-list.ts";
import type { RepositoryFiles } from "./repository-files.ts";
import { namePattern, usableName } from "./settings-schema.ts";

const secret = /^ENC\[|ref\+\w+:\/\//;
const hostRule = "must be a host name in plain text";
const ipRule = "must be an IP address";

const nodeSchema = z.object(
  {
    host: z.string(hostRule).check(z.regex(namePattern, hostRule)),
    role: z.enum(["control-plane", "worker"], "must be control-plane or worker, in plain text"),
    ip: z.nullish(z.string(ipRule).check(z.refine((ip) => secret.test(ip) || /^[\da-f.:]*$/i.test(ip), ipRule))),
  },
  "must have a host and a role",
);

const listRule = "must list the nodes (a nodesProvider is never run)";
const schema = z.object(
  {
    nodes: z.array(nodeSchema, listRule).check(z.minLength(1, listRule)),
  },
  "must be a map",
);

/** Reads the nodes in a topf.yaml. If the file is missing or invalid, it returns the error instead of throwing it. */
export function readTopfNodes(
  file: string,
  files: RepositoryFiles,
  options: { readonly signal?: AbortSignal },
): Promise<readonly NodeEntry[] | UserError> {
  return readNodeList({ layout: "topf", file, schema, toEntries: (node) => [toEntry(node)] }, files, options);
}

function toEntry({ host, role, ip }: z.infer<typeof nodeSchema>): NodeEntry {
  return {
    name: usableName(host),
    fileName: host,
    role: role === "worker" ? "worker" : "controlplane",
    address: ip && !secret.test(ip) ? ip : host,
    variables: {},
  };
}
