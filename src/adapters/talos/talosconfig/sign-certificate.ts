/** Signs a client certificate with the Talos CA, without a node. Node.js can read X.509, but can't write it. */
import { generateKeyPairSync, type KeyObject, randomBytes, sign, X509Certificate } from "node:crypto";
import {
  bitString,
  boolean,
  explicit,
  integer,
  objectIdentifier,
  octetString,
  readElements,
  sequence,
  set,
  time,
  utf8String,
} from "../../../shared/der.ts";
import { signatureAlgorithms, type TalosAuthority } from "./read-authority.ts";

export interface SignedClient {
  /** PEM. */
  readonly certificate: string;
  /** PEM of the new private key. */
  readonly key: string;
  readonly expires: Date;
}

interface ClientRequest {
  readonly roles: readonly string[];
  readonly hours: number;
  readonly now: Date;
}

/** A node whose clock is a little behind must accept the certificate at once. */
const backdateMs = 5 * 60_000;

/**
 * Creates an Ed25519 key and its certificate, with the roles and key usages that a Talos node would give it.
 *
 * The certificate ends with the CA at the latest, because no node accepts it after that. The fields are in RFC 5280, 4.1.
 */
export function signCertificate(authority: TalosAuthority, { roles, hours, now }: ClientRequest): SignedClient {
  const { publicKey, privateKey } = generateKeyPairSync("ed25519");
  const { identifier, hash } = signatureAlgorithms[authority.keyType];
  const endsAt = Math.min(now.getTime() + hours * 3_600_000, authority.certificate.validToDate.getTime());

  const version3 = explicit(0, integer(Buffer.from([2])));
  const body = sequence(
    version3,
    integer(randomBytes(16)),
    identifier,
    subjectOf(authority.certificate),
    sequence(time(new Date(now.getTime() - backdateMs)), time(new Date(endsAt))),
    encodeRoles(roles),
    publicKey.export({ type: "spki", format: "der" }),
    explicit(3, clientExtensions),
  );

  const certificate = new X509Certificate(sequence(body, identifier, bitString(sign(hash, body, authority.key))));
  return { certificate: certificate.toString(), key: toPem(privateKey), expires: certificate.validToDate };
}

/** Returns the subject as it is encoded, because Go compares it with the issuer byte for byte. */
function subjectOf({ raw }: X509Certificate): Buffer {
  const [body] = readElements(readElements(raw)[0]?.content);
  const withoutVersion = readElements(body?.content).filter(({ tag }) => tag !== 0xa0);
  const [_serial, _algorithm, _issuer, _validity, subject] = withoutVersion;
  if (subject === undefined) throw new TypeError("a parsed certificate without a subject");
  return subject.whole;
}

/** Talos reads the roles from the subject's organizations. DER sorts a set by its bytes. */
function encodeRoles(roles: readonly string[]): Buffer {
  const organizations = roles.map((role) => sequence(objectIdentifier("2.5.4.10"), utf8String(role)));
  return sequence(set(...organizations.sort(Buffer.compare)));
}

const digitalSignature = bitString(Buffer.from([0x80]), 7);
const clientAuthentication = objectIdentifier("1.3.6.1.5.5.7.3.2");
const keyUsage = sequence(objectIdentifier("2.5.29.15"), boolean(true), octetString(digitalSignature));
const extendedKeyUsage = sequence(objectIdentifier("2.5.29.37"), octetString(sequence(clientAuthentication)));
const clientExtensions = sequence(keyUsage, extendedKeyUsage);

const toPem = (key: KeyObject): string => key.export({ type: "pkcs8", format: "pem" }).toString();
