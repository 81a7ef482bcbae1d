/** Finds the programs in a revision that can change nodes, such as Terraform or tuppr, and their input files. */

import { once } from "../../../shared/memoize.ts";
import type { RepositoryFiles } from "../../cluster/repository-files.ts";
import type { Texts } from "../../recipes/trace.ts";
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
  /** The programs that build machine configs. */
  readonly builders: readonly Program[];
  /** Empty unless the repository has one of tuppr's objects. */
  readonly tuppr: readonly Program[];
  /** Checks whether a script that builds or applies configs refers to the file. */
  readonly isNamedByScript: IsInput;
  /** Checks whether the file could be an input. This broad test is for repositories with an unknown layout. */
  readonly mayBeInput: IsInput;
  /** The files that were read to find the programs. */
  readonly texts: Texts;
}

type Finders = readonly (readonly [ProgramName, FindInputs])[];

const builders: Finders = [
  ["Terraform", findTerraformInputs],
  ["Pulumi", findPulumiInputs],
  ["Ansible", findAnsibleInputs],
  ["talm", findTalmInputs],
];

/** Caches the result by revision, because every cluster in the repository needs it. */
const cache = new WeakMap<RepositoryFiles, Promise<Programs>>();

/** Finds the programs of a revision. It reads only the files that are likely to reveal them. */
export function findPrograms(files: RepositoryFiles, signal: AbortSignal): Promise<Programs> {
  return once(cache, files, async () => {
    const texts = await readLikelyTexts({ files, signal });
    return {
      builders: findBuilders(texts),
      tuppr: find([["tuppr", findTupprInputs]], texts),
      isNamedByScript: findScriptInputs(texts),
      mayBeInput: findUnknownInputs(texts),
      texts,
    };
  });
}

/** Finds the programs that build configs, in files that have already been read. */
export function findBuilders(texts: Texts): readonly Program[] {
  return find(builders, texts);
}

function find(finders: Finders, texts: Texts): readonly Program[] {
  return finders.flatMap(([name, findInputs]) => {
    const isInput = findInputs(texts);
    return isInput ? { name, isInput } : [];
  });
}
