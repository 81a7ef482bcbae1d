/**
 * Searches for a talosconfig in the same order as `talosctl`.
 * See Talos v1.13.9, pkg/machinery/client/config/path.go.
 */
import { readFile } from "node:fs/promises";
import { isAbsolute, join } from "node:path";
import { decodeFile } from "../../../shared/decode-text.ts";
import { systemErrorCode, UserError } from "../../../shared/errors.ts";

/**
 * Where the talosconfig is mounted in a pod that has a Talos service account.
 * See Talos v1.13.9, pkg/machinery/constants/constants.go.
 */
const inClusterPath = "/var/run/secrets/talos.dev/config";

export interface TalosconfigSearch {
  /** If set, no other path is tried. */
  readonly path?: string;
  readonly TALOSCONFIG?: string;
  /** `$TALOS_HOME`: a folder, ignored unless absolute. */
  readonly TALOS_HOME?: string;
  readonly home?: string;
  /** Default: `/var/run/secrets/talos.dev/config`. */
  readonly inClusterPath?: string;
}

/** Lists the paths to try, first to last. */
export function talosconfigPlaces(search: TalosconfigSearch): readonly string[] {
  if (search.path) return [search.path];

  const folder = talosFolder(search);
  const paths: string[] = [];
  if (search.TALOSCONFIG) paths.push(search.TALOSCONFIG);
  if (folder !== undefined) paths.push(join(folder, "config"));
  paths.push(search.inClusterPath ?? inClusterPath);
  return paths;
}

/** Reads the first talosconfig that exists. */
export async function findTalosconfig(search: TalosconfigSearch): Promise<{ path: string; text: string }> {
  const places = talosconfigPlaces(search);
  for (const path of places) {
    const bytes = await readIfPresent(path);
    if (bytes !== undefined) return { path, text: decodeFile(bytes, path, "talosconfig_invalid") };
  }

  throw new UserError(`Cannot find a talosconfig: there is no file at ${places.map(describePlace).join(", ")}`, {
    code: "talosconfig_invalid",
    hint: "Set TALOSCONFIG to the path of the file that `talosctl gen config` wrote.",
  });
}

/**
 * Returns the path for a message, unless it looks like a file's content.
 * People sometimes pass the file's content instead of its path. It contains a key, so never print it.
 */
function describePlace(path: string): string {
  const yamlOrBase64 = /[{}\n]|: |[^/]{80}/;
  const isPath = path.length <= 200 && !yamlOrBase64.test(path);
  return isPath ? path : "(a value that isn't a path)";
}

function talosFolder({ TALOS_HOME, home }: TalosconfigSearch): string | undefined {
  if (TALOS_HOME && isAbsolute(TALOS_HOME)) return TALOS_HOME;
  return home ? join(home, ".talos") : undefined;
}

const reasons: Readonly<Record<string, string>> = { EISDIR: "it is a folder", EACCES: "permission denied" };

async function readIfPresent(path: string): Promise<Uint8Array | undefined> {
  try {
    return await readFile(path);
  } catch (error) {
    const code = systemErrorCode(error) || "unknown error";
    if (code === "ENOENT" || code === "ENOTDIR") return undefined;
    const reason = reasons[code] ?? code;
    throw new UserError(`Cannot read the talosconfig ${describePlace(path)}: ${reason}`, {
      code: "talosconfig_invalid",
      hint: "Use the file that `talosctl gen config` wrote.",
      cause: error,
    });
  }
}
