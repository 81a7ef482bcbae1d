import { type ConsentName, consentReasons } from "../shared/consents.ts";
import type { GateFinding } from "./gate.ts";
import { errorsOf } from "./gate.ts";
import type { Consents } from "./intent.ts";

/**
 * Makes a finding an error that names the flag to add, or a warning that names the risk if the command has that flag.
 *
 * The finding's own hint should name the safe way, such as "Add them to the schematic."
 */
export function requireConsent(
  consent: ConsentName,
  { hint, ...finding }: Omit<GateFinding, "severity">,
  { allow = [] }: Pick<Consents, "allow">,
): GateFinding {
  const accepted = `Accepted with \`--allow ${consent}\`. ${consentReasons[consent]}`;
  if (allow.includes(consent)) return { ...finding, consent, severity: "warning", hint: accepted };

  const offer = offerOf(consent);
  return { ...finding, consent, severity: "error", hint: hint === undefined ? offer : `${hint} ${offer}` };
}

const offerOf = (consent: ConsentName) => `To accept the risk, run \`<command> --allow ${consent}\`.`;

/**
 * Removes the `--allow` suggestions if the plan has an error that no consent can override. Errors stay errors.
 *
 * For example, a config without its keys is invalid, and also changes the CA. `--allow keys` wouldn't help, and would
 * teach the user to accept a risk that is only a side effect of the real problem.
 */
export function withoutUselessOffers(findings: readonly GateFinding[]): readonly GateFinding[] {
  if (errorsOf(findings).every(({ consent }) => consent)) return findings;

  return findings.map((finding) => {
    const { severity, consent, hint = "" } = finding;
    if (consent === undefined) return finding;

    // An error that an automatic sync waits for has become a warning, but still has its offer.
    const withoutOffer = { ...finding, hint: hint.replace(offerOf(consent), "").trim() || undefined };
    return severity === "error" ? { ...withoutOffer, consent: undefined } : withoutOffer;
  });
}
