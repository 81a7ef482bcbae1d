/** Validates the client certificate of a talosconfig context, and prepares it for TLS. */
import { X509Certificate } from "node:crypto";
import { createSecureContext, type SecureContext } from "node:tls";
import { UserError } from "../../../shared/errors.ts";
import { renewHint } from "../../../shared/renewal.ts";
import type { TalosContext } from "./parse-talosconfig.ts";

/** The facts about the client certificate that are safe to show. */
export interface ClientCertificate {
  /** `os:admin`, `os:reader` …: the certificate's organizations. */
  readonly roles: readonly string[];
  readonly begins: Date;
  readonly expires: Date;
  /** Whole days left. Negative after the expiry. */
  readonly daysLeft: number;
  /**
   * The certificate's lifetime is under two days. Talos issues and renews six-hour certificates for pods.
   * See Talos v1.13.9, internal/app/machined/pkg/controllers/kubeaccess/serviceaccount/crd_controller.go.
   */
  readonly shortLived: boolean;
}

export interface Credential {
  readonly secureContext: SecureContext;
  readonly certificate: ClientCertificate;
}

const dayMs = 86_400_000;

/**
 * Checks the dates of the client certificate, and builds the TLS context.
 *
 * @throws UserError `credential_invalid` (expired, not yet valid) or `talosconfig_invalid` (unreadable)
 */
export function readCredential(context: TalosContext, { now }: { readonly now: Date }): Credential {
  const certificate = readCertificate(context, now);
  const { begins, expires } = certificate;

  if (expires <= now) {
    throw new UserError(
      `Cannot sign in with the context ${context.name}: its client certificate expired on ${dateOf(expires)}`,
      { code: "credential_invalid", hint: renewHint },
    );
  }
  if (begins > now) {
    throw new UserError(
      `Cannot sign in with the context ${context.name}: its client certificate isn't valid before ${dateOf(begins)}`,
      { code: "credential_invalid", hint: "Check this machine's clock." },
    );
  }
  return { secureContext: secureContextOf(context), certificate };
}

/**
 * Describes the client certificate, also if it has expired.
 *
 * @throws UserError `talosconfig_invalid` if it is unreadable
 */
export function readCertificate(context: TalosContext, now: Date): ClientCertificate {
  const parsed = attempt(context, "crt", () => new X509Certificate(context.certificate));
  const { validFromDate: begins, validToDate: expires } = parsed;
  const shortLived = daysBetween(begins, expires) < 2;
  return { roles: rolesOf(parsed), begins, expires, daysLeft: daysBetween(now, expires), shortLived };
}

function secureContextOf({ authorities, ...context }: TalosContext): SecureContext {
  if (authorities !== undefined) attempt(context, "ca", () => new X509Certificate(authorities));
  return attempt(context, "key", () =>
    createSecureContext({ ca: authorities, cert: context.certificate, key: context.key, minVersion: "TLSv1.2" }),
  );
}

/**
 * Lists the certificate's Talos roles.
 * Talos puts several roles into one part of the subject: `O=os:reader + O=os:etcd:backup`.
 * See Talos v1.13.9, pkg/machinery/config/generate/secrets/ca.go.
 */
export function rolesOf(certificate: X509Certificate): readonly string[] {
  const attributes = certificate.subject?.split(/\n| \+ /) ?? [];
  return attributes.filter((text) => text.startsWith("O=")).map((text) => text.slice(2));
}

function attempt<Value>({ name }: { readonly name: string }, field: string, read: () => Value): Value {
  try {
    return read();
  } catch (error) {
    const what =
      field === "key" ? "its key cannot be read or does not belong to its crt" : `its ${field} cannot be read`;
    throw new UserError(`Cannot use the context ${name} of the talosconfig: ${what}`, {
      code: "talosconfig_invalid",
      cause: error,
    });
  }
}

const dateOf = (date: Date): string => date.toISOString().slice(0, 10);

const daysBetween = (from: Date, to: Date): number => Math.floor((to.getTime() - from.getTime()) / dayMs);
