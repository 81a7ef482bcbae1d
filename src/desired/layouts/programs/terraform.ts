import { posix } from "node:path";
import type { Texts } from "../../recipes/trace.ts";
import { type FindInputs, filesWith, foldersOf, isInProject, namedBy } from "./program.ts";

/** Packer has the same language. */
const code = /(?<!\.pkr|\.pkrvars)\.(tf|tofu|hcl)(\.json)?$/;
const values = /\.(tfvars(\.json)?|tftpl)$/;
const usesTalos =
  /\btalos_(machine|image|cluster|version)|siderolabs\/talos|\bsource *= *".{0,300}(talos|hcloud-k8s)|talosctl|talhelper|talconfig/;

/**
 * Terraform, OpenTofu and Terragrunt. The inputs are their files, whatever is next to those, and the files that they name.
 *
 * Only a module with providers of its own and no link to Talos is left out, such as one for DNS.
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

/** Adds the modules that call these, and then all that those call: any of them can pass a value on. */
function withLinkedModules(folders: ReadonlySet<string>, texts: Texts): ReadonlySet<string> {
  const calls = [...texts].flatMap(([file, text]) => {
    const sources = code.test(file) ? (text.match(/(?<=\bsource *= *")\.[^"\n]*/g) ?? []) : [];
    const caller = posix.dirname(file);
    return sources.map((source) => ({ caller, called: posix.join(caller, source, ".") }));
  });

  // A loop over a set also visits what it adds.
  const linked = new Set(folders);
  for (const folder of linked) for (const { caller, called } of calls) if (called === folder) linked.add(caller);
  for (const folder of linked) for (const { caller, called } of calls) if (caller === folder) linked.add(called);
  return linked;
}
