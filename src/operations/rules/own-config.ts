import { sha256 } from "../../diff/digest-plan.ts";
import { isSameHash } from "../state/operation-record.ts";

/**
 * Checks whether a node's config is ours: one that the operation has sent, or the one that it was planned against.
 *
 * Any other config is from a person or another tool. The journal gets each hash before the config is sent, so the
 * answer is the same after a lost answer, and days later in another process.
 * @param sent from the node's entry in the journal
 * @param planned the SHA-256 of the config in the plan, if the node may still have that config
 */
export function isOwnConfig(config: Uint8Array, sent: readonly string[] = [], planned?: string): boolean {
  const hash = sha256(config);
  return [...sent, planned].some((own) => isSameHash(own, hash));
}
