import { catchMethods } from "../../../shared/catch-methods.ts";
import { isOutage } from "../../../shared/errors.ts";
import type { PreparePorts } from "./operation-spec.ts";

/**
 * Runs a planning function, and discards its plan if the Image Factory or a registry had an outage.
 *
 * A preview can do without those lookups, so planning turns their errors into findings. An operation must not use such
 * a plan, because the plan may lack a safety check, or require a consent that the change doesn't need.
 *
 * @throws UserError with `isOutage`, or as `plan` does
 */
export async function requireLookups<Plan>(
  ports: PreparePorts,
  plan: (ports: PreparePorts) => Promise<Plan>,
): Promise<Plan> {
  const { result, outage } = await watchLookups(ports, plan);
  if (outage !== undefined) throw outage;
  return result;
}

/** Runs a planning function, and also returns the first outage of the Image Factory or a registry that it met. */
export async function watchLookups<Plan>(ports: PreparePorts, plan: (ports: PreparePorts) => Promise<Plan>) {
  let outage: unknown;
  const noteOutage = (error: unknown) => {
    if (isOutage(error)) outage ??= error;
    throw error;
  };

  const factory = ports.factory && catchMethods(ports.factory, noteOutage);
  const access = { ...ports.access, registry: catchMethods(ports.access.registry, noteOutage) };
  const result = await plan({ ...ports, factory, access });
  return { result, outage };
}
