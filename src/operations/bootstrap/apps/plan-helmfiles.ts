/** What the stages `crds` and `apps` share. All input is read here, so helmfile runs exactly what was approved. */

import type { Cluster } from "../../../desired/cluster/cluster.ts";
import { durationSeconds } from "../../../desired/cluster/operation-settings.ts";
import { sha256 } from "../../../diff/digest-plan.ts";
import type { GateFinding } from "../../../health/gate.ts";
import { atLeast } from "../../../talos/images/talos-version.ts";
import type { ConfigNode } from "../../../talos/tree/config-node.ts";
import { toPlain } from "../../../talos/tree/to-plain.ts";
import type { HelmfileCall } from "../../ports/helmfile.ts";
import type { StageContext, StageSource } from "../stage.ts";
import { collectInputs } from "./collect-inputs.ts";
import { findAppsLayout } from "./find-layout.ts";
import { findVariables } from "./find-variables.ts";
import { underLock } from "./live-objects.ts";
import { type Release, readReleases } from "./read-releases.ts";
import { resolveDocuments } from "./resolve-documents.ts";

export interface HelmfilePlan {
  readonly directory: string;
  readonly helmfiles: readonly string[];
  readonly releases: readonly Release[];
  readonly digestText: string;
  readonly findings: readonly GateFinding[];
  callFor(file: string, context: StageContext): Promise<HelmfileCall>;
}

/** Reads a stage's releases, files and variables, and checks the installed helm and helmfile. */
export async function planHelmfiles(stage: "crds" | "apps", source: StageSource): Promise<HelmfilePlan> {
  const { files } = source.context;
  const { include = [], variables: unresolved = {} } = source.cluster.bootstrap ?? {};
  const { directory, appsDirectory, [stage]: paths } = await findAppsLayout(source.cluster, files);

  const releases = await readReleases(paths, files);
  const helmfiles = [...new Set(releases.map(({ file }) => file))];
  const inputs = await collectInputs(releases, { files, appsDirectory, include });
  const variables = await resolveVariables(unresolved, source);

  // Other inputs, such as an app's manifests, can hold templates for other programs.
  const isTemplate = (path: string) =>
    path.startsWith(`${directory}/`) || path.endsWith(".gotmpl") || paths.includes(path);
  const used = findVariables([...inputs].filter(([path]) => isTemplate(path)));
  const unset = [...used].filter(([name]) => !Object.hasOwn(unresolved, name));

  return {
    directory,
    helmfiles,
    releases,
    digestText: sha256(JSON.stringify([helmfiles, [...inputs], unresolved])),
    findings: releases.length === 0 ? [] : [...(await gatePrograms(source)), ...unset.map(unsetVariable)],
    async callFor(file, context) {
      const { text } = await underLock(() => context.ports.kubernetesControl.kubeconfig(context), context);
      return { file, inputs, variables, kubeconfig: text, onLine: context.detail, signal: context.signal };
    },
  };
}

/** Returns `bootstrap.timeout` in seconds, if it is set. */
export const timeoutOf = ({ bootstrap }: Cluster) => durationSeconds(bootstrap?.timeout ?? "");

async function resolveVariables(variables: HelmfileCall["variables"], source: StageSource) {
  const toScalar = (text: string): ConfigNode => ({ kind: "scalar", value: text, text, quoted: true });
  const entries = new Map(Object.entries(variables).map(([name, text]) => [name, toScalar(text)]));
  const [resolved] = await resolveDocuments([{ kind: "map", entries }], source);
  return Object.fromEntries([...(resolved?.entries ?? [])].map(([name, value]) => [name, String(toPlain(value))]));
}

function unsetVariable([name, file]: readonly [string, string]): GateFinding {
  const message = `${file} uses the variable ${name}, which isn't passed to helmfile`;
  const hint = `Add ${name} to bootstrap.variables in the settings. If it may be empty, set it to "".`;
  return { code: "bootstrap_variable_unset", severity: "warning", message, evidence: [], hint };
}

const installPages = {
  helm: "https://helm.sh/docs/intro/install/",
  helmfile: "https://github.com/helmfile/helmfile/releases",
};

/** Checks the versions of helm and helmfile. `--hide-notes` needs Helm 3.16. Helm 4 needs helmfile 1.2. */
async function gatePrograms({ helmVersions, context }: StageSource): Promise<readonly GateFinding[]> {
  const [helm, helmfile] = await Promise.all([helmVersions("helm", context), helmVersions("helmfile", context)]);
  return [
    ...gateProgram("helm", helm, "3.16"),
    ...gateProgram("helmfile", helmfile, helm?.startsWith("3.") ? "1.0" : "1.2"),
  ];
}

function gateProgram(
  program: "helm" | "helmfile",
  version: string | undefined,
  oldest: string,
): readonly GateFinding[] {
  if (version !== undefined && atLeast(version, oldest)) return [];

  const message =
    version === undefined ? `${program} isn't on the PATH, or doesn't start` : `${program} ${version} is too old`;
  const hint = `Install ${program} ${oldest} or later: \`brew install ${program}\`, or from ${installPages[program]}`;
  return [{ code: "helm_unusable", severity: "error", message, evidence: [], hint }];
}
