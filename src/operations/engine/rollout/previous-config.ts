import { sha256 } from "../../../diff/digest-plan.ts";
import type { LiveNode } from "../../../diff/live-nodes.ts";
import { UserError } from "../../../shared/errors.ts";
import type { Execution } from "../../execution/execution.ts";
import { isOwnConfig } from "../../rules/own-config.ts";
import { baselineOf, isSameHash } from "../../state/operation-record.ts";
import { gitRevertHint } from "../../state/revert-hint.ts";
import { patchImage } from "../../steps/patch-image.ts";

/**
 * Finds the config that a node had before its change. Undefined if it is lost.
 *
 * A config has secrets, so the journal has only its hash. The config itself is in one of three places:
 * - in memory, if this process has made the change
 * - on the node, during try mode and until a staged config is booted
 * - nowhere, but if only an image has changed, the journal has the previous image to put back
 */
export function findPreviousConfig(
  name: string,
  live: LiveNode,
  { journal, previousStates }: Execution,
): Uint8Array | undefined {
  const entry = journal.entry(name);
  const before = baselineOf(entry) ?? entry?.revertible?.before;
  if (before?.config === undefined) return undefined;

  const copies = [previousStates.get(name)?.config, live.persistentConfig, live.config];
  const copy = copies.find((config) => config && isSameHash(sha256(config), before.config));
  if (copy !== undefined) return copy;

  // Only a config that we sent is known to differ from the previous config in nothing but the image.
  if (before.image === undefined || !isOwnConfig(live.config, entry?.sentConfigs)) return undefined;
  const { field, reference } = before.image;
  return Buffer.from(patchImage(Buffer.from(live.config).toString(), field, reference, name));
}

/** Thrown when a node can't be reverted because this process doesn't have the previous config. */
export class LostConfigError extends UserError {
  constructor(name: string, { journal }: Execution) {
    super(
      `${name} keeps the new config, because the previous config was only available to the run that changed the node`,
      {
        code: "node_failed",
        hint: gitRevertHint([name], journal.current()),
      },
    );
  }
}
