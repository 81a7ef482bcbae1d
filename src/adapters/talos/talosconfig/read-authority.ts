/** Reads the Talos CA from the values of `machine.ca`. */
import { createPrivateKey, type KeyObject, X509Certificate } from "node:crypto";
import { objectIdentifier, sequence, tlv } from "../../../shared/der.ts";
import { UserError } from "../../../shared/errors.ts";
import { fixKeyLabel } from "../../../shared/network/fix-key-label.ts";

export interface TalosAuthority {
  readonly certificate: X509Certificate;
  readonly key: KeyObject;
  readonly keyType: keyof typeof signatureAlgorithms;
}

/**
 * How each type of key signs: Ed25519 (RFC 8410), ECDSA and RSA with SHA-256 (RFC 5758, RFC 4055), and ML-DSA
 * (RFC 9881), which `talosctl gen secrets --with-pqc` creates.
 */
export const signatureAlgorithms = {
  ed25519: { identifier: sequence(objectIdentifier("1.3.101.112")), hash: undefined },
  ec: { identifier: sequence(objectIdentifier("1.2.840.10045.4.3.2")), hash: "sha256" },
  rsa: { identifier: sequence(objectIdentifier("1.2.840.113549.1.1.11"), tlv(0x05)), hash: "sha256" },
  "ml-dsa-44": { identifier: sequence(objectIdentifier("2.16.840.1.101.3.4.3.17")), hash: undefined },
  "ml-dsa-65": { identifier: sequence(objectIdentifier("2.16.840.1.101.3.4.3.18")), hash: undefined },
  "ml-dsa-87": { identifier: sequence(objectIdentifier("2.16.840.1.101.3.4.3.19")), hash: undefined },
} as const;

const canSign = (keyType: string): keyType is TalosAuthority["keyType"] => Object.hasOwn(signatureAlgorithms, keyType);

/**
 * Parses a CA whose certificate and key are PEM in base64. `node` is only used in messages, which never quote a value.
 *
 * @throws UserError `credential_invalid` if the CA can't sign
 */
export function readAuthority(
  { crt, key }: Readonly<Record<"crt" | "key", string | undefined>>,
  { node, now }: { readonly node: string; readonly now: Date },
): TalosAuthority {
  const unusable = (reason: string, hint = "Check the secret that this field refers to.") =>
    new UserError(`Cannot sign with the Talos CA of ${node}: ${reason}`, { code: "credential_invalid", hint });

  const certificate = parsePem(crt, (pem) => new X509Certificate(pem));
  if (certificate === undefined) throw unusable("machine.ca.crt isn't a certificate");
  if (certificate.validToDate <= now) {
    const day = certificate.validToDate.toISOString().slice(0, 10);
    throw unusable(`machine.ca.crt expired on ${day}`, "Rotate the CA as described in the Talos docs.");
  }

  const privateKey = parsePem(key, (pem) => createPrivateKey(fixKeyLabel(pem)));
  const keyType = privateKey?.asymmetricKeyType ?? "";
  if (privateKey === undefined || !canSign(keyType))
    throw unusable("machine.ca.key isn't an Ed25519, ECDSA, RSA or ML-DSA key");
  if (!certificate.checkPrivateKey(privateKey)) throw unusable("machine.ca.key doesn't belong to machine.ca.crt");

  return { certificate, key: privateKey, keyType };
}

function parsePem<Value>(base64: string | undefined, parse: (pem: string) => Value): Value | undefined {
  try {
    return parse(Buffer.from(base64 ?? "", "base64").toString("latin1"));
  } catch {
    return undefined;
  }
}
