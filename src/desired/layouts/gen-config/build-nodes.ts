/** Builds in, each node's complete list of patches out. */
import { posix } from "node:path";
import type { Role } from "../../../talos/role.ts";
import type { Recipe } from "../../recipes/recipe.ts";
import type { Generation, Layer } from "../../recipes/trace.ts";
import {
  type Clues,
  hasCommittedBase,
  hasPatchFiles,
  isGenerated,
  mostComplete,
  ownersOf,
  prefer,
  roleOf,
} from "./clues.ts";
import type { Build } from "./follow-talosctl.ts";

export interface GeneratedNode extends Pick<Generation, "options"> {
  /** Absent if it stands for all nodes of its role. */
  readonly name?: string;
  /** Absent if no file or recipe says it. */
  readonly role?: Role;
  readonly patches: readonly Layer[];
  readonly recipes: readonly Recipe[];
  readonly unclear: readonly string[];
}

/** Names a node, or the role that it stands for. `controlplane` is taken: it is a selector. */
export const nameOf = ({ name, role }: GeneratedNode) => name ?? (role === "worker" ? "worker" : "control-plane");

/** Matches a command that edits the generated HostnameConfig, which conflicts with a node's own host name. */
export const hostnameEdit = /\b(g?sed|yq|awk|perl|grep)\b.*(HostnameConfig|auto: stable)/;

/** Turns a build into a node. If it starts from a file that another recipe generates, that recipe's patches come first. */
function completeBuild(build: Build, role: Role, clues: Clues): GeneratedNode {
  const [base, ...patches] = build.layers;
  const own = { patches, recipes: [build.recipe], unclear: build.unclear };
  if (base?.generation) return { ...base.generation, ...own };

  const start = generatedBase(role, base?.file, clues);
  return {
    ...start,
    patches: [...start.patches, ...patches],
    recipes: [...start.recipes, build.recipe],
    unclear: [...start.unclear, ...build.unclear],
  };
}

/** Finds what the recipes write to a role's file. */
function generatedBase(role: Role, file: string | undefined, clues: Clues): GeneratedNode {
  const written = sharedBuilds(role, clues).filter((build) => isGenerated(build) && build.output);
  const hasName = ({ output = "" }: Build) => posix.basename(output) === posix.basename(file ?? `${role}.yaml`);
  const build = mostComplete(prefer(written, hasPatchFiles, ({ output }) => output === file, hasName));

  if (build !== undefined) return completeBuild(build, role, clues);
  return { role, options: {}, patches: [], recipes: [], unclear: [`what writes ${file}`] };
}

/** Lists the builds that any node of a role could get. */
function sharedBuilds(role: Role, clues: Clues): readonly Build[] {
  const isShared = (build: Build) => ownersOf(build, clues.nodes).length === 0 && !hasCommittedBase(build, clues);
  return clues.builds.filter((build) => roleOf(build) === role && isShared(build));
}

/** Builds the config that all nodes of a role share. Undefined if the recipes with patches build only the other role. */
export function buildRole(role: Role, clues: Clues): GeneratedNode | undefined {
  const patching = clues.builds.filter(hasPatchFiles).map(({ recipe }) => recipe.file);
  const final = sharedBuilds(role, clues).filter(
    (build) => !build.isIntermediate && patching.includes(build.recipe.file),
  );

  // A script that also applies a bare config has a node without patches.
  const recipes = prefer(final, hasPatchFiles, isGenerated).map(({ recipe }) => recipe);
  return agreeOn(
    final.filter(({ recipe }) => recipes.includes(recipe)),
    role,
    clues,
  );
}

/** Builds a node from the patches that all of its possible builds have. Undefined without builds. */
export function agreeOn(builds: readonly Build[], role: Role, clues: Clues): GeneratedNode | undefined {
  const longest = mostComplete(builds);
  if (longest === undefined) return undefined;

  const model = completeBuild(longest, role, clues);
  const patches = sharedBy(
    builds.map((build) => completeBuild(build, role, clues)),
    model.patches,
  );
  const disputed = model.patches.flatMap((layer) =>
    patches.includes(layer) ? [] : `which nodes get ${layer.file || "an inline patch"}`,
  );
  return { ...model, patches, unclear: [...model.unclear, ...disputed] };
}

/** Keeps the layers that each of the nodes has. */
function sharedBy(nodes: readonly GeneratedNode[], layers: readonly Layer[]): readonly Layer[] {
  return layers.filter(({ file, inline }) =>
    nodes.every(({ patches }) => patches.some((other) => other.file === file && other.inline === inline)),
  );
}
