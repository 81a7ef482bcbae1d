import { readdir, readFile, stat } from "node:fs/promises";
import { homedir } from "node:os";
import { basename, join } from "node:path";
import { generateX25519Identity, identityToRecipient } from "age-encryption";
import { writeFileAtomically } from "../../adapters/workspace/write-file.ts";
import { decodeFile } from "../../shared/decode-text.ts";
import type { CommandCall } from "../terminal/command.ts";
import type { SetupState } from "./setup-state.ts";
import type { SetupStep } from "./setup-step.ts";

/** An age key pair for etcd snapshots. */
export interface SnapshotKey {
  readonly recipient: string;
  /** The steps that save the private key. They must run before the recipient is added to the settings. */
  readonly steps: readonly SetupStep[];
}

/**
 * Generates a key in memory. The file name includes part of the public key, so older keys are never overwritten.
 *
 * A run that overwrites an open pull request reuses the last saved key, which the user may already have copied.
 */
export async function prepareSnapshotKey(call: CommandCall, { local, remote }: SetupState): Promise<SnapshotKey> {
  const folder = join(call.environment["HOME"] || homedir(), ".talos");
  const prefix = `${basename(local.root)}-snapshots-`;
  const saved = remote?.proposal && (await readLastKey(folder, prefix));
  if (saved) return { recipient: await identityToRecipient(saved.identity), steps: [planCopy(saved.path)] };

  const identity = await generateX25519Identity();
  const recipient = await identityToRecipient(identity);
  const path = join(folder, `${prefix}${recipient.slice(0, 16)}.txt`);
  const step = {
    title: `Save an encryption key for backups in ${folder}`,
    manual: "See docs/guides/snapshots.md.",
    apply: () => writeFileAtomically(path, `${identity}\n`, { replace: false, mode: 0o600 }),
  };
  return { recipient, steps: [step, planCopy(path)] };
}

function planCopy(path: string): SetupStep {
  return {
    title: `Copy ${path} to your password manager`,
    manual: "You can't decrypt your backups without this key.",
  };
}

async function readLastKey(folder: string, prefix: string) {
  const names = await readdir(folder).catch(() => []);
  const paths = names.filter((name) => name.startsWith(prefix)).map((name) => join(folder, name));
  const files = await Promise.all(paths.map(async (path) => ({ path, savedMs: (await stat(path)).mtimeMs })));

  const [last] = files.toSorted((a, b) => b.savedMs - a.savedMs);
  const identity = last && /^AGE-SECRET-KEY-1\w+$/m.exec(decodeFile(await readFile(last.path), last.path))?.[0];
  return identity ? { identity, path: last.path } : undefined;
}
