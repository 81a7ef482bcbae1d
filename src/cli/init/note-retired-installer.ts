/**
 * Since Talos 1.14, the image ghcr.io/siderolabs/installer is no longer published.
 *
 * See Talos v1.14.0-rc.1, hack/release.toml, and https://github.com/siderolabs/talos/pull/13353.
 */
import type { Texts } from "../../desired/recipes/trace.ts";
import type { Note } from "../../shared/errors.ts";
import { shortList } from "../../shared/plain-text.ts";
import { renovateComments } from "./versions-file.ts";

/** Checks by its path whether a file configures Renovate. */
export const isRenovateConfig = (path: string) => /(^|\/)\.?renovate(rc|[^.]*\.json[5c]?)$/.test(path);

/**
 * Matches a Renovate annotation (`# renovate: … depName=ghcr.io/siderolabs/installer`) or a custom manager
 * (`depNameTemplate: "siderolabs/talos"`), and captures `installer` or `talos`. Grouping rules don't look up releases.
 */
const renovateLookup =
  /(?:renovate:.{0,200}?[= ]|NameTemplate["']?: *["'])(?:ghcr\.io\/)?siderolabs\/(installer|talos)(?![\w-])/g;
const taggedImage = /^[^#\n]*ghcr\.io\/siderolabs\/installer:v\d/m;

/** Warns if Renovate tracks the retired image, in which case Renovate silently finds no new releases. */
export function noteRetiredInstaller(texts: Texts): readonly Note[] {
  const filesWith = (matches: (text: string) => boolean) =>
    [...texts].flatMap(([file, text]) => (matches(text) ? file : []));
  const filesTracking = (name: string) =>
    filesWith((text) => [...text.matchAll(renovateLookup)].some(([, found]) => found === name));

  const annotated = filesTracking("installer");
  if (annotated.length > 0) return [warn(annotated, `Track the GitHub releases instead: ${renovateComments.Talos}`)];

  const hasOnlyTags = [...texts.keys()].some(isRenovateConfig) && filesTracking("talos").length === 0;
  const tagged = hasOnlyTags ? filesWith((text) => taggedImage.test(text)) : [];
  if (tagged.length === 0) return [];
  return [warn(tagged, `Use an installer from factory.talos.dev, below this comment: ${renovateComments.Talos}`)];
}

function warn(files: readonly string[], hint: string): Note {
  const message = `Renovate won't offer Talos 1.14 or later in ${shortList(files, 3)}, because ghcr.io/siderolabs/installer isn't published after Talos 1.13`;
  return { code: "installer_retired", severity: "warning", message, hint };
}
