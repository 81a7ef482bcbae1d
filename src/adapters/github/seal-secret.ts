import { hsalsa, secretbox } from "@noble/ciphers/salsa.js";
import { x25519 } from "@noble/curves/ed25519.js";
import { blake2b } from "@noble/hashes/blake2.js";

/**
 * Encrypts a value to a public key.
 * GitHub accepts a secret only in a sealed box: https://doc.libsodium.org/public-key_cryptography/sealed_boxes
 */
export function sealSecret(value: string, recipient: Uint8Array): Buffer {
  const { secretKey, publicKey } = x25519.keygen();
  const box = sealedBox(x25519.getSharedSecret(secretKey, recipient), publicKey, recipient);
  return Buffer.concat([publicKey, box.seal(Buffer.from(value))]);
}

/** Returns the cipher that both sides derive from their shared secret and their public keys. */
export function sealedBox(shared: Uint8Array, sender: Uint8Array, recipient: Uint8Array) {
  const words = (bytes: Uint8Array) => new Uint32Array(Uint8Array.from(bytes).buffer);
  // As in libsodium: the key is HSalsa20 of the shared secret, and the nonce is BLAKE2b of both public keys.
  const key = new Uint32Array(8);
  hsalsa(words(Buffer.from("expand 32-byte k")), words(shared), new Uint32Array(4), key);
  return secretbox(new Uint8Array(key.buffer), blake2b(Buffer.concat([sender, recipient]), { dkLen: 24 }));
}
