/** The stages `namespaces` and `resources`. */

import { readRequired } from "../../../desired/sops/read-with-references.ts";
import { parseSopsFile, withReferences } from "../../../desired/sops/sops-file.ts";
import type { GateFinding } from "../../../health/gate.ts";
import type { ManifestObject } from "../../../health/probes.ts";
import { UserError } from "../../../shared/errors.ts";
import { plural } from "../../../shared/plain-text.ts";
import { type ConfigNode, childrenOf, nodeAt } from "../../../talos/tree/config-node.ts";
import { parseYaml } from "../../../talos/tree/parse-yaml.ts";
import { toPlain } from "../../../talos/tree/to-plain.ts";
import type { Stage, StageSource } from "../stage.ts";
import { buildKustomization } from "./build-kustomization.ts";
import { findAppsLayout } from "./find-layout.ts";
import { applyObjects, needsApply } from "./live-objects.ts";
import { readKustomization } from "./read-kustomization.ts";
import { readNamespaces } from "./read-namespaces.ts";
import { resolveDocuments } from "./resolve-documents.ts";
import { textAt, toObject, unwrapList } from "./to-object.ts";

/** Plans the stage `namespaces`, which applies the Namespace objects of the app folders. */
export async function planNamespaces({ cluster, context: { files } }: StageSource): Promise<Stage> {
  const { appsDirectory } = await findAppsLayout(cluster, files);
  const { namespaces, problems } = await readNamespaces(appsDirectory, files);

  const warning: GateFinding = {
    code: "namespace_incomplete",
    severity: "warning",
    message: "Some namespaces may be missing or incomplete until Flux applies them",
    evidence: problems,
    hint: "If a resource or a release needs one of them, add it to the bootstrap resources.",
  };
  return {
    ...applyStage(namespaces, "namespace", appsDirectory),
    digestText: JSON.stringify(namespaces),
    findings: problems.length === 0 ? [] : [warning],
  };
}

/**
 * Plans the stage `resources`: renders or builds its files, and resolves their secrets. The digest has no secret
 * values.
 */
export async function planResources(source: StageSource): Promise<Stage> {
  const { cluster, context } = source;
  const { directory, resources } = await findAppsLayout(cluster, context.files);
  const render = async (file: string) => {
    const kustomization = await readKustomization(file, context.files);
    if (kustomization) return buildKustomization(kustomization, source);

    if (/\.sops\.ya?ml$/.test(file))
      return withReferences(parseSopsFile(await readRequired(file, context.files), file)).flatMap(unwrapList);

    // Render strictly, because an undefined variable could otherwise become an empty password.
    const { text, origins } = await context.render(file, {
      environment: cluster.bootstrap?.variables ?? {},
      strict: true,
    });
    return parseYaml(text, { file, origins }).flatMap(unwrapList);
  };

  const rendered = await Promise.all(resources.map(render));
  // Only a kustomization renders as undefined, if no program is installed to build it.
  const unbuilt = resources.filter((_, index) => rendered[index] === undefined);
  if (unbuilt.length > 0) return withoutKustomize(unbuilt);

  const documents = rendered.flatMap((found) => found ?? []);
  // The digest is public, so it must be computed before the secrets are resolved.
  const digestText = JSON.stringify(documents.map(toObject));

  const resolved = await resolveDocuments(documents, source);
  for (const document of resolved) requireBase64(document);
  const objects = resolved.map(toObject);
  return { ...applyStage(objects, "object", resources.join(", ") || `${directory}/*.yaml.j2`), digestText };
}

/** Returns a stage that reports the missing program. It is never done, so its error blocks the command. */
function withoutKustomize(kustomizations: readonly string[]): Stage {
  const finding: GateFinding = {
    code: "kustomize_missing",
    severity: "error",
    message: "Cannot build the resources: neither kustomize nor kubectl is on the PATH",
    evidence: kustomizations,
    hint: "Install one of them: `brew install kustomize`, or from https://kubernetes.io/docs/tasks/tools/",
  };
  return {
    summary: `apply ${kustomizations.join(", ")}`,
    digestText: "",
    findings: [finding],
    timeoutSeconds: 0,
    whyDone: async () => undefined,
    run: () => Promise.reject(new Error("a refused stage was run")),
  };
}

/** Requires the `data` of a Secret to be base64. Kubernetes would reject this only after the machines are installed. */
function requireBase64(document: ConfigNode): void {
  const data = textAt(document, "kind") === "Secret" && nodeAt(document, "data");
  if (!data) return;

  for (const [key, value] of childrenOf(data)) {
    const text = String(toPlain(value) ?? "").replace(/[\r\n]/g, "");
    const isBase64 = text.length % 4 === 0 && /^[A-Za-z0-9+/]*={0,2}$/.test(text);
    if (isBase64) continue;

    const hint = "Move it to stringData.";
    throw new UserError(`Cannot read a Secret: data.${key} isn't base64`, {
      code: "config_invalid",
      location: value.origin,
      hint,
    });
  }
}

function applyStage(objects: readonly ManifestObject[], noun: string, place: string): Omit<Stage, "digestText"> {
  const objectCount = plural(objects.length, noun);
  return {
    summary: `apply ${objectCount} from ${place}`,
    timeoutSeconds: 300,
    async whyDone(view) {
      for (const object of objects) if (await needsApply(object, view)) return undefined;
      return objects.length === 0 ? `no ${noun}s in ${place}` : `${objectCount} already applied`;
    },
    run: async (context) => `${await applyObjects(objects, context)} of ${objectCount} applied`,
  };
}
