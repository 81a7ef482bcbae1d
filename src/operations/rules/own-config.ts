import { sha256 } from "../../diff/digest-plan.ts";
import { isSameHash } from "../state/operation-record.ts";

/**
 * Checks whether a node's config is one that the operation sent, or the config that the plan was based on.
 *
 * Any other config comes from a user or another tool. Each hash is stored in the journal before the config is sent, so
 * the result is still correct after a lost response, or days later in another process.
 * @param sent `sentConfigs` from the node's journal entry
 * @param planned the SHA-256 of the live config at planning time, if the node may still have that config
 */
export function isOwnConfig(config: Uint8Array, sent: readonly string[] = [], planned?: string): boolean {
  const hash = sha256(config);
  return [...sent, planned].some((own) => isSameHash(own, hash));
}
