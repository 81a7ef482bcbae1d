/** The stage `crds`: renders charts with `helmfile template`, and applies only their CRDs. */
import { parse } from "yaml";
import type { ManifestObject } from "../../../health/probes.ts";
import { UserError } from "../../../shared/errors.ts";
import { plural } from "../../../shared/plain-text.ts";
import { retryOutage, waitWhile } from "../../execution/poll.ts";
import type { Stage, StageSource } from "../stage.ts";
import { applyObjects, conditionOf, listLive, type ObjectReader } from "./live-objects.ts";
import { planHelmfiles, timeoutOf } from "./plan-helmfiles.ts";
import { readNotes, writeNotes } from "./stage-notes.ts";
import { objectSchema } from "./to-object.ts";

const kind = "CustomResourceDefinition";

/** Plans the stage `crds`. It is done when the CRDs from the same inputs are all established. */
export async function planCrds(source: StageSource): Promise<Stage> {
  const { directory, helmfiles, releases, digestText, findings, callFor } = await planHelmfiles("crds", source);
  return {
    summary: `apply the CRDs of ${plural(releases.length, "chart")} from ${helmfiles.join(", ")}`,
    digestText,
    findings,
    timeoutSeconds: timeoutOf(source.cluster) ?? 600,
    async whyDone(view) {
      if (releases.length === 0) return `no helmfile for CRDs in ${directory}`;

      const { crdsDigest, crds = "" } = await readNotes(source.cluster, view);
      if (crdsDigest !== digestText) return undefined;

      const names = crds.split("\n");
      if (await findProblem(names, view)) return undefined;
      return `${plural(names.length, "CRD")} already applied`;
    },
    async run(context) {
      const helmfile = await context.ports.openHelmfile();
      const crds: ManifestObject[] = [];
      for (const file of helmfiles) {
        const manifests = await retryOutage(async () => helmfile.template(await callFor(file, context)), context);
        crds.push(...parseCrds(manifests, file));
      }

      const applied = await applyObjects(crds, context);
      const names = crds.map(({ metadata }) => metadata.name);
      // The stage's own timeout ends this wait. The notes come last, so that an interrupted stage runs again.
      await waitWhile(() => findProblem(names, context), context, Infinity, context.detail);
      await writeNotes({ crdsDigest: digestText, crds: names.join("\n") }, context);
      return `${applied} of ${plural(crds.length, "CRD")} applied`;
    },
  };
}

function parseCrds(manifests: string, file: string): readonly ManifestObject[] {
  const documents = manifests.split(/^---(?=\s)/m).filter((text) => text.includes(kind));
  const crds = documents.flatMap((text) => parseDocument(text, file));
  if (crds.length > 0) return crds;
  throw new UserError(`Cannot apply CRDs: the charts of ${file} have none`, {
    code: "helmfile_failed",
    hint: "Check the values. Some charts need one such as crds.enabled.",
  });
}

function parseDocument(text: string, file: string): readonly ManifestObject[] {
  try {
    const document = parse(text, { merge: true, uniqueKeys: false, logLevel: "error" });
    const objects: readonly unknown[] = document?.items ?? [document];
    return objects.filter((object) => Object(object).kind === kind).map((object) => objectSchema.parse(object));
  } catch {
    // The parser's message quotes the text, which can contain secrets.
    throw new UserError(`Cannot apply CRDs: a chart of ${file} renders an invalid manifest`, {
      code: "helmfile_failed",
      hint: `Inspect the output of \`helmfile template -f ${file}\`.`,
    });
  }
}

async function findProblem(names: readonly string[], reader: ObjectReader): Promise<string | undefined> {
  for (const name of names) {
    const [live] = await listLive({ apiVersion: "apiextensions.k8s.io/v1", kind, name }, reader);
    const { status, message } = conditionOf(live, "Established") ?? {};
    if (status !== "True") return `${name} isn't established${message ? `: ${message}` : ""}`;
  }
  return undefined;
}
