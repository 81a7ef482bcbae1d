/** One revision comes in. The programs that build Talos configs in it go out, with their inputs. */
import type { RepositoryFiles } from "../../cluster/repository-files.ts";
import { isForOthers } from "../../config/talos-files.ts";
import { once } from "../../shared/memoize.ts";
import { readLikelyTexts } from "../read-likely-texts.ts";
import { findAnsibleInputs } from "./ansible.ts";
import type { FindInputs, IsInput, ProgramName } from "./program.ts";
import { findPulumiInputs } from "./pulumi.ts";
import { findScriptInputs } from "./script.ts";
import { findTalmInputs } from "./talm.ts";
import { findTerraformInputs } from "./terraform.ts";

export interface Program {
  readonly name: ProgramName;
  readonly isInput: IsInput;
}

const finders: readonly (readonly [ProgramName, FindInputs])[] = [
  ["Terraform", findTerraformInputs],
  ["Pulumi", findPulumiInputs],
  ["Ansible", findAnsibleInputs],
  ["talm", findTalmInputs],
  ["a script", findScriptInputs],
];

/** Each cluster of a repository asks. */
const known = new WeakMap<RepositoryFiles, Promise<readonly Program[]>>();

/** Finds the programs. `a script` is always the last: it stands for any way to build configs that isn't known. */
export function findPrograms(files: RepositoryFiles, signal: AbortSignal): Promise<readonly Program[]> {
  return once(known, files, async () => {
    const texts = await readLikelyTexts({ files, signal });
    return finders.flatMap(([name, find]) => {
      const isInput = find(texts);
      return isInput ? { name, isInput: (path: string) => !isForOthers(path) && isInput(path) } : [];
    });
  });
}
