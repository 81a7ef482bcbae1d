import { posix } from "node:path";
import type { Texts } from "../../recipes/trace.ts";
import { type FindInputs, filesWith, foldersOf, isInProject, namedBy } from "./program.ts";

/** Matches HCL source files, except for those of Packer, which uses the same language. */
const code = /(?<!\.pkr|\.pkrvars)\.(tf|tofu|hcl)(\.json)?$/;
const values = /\.(tfvars(\.json)?|tftpl)$/;
const usesTalos =
  /\btalos_(machine|image|cluster|version)|siderolabs\/talos|\bsource *= *".{0,300}(talos|hcloud-k8s)|talosctl|talhelper|talconfig/;

/**
 * Finds the inputs of Terraform, OpenTofu and Terragrunt: their source files, adjacent files and referenced files.
 *
 * A module is only excluded if it has its own providers and no link to Talos, such as a DNS module.
 */
export const findTerraformInputs: FindInputs = (texts) => {
  const talos = filesWith(texts, code, usesTalos).map((file) => posix.dirname(file));
  if (talos.length === 0) return undefined;

  const modules = withLinkedModules(new Set(talos), texts);
  const others = filesWith(texts, code, /required_providers|^provider +"/m)
    .map((file) => posix.dirname(file))
    .filter((folder) => !modules.has(folder));
  const isNamed = namedBy(
    [...texts.keys()].filter((file) => code.test(file) && modules.has(posix.dirname(file))),
    texts,
  );

  return (path) => {
    const module = foldersOf(path).find((folder) => modules.has(folder) || others.includes(folder));
    if (module !== undefined && others.includes(module)) return isNamed(path);
    return code.test(path) || values.test(path) || isNamed(path) || isInProject(modules, path);
  };
};

/** Adds the modules that call `folders`, and then every module that is called. Any of them can pass a value along. */
function withLinkedModules(folders: ReadonlySet<string>, texts: Texts): ReadonlySet<string> {
  const calls = [...texts].flatMap(([file, text]) => {
    const sources = code.test(file) ? (text.match(/(?<=\bsource *= *")\.[^"\n]*/g) ?? []) : [];
    const caller = posix.dirname(file);
    return sources.map((source) => ({ caller, called: posix.join(caller, source, ".") }));
  });

  // Iterating over a Set also visits the entries added during the loop, so these loops are transitive.
  const linked = new Set(folders);
  for (const folder of linked) for (const { caller, called } of calls) if (called === folder) linked.add(caller);
  for (const folder of linked) for (const { caller, called } of calls) if (caller === folder) linked.add(called);
  return linked;
}
