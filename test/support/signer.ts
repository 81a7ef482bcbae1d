import { type Authority, createAuthority } from "../../simulators/certificates/authority.ts";
import { createSigner } from "../../src/adapters/talos/talosconfig/create-signer.ts";

const authority = createAuthority();

/** Returns the signer of a new talosconfig. */
export function signerFor(roles = ["os:admin"], issuer: Authority = authority) {
  const keys = { ...issuer.issueClient({ roles, notAfter: new Date("2090-01-01") }), authorities: issuer.certificate };
  return createSigner(() => keys);
}

export const signer = signerFor();
