import { type Note, type SourceLocation, UserError } from "../../shared/errors.ts";
import { type ConfigPath, formatPath, type Origin } from "../tree/config-node.ts";
import { type DocumentId, formatDocumentId } from "../tree/machine-config.ts";

export interface PatchPlace {
  readonly file: string;
  readonly document?: DocumentId;
  readonly path?: ConfigPath;
  readonly origin?: Origin;
}

/** Builds a `patch_failed` error. `reason` follows the name of the document and field. */
export function patchError(place: PatchPlace, reason: string, hint?: string): UserError {
  return new UserError(`Cannot apply the patch ${place.file}: ${formatPlace(place)}${reason}`, {
    code: "patch_failed",
    location: locationOf(place),
    hint,
  });
}

/** Builds a warning about a patch. `reason` follows the name of the document and field. */
export function patchWarning(code: string, place: PatchPlace, reason: string, hint: string): Note {
  return { code, severity: "warning", message: `${formatPlace(place)}${reason}`, hint, location: locationOf(place) };
}

function locationOf(place: PatchPlace): SourceLocation {
  return place.origin ?? { file: place.file };
}

/** Formats a place like `VolumeConfig EPHEMERAL provisioning.minSize `, with a trailing space unless empty. */
function formatPlace(place: PatchPlace): string {
  let text = "";
  if (place.document?.kind !== undefined) text += `${formatDocumentId(place.document)} `;
  if (place.path !== undefined && place.path.length > 0) text += `${formatPath(place.path)} `;
  return text;
}
