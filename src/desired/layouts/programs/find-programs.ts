/** One revision comes in. The programs that can change its nodes go out, with their inputs. */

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
  /** Those that build configs. */
  readonly builders: readonly Program[];
  /** Empty unless the repository has one of tuppr's objects. */
  readonly tuppr: readonly Program[];
  /** A script that builds or applies configs names the file. */
  readonly isNamedByScript: IsInput;
  /** The file may count if the layout isn't understood. */
  readonly mayBeInput: IsInput;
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

/** Each cluster of a repository asks. */
const known = new WeakMap<RepositoryFiles, Promise<Programs>>();

/** Finds the programs of a revision. It reads only the files that are likely to reveal them. */
export function findPrograms(files: RepositoryFiles, signal: AbortSignal): Promise<Programs> {
  return once(known, files, async () => {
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
