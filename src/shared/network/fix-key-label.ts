/**
 * Gives a PEM key the standard label.
 *
 * Talos labels its PKCS#8 keys `ED25519 PRIVATE KEY`, which OpenSSL 3 doesn't know.
 * See siderolabs/crypto v0.6.5, x509/key.go.
 */
export const fixKeyLabel = (pem: string): string => pem.replaceAll("ED25519 PRIVATE KEY-----", "PRIVATE KEY-----");
