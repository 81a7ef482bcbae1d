import * as z from "zod/mini";
import type { ConfigSources, NodeEntry } from "../../cluster/cluster.ts";
import type { RepositoryFiles } from "../../cluster/repository-files.ts";
import { namePattern, usableName } from "../../cluster/settings-schema.ts";
import type { DiscoveredNodes } from "../layout.ts";
import { readNodeList } from "../read-node-list.ts";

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

/** Reads the nodes in a topf.yaml. */
export function readTopfNodes(
  { base: file }: ConfigSources,
  files: RepositoryFiles,
  options: { readonly signal?: AbortSignal },
): Promise<DiscoveredNodes> {
  return readNodeList({ layout: "topf", file, schema, toEntries: (node) => [toEntry(node)] }, files, options);
}

function toEntry({ host, role, ip }: z.infer<typeof nodeSchema>): NodeEntry {
  const isSecret = secret.test(ip ?? "");
  return {
    name: usableName(host),
    fileName: host,
    role: role === "worker" ? "worker" : "controlplane",
    address: ip && !isSecret ? ip : host,
    variables: {},
  };
}
