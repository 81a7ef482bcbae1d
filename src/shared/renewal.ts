/** The renewal rule and advice for the talosconfig's certificate, shared by `health`, `doctor` and the nightly run. */

export const renewCommand = "talos-chatops renew";

export const renewHint = `Run \`${renewCommand}\` in a clone of the repository. This works even after the certificate has expired.`;

const renewalDays = 30;

/**
 * Tells whether a certificate expires within 30 days, or has expired.
 *
 * A short-lived certificate is never due, because its issuer renews it.
 */
export function isDueForRenewal(certificate: { readonly daysLeft: number; readonly shortLived?: boolean }): boolean {
  return certificate.daysLeft < renewalDays && certificate.shortLived !== true;
}
