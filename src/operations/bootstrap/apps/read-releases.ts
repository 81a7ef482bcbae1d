/** Reads the releases of helmfiles as data, and orders them by `needs`. No template is evaluated. */
import type { RepositoryFiles } from "../../../desired/cluster/repository-files.ts";
import { type SourceLocation, UserError } from "../../../shared/errors.ts";
import { nearestName } from "../../../shared/nearest-name.ts";
import { type ConfigNode, itemsAt, nodeAt } from "../../../talos/tree/config-node.ts";
import { parseYaml } from "../../../talos/tree/parse-yaml.ts";
import type { HelmRelease } from "../../ports/helmfile.ts";
import { missingPath, resolveFrom } from "./find-layout.ts";
import { scalarsAt, textAt } from "./to-object.ts";

export interface Release extends HelmRelease {
  readonly id: string;
  readonly file: string;
  readonly needs: readonly { readonly id: string; readonly origin: SourceLocation | undefined }[];
  readonly origin: SourceLocation | undefined;
  readonly installed: boolean;
}

/** Formats a release as it is written in `needs`, such as `kube-system/cilium`. */
export const releaseId = ({ namespace, name }: HelmRelease) => (namespace === "" ? name : `${namespace}/${name}`);

/** Reads the releases to install, in dependency order. @throws UserError `helmfile_invalid` */
export async function readReleases(helmfiles: readonly string[], files: RepositoryFiles): Promise<readonly Release[]> {
  const parsedFiles = await Promise.all(helmfiles.map((file) => readHelmfileWithBases(file, files)));
  const isBaseOfAnother = (file: string) => parsedFiles.some(({ bases }) => bases.includes(file));
  const releases = parsedFiles
    .filter(({ file }) => !isBaseOfAnother(file))
    .flatMap(({ file, documents }) => {
      // A later list replaces an earlier one.
      const lastWithReleases = documents.findLast((document) => nodeAt(document, "releases"));
      const entries = itemsAt(lastWithReleases, "releases");
      return sortByNeeds(entries.map((entry) => toRelease(entry, documents, file)));
    });

  refuseDuplicates(releases);
  return releases.filter(({ installed }) => installed);
}

async function readHelmfileWithBases(file: string, files: RepositoryFiles) {
  const text = await files.read(file);
  if (text === undefined) throw missingPath(file);

  const declared = parseHelmfile(text, file);
  const bases = declared
    .flatMap((document) => scalarsAt(document, "bases"))
    .flatMap((base) => resolveFrom(file, base.text) ?? []);
  const inherited = await Promise.all(bases.map(async (base) => parseHelmfile((await files.read(base)) ?? "", base)));
  const documents = [...inherited.flat(), ...declared];

  const [nested] = documents.flatMap((document) => itemsAt(document, "helmfiles"));
  if (nested === undefined) return { file, bases, documents };
  throw invalid("nested helmfiles aren't supported", nested, "List them under bootstrap.apps in the settings.");
}

const templateMark = "_TEMPLATE_";
/** A Go template action, `{{ … }}`. A raw string in backticks can contain `}}`. */
const templateAction = /\{\{(?:`[^`]*`|[^`])*?\}\}/g;
/** A line that had nothing but actions, such as `{{ end }}`. */
const lineOfMarks = new RegExp(`^ *(${templateMark} *)+$`, "gm");
/** `kube-system/cilium` or `cilium`. This must not match `templateMark`, so that templated names are rejected. */
const literalReleaseId = /^([a-z0-9-]+\/)?[a-z0-9.-]+$/;

/** Parses a helmfile. Go templates aren't valid YAML. They are replaced without changing line numbers. */
function parseHelmfile(text: string, file: string): readonly ConfigNode[] {
  const marked = text.replace(templateAction, (action) => templateMark + action.replace(/[^\n]/g, ""));
  return parseYaml(marked.replace(lineOfMarks, ""), { file });
}

function toRelease(entry: ConfigNode, documents: readonly ConfigNode[], file: string): Release {
  const layers = [entry, ...templatesOf(entry, documents)];
  const withField = (field: string) => layers.find((layer) => nodeAt(layer, field));
  const [name = "", namespace = "", installed] = ["name", "namespace", "installed"].map((field) =>
    textAt(withField(field), field),
  );
  const needs = scalarsAt(withField("needs"), "needs").map(({ text, origin }) => ({
    // The full form is context/namespace/name.
    id: text.includes("/") ? text.split("/").slice(-2).join("/") : releaseId({ namespace, name: text }),
    origin,
  }));

  const id = releaseId({ name, namespace });
  if ([{ id }, ...needs].every((release) => literalReleaseId.test(release.id))) {
    return { id, name, namespace, file, needs, origin: entry.origin, installed: installed !== "false" };
  }
  const hint = "Write name, namespace and needs in lower case, without templates.";
  throw invalid("a release has an invalid name, namespace or needs", entry, hint);
}

function templatesOf(entry: ConfigNode, documents: readonly ConfigNode[]): readonly ConfigNode[] {
  const names = [
    ...itemsAt(entry, "inherit").map((item) => textAt(item, "template")),
    ...documents.map((document) => textAt(document, "defaultInherit")),
  ];
  return names.flatMap((name) =>
    documents.flatMap((document) => (name && nodeAt(document, `templates.${name}`)) || []),
  );
}

function sortByNeeds(releases: readonly Release[]): readonly Release[] {
  const sorted = new Set<Release>();
  const visit = (release: Release, path: readonly string[]): void => {
    if (sorted.has(release)) return;
    for (const need of release.needs) {
      const needed = releases.find(({ id }) => id === need.id);
      if (needed === undefined)
        throw invalid(`${release.id} needs the unknown release ${need.id}`, need, suggest(need.id, releases));
      if (path.includes(need.id)) {
        const cycle = [...path.slice(path.indexOf(need.id)), need.id].join(" → ");
        throw invalid(`its needs form a cycle: ${cycle}`, need, "Remove one of these needs.");
      }
      visit(needed, [...path, need.id]);
    }
    sorted.add(release);
  };

  for (const release of releases) visit(release, [release.id]);
  return [...sorted];
}

function suggest(unknown: string, releases: readonly Release[]): string {
  const ids = releases.map(({ id }) => id);
  const meant = releases.find(({ name }) => name === unknown.split("/").at(-1))?.id ?? nearestName(unknown, ids);
  return meant === undefined ? "Add the release to this file, or remove it from needs." : `Did you mean ${meant}?`;
}

/** Throws if two releases can't be told apart. A release without a namespace can only be selected by its name. */
function refuseDuplicates(releases: readonly Release[]): void {
  // The ID `cilium`, which has no namespace, also selects `kube-system/cilium`.
  const selects = (id: string, other: Release) => id === other.id || id === other.name;
  const duplicate = releases.findLast((one) => releases.some((other) => other !== one && selects(one.id, other)));
  if (!duplicate) return;

  const hint = "Remove one, or choose the files with bootstrap.apps in the settings.";
  throw invalid(`there are two releases ${duplicate.id}`, duplicate, hint);
}

function invalid(problem: string, { origin }: Pick<ConfigNode, "origin">, hint: string): UserError {
  return new UserError(`Cannot use the helmfile: ${problem}`, { code: "helmfile_invalid", location: origin, hint });
}
