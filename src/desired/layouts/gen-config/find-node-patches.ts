/** The repository's files in, the patches that belong to one node out, with what the repository says of its role. */
import { posix } from "node:path";
import type { Role } from "../../../talos/role.ts";
import { compareNames } from "../../cluster/node-sources.ts";
import { namePattern } from "../../cluster/settings-schema.ts";
import { talosFileKind } from "../../config/talos-files.ts";
import { type Texts, writtenRole } from "../../recipes/trace.ts";
import { stemOf } from "../file-names.ts";
import { isReadable } from "./follow-talosctl.ts";

export interface NodePatches {
  readonly name: string;
  readonly folder: string;
  readonly files: readonly string[];
  /** From `machine.type`, or from a folder that is named after a role. A node's own name proves nothing. */
  readonly role: Role | undefined;
}

/** Abbreviations count too. They only tell which role a generated file has, and whether a patch may be a node's. */
const looseRoleWords = {
  controlplane: /(?<![a-z])(control[-_ ]?planes?|control(lers?)?|masters?|ctrl|cp)(?![a-z])/i,
  worker: /(?<![a-z])(workers?|wk|wrk|w(?=-?\d))(?![a-z])/i,
};

const sharedName =
  /^(common|all|all[-_]nodes|global|base|shared|cluster|machine|patch|control[-_]?planes?|cp|workers?)$/;
const hostName = /^(?: +|(?=hostname))hostname: *["']?([\w.-]+)|\/network\/hostname\s+value: *["']?([\w.-]+)/m;

/** Returns the role that a text names, unless it names both. */
export function roleIn(text: string): Role | undefined {
  const [role, second] = (["controlplane", "worker"] as const).filter((key) => looseRoleWords[key].test(text));
  return second === undefined ? role : undefined;
}

/** Checks whether a file is a patch that talosctl can read: not a template, an example or a complete config. */
export function isPatch(file: string, text = ""): boolean {
  if (/example|sample|template/i.test(posix.basename(file))) return false;
  if (!/\.(ya?ml|json)$/.test(file) || talosFileKind(file, text) !== "config") return false;

  const isComplete = /^ +(ca|token):/m.test(text) && /^version: *["']?v1alpha1/m.test(text);
  const isTemplate = /^[ \t]*(%\{|\{%|\{\{)/m.test(text) && !/^[ \t]*contents?: *[|>]/m.test(text);
  return isReadable(text) && !isComplete && !isTemplate;
}

/** Returns a patch's name without the word "patch": `cp1` for `cp1.patch.yaml`. */
const patchName = (file: string) =>
  stemOf(file)
    .replace(/\.json$/, "")
    .replace(/^patch[._-]|[._-]patch(es)?$/, "");

/** Returns the folder of a patch's cluster. It ends in `/`, or is empty for the root. */
export function clusterFolderOf(file: string): string {
  return file.replace(
    /(?<=^|\/)(([\w-]*patch(es)?|nodes?|hosts|machines|servers|roles|common|all|global|shared|cp|control-?planes?|workers?)\/.*|[^/]+)$/,
    "",
  );
}

/** Finds the nodes that have patches of their own. */
export function findNodePatches(texts: Texts): readonly NodePatches[] {
  const owned = [...texts].flatMap(([file, text]) => {
    const name = isPatch(file, text) ? ownerOf(file, text) : undefined;
    return name !== undefined && namePattern.test(name) ? { name, file, folder: clusterFolderOf(file) } : [];
  });

  // `cp1-disks.yaml` belongs to `cp1`, if another file starts with that name too. A folder or a host name is never cut.
  const prefixOf = (name: string) => name.replace(/(?<=\d)[._-][a-z-]+$/i, "");
  const named = owned.map((patch) => {
    const prefix = prefixOf(patch.name);
    const isShared = owned.some(
      (other) => other !== patch && other.folder === patch.folder && prefixOf(other.name) === prefix,
    );
    const isFullName = patchName(patch.file) !== patch.name || hostNameIn(texts.get(patch.file) ?? "") === patch.name;
    return isShared && !isFullName ? { ...patch, name: prefix } : patch;
  });

  const nodes = [...Map.groupBy(named, ({ name, folder }) => folder + name).values()].map((patches) => {
    const { name = "", folder = "" } = patches[0] ?? {};
    const files = patches.map(({ file }) => file);
    const text = files.map((file) => texts.get(file)).join("\n");
    return {
      name,
      folder,
      files,
      role: writtenRole(text) ?? folderRole(files.map((file) => file.slice(folder.length))),
    };
  });
  return nodes.toSorted((a, b) => compareNames(a.name, b.name));
}

function folderRole(files: readonly string[]): Role | undefined {
  const names = files.flatMap((file) => /(?<=^|\/)(control-?plane|worker)(?=s?\/)/.exec(file)?.[0] ?? []);
  return onlyValue(names.map((name) => (name === "worker" ? "worker" : "controlplane")));
}

function hostNameIn(text: string): string | undefined {
  return hostName.exec(text)?.slice(1).find(Boolean);
}

/** Names the node that a patch belongs to: by its place among the nodes, or because it gives the node its identity. */
function ownerOf(file: string, text: string): string | undefined {
  const name = patchName(file);
  const [, inFolder] = /(?:^|\/)(?:nodes?|hosts|machines|servers)\/([^/]+)\/(?:[^/]+\/)?[^/]+$/.exec(file) ?? [];
  if (inFolder !== undefined && !sharedName.test(inFolder)) return inFolder;
  if (sharedName.test(name)) return undefined;
  if (/(^|\/)(nodes?|hosts|machines|servers)\//.test(file)) return name;

  const host = hostNameIn(text);
  if (host !== undefined && (host.includes(name) || name.includes(host))) return name;

  const hasIdentity = host !== undefined || /^[ -]*addresses:/m.test(text) || roleIn(name) !== undefined;
  return hasIdentity && /\d/.test(name.replace(/k8s|ipv[46]|(eth|bond|wg|vlan)\d+/g, "")) ? name : undefined;
}

/** Returns the value that all items have, if there are any. */
export function onlyValue<Value>(values: readonly Value[]): Value | undefined {
  return new Set(values).size === 1 ? values[0] : undefined;
}
