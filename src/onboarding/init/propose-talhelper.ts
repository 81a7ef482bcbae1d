import { posix } from "node:path";
import { namePattern } from "../../cluster/settings-schema.ts";
import { parseTalenv } from "../../cluster/talenv.ts";
import { clusterFolder } from "../../recipes/recipe.ts";
import type { Texts } from "../../recipes/trace.ts";
import type { Layout } from "./find-layouts.ts";
import type { Proposal } from "./proposal.ts";
import { proposeSecrets } from "./propose-secrets.ts";

export const talconfigName = /(^|\/)talconfig\.ya?ml$/;

/** Finds talhelper's cluster files. They can have any name, so their keys identify them too. */
export function findTalconfigs(texts: Texts): readonly string[] {
  const keys = [/^clusterName:/m, /^endpoint:/m, /^nodes:/m, /\bhostname:/, /\bcontrolPlane:/];
  const isTalconfig = ([file, text]: readonly [string, string]) =>
    talconfigName.test(file) ||
    (/\.ya?ml$/.test(file) && !/sample|example|template/i.test(file) && keys.every((key) => key.test(text)));
  return [...texts].filter(isTalconfig).map(([file]) => file);
}

/** Checks whether a layout's node files are only the patches or the output of a talconfig. */
export function belongsToTalconfig({ nodes, recipe }: Layout, talconfig: string, texts: Texts): boolean {
  return nodes.some(({ file }) => {
    const path = posix.relative(posix.dirname(talconfig), file);
    const isOnlyNear = !recipe && !path.startsWith("../") && !path.endsWith(".j2");
    return isOnlyNear || texts.get(talconfig)?.includes(path);
  });
}

/** Proposes a cluster for a talconfig, with the secret stores that its files refer to. */
export function proposeTalhelper(file: string, texts: Texts): Proposal {
  const talconfig = texts.get(file) ?? "";
  const near = (path: string) => posix.join(posix.dirname(file), path);
  const textsOf = (pattern: RegExp) =>
    [...texts].flatMap(([path, text]) => (path === near(posix.basename(path)) && pattern.test(path) ? text : []));

  const envFiles = textsOf(/(^|\/)talenv(\.sops)?\.ya?ml$/);
  const patches = talconfig.match(/(?<=@)[\w./-]+/g)?.map((path) => texts.get(near(path)) ?? "") ?? [];
  const text = [talconfig, ...envFiles, ...textsOf(/(^|\/)talsecret(\.sops)?\.ya?ml$/), ...patches]
    .join("\n")
    .replace(/(^|\s)#.*/g, "");

  // A variable may be a secret, so it counts as one until you move it to config.variables.
  const known = new Set(envFiles.flatMap(parseTalenv).map(({ name }) => name));
  const fromShell = [...text.matchAll(/\$\$|\$([A-Z_]\w*)|\$\{([A-Za-z_]\w*)\}|\benv "(\w+)"/g)]
    .map(([, bare, braced, called]) => bare ?? braced ?? called)
    .flatMap((name) => (name === undefined || known.has(name) ? [] : `env://${name}`));

  const clusterName = /^clusterName: *(?:&\S+ +)?["']?([^\s"']+)/m.exec(talconfig)?.[1] ?? "";
  return {
    name: namePattern.exec(clusterName)?.[0] ?? clusterFolder(file) ?? "main",
    remarks: [
      `Nodes, versions and patches come from ${file}.`,
      ...(text.includes("ENC[") ? ["To compare with live nodes, set SOPS_AGE_KEY or SOPS_AGE_KEY_FILE."] : []),
    ],
    config: { talhelper: file },
    nodes: [],
    secrets: proposeSecrets([text, ...fromShell].join("\n")),
  };
}
