import * as z from "zod/mini";
import type { ConfigSources, NodeEntry } from "../../cluster/cluster.ts";
import type { RepositoryFiles } from "../../cluster/repository-files.ts";
import { addressPattern, namePattern, usableName } from "../../cluster/settings-schema.ts";
import { parseEnvFile } from "../../config/parse-env-file.ts";
import type { DiscoveredNodes } from "../layout.ts";
import { readNodeList } from "../read-node-list.ts";
import { findBeside } from "./talenv.ts";

/**
 * Reads the nodes in a talconfig.
 *
 * Nothing is decrypted. A node with a secret address is contacted by its name.
 */
export async function readTalhelperNodes(
  config: ConfigSources,
  files: RepositoryFiles,
  options: { readonly signal?: AbortSignal },
): Promise<DiscoveredNodes> {
  const file = config.base;
  const schema = talconfigSchema(await readPlainVariables(file, config, files));
  return readNodeList({ layout: "talhelper", file, schema, toEntries }, files, options);
}

const isEncrypted = (text: string) => text.startsWith("ENC[");
/** Checks whether a text is encrypted, or still has a variable or a secret reference. */
const isUnresolved = (text: string) => isEncrypted(text) || /\$|:\/\//.test(text);

/** Reads the variables of the settings, except templates, and then of the env files. An encrypted value is null. */
async function readPlainVariables(file: string, config: ConfigSources, files: RepositoryFiles) {
  const variables = new Map(Object.entries(config.variables).filter(([, text]) => !text?.includes("{")));
  for (const path of config.envFiles ?? (await findBeside(file, "talenv", files))) {
    const source = (await files.read(path)) ?? "";
    for (const { name, text } of parseEnvFile(source.replace(/^sops:.*/ms, "")))
      if (name !== undefined) variables.set(name, isEncrypted(text) ? null : text);
  }
  return variables;
}

/** Matches `$NAME`, `${NAME}` and `${NAME:-fallback}`. */
const variableUse = /\$(\w+)|\$\{(\w+)(?::?[-=]([^${}]*))?\}/g;

/** Builds a schema that substitutes variables and validates the nodes. A null variable is set to an unknown value. */
function talconfigSchema(variables: ReadonlyMap<string, string | null>) {
  const substitute = (value: unknown) =>
    String(value ?? "").replace(variableUse, (whole, bare, braced, fallback) => {
      const text = variables.get(bare ?? braced);
      if (text === null) return whole;
      return text || (fallback ?? whole);
    });
  const substitutedText = (rule: string, isValid: (value: string) => boolean) =>
    z.pipe(z.pipe(z.optional(z.unknown()), z.transform(substitute)), z.string().check(z.refine(isValid, rule)));

  const isAddress = (address: string) => isUnresolved(address) || addressPattern.test(address);
  const node = z.object(
    {
      hostname: substitutedText("must be a host name", (name) => isUnresolved(name) || namePattern.test(name)),
      ipAddress: substitutedText("must be an IP address or a host name", (list) => addressesOf(list).every(isAddress)),
      controlPlane: substitutedText("must be true or false", (flag) => isTrue(flag) || isFalse(flag)),
    },
    "must have a hostname and an ipAddress",
  );

  const listRule = "must list the nodes";
  return z.object({ nodes: z.array(node, listRule).check(z.minLength(1, listRule)) }, "must be a map");
}

/**
 * Recognizes a true flag, even if it is encrypted. SOPS doesn't hide lengths: in base64, the four bytes of `true` take
 * six characters, and the five bytes of `false` take seven.
 */
const isTrue = (flag: string) => /^(true|y|yes|on|ENC\[AES256_GCM,data:[\w+/]{6}==,.*)$/i.test(flag);
const isFalse = (flag: string) => /^(false|no?|off|ENC\[AES256_GCM,data:[\w+/]{7}=,.*|)$/i.test(flag);

function addressesOf(list: string): readonly string[] {
  if (list === "") return [];
  return isEncrypted(list) ? [list] : list.split(",").map((address) => address.trim());
}

type Declaration = Readonly<Record<"hostname" | "ipAddress" | "controlPlane", string>>;

/** Converts a talconfig entry to nodes. An entry with several addresses gives one node per address. */
function toEntries({ hostname, ipAddress, controlPlane }: Declaration, position: number): readonly NodeEntry[] {
  const host = hostOf(hostname) ?? `node-${position + 1}`;
  const role = isTrue(controlPlane) ? "controlplane" : "worker";
  const entry = (fileName: string, address = host): NodeEntry => ({
    name: usableName(fileName),
    fileName,
    role,
    address: isUnresolved(address) ? fileName : address,
    position,
    variables: {},
  });

  const addresses = addressesOf(ipAddress);
  if (addresses.length < 2) return [entry(host, addresses[0])];
  return addresses.map((address, index) => entry(toName(`${host}-${address}`) ?? `${host}-${index + 1}`, address));
}

/** Derives a node name from a hostname: `a.${DOMAIN}` gives `a`, and `${HOST}` gives `HOST`. Undefined if encrypted. */
function hostOf(hostname: string): string | undefined {
  if (isEncrypted(hostname)) return undefined;
  return isUnresolved(hostname) ? toName(hostname.replace(/\..*/s, "")) : hostname;
}

function toName(text: string): string | undefined {
  const words = text.match(/[\w.]+/g) ?? [];
  return namePattern.exec(words.join("-"))?.[0];
}
