/**
 * Signs with the client key of a talosconfig, and verifies against its CA.
 * A signature includes its certificate, so every other talosconfig of the cluster can verify it.
 */
import { createPrivateKey, type KeyObject, sign, verify, X509Certificate } from "node:crypto";
import type { ClusterSigner, Statement } from "../../../operations/ports/cluster-signer.ts";
import type { TalosContext } from "./parse-talosconfig.ts";
import { rolesOf } from "./read-credential.ts";

type Keys = Pick<TalosContext, "authorities" | "certificate" | "key">;

/**
 * The roles that may sign for each purpose: those that Talos allows to change nodes or take snapshots.
 * Workers get certificates from the same CA, but without a role.
 * See Talos v1.13.9, internal/app/machined/pkg/system/services/machined.go and internal/app/trustd/internal/reg/reg.go.
 */
const signingRoles: Readonly<Record<Statement["purpose"], readonly string[]>> = {
  "bad-changes": ["os:admin"],
  journal: ["os:admin"],
  merges: ["os:admin"],
  snapshot: ["os:admin", "os:operator", "os:etcd:backup"],
};

/**
 * Creates a signer that signs with the talosconfig's key, and verifies against its CA.
 *
 * @param current returns the keys in use, which can be renewed during an operation
 */
export function createSigner(current: () => Keys): ClusterSigner {
  return {
    sign: (statement) => signWith(current(), statement),
    verify(statement, signature) {
      try {
        return verifyWith(current(), statement, signature);
      } catch {
        // An attacker chooses the certificate, which may be malformed.
        return false;
      }
    },
  };
}

function signWith({ certificate, key }: Keys, statement: Statement): string {
  const privateKey = createPrivateKey(key);
  const proof = sign(hashFor(privateKey), encode(statement), privateKey);
  return `${new X509Certificate(certificate).raw.toString("base64")}.${proof.toString("base64")}`;
}

function verifyWith(keys: Keys, statement: Statement, signature: string): boolean {
  const [encoded = "", proof = ""] = signature.split(".");
  const certificate = new X509Certificate(Buffer.from(encoded, "base64"));

  const hasRole = rolesOf(certificate).some((role) => signingRoles[statement.purpose].includes(role));
  const wasUnexpired = statement.at <= certificate.validToDate.getTime();
  if (!hasRole || !wasUnexpired || !isTrusted(certificate, keys)) return false;

  const { publicKey } = certificate;
  return verify(hashFor(publicKey), encode(statement), publicKey, Buffer.from(proof, "base64"));
}

/**
 * Tells whether the certificate is ours, or was issued by the cluster's CA.
 * A talosconfig without a CA trusts only itself, and never the system's CAs.
 */
function isTrusted(certificate: X509Certificate, keys: Keys): boolean {
  const isOurCertificate = certificate.raw.equals(new X509Certificate(keys.certificate).raw);
  const authorities = keys.authorities?.match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g) ?? [];
  return isOurCertificate || authorities.some((pem) => certificate.verify(new X509Certificate(pem).publicKey));
}

/** Returns the bytes to sign. The prefix keeps them distinct from the TLS handshakes that the same key signs. */
function encode({ purpose, at, fields }: Statement): Buffer {
  return Buffer.from(JSON.stringify(["talos-chatops", purpose, at, ...fields]));
}

/** Chooses the hash for a key. Ed25519 and ML-DSA have their own, and refuse any other. */
function hashFor({ asymmetricKeyType }: KeyObject): string | undefined {
  return asymmetricKeyType === "ed25519" || asymmetricKeyType?.startsWith("ml-dsa-") ? undefined : "sha256";
}
