import { parseDocument } from "yaml";
import * as z from "zod/mini";
import { UserError } from "../../../shared/errors.ts";
import { nearestName } from "../../../shared/nearest-name.ts";
import { fixKeyLabel } from "../../../shared/network/fix-key-label.ts";
import { parseProxy } from "../../../shared/proxy/parse-proxy.ts";

export interface TalosContext {
  readonly name: string;
  /** At least one endpoint, as written in the file: a host, `host:port` or a URL. */
  readonly endpoints: readonly string[];
  /** The CA certificates as PEM (default: the system's CAs). */
  readonly authorities?: string;
  /** PEM of the client certificate and its private key. */
  readonly certificate: string;
  readonly key: string;
  /** Selects the cluster at a proxy that serves several. */
  readonly cluster?: string;
  /** A proxy's URL, which may contain a password, or `direct`. */
  readonly proxyUrl?: string;
}

const optionalText = z.nullish(z.string());
const optionalTexts = z.nullish(z.array(z.string()));

const contextSchema = z.object({
  endpoints: optionalTexts,
  /** The deprecated form of one endpoint. See Talos v1.13.9, pkg/machinery/client/config/config.go. */
  target: optionalText,
  ca: optionalText,
  crt: optionalText,
  key: optionalText,
  auth: z.nullish(z.object({ basic: z.optional(z.unknown()), siderov1: z.optional(z.unknown()) })),
  cluster: optionalText,
  "proxy-url": optionalText,
});

type ContextEntry = z.infer<typeof contextSchema>;

const talosconfigSchema = z.object({
  context: optionalText,
  contexts: z.nullish(z.record(z.string(), contextSchema)),
});

/**
 * Parses a talosconfig, and returns one context (default: the current one). `file` is only used in messages.
 *
 * @throws UserError `talosconfig_invalid`
 */
export function parseTalosconfig(
  text: string,
  { file, context: requested }: { readonly file: string; readonly context?: string },
): TalosContext {
  const { context: active, contexts } = parseFile(text, file);
  const [name, entry] = chooseContext(new Map(Object.entries(contexts ?? {})), requested ?? active ?? "", file);
  const where = `the context ${name} of ${file}`;
  refuseUnsupported(entry, where);

  const endpoints = [...(entry.endpoints ?? [])];
  if (entry.target) endpoints.push(entry.target);
  if (endpoints.length === 0) {
    throw invalid(`Cannot use ${where}: it has no endpoints`, `Add them: talosctl config endpoint <address> …`);
  }

  return {
    name,
    endpoints,
    authorities: entry.ca ? decodePem(entry.ca, `ca of ${where}`) : undefined,
    certificate: decodePem(entry.crt, `crt of ${where}`),
    key: fixKeyLabel(decodePem(entry.key, `key of ${where}`)),
    cluster: entry.cluster || undefined,
    proxyUrl: entry["proxy-url"] || undefined,
  };
}

function parseFile(text: string, file: string): z.infer<typeof talosconfigSchema> {
  const document = parseDocument(text, { prettyErrors: false, logLevel: "silent" });
  const problem = document.errors[0];
  if (problem !== undefined) {
    const line = text.slice(0, problem.pos[0]).split("\n").length;
    throw invalid(`Cannot read ${file}: it is not valid YAML at line ${line}`);
  }

  const result = talosconfigSchema.safeParse(document.toJS({ maxAliasCount: 10 }) ?? {});
  if (result.success) return result.data;

  const paths = result.error.issues.map((issue) => issue.path.join(".")).filter((path) => path !== "");
  if (paths.length > 0) throw invalid(`Cannot read ${file}: invalid value at ${paths.join(", ")}`);
  throw invalid(`Cannot read ${file}: it isn't a talosconfig`, "Use the file that `talosctl gen config` wrote.");
}

/** Looks up a context. An empty name means that none is selected, which is fine if the file has only one. */
function chooseContext(contexts: Map<string, ContextEntry>, name: string, file: string): [string, ContextEntry] {
  const names = [...contexts.keys()];
  const only = names.length === 1 ? names[0] : undefined;
  const chosen = name === "" ? (only ?? "") : name;
  const entry = contexts.get(chosen);
  if (entry !== undefined) return [chosen, entry];

  if (names.length === 0) throw invalid(`Cannot use ${file}: it has no contexts`);
  const list = `Contexts: ${names.join(", ")}.`;
  if (name === "") throw invalid(`Cannot use ${file}: it has no current context`, list);

  const nearest = nearestName(name, names);
  const hint = nearest === undefined ? list : `Did you mean ${nearest}? ${list}`;
  throw invalid(`Cannot use ${file}: it has no context named ${name}`, hint);
}

function refuseUnsupported(entry: ContextEntry, where: string): void {
  const withCertificate = "Use a talosconfig with a client certificate (ca, crt, key).";
  if (entry.auth?.siderov1)
    throw invalid(
      `Cannot use ${where}: it signs in through Omni (auth.siderov1)`,
      "Make changes in Omni. It manages the nodes' configs and versions, and would undo changes made by talos-chatops. Offline diffs work without a talosconfig.",
    );
  if (entry.auth?.basic)
    throw invalid(`Cannot use ${where}: it signs in with a password (auth.basic)`, withCertificate);

  const proxy = entry["proxy-url"];
  if (proxy && proxy !== "direct" && !(proxy.includes("://") && parseProxy(proxy))) {
    throw invalid(`Cannot use ${where}: its proxy-url isn't valid`, "Use an http, https or socks5 URL, or `direct`.");
  }
}

function decodePem(base64: string | null | undefined, what: string): string {
  if (!base64) throw invalid(`Cannot use the ${what}: it is missing`);

  const compact = base64.replaceAll(/\s/g, "");
  const isBase64 = /^[A-Za-z0-9+/]+={0,2}$/.test(compact) && compact.length % 4 === 0;
  if (!isBase64) throw invalid(`Cannot use the ${what}: it is not base64`);

  const pem = Buffer.from(compact, "base64").toString("latin1");
  if (!pem.includes("-----BEGIN ")) throw invalid(`Cannot use the ${what}: the decoded value is not PEM`);
  return pem;
}

const invalid = (message: string, hint?: string): UserError =>
  new UserError(message, { code: "talosconfig_invalid", hint });
