/** Signs a client certificate with the Talos CA, without a node. Node.js can read X.509, but can't write it. */
import { createPublicKey, generateKeyPairSync, type KeyObject, randomBytes, sign, X509Certificate } from "node:crypto";
import {
  bitString,
  boolean,
  explicit,
  implicit,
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
  /** PEM of the new certificate. */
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

/** How far to backdate a certificate, so that a node with a slightly slow clock accepts it immediately. */
const backdateMs = 5 * 60_000;

/**
 * Creates a key and its client certificate (RFC 5280, section 4.1).
 *
 * The certificate expires no later than the CA, because nodes would reject it afterward. The roles and key usages match
 * those that Talos issues. See Talos v1.13.9, pkg/machinery/config/generate/secrets/ca.go.
 */
export function signCertificate(authority: TalosAuthority, { roles, hours, now }: ClientRequest): SignedClient {
  const { publicKey, key } = createClientKeys(authority);
  const { identifier, hash } = signatureAlgorithms[authority.keyType];
  const endsAt = Math.min(now.getTime() + hours * 3_600_000, authority.certificate.validToDate.getTime());

  const version3 = explicit(0, integer(Buffer.from([2])));
  const serialNumber = integer(randomBytes(16));
  const issuer = subjectOf(authority.certificate);
  const validity = sequence(time(new Date(now.getTime() - backdateMs)), time(new Date(endsAt)));
  const subject = encodeRoles(roles);
  const publicKeyInfo = publicKey.export({ type: "spki", format: "der" });
  const extensions = explicit(3, clientExtensions);
  const body = sequence(version3, serialNumber, identifier, issuer, validity, subject, publicKeyInfo, extensions);

  const certificate = new X509Certificate(sequence(body, identifier, bitString(sign(hash, body, authority.key))));
  return { certificate: certificate.toString(), key, expires: certificate.validToDate };
}

/** Creates a key, as PEM. It is Ed25519 unless the CA is post-quantum: a classic client key would undo that protection. */
function createClientKeys({ keyType }: TalosAuthority): { readonly publicKey: KeyObject; readonly key: string } {
  if (!keyType.startsWith("ml-dsa-")) {
    const { publicKey, privateKey } = generateKeyPairSync("ed25519");
    return { publicKey, key: privateKey.export({ type: "pkcs8", format: "pem" }).toString() };
  }

  // Go only reads an ML-DSA key that is a bare seed (RFC 9881, section 6), but Node.js 24 exports the expanded key too.
  const seed = implicit(0, randomBytes(32));
  const der = sequence(integer(Buffer.from([0])), signatureAlgorithms[keyType].identifier, octetString(seed));
  const key = `-----BEGIN PRIVATE KEY-----\n${der.toString("base64").replace(/.{64}/, "$&\n")}\n-----END PRIVATE KEY-----\n`;
  return { publicKey: createPublicKey(key), key };
}

/** Returns the subject as it is encoded, because Go compares it with the issuer byte for byte. */
function subjectOf({ raw }: X509Certificate): Buffer {
  const [body] = readElements(readElements(raw)[0]?.content);
  const versionTag = 0xa0; // [0] EXPLICIT, which a version 1 certificate omits
  const withoutVersion = readElements(body?.content).filter(({ tag }) => tag !== versionTag);
  const [_serial, _algorithm, _issuer, _validity, subject] = withoutVersion;
  if (subject === undefined) throw new TypeError("a parsed certificate without a subject");
  return subject.whole;
}

/** Encodes roles as the subject's organizations, sorted by their bytes as DER requires. */
function encodeRoles(roles: readonly string[]): Buffer {
  const organizations = roles.map((role) => sequence(objectIdentifier("2.5.4.10"), utf8String(role)));
  return sequence(set(...organizations.sort(Buffer.compare)));
}

const digitalSignature = bitString(Buffer.from([0x80]), 7);
const clientAuthentication = objectIdentifier("1.3.6.1.5.5.7.3.2");
const keyUsage = sequence(objectIdentifier("2.5.29.15"), boolean(true), octetString(digitalSignature));
const extendedKeyUsage = sequence(objectIdentifier("2.5.29.37"), octetString(sequence(clientAuthentication)));
const clientExtensions = sequence(keyUsage, extendedKeyUsage);
