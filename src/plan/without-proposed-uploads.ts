import { builtOf, type DesiredResult, desireStates } from "../desired/layouts/desire-nodes.ts";
import { UserError } from "../shared/errors.ts";
import type { ImageFactory } from "../talos/schematic/image-factory.ts";
import { openBase } from "./open-revision.ts";
import type { PlanPorts, PlanRequest } from "./plan-request.ts";

/**
 * Keeps a pull request's schematic from being uploaded to the Image Factory, which would store it permanently.
 * Without `defaultBranch`, the files count as trusted, and the returned ports can still upload.
 *
 * Most schematic IDs are computed locally. A schematic that needs the factory must already be on the default branch.
 */
export function withoutProposedUploads(
  ports: PlanPorts,
  { cluster, defaultBranch }: Pick<PlanRequest, "cluster" | "defaultBranch">,
): PlanPorts {
  if (ports.factory === undefined || defaultBranch === undefined) return ports;

  let rendering: Promise<readonly DesiredResult[]> | undefined;
  const submit: ImageFactory["submit"] = async (text, { signal }) => {
    rendering ??= openBase(cluster, defaultBranch, ports, signal).then((base) =>
      desireStates(base.cluster, base.nodes, base.context),
    );
    const schematics = (await rendering).flatMap(builtOf).map(({ schematic }) => schematic);
    const onDefaultBranch = schematics.find((schematic) => schematic?.text === text);
    if (onDefaultBranch !== undefined) return onDefaultBranch.id;

    throw new UserError("Cannot compute the id of the new schematic without sending it to the Image Factory", {
      code: "schematic_invalid",
      hint: "Write its values in a simpler form, or run `sync` after the merge.",
    });
  };
  return { ...ports, factory: { ...ports.factory, submit } };
}
