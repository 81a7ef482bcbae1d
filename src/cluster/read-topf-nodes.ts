import { isNode, LineCounter, parseDocument } from "yaml";
import * as z from "zod/mini";
import { UserError } from "../shared/errors.ts";
import type { NodeEntry } from "./cluster.ts";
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
    nodes: z
      .array(nodeSchema, listRule)
      .check(z.minLength(1, listRule), z.maxLength(1000, "must list at most 1000 nodes")),
  },
  "must be a map",
);

/** Reads the nodes in a topf.yaml. If the file is missing or invalid, it returns the error instead of throwing it. */
export async function readTopfNodes(
  file: string,
  files: RepositoryFiles,
  options: { readonly signal?: AbortSignal },
): Promise<readonly NodeEntry[] | UserError> {
  const text = await files.read(file, options);
  const lineCounter = new LineCounter();
  const invalid = (reason: string, offset = 0) =>
    new UserError(`Cannot read the nodes in ${file}: ${reason}`, {
      code: "config_invalid",
      hint: "Fix the file. See docs/guides/topf.md.",
      location: { file, line: lineCounter.linePos(offset).line },
    });

  if (text === undefined)
    return new UserError(`Cannot find ${file}`, { code: "file_missing", hint: "Check config.topf in the settings." });

  // SOPS turns a comment in a list into an item.
  const source = text.replace(/^ *- ENC\[.*,type:comment\]$/gm, "");
  const document = parseDocument(source, { lineCounter, merge: true, uniqueKeys: false, logLevel: "silent" });
  if (document.errors[0]) return invalid("it isn't valid YAML", document.errors[0].pos[0]);

  const offsetOf = (path: readonly PropertyKey[]) =>
    [path, path.slice(0, -1)].map((steps) => document.getIn(steps, true)).find(isNode)?.range?.[0];

  let data: unknown;
  try {
    data = document.toJS({ maxAliasCount: 1000 });
  } catch {
    return invalid("an alias can't be resolved");
  }

  const result = z.safeParse(schema, data);
  const [issue] = result.error?.issues ?? [];
  if (issue) return invalid(`${issue.path.join(".") || "it"} ${issue.message}`, offsetOf(issue.path));

  const nodes = result.data?.nodes.map(toEntry) ?? [];
  const duplicate = nodes.findIndex(({ name }, index) => nodes.findIndex((other) => other.name === name) < index);
  return duplicate < 0 ? nodes : invalid("two nodes have the same host", offsetOf(["nodes", duplicate]));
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
