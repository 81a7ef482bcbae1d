/** Submits new schematics to the Image Factory, which only serves images for schematics that it has received. */

import type { DesiredSchematic } from "../../../desired/config/desired-node.ts";
import { desireStates } from "../../../desired/layouts/desire-nodes.ts";
import type { GateFinding } from "../../../health/gate.ts";
import { factsIn } from "../../../health/observe-cluster.ts";
import type { Abortable } from "../../../health/probes.ts";
import { UserError } from "../../../shared/errors.ts";
import { parseImageReference } from "../../../talos/images/image-reference.ts";
import type { ImageFactory } from "../../../talos/schematic/image-factory.ts";
import { retryOutage } from "../../execution/poll.ts";
import { showAnyWait } from "../../execution/show-any-wait.ts";
import { type ExecutablePlan, type PlanInputs, replaceFindings } from "./executable-plan.ts";
import type { PreparePorts } from "./operation-spec.ts";

interface Submission {
  readonly image: string;
  readonly schematic: DesiredSchematic;
}

/**
 * Replaces `image_missing` with a warning if the schematic is new, and makes the operation submit the schematic first.
 * If the factory was unreachable, the schematic may be new, so it is submitted too.
 *
 * Planning never submits a schematic, because the factory stores it permanently, and the plan isn't approved yet.
 */
export async function withNewSchematics(
  plan: ExecutablePlan,
  inputs: PlanInputs,
  ports: PreparePorts,
): Promise<ExecutablePlan> {
  const { factory } = ports;
  const { findings } = plan.prepared;
  const missing = findings.filter(({ code }) => code === "image_missing" || code === "image_unverified");
  if (missing.length === 0 || factory === undefined) return plan;

  const { host } = new URL(inputs.revision.cluster.factory);
  const schematics = await findUnusedSchematics(inputs);
  const submissions = missing.flatMap((finding) => {
    // `gateImages` puts the image in the first line of the evidence.
    const [image = ""] = finding.evidence;
    const { registry, installer } = parseImageReference(image) ?? {};
    const schematic = schematics.find(({ id }) => id === installer?.schematic);
    return schematic !== undefined && registry === host ? [{ finding, image, schematic }] : [];
  });

  const others = findings.filter((other) => !submissions.some(({ finding }) => finding === other));
  return {
    ...replaceFindings(plan, [...others, ...submissions.map((submission) => describeSubmission(submission, host))]),
    changeNodes: async (execution) => {
      for (const submission of submissions) {
        const send = () => submit(submission, factory, execution);
        await showAnyWait(execution.progress, (detail) => retryOutage(send, { ...execution, detail }));
      }
      return plan.changeNodes(execution);
    },
  };
}

/**
 * Finds the desired schematics that no node runs.
 *
 * The factory knows a schematic that a node runs. If its image is missing, the version is the cause.
 */
async function findUnusedSchematics({ revision, ordered, nodes, observation }: PlanInputs) {
  const booted = new Set(nodes.map(({ name }) => factsIn(observation, name)?.schematicId));
  const built = await desireStates(revision.cluster, ordered, revision.context);
  const schematics = built.flatMap((result) => (result.kind === "built" ? (result.desired.schematic ?? []) : []));
  return schematics.filter(({ id }) => !booted.has(id));
}

function describeSubmission({ image, schematic }: Submission, host: string): GateFinding {
  return {
    code: "schematic_new",
    severity: "warning",
    message: `The operation submits ${schematic.file} to ${host}, and checks its image before any node changes`,
    evidence: [image],
    hint: "Check that the schematic contains no secrets. Anyone who knows its id can download the image.",
  };
}

async function submit({ image, schematic }: Submission, factory: ImageFactory, { signal }: Abortable): Promise<void> {
  const id = await factory.submit(schematic.text, { signal });
  if (id !== schematic.id) {
    throw new UserError(`Cannot use ${schematic.file}: the Image Factory returned a different ID`, {
      code: "factory_failed",
      hint: "Submit it manually, and write the factory's id in the install image.",
    });
  }

  if (await factory.hasImage(image, { signal })) return;
  throw new UserError(`The Image Factory cannot build ${image}`, {
    code: "factory_failed",
    hint: `Check the Talos version, and the extensions in ${schematic.file}.`,
  });
}
