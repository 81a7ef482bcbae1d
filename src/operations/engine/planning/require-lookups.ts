import type { Abortable } from "../../../health/probes.ts";
import { catchMethods } from "../../../shared/catch-methods.ts";
import { isOutage, UserError } from "../../../shared/errors.ts";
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

/** As long as the Image Factory may take to build an image. An operation tries three times, but a preview can't wait. */
const lookupLimitMs = 120_000;

/** Limits the time for all image lookups of a preview, counted from the first. A later lookup fails as an outage. */
export function withLookupLimit<Ports extends PreparePorts>(ports: Ports): Ports {
  let deadline: AbortSignal | undefined;
  const limit =
    <Result>(lookUp: (reference: string, abortable: Abortable) => Promise<Result>) =>
    (reference: string, { signal }: Abortable) => {
      deadline ??= AbortSignal.timeout(lookupLimitMs);
      return lookUp(reference, { signal: AbortSignal.any([signal, deadline]) }).catch((error: unknown) => {
        if (signal.aborted || !deadline?.aborted) throw error;
        throw new UserError("The registry didn't respond in time", { code: "factory_failed", isOutage: true });
      });
    };

  const { hasImage, architecturesOf } = ports.access.registry;
  const registry = { hasImage: limit(hasImage), architecturesOf: limit(architecturesOf) };
  return { ...ports, access: { ...ports.access, registry } };
}
