/** Detects the file for 1Password's `op run --env-file FILE`. It holds only references, so it can be committed. */

import { posix } from "node:path";
import { opInject } from "../../shared/op-inject.ts";
import { parseEnvFile } from "../config/parse-env-file.ts";
import { folderBefore } from "../layouts/file-names.ts";
import type { Proposal } from "../layouts/proposal.ts";
import { defaultPaths } from "../layouts/talhelper/talenv.ts";
import type { Texts } from "../recipes/trace.ts";

interface OpFile {
  readonly path: string;
  /** The cluster's missing variables that the file sets. */
  readonly names: readonly string[];
}

/** Adds a file of `op://` references to a proposal's `envFiles`, if such a file sets variables that have no value. */
export function withOpFile(proposal: Proposal, texts: Texts): Proposal {
  const file = findOpFile(proposal, texts);
  if (file === undefined) return proposal;

  const { config, secrets, offline } = proposal;
  const isNotInFile = (name: string) => !file.names.includes(name);
  const remainingVariables = (source: Proposal["config"]) =>
    Object.fromEntries(variablesOf(source).filter(([name]) => isNotInFile(name)));
  const environment = secrets?.environment?.filter(isNotInFile);
  return {
    ...proposal,
    config: { ...config, variables: remainingVariables(config), envFiles: [file.path, ...listEnvFiles(config, texts)] },
    secrets: {
      ...secrets,
      environment: environment?.length ? environment : undefined,
      commands: { ...secrets?.commands, op: opInject },
    },
    offline: offline && { ...offline, config: { ...offline.config, variables: remainingVariables(offline.config) } },
  };
}

/**
 * Finds the file that a Talos recipe passes to `op`, or else a file in or above the cluster's folder.
 * Returns undefined if the choice is ambiguous.
 */
function findOpFile(proposal: Proposal, texts: Texts): OpFile | undefined {
  const unsetNames = listUnsetVariables(proposal);
  if (unsetNames.length === 0) return undefined;

  const files = [...texts].flatMap(([path, text]) => readOpFile(path, text, unsetNames) ?? []);
  const recipes = [...texts.values()].filter(
    (text) => /\bop (run|inject)\b/.test(text) && /talosctl|talhelper|topf/.test(text),
  );
  const words = new Set(recipes.flatMap((text) => text.split(/[^\w.-]+/)));
  const usedByRecipes = files.filter(({ path }) => words.has(posix.basename(path)));
  if (usedByRecipes.length === 1) return usedByRecipes[0];

  const near = (usedByRecipes.length > 0 ? usedByRecipes : files).filter(({ path }) =>
    proposal.folder.startsWith(folderBefore(path)),
  );
  return near.length === 1 ? near[0] : undefined;
}

function listUnsetVariables({ config, secrets }: Proposal): readonly string[] {
  // A value that isn't a string is the YAML node of a TODO.
  const unknown = variablesOf(config).flatMap(([name, value]) => (typeof value === "string" ? [] : name));
  return [...(secrets?.environment ?? []), ...unknown];
}

/** Reads an env file, if all its lines are valid and it sets one of `unsetNames` to an `op://` reference. */
function readOpFile(path: string, text: string, unsetNames: readonly string[]): OpFile | undefined {
  const opAssignment = /^(export )?\w+ ?= ?\W{0,4}op:\/\//m; // such as `TOKEN="op://vault/item/field"`
  if (!opAssignment.test(text) || /sample|example/.test(path)) return undefined;

  const lines = parseEnvFile(text);
  const used = lines.filter(({ name = "" }) => unsetNames.includes(name));
  if (lines.some(({ name }) => name === undefined) || !used.some(({ isReference }) => isReference)) return undefined;

  return { path, names: used.flatMap(({ name }) => name ?? []) };
}

function variablesOf({ variables }: Proposal["config"]): readonly [name: string, value: unknown][] {
  return Object.entries(variables ?? {});
}

/** Lists the env files already in use. This includes talhelper's default files, because `envFiles` replaces them. */
function listEnvFiles({ envFiles, talhelper }: Proposal["config"], texts: Texts): readonly string[] {
  if (Array.isArray(envFiles)) return envFiles;
  return typeof talhelper === "string" ? defaultPaths(talhelper, "talenv").filter((path) => texts.has(path)) : [];
}
