/** `op run --env-file FILE` gives a program its secrets as variables. The file has only references, so Git can have it. */

import { posix } from "node:path";
import { parseEnvFile } from "../config/parse-env-file.ts";
import { folderBefore } from "../layouts/file-names.ts";
import type { Proposal } from "../layouts/proposal.ts";
import { opInject } from "../layouts/propose-secrets.ts";
import { defaultPaths } from "../layouts/talhelper/talenv.ts";
import type { Texts } from "../recipes/trace.ts";

interface OpFile {
  readonly path: string;
  /** The variables that it sets, of those that the cluster lacks. */
  readonly names: readonly string[];
}

/** Takes the variables that a proposed cluster has no value for from a file of `op://` references, if there is one. */
export function withOpFile(proposal: Proposal, texts: Texts): Proposal {
  const file = findOpFile(proposal, texts);
  if (file === undefined) return proposal;

  const { config, secrets, offline } = proposal;
  const isLeft = (name: string) => !file.names.includes(name);
  const leftOf = (source: Proposal["config"]) =>
    Object.fromEntries(variablesOf(source).filter(([name]) => isLeft(name)));
  const environment = secrets?.environment?.filter(isLeft);
  return {
    ...proposal,
    config: { ...config, variables: leftOf(config), envFiles: [file.path, ...listEnvFiles(config, texts)] },
    secrets: {
      ...secrets,
      environment: environment?.length ? environment : undefined,
      commands: { ...secrets?.commands, op: opInject },
    },
    offline: offline && { ...offline, config: { ...offline.config, variables: leftOf(offline.config) } },
  };
}

/** Takes the file that a Talos recipe passes to `op`, or else one in or above the cluster's folder. Of several, it takes none. */
function findOpFile(proposal: Proposal, texts: Texts): OpFile | undefined {
  const lacking = listLacking(proposal);
  if (lacking.length === 0) return undefined;

  const files = [...texts].flatMap(([path, text]) => readOpFile(path, text, lacking) ?? []);
  const recipes = [...texts.values()].filter(
    (text) => /\bop (run|inject)\b/.test(text) && /talosctl|talhelper|topf/.test(text),
  );
  const words = new Set(recipes.flatMap((text) => text.split(/[^\w.-]+/)));
  const named = files.filter(({ path }) => words.has(posix.basename(path)));
  if (named.length === 1) return named[0];

  const near = (named.length > 0 ? named : files).filter(({ path }) => proposal.folder.startsWith(folderBefore(path)));
  return near.length === 1 ? near[0] : undefined;
}

function listLacking({ config, secrets }: Proposal): readonly string[] {
  const unknown = variablesOf(config).flatMap(([name, value]) => (typeof value === "string" ? [] : name));
  return [...(secrets?.environment ?? []), ...unknown];
}

function readOpFile(path: string, text: string, lacking: readonly string[]): OpFile | undefined {
  const isDotenv = /^(export )?\w+ ?= ?\W{0,4}op:\/\//m.test(text);
  const lines = isDotenv && !/sample|example/.test(path) ? parseEnvFile(text) : [];
  const used = lines.filter(({ name = "" }) => lacking.includes(name));
  if (lines.some(({ name }) => name === undefined) || !used.some(({ isReference }) => isReference)) return undefined;

  return { path, names: used.flatMap(({ name }) => name ?? []) };
}

function variablesOf({ variables }: Proposal["config"]): readonly [name: string, value: unknown][] {
  return Object.entries(variables ?? {});
}

/** The setting replaces talhelper's default files, so it has to name them too. */
function listEnvFiles({ envFiles, talhelper }: Proposal["config"], texts: Texts): readonly string[] {
  if (Array.isArray(envFiles)) return envFiles;
  return typeof talhelper === "string" ? defaultPaths(talhelper, "talenv").filter((path) => texts.has(path)) : [];
}
