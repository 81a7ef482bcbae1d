import { Code, ConnectError } from "@connectrpc/connect";
import type { FoundImage } from "../state/image-source.ts";
import type { Machine } from "../state/machine.ts";
import { whyNoRegistry } from "../state/way-out.ts";

/** Looks up an image in the registries. Throws NotFound or the error of a registry that doesn't answer. */
export function imageFor(machine: Machine, reference: string): FoundImage {
  if (reference === "") throw new ConnectError("invalid reference format", Code.Unknown);
  const error = whyNoRegistry(machine, reference);
  if (error !== undefined) {
    throw new ConnectError(`failed to pull image ${JSON.stringify(reference)}: ${error}`, Code.Unknown);
  }
  const image = machine.cluster.images.find(reference);
  if (image !== undefined) return image;
  const reason = `failed to resolve reference ${JSON.stringify(reference)}: ${reference}: not found`;
  throw new ConnectError(`error pulling image: 1 error(s) occurred:\n\t${reason}`, Code.NotFound);
}
