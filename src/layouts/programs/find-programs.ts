/** One revision comes in. The programs that can change its nodes go out, with their inputs. */

import type { RepositoryFiles } from "../../cluster/repository-files.ts";
import { isForOthers } from "../../config/talos-files.ts";
import type { Texts } from "../../recipes/trace.ts";
import { once } from "../../shared/memoize.ts";
import { readLikelyTexts } from "../read-likely-texts.ts";
import { findAnsibleInputs } from "./ansible.ts";
import type { FindInputs, IsInput, ProgramName } from "./program.ts";
import { findPulumiInputs } from "./pulumi.ts";
import { findScriptInputs, findUnknownInputs } from "./script.ts";
import { findTalmInputs } from "./talm.ts";
import { findTerraformInputs } from "./terraform.ts";
import { findTupprInputs } from "./tuppr.ts";

export interface Program {
  readonly name: ProgramName;
  readonly isInput: IsInput;
}

export interface Programs {
  /** Those that build configs. */
  readonly builders: readonly Program[];
  /** Scripts and tuppr, which can change the nodes whatever builds their configs. */
  readonly others: readonly Program[];
  /** Stands for any way to build configs that isn't known. */
  readonly unknown: Program;
  /** The files that were read to find them. */
  readonly texts: Texts;
}

type Finders = readonly (readonly [ProgramName, FindInputs])[];

const builders: Finders = [
  ["Terraform", findTerraformInputs],
  ["Pulumi", findPulumiInputs],
  ["Ansible", findAnsibleInputs],
  ["talm", findTalmInputs],
];

const others: Finders = [
  ["tuppr", findTupprInputs],
  ["a script", findScriptInputs],
];

/** Each cluster of a repository asks. */
const known = new WeakMap<RepositoryFiles, Promise<Programs>>();

/** Finds the programs of a revision. It reads only the files that are likely to reveal them. */
export function findPrograms(files: RepositoryFiles, signal: AbortSignal): Promise<Programs> {
  return once(known, files, async () => {
    const texts = await readLikelyTexts({ files, signal });
    const find = (finders: Finders) =>
      finders.flatMap(([name, findInputs]) => toProgram(name, findInputs(texts)) ?? []);
    const unknown = { name: "a script", isInput: withoutDocs(findUnknownInputs(texts)) } as const;
    return { builders: find(builders), others: find(others), unknown, texts };
  });
}

function toProgram(name: ProgramName, isInput: IsInput | undefined): Program | undefined {
  return isInput && { name, isInput: withoutDocs(isInput) };
}

function withoutDocs(isInput: IsInput): IsInput {
  return (path) => !isForOthers(path) && isInput(path);
}
