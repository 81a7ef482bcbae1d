/** Classifies the error codes of a failed TLS connection. */

/** https://nodejs.org/api/tls.html#x509-certificate-error-codes */
const unknownAuthorityCodes = [
  "SELF_SIGNED_CERT_IN_CHAIN",
  "DEPTH_ZERO_SELF_SIGNED_CERT",
  "UNABLE_TO_VERIFY_LEAF_SIGNATURE",
  "UNABLE_TO_GET_ISSUER_CERT",
  "UNABLE_TO_GET_ISSUER_CERT_LOCALLY",
  "CERT_SIGNATURE_FAILURE",
  "CERT_UNTRUSTED",
];

/** Checks whether an error code means that no trusted CA has signed the server's certificate. */
export const isUnknownAuthority = (code: string): boolean => unknownAuthorityCodes.includes(code);

/** A server sends these TLS alerts after the handshake (RFC 8446, 6.2). */
const certificateAlerts =
  /^ERR_SSL_.*ALERT_(BAD_CERTIFICATE|UNSUPPORTED_CERTIFICATE|CERTIFICATE_|UNKNOWN_CA|ACCESS_DENIED|DECRYPT_ERROR|NO_CERTIFICATE)/;

/** Checks whether an error code means that the server has rejected the client's certificate. */
export const isRejectedCertificate = (code: string): boolean => certificateAlerts.test(code);
