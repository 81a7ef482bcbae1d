import type { ConsentName } from "../shared/consents.ts";
import type { GateFinding } from "./gate.ts";
import type { Consents } from "./intent.ts";

/**
 * Makes a finding an error that names the flag to add, or a warning if the command has that flag.
 *
 * The finding's own hint should name the safe way, such as "Add them to the schematic."
 */
export function requireConsent(
  consent: ConsentName,
  { hint, ...finding }: Omit<GateFinding, "severity">,
  { allow = [] }: Pick<Consents, "allow">,
): GateFinding {
  const accepted = `Accepted with \`--allow ${consent}\`.`;
  if (allow.includes(consent)) return { ...finding, consent, severity: "warning", hint: accepted };

  const accept = `To accept the risk, run \`<command> --allow ${consent}\`.`;
  return { ...finding, consent, severity: "error", hint: hint === undefined ? accept : `${hint} ${accept}` };
}
