import { posix } from "node:path";
import { namePattern } from "../../cluster/settings-schema.ts";
import { parseEnvFile } from "../../config/parse-env-file.ts";
import { clusterFolder } from "../../recipes/recipe.ts";
import type { Texts } from "../../recipes/trace.ts";
import { folderBefore } from "../file-names.ts";
import type { Survey } from "../layout.ts";
import type { Proposal } from "../proposal.ts";
import { proposeSecrets } from "../propose-secrets.ts";
import { findTalconfigs } from "./find-talconfigs.ts";
import { defaultPaths } from "./talenv.ts";

/** Proposes a cluster for each talconfig. */
export function proposeTalhelper({ texts }: Survey): readonly Proposal[] {
  return findTalconfigs(texts).map((file) => proposeTalconfig(file, texts));
}

/** Proposes a cluster for a talconfig, with its env files, its bundle and the secret stores that they refer to. */
function proposeTalconfig(file: string, texts: Texts): Proposal {
  const talconfig = texts.get(file) ?? "";
  const folder = posix.dirname(file);
  const readWithoutComments = (paths: readonly string[]) =>
    paths
      .map((path) => texts.get(path) ?? "")
      .join("\n")
      .replace(/(^|\s)#.*/g, "");
  const defaultFiles = (name: "talenv" | "talsecret") => defaultPaths(file, name).filter((path) => texts.has(path));

  const patches = talconfig.match(/(?<=@)[\w./-]+/g)?.map((path) => posix.join(folder, path)) ?? [];
  const otherBundle = defaultFiles("talsecret").length === 0 ? findOtherBundle(folder, texts) : undefined;
  const bundles = otherBundle ? [otherBundle] : defaultFiles("talsecret");
  const inputText = readWithoutComments([file, ...patches, ...bundles]);

  const unsetByDefault = unsetIn(inputText, readWithoutComments(defaultFiles("talenv")));
  const otherEnvFile = findOtherEnvFile(folder, unsetByDefault, texts);
  const envFiles = [...defaultFiles("talenv"), ...(otherEnvFile ? [otherEnvFile] : [])];
  const envText = readWithoutComments(envFiles);

  // An unset variable may be a secret, so treat it as a secret until the user moves it to config.variables.
  const fromShell = unsetIn(inputText, envText).map((name) => `env://${name}`);
  const text = [inputText, envText, ...fromShell].join("\n");

  const clusterName = /^clusterName: *(?:&\S+ +)?["']?([^\s"']+)/m.exec(talconfig)?.[1] ?? "";
  return {
    name: namePattern.exec(clusterName)?.[0] ?? clusterFolder(file) ?? "main",
    folder: folderBefore(file),
    remarks: [
      `Nodes, versions and patches come from ${file}.`,
      ...(text.includes("ENC[") ? ["To compare with live nodes, set SOPS_AGE_KEY or SOPS_AGE_KEY_FILE."] : []),
    ],
    config: { talhelper: file, envFiles: otherEnvFile ? envFiles : undefined, secretsBundle: otherBundle },
    nodes: [],
    secrets: proposeSecrets(text),
  };
}

/** Captures the name in `$NAME`, `${NAME}` or `env "NAME"`. An escaped `$$` is matched only to skip it. */
const variableUse = /\$\$|\$([A-Z_]\w*)|\$\{([A-Za-z_]\w*)\}|\benv "(\w+)"/g;

/** Lists the variables that a text uses and the env text doesn't set. */
function unsetIn(text: string, env: string): readonly string[] {
  const definedNames = new Set(parseEnvFile(env).map(({ name }) => name));
  return [...text.matchAll(variableUse)]
    .flatMap(([, bare, braced, called]) => bare ?? braced ?? called ?? [])
    .filter((name) => !definedNames.has(name));
}

/** Finds the file for `--secret-file`, such as generated/talsecret.yaml. Returns undefined if several files match. */
function findOtherBundle(folder: string, texts: Texts): string | undefined {
  const isBelow = (path: string) => !posix.relative(folder, path).startsWith("../");
  const found = [...texts].filter(
    ([path, text]) => /\.ya?ml$/.test(path) && isBelow(path) && /^trustdinfo:/m.test(text),
  );
  return found.length === 1 ? found[0]?.[0] : undefined;
}

/** Finds the file for `--env-file`, such as ../clusterenv.yaml, by the variables that it sets. */
function findOtherEnvFile(folder: string, unset: readonly string[], texts: Texts): string | undefined {
  const found = [...texts].filter(([path, text]) => {
    const isNear = [folder, posix.dirname(folder)].includes(posix.dirname(path));
    if (!isNear || !/env[^/]*\.ya?ml$/.test(path) || /sample|example/.test(path)) return false;

    const body = text.replace(/^sops:.*/ms, "");
    const names = parseEnvFile(body).map(({ name }) => name);
    const isFlat = !names.includes(undefined) && !/^ +[^\s#]/m.test(body);
    return isFlat && unset.some((name) => names.includes(name));
  });
  return found.length === 1 ? found[0]?.[0] : undefined;
}
