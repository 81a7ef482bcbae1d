import { posix } from "node:path";
import { namePattern } from "../../cluster/settings-schema.ts";
import { clusterFolder } from "../../recipes/recipe.ts";
import type { Texts } from "../../recipes/trace.ts";
import { folderBefore } from "../file-names.ts";
import type { Survey } from "../layout.ts";
import type { Proposal } from "../proposal.ts";
import { proposeSecrets } from "../propose-secrets.ts";

/** Proposes a cluster for each topf file. */
export function proposeTopf({ texts }: Survey): readonly Proposal[] {
  return findTopfFiles(texts).map((file) => proposeTopfFile(file, texts));
}

/** Finds topf files by their default name or, because they can have any name, by their keys. */
export function findTopfFiles(texts: Texts): readonly string[] {
  const keys = [/^clusterEndpoint:/m, /^kubernetesVersion:/m, /^nodes:/m, /\bhost:/, /\brole: ["']?control-plane/];
  const isTopf = ([file, text]: readonly [string, string]) =>
    /(^|\/)topf\.ya?ml$/.test(file) ||
    (/(?<!sample|example)\.ya?ml$/.test(file) && keys.every((key) => key.test(text)));
  return [...texts].filter(isTopf).map(([file]) => file);
}

/** Captures the name in `env "NAME"` or `ref+envsubst://${NAME}`. */
const environmentVariable = /(?:\benv "|ref\+envsubst:\/\/\$\{?)(\w+)/g;

/** Proposes a cluster for a topf file, with the secret stores that its files refer to. */
export function proposeTopfFile(file: string, texts: Texts): Proposal {
  const readSetting = (key: string) =>
    new RegExp(`^${key}: *["']?([^\\s"']+)`, "m").exec(texts.get(file) ?? "")?.[1] ?? "";
  const resolvePath = (...parts: string[]) => posix.join(posix.dirname(file), ...parts);

  const folders = ["all/", "control-plane/", "worker/", "class/", "node/"].map((name) =>
    resolvePath(readSetting("patchesDir"), name),
  );
  const sources = [file, resolvePath(readSetting("secretsPath") || "secrets.yaml"), ...folders];
  const text = [...texts]
    .flatMap(([path, content]) => (sources.some((source) => path.startsWith(source)) ? content : []))
    .join("\n");

  return {
    name: namePattern.exec(readSetting("clusterName"))?.[0] ?? clusterFolder(file) ?? "main",
    folder: folderBefore(file),
    remarks: [
      `Nodes, versions and patches come from ${file}.`,
      ...(/ENC\[|ref\+sops:/.test(text) ? ["To compare with live nodes, set SOPS_AGE_KEY or SOPS_AGE_KEY_FILE."] : []),
    ],
    config: { topf: file },
    nodes: [],
    // A variable may be a secret, so treat it as a secret until the user moves it to config.variables.
    secrets: proposeSecrets(text.replace(environmentVariable, " env://$1 ")),
  };
}
