import { homedir } from "node:os";
import { basename, join } from "node:path";
import { generateX25519Identity, identityToRecipient } from "age-encryption";
import { writeFileAtomically } from "../../adapters/workspace/write-file.ts";
import type { CommandCall } from "../terminal/command.ts";
import type { SetupState } from "./setup-state.ts";
import type { SetupStep } from "./setup-step.ts";

/** An age key pair for etcd snapshots. */
export interface SnapshotKey {
  readonly recipient: string;
  /** Saves the private key. It must run before the settings name the recipient. */
  readonly step: SetupStep;
}

/** Creates a key in memory. Its file is named after it, so it never replaces the key of older snapshots. */
export async function prepareSnapshotKey({ environment }: CommandCall, { local }: SetupState): Promise<SnapshotKey> {
  const identity = await generateX25519Identity();
  const recipient = await identityToRecipient(identity);
  const name = `${basename(local.root)}-snapshots-${recipient.slice(0, 16)}.txt`;
  const path = join(environment["HOME"] || homedir(), ".talos", name);

  const step = {
    title: `Save a new key for etcd snapshots in ${path}`,
    details: ["Copy it to your password manager, because a restore needs it. It is not sent to GitHub."],
    manual: "See docs/guides/snapshots.md.",
    apply: () => writeFileAtomically(path, `${identity}\n`, { replace: false, mode: 0o600 }),
  };
  return { recipient, step };
}
