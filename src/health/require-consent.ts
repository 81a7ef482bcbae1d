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

  const offer = `To accept the risk, run \`<command> --allow ${consent}\`.`;
  return { ...finding, consent, severity: "error", hint: hint === undefined ? offer : `${hint} ${offer}` };
}

/** Checks whether the offered command gets past this finding. */
export const canBeAccepted = (finding: GateFinding) => finding.consent !== undefined;

/** Lists the consents that a plan is refused without. A warning may offer a consent too, but doesn't need it. */
export function listNeededConsents(findings: readonly GateFinding[]): readonly ConsentName[] {
  return [...new Set(errorsOf(findings).flatMap(({ consent }) => consent ?? []))];
}

/** Matches a sentence that offers a consent, and captures the consent. All offers begin with "To". */
const offerPattern = /\bTo [^.`]* run `[^`]* --allow ([\w-]+)`\./;

/** Returns the name for `--allow` that a finding's hint offers. */
export function offeredConsent({ hint = "" }: GateFinding): string | undefined {
  return offerPattern.exec(hint)?.[1];
}

/**
 * Removes each offer to accept a risk if its command would still be refused for another error. Errors stay errors.
 *
 * For example, a config without its keys is invalid, and also changes the CA. `--allow keys` wouldn't help, and would
 * teach the user to accept a risk that is only a side effect of the real problem.
 */
export function withoutUselessOffers(findings: readonly GateFinding[]): readonly GateFinding[] {
  const waysOut = errorsOf(findings).flatMap((error) => (canBeAccepted(error) ? [] : [offeredConsent(error)]));
  const isUseful = (finding: GateFinding) => waysOut.every((name) => name && name === offeredConsent(finding));
  return findings.map((finding) => (isUseful(finding) ? finding : withoutOffer(finding)));
}

/** Removes the offer to accept a finding. An error that a repair tolerates is a warning with such an offer. */
export function withoutOffer(finding: GateFinding): GateFinding {
  const { severity, consent, hint = "" } = finding;
  if (offeredConsent(finding) === undefined) return finding;

  const advice = hint.replace(offerPattern, "").trim() || undefined;
  return { ...finding, hint: advice, consent: severity === "error" ? undefined : consent };
}

/** Offers `--allow last-copy`. The risk and the command share a sentence, because a notification may cut a hint. */
export function offerLastCopy(command = "<command>"): string {
  return `To proceed anyway, at the risk of losing data, run \`${command} --allow last-copy\`.`;
}
