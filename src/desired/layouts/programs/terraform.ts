import { posix } from "node:path";
import type { Texts } from "../../recipes/trace.ts";
import { type FindInputs, filesWith, foldersOf, isInProject, referencedBy } from "./program.ts";

/** Matches HCL source files, except for those of Packer, which uses the same language. */
const hclFile = /(?<!\.pkr|\.pkrvars)\.(tf|tofu|hcl)(\.json)?$/;
const valuesFile = /\.(tfvars(\.json)?|tftpl)$/;
/** Matches the path in `source = "../modules/node"`. */
const localModuleSource = /(?<=\bsource *= *")\.[^"\n]*/g;
const usesTalos =
  /\btalos_(machine|image|cluster|version)|siderolabs\/talos|\bsource *= *".{0,300}(talos|hcloud-k8s)|talosctl|talhelper|talconfig/;

/**
 * Finds the inputs of Terraform, OpenTofu and Terragrunt: their source files, adjacent files and referenced files.
 *
 * A module is only excluded if it has its own providers and no link to Talos, such as a DNS module.
 */
export const findTerraformInputs: FindInputs = (texts) => {
  const talosFolders = filesWith(texts, hclFile, usesTalos).map((file) => posix.dirname(file));
  if (talosFolders.length === 0) return undefined;

  const talosModules = withLinkedModules(new Set(talosFolders), texts);
  const unrelatedModules = filesWith(texts, hclFile, /required_providers|^provider +"/m)
    .map((file) => posix.dirname(file))
    .filter((folder) => !talosModules.has(folder));
  const isReferenced = referencedBy(
    [...texts.keys()].filter((file) => hclFile.test(file) && talosModules.has(posix.dirname(file))),
    texts,
  );

  return (path) => {
    const nearestModule = foldersOf(path).find(
      (folder) => talosModules.has(folder) || unrelatedModules.includes(folder),
    );
    if (nearestModule !== undefined && unrelatedModules.includes(nearestModule)) return isReferenced(path);
    return hclFile.test(path) || valuesFile.test(path) || isReferenced(path) || isInProject(talosModules, path);
  };
};

/** Adds the modules that call `folders`, and then every module that is called. Any of them can pass a value along. */
function withLinkedModules(folders: ReadonlySet<string>, texts: Texts): ReadonlySet<string> {
  const calls = [...texts].flatMap(([file, text]) => {
    const sources = hclFile.test(file) ? (text.match(localModuleSource) ?? []) : [];
    const caller = posix.dirname(file);
    return sources.map((source) => ({ caller, called: posix.join(caller, source, ".") }));
  });

  // Iterating over a Set also visits the entries added during the loop, so these loops are transitive.
  const linked = new Set(folders);
  for (const folder of linked) for (const { caller, called } of calls) if (called === folder) linked.add(caller);
  for (const folder of linked) for (const { caller, called } of calls) if (caller === folder) linked.add(called);
  return linked;
}
